import {
  copyFileSync,
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isGenerated, writtenIds } from '../shared/charts.js';
import { onExit } from '../shared/command.js';
import type { OutputFile } from './forms/form.js';

export interface TopologyFolder {
  /** The topology's ID, which is its path below the output folder. */
  readonly name: string;
  /** The file that the topology comes from, for messages. */
  readonly source: string;
  readonly files: readonly OutputFile[];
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
 * @param prune whether to remove the output of all other topologies, except that of TypeScript charts
 * @throws Error if a file cannot be written, or if a topology with volumes appears to have been renamed
 */
export function writeFolders(folders: readonly TopologyFolder[], output: string, prune: boolean): WrittenFolder[] {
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

function openOutput(folder: string): Output {
  try {
    return new Output(folder);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === 'EEXIST' || code === 'ENOTDIR' ? 'a file with that name exists' : message;
    throw new Error(`Cannot write the manifests to the folder ${folder}: ${reason}`);
  }
}

/** The effect of a run of `synth` on a file or folder. */
export type FileChange = 'new' | 'changed' | 'unchanged' | 'removed';

const STAGING = '.synth-';
/** Staging folders older than this are deleted. No `synth` takes this long, so they are leftovers of killed runs. */
const STAGING_MAX_AGE_MS = 3_600_000;

/**
 * Updates the files of an output folder as a transaction, so that a reader never sees a partial file.
 *
 * `add` writes changed files to a hidden staging folder, so a full disk is detected before anything is replaced.
 * `commit` renames each file into place, and rolls back on failure. The staging folder is inside the output folder,
 * because a rename cannot cross file systems.
 *
 * A process that is killed during `commit` can leave a mix of old and new files until the next run.
 */
export class Output {
  private stagingFolder: string | undefined;
  private readonly created: string | undefined;
  private readonly staged: string[] = [];
  private readonly kept = new Set<string>();
  private readonly removals: string[] = [];

  constructor(readonly folder: string) {
    this.created = mkdirSync(folder, { recursive: true });
    removeLeftovers(folder);
  }

  private get staging(): string {
    this.stagingFolder ??= mkdtempSync(join(this.folder, `${STAGING}${process.pid}-`));
    return this.stagingFolder;
  }

  /** Stages a file, unless it is unchanged. `file` is relative to the output folder. */
  add(file: string, bytes: Buffer): FileChange {
    this.kept.add(file);
    const before = readIfExists(join(this.folder, file));
    if (before?.equals(bytes)) return 'unchanged';
    const staged = join(this.staging, file);
    mkdirSync(dirname(staged), { recursive: true });
    writeFileSync(staged, bytes);
    this.staged.push(file);
    return before ? 'changed' : 'new';
  }

  /**
   * Marks the files that an earlier run generated, but this run did not, for removal. `commit` removes them, and any
   * folders that become empty.
   * @param managed the topology folders to clean up, relative to the output folder
   * @returns the folders in `managed` that will be removed completely
   */
  removeOthers(managed: readonly string[]): string[] {
    const exists = (folder: string) => lstatSync(join(this.folder, folder), { throwIfNoEntry: false })?.isDirectory();
    const kept = [...this.kept];
    return [...new Set(managed)].sort().filter((folder) => {
      if (!exists(folder)) return false;
      // Skip the files of nested topologies. The folder of a former topology `prod` may now hold the topology
      // `prod/shop`.
      const nested = managed.filter((other) => isInside(other, folder));
      const isOwn = (file: string) => isInside(file, folder) && !nested.some((other) => isInside(file, other));
      const files = filesBelow(this.folder, folder, DEPTH).filter(isOwn);
      const others = files.filter((file) => !this.kept.has(file) && isGenerated(readIfExists(join(this.folder, file))));
      this.removals.push(...others);
      return !kept.some(isOwn) && others.length > 0 && others.length === files.length;
    });
  }

  /** The files that are scheduled for removal and contain `text`. */
  removalsWith(text: string): string[] {
    return this.removals.filter((file) => readIfExists(join(this.folder, file))?.includes(text));
  }

  commit(): void {
    const undo: (() => void)[] = [];
    try {
      for (const file of this.staged) {
        const created = mkdirSync(dirname(join(this.folder, file)), { recursive: true });
        if (created !== undefined) undo.push(() => rmSync(created, { recursive: true, force: true }));
        undo.push(this.backUp(file));
        renameSync(join(this.staging, file), join(this.folder, file));
      }
      for (const file of this.removals) {
        undo.push(this.backUp(file));
        rmSync(join(this.folder, file));
      }
      for (const file of this.removals) removeEmptyFolders(this.folder, dirname(file));
    } catch (error) {
      for (const step of undo.reverse()) step();
      throw error;
    } finally {
      this.removeStaging();
    }
  }

  /** Discards the staged files. Also deletes the output folder if this run created it. */
  discard(): void {
    this.removeStaging();
    if (this.created !== undefined) rmSync(this.created, { recursive: true, force: true });
  }

  private removeStaging(): void {
    if (this.stagingFolder !== undefined) rmSync(this.stagingFolder, { recursive: true, force: true });
  }

  /** Backs up a file and returns a function that restores its previous state. */
  private backUp(file: string): () => void {
    const target = join(this.folder, file);
    const backup = join(this.staging, `${file}.before`);
    if (!statSync(target, { throwIfNoEntry: false })) return () => rmSync(target, { force: true });
    mkdirSync(dirname(backup), { recursive: true });
    try {
      linkSync(target, backup);
    } catch {
      // Some file systems do not support hard links.
      copyFileSync(target, backup);
    }
    return () => renameSync(backup, target);
  }
}

/** The depth to which a topology's folder is searched for generated files. 2 includes Helm's templates/ subfolder. */
const DEPTH = 2;

function isInside(path: string, folder: string): boolean {
  return join(path).startsWith(join(folder, '/'));
}

/** Lists regular files, without following symbolic links. */
function filesBelow(root: string, folder: string, depth: number): string[] {
  if (depth === 0) return [];
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesBelow(root, path, depth - 1);
    return entry.isFile() ? [path] : [];
  });
}

function removeEmptyFolders(root: string, folder: string): void {
  for (let each = folder; each !== '.'; each = dirname(each)) {
    try {
      rmdirSync(join(root, each));
    } catch {
      // The folder is not empty or is already removed.
      return;
    }
  }
}

function readIfExists(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

function removeLeftovers(folder: string): void {
  for (const name of readdirSync(folder)) {
    if (!name.startsWith(STAGING)) continue;
    const path = join(folder, name);
    const stats = statSync(path, { throwIfNoEntry: false });
    if (!stats) continue;
    const owner = Number.parseInt(name.slice(STAGING.length), 10);
    if (!isAlive(owner) || Date.now() - stats.mtimeMs > STAGING_MAX_AGE_MS)
      rmSync(path, { recursive: true, force: true });
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
