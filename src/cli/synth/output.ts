import {
  copyFileSync,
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
import { dirname, join } from 'node:path';
import { isGenerated } from '../shared/dist.js';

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
      const others = files.filter((file) => this.isLeftOver(file));
      this.removals.push(...others);
      return !kept.some(isOwn) && others.length > 0 && others.length === files.length;
    });
  }

  /** The files that are scheduled for removal and contain `text`. */
  removalsWith(text: string): string[] {
    return this.removals.filter((file) => readIfExists(join(this.folder, file))?.includes(text));
  }

  private isLeftOver(file: string): boolean {
    if (this.kept.has(file)) return false;
    return isGenerated(readIfExists(join(this.folder, file)));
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
