// Keeps data files that a full sync is about to replace. A server replaces its files by renaming new ones, so a hard link
// preserves the old content, and takes no time or space.

import { link, mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { syncDirectory } from '../common/files.js';

const DUMP = 'dump.rdb';
const AOF_FOLDER = 'appendonlydir';

/** Keeps the server's current `dump.rdb` under the name `file`. */
export async function keepDump(dataDir: string, file: string): Promise<void> {
  const folder = join(dataDir, 'redis');
  await link(join(folder, DUMP), join(folder, file));
  await syncDirectory(folder);
}

/**
 * Keeps the server's append-only files, or its snapshot if it has none, in the new folder `name`.
 * @returns the folder's path, or undefined if the server has no data files
 */
export async function keepFiles(dataDir: string, name: string): Promise<string | undefined> {
  const folder = join(dataDir, 'redis');
  const entries = await readdir(folder);
  const source = entries.includes(AOF_FOLDER) ? join(folder, AOF_FOLDER) : folder;
  const files = source === folder ? entries.filter((file) => file === DUMP) : await readdir(source);
  if (files.length === 0) return undefined;
  const target = join(folder, name);
  await mkdir(target, { recursive: true });
  const kept = await readdir(target);
  for (const file of files.filter((one) => !kept.includes(one) && !one.startsWith('temp-')))
    await link(join(source, file), join(target, file));
  await syncDirectory(target);
  await syncDirectory(folder);
  return target;
}
