import { lstat, readdir, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { KEPT_COPY } from './kept-copies.js';

/** Matches the data files that the engine's own image loads from the root of the volume. This server does not. */
const MISPLACED_FILE = /\.(rdb|aof)$|^appendonlydir$/;

/** The disk usage of a volume, in bytes. */
export interface DiskUsage {
  readonly size: number;
  /** The number of bytes that an unprivileged process can still use. */
  readonly available: number;
  /** The copies of replaced or damaged data. */
  readonly kept: { readonly names: readonly string[]; readonly bytes: number };
  /** The names of the data files in the root of the volume. */
  readonly misplaced: readonly string[];
}

/** Measures a volume's disk usage. At most one measurement runs at a time, because a volume can hang. */
export class DiskUsageGauge {
  /** The result of the last measurement. Undefined if there is none yet, or if it failed. */
  last?: DiskUsage;
  private measuring?: Promise<void>;

  constructor(private readonly folder: string) {}

  refresh(): Promise<void> {
    this.measuring ??= this.measure();
    return this.measuring;
  }

  private async measure(): Promise<void> {
    const usage = await statfs(this.folder).catch(() => undefined);
    const kept = await keptCopies(join(this.folder, 'redis'));
    const misplaced = (await readdir(this.folder).catch(() => [])).filter((name) => MISPLACED_FILE.test(name));
    this.last = usage && { size: usage.bsize * usage.blocks, available: usage.bsize * usage.bavail, kept, misplaced };
    this.measuring = undefined;
  }
}

export async function keptCopies(folder: string): Promise<DiskUsage['kept']> {
  const names = (await readdir(folder).catch(() => [])).filter((name) => KEPT_COPY.test(name)).sort();
  return { names, bytes: await sizeOf(folder, names) };
}

/** Returns the total size of these files and folders, in bytes. */
export async function sizeOf(folder: string, names: readonly string[]): Promise<number> {
  let bytes = 0;
  for (const name of names) {
    const path = join(folder, name);
    // A user may delete a copy at any time.
    const entry = await lstat(path).catch(() => undefined);
    bytes += entry?.isDirectory() ? await sizeOf(path, await readdir(path).catch(() => [])) : (entry?.size ?? 0);
  }
  return bytes;
}
