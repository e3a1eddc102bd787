import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { link, mkdir, open, readdir, rename, rm, stat, utimes } from 'node:fs/promises';

/**
 * The calls through which this folder reads and changes a data volume. Tests replace them with calls that fail, or that
 * lose unflushed data (test/support/agent/faulty-disk.ts).
 */
export const disk = {
  existsSync,
  link,
  mkdir,
  open,
  readdir,
  readdirSync,
  readFileSync,
  rename,
  rm,
  stat,
  utimes,
};

/**
 * Returns a file's content, or undefined if the file does not exist.
 * @throws Error if the file cannot be read. A flag that cannot be read must not count as cleared.
 */
export function readIfExists(path: string): string | undefined {
  try {
    return disk.readFileSync(path, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(`${(error as NodeJS.ErrnoException).code}`)) return undefined;
    throw error;
  }
}
