import { existsSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writtenIds } from '../shared/dist.js';
import { onExit } from '../shared/interrupt.js';
import type { ManifestFile } from '../shared/manifests.js';
import { encode } from '../shared/yaml.js';
import type { OutputFile } from './forms/form.js';
import { type FileChange, Output } from './output.js';

export interface TopologyFolder {
  /** The topology's ID, which is its path below the output folder. */
  readonly name: string;
  /** The file that the topology comes from, for messages. */
  readonly source: string;
  readonly files: readonly OutputFile[];
}

export interface WriteOptions {
  /** The output folder. */
  readonly output: string;
  /**
   * Whether to remove the output of topologies that are not part of this run. The output of TypeScript charts is kept.
   * @default false
   */
  readonly prune?: boolean;
}

export interface WrittenFolder {
  readonly name: string;
  /** The topology's folder. */
  readonly path: string;
  readonly change: FileChange;
  /** Set if the folder was removed and its manifests had persistent volumes for the servers. */
  readonly hadVolumes?: true;
}

/**
 * Writes all folders, or none if there is an error.
 * @throws Error if a file cannot be written, or if a topology with volumes appears to have been renamed
 */
export function writeFolders(folders: readonly TopologyFolder[], { output, prune }: WriteOptions): WrittenFolder[] {
  const transaction = openOutput(output);
  // Defer Ctrl-C, so that it cannot leave partial output. A signal handler runs only after this synchronous work.
  const release = onExit(() => {});
  try {
    const written = folders.map(({ name, files }): WrittenFolder => {
      const changes = files.map(({ path, bytes }) => transaction.add(path, bytes));
      return { name, path: join(output, name), change: changeOfAll(changes) };
    });
    const newSources = folders.filter((_, index) => written[index]?.change === 'new').map(({ source }) => source);
    const names = folders.map(({ name }) => name);
    const removed = transaction.removeOthers([...names, ...(prune ? writtenIds(output) : [])]);
    const withVolumes = transaction.removalsWith('volumeClaimTemplates');
    for (const name of removed) {
      const gone = { name, path: join(output, name), change: 'removed' } as const;
      const hadVolumes = withVolumes.some((file) => file.startsWith(join(name, '/')));
      if (hadVolumes && newSources.length > 0) throw new Error(renamed(gone, newSources));
      written.push(hadVolumes ? { ...gone, hadVolumes } : gone);
    }
    transaction.commit();
    return written;
  } catch (error) {
    transaction.discard();
    throw error;
  } finally {
    release();
  }
}

/**
 * Returns the error message for a likely rename, in which one topology with volumes is removed and another is added.
 * After such a rename, the new topology would start empty, and a GitOps tool that prunes would delete the old one.
 */
function renamed({ name, path }: Pick<WrittenFolder, 'name' | 'path'>, newSources: readonly string[]): string {
  return `${path} would be removed while ${newSources.join(', ')} is new, which looks like a rename. If '${name}' was renamed, the new topology starts empty, and a GitOps tool that prunes (Argo CD, Flux) deletes the servers of '${name}'.
  To keep '${name}' and its data, set 'name: ${basename(name)}' in ${newSources.length === 1 ? newSources[0] : 'the file that was renamed'}
  If you only moved the topology file to another folder, move ${path} too, and update the path in your GitOps tool
  To remove '${name}', delete ${path} and run synth again`;
}

/**
 * Returns the change to a whole folder: `new` if all its files are new, `unchanged` if none changed, else `changed`.
 */
function changeOfAll(changes: readonly FileChange[]): FileChange {
  const [first = 'new', ...others] = changes;
  return others.every((change) => change === first) ? first : 'changed';
}

/**
 * Whether `folder` is the temporary folder of `cdk8s synth --stdout`. The cdk8s CLI creates that folder before it starts
 * the app, whereas it deletes a normal output folder.
 */
export function isCdk8sStream(folder: string): boolean {
  return folder === process.env.CDK8S_OUTDIR && /^cdk8s-\w{6}$/.test(basename(folder)) && existsSync(folder);
}

/**
 * Writes all objects to one file. `cdk8s synth --stdout` prints several files concurrently and without separators, which
 * gives invalid YAML.
 */
export function writeStream(folder: string, built: readonly ManifestFile[]): void {
  writeFileSync(join(folder, 'all.k8s.yaml'), encode(built.flatMap(({ objects }) => objects)));
}

function openOutput(folder: string): Output {
  try {
    return new Output(folder);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'EEXIST' || code === 'ENOTDIR' ? 'a file with that name exists' : message;
    throw new Error(`Cannot write the manifests to the folder ${folder}: ${reason}`);
  }
}
