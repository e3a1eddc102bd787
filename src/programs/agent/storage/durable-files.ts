// Writes that survive a power failure once they have returned.

import { randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { crc32 } from 'node:zlib';
import { PRIVATE_MODE } from '../common/files.js';
import { disk, readIfExists } from './file-system.js';

/** Replaces a file atomically and durably. Asynchronous, so that a slow disk does not block the agent. */
export async function replaceFileOnDisk(path: string, content: string | AsyncIterable<Buffer>): Promise<void> {
  const draft = `${path}.new`;
  const file = await disk.open(draft, 'w', PRIVATE_MODE);
  try {
    for await (const chunk of typeof content === 'string' ? [content] : content) await file.writeFile(chunk);
    await file.sync();
  } finally {
    await file.close();
  }
  await disk.rename(draft, path);
  await syncDirectory(dirname(path));
}

/** Returns a line of JSON with the fields of `value`, and a checksum of them. */
export function formatChecked(value: object): string {
  return `${JSON.stringify({ ...value, checksum: crc32(JSON.stringify(value)) })}\n`;
}

/** Parses the result of `formatChecked`. Returns undefined if the text is damaged. */
export function parseChecked(text: string | undefined): object | undefined {
  try {
    const { checksum, ...value } = JSON.parse(text ?? '');
    return checksum === crc32(JSON.stringify(value)) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Durably stores state that the agent must not forget, in two copies with a checksum each. */
export async function writeStateFile(path: string, value: object): Promise<void> {
  for (const copy of copiesOf(path)) await replaceFileOnDisk(copy, formatChecked(value));
}

/**
 * Returns the state that `writeStateFile` has stored, or undefined if neither copy exists.
 * @throws Error if no copy is intact
 */
export function readStateFile(path: string): object | undefined {
  const existing = copiesOf(path).filter((copy) => disk.existsSync(copy));
  const intact = existing.map((copy) => parseChecked(readIfExists(copy))).find((value) => value !== undefined);
  if (existing.length > 0 && !intact) throw new Error('no copy is intact');
  return intact;
}

/** Rewrites both copies of a state file if one is damaged or outdated. Returns whether it did. */
export async function repairStateFile(path: string): Promise<boolean> {
  const value = readStateFile(path);
  if (!value || copiesOf(path).every((copy) => readIfExists(copy) === formatChecked(value))) return false;
  await writeStateFile(path, value);
  return true;
}

/** The first copy is written first, so it is never the older one. */
function copiesOf(path: string): string[] {
  return [path, `${path}.copy`];
}

/** Durably creates or removes an empty file. */
export async function setFlagFile(path: string, exists: boolean): Promise<void> {
  if (exists) await (await disk.open(path, 'a', PRIVATE_MODE)).close();
  else await disk.rm(path, { force: true });
  await syncDirectory(dirname(path));
}

/**
 * Flushes a directory to disk, so that created, renamed and removed entries survive a power failure. Some file systems,
 * such as SMB, have no such operation. Their errors are ignored, as by Redis and PostgreSQL.
 */
export async function syncDirectory(path: string): Promise<void> {
  await syncFile(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EINVAL' && error.code !== 'EBADF') throw error;
  });
}

/** Builds a folder under a temporary name, and then renames it to `folder`, which replaces an existing folder. */
export async function createFolder(folder: string, build: (draft: string) => Promise<void>): Promise<void> {
  // The next inspection of the volume removes files with such a name, if this process is killed.
  const draft = `${dirname(folder)}/temp-${randomUUID()}.aof`;
  try {
    await disk.mkdir(draft, { mode: 0o700 });
    await build(draft);
    await syncDirectory(draft);
    await disk.rm(folder, { recursive: true, force: true });
    await disk.rename(draft, folder);
    await syncDirectory(dirname(folder));
  } finally {
    await disk.rm(draft, { recursive: true, force: true });
  }
}

/** Whether this error of `link()` means that the file system has no hard links, like an SMB share. */
export function lacksHardLinks({ code }: Partial<NodeJS.ErrnoException>): boolean {
  return ['ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EPERM', 'EMLINK'].includes(`${code}`);
}

/** Creates a hard link. If the file system has none, creates a flushed copy, if possible with the same modification time. */
export async function linkOrCopy(path: string, newPath: string): Promise<void> {
  await disk.link(path, newPath).catch(async (error: Error) => {
    if (!lacksHardLinks(error)) throw error;
    const draft = `${dirname(newPath)}/temp-${randomUUID()}.rdb`;
    // The middle of the millisecond survives the rounding of `utimes`.
    const seconds = (Math.floor((await disk.stat(path)).mtimeMs) + 0.5) / 1000;
    try {
      // On an SMB share, another user owns every file. The agent may set neither its mode, as `copyFile` does, nor its time.
      await pipeline(createReadStream(path), createWriteStream(draft, { mode: PRIVATE_MODE }));
      await disk.utimes(draft, seconds, seconds).catch((error: NodeJS.ErrnoException) => {
        if (error.code !== 'EPERM') throw error;
      });
      await syncFile(draft);
      await disk.rename(draft, newPath);
    } finally {
      await disk.rm(draft, { force: true });
    }
  });
}

/** Flushes a file that another process has written. */
export async function syncFile(path: string): Promise<void> {
  const file = await disk.open(path, 'r');
  try {
    await file.sync();
  } finally {
    await file.close();
  }
}
