import { basename, join, resolve } from 'node:path';
import { DIST } from '../shared/charts.js';
import { writtenIds } from '../shared/dist.js';
import { onExit } from '../shared/interrupt.js';
import type { OutputFile } from './forms/form.js';
import { type FileChange, Output } from './output.js';

/**
 * The `output` folder in cdk8s.yaml. `cdk8s synth` empties this folder before it runs the app. If the folder were
 * dist/, a failed run would delete the existing manifests.
 */
const CDK8S_STAGING = 'build/synth';

export interface TopologyFolder {
  /** The topology's ID, which is its path below the output folder. */
  readonly name: string;
  /** The file that the topology comes from, for messages. */
  readonly source: string;
  readonly files: readonly OutputFile[];
}

export interface WriteOptions {
  /** The output folder. @default - dist/, or the folder that `cdk8s synth` asks for */
  readonly output?: string;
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
  const [shown = DIST, ...others] = targets(output);
  const outputs: Output[] = [];
  // Defer Ctrl-C, so that it cannot leave partial output. A signal handler runs only after this synchronous work.
  const release = onExit(() => {});
  try {
    for (const folder of [shown, ...others]) outputs.push(openOutput(folder));
    const written = folders.map(({ name, files }): WrittenFolder => {
      const changes = files.map(({ path, bytes }) => outputs.map((each) => each.add(path, bytes))[0] ?? 'new');
      return { name, path: join(shown, name), change: changeOfAll(changes) };
    });
    const newSources = folders.filter((_, index) => written[index]?.change === 'new').map(({ source }) => source);
    const names = folders.map(({ name }) => name);
    const [removed = []] = outputs.map((each) =>
      each.removeOthers([...names, ...(prune ? writtenIds(each.folder) : [])]),
    );
    const withVolumes = outputs[0]?.removalsWith('volumeClaimTemplates') ?? [];
    for (const name of removed) {
      const gone = { name, path: join(shown, name), change: 'removed' } as const;
      const hadVolumes = withVolumes.some((file) => file.startsWith(join(name, '/')));
      if (hadVolumes && newSources.length > 0) throw new Error(renamed(gone, newSources));
      written.push(hadVolumes ? { ...gone, hadVolumes } : gone);
    }
    // dist/ is committed last, so that it is unchanged if another folder fails.
    for (const each of outputs.reverse()) each.commit();
    return written;
  } catch (error) {
    for (const each of outputs) each.discard();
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
 * Returns the folders to write to. The order of precedence is `--output`, `CDK8S_OUTDIR` (set by `cdk8s synth`), then
 * dist/. If the choice is `CDK8S_OUTDIR` and that is build/synth, also returns dist/.
 */
function targets(output: string | undefined): string[] {
  const { CDK8S_OUTDIR: cdk8s } = process.env;
  if (output !== undefined) return [output];
  if (!cdk8s) return [DIST];
  return resolve(cdk8s) === resolve(CDK8S_STAGING) ? [DIST, cdk8s] : [cdk8s];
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
