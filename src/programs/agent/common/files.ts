import { randomUUID } from 'node:crypto';
import { existsSync, linkSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { access, constants, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';

/** The file mode that gives access only to the owner, because some of the agent's files contain passwords. */
const PRIVATE_MODE = 0o600;

/** Replaces a file atomically, so that readers never see partial content. Does not call fsync. */
export function replaceFile(path: string, text: string): void {
  const draft = `${path}.new`;
  writeFileSync(draft, text, { mode: PRIVATE_MODE });
  renameSync(draft, path);
}

/** Replaces a file atomically and durably. Asynchronous, so that a slow disk does not block the agent. */
export async function replaceFileOnDisk(path: string, content: string | AsyncIterable<Buffer>): Promise<void> {
  const draft = `${path}.new`;
  const file = await open(draft, 'w', PRIVATE_MODE);
  try {
    await writeFile(file, content);
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(draft, path);
  await syncDirectory(dirname(path));
}

/** Returns a line of JSON with the fields of `value`, and a checksum of them. */
export function formatChecked(value: object): string {
  return `${JSON.stringify({ ...value, checksum: crc32(JSON.stringify(value)) })}\n`;
}

/** Parses the result of `formatChecked`, or JSON without a checksum. Returns undefined if the text is damaged. */
export function parseChecked(text: string | undefined): object | undefined {
  try {
    const { checksum, ...value } = JSON.parse(text ?? '');
    return checksum === undefined || checksum === crc32(JSON.stringify(value)) ? value : undefined;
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
  const existing = copiesOf(path).filter((copy) => existsSync(copy));
  const intact = existing.map((copy) => parseChecked(readText(copy))).find((value) => value !== undefined);
  if (existing.length > 0 && !intact) throw new Error('no copy is intact');
  return intact;
}

/** @throws Error if one of the agent's state files in `dataDir` belongs to another user. Such a file is not damaged. */
export async function assertStateReadable(dataDir: string): Promise<void> {
  for (const path of ['epoch', 'incarnation.json'].map((name) => join(dataDir, name))) {
    await access(path, constants.R_OK).catch(({ code }: NodeJS.ErrnoException) => {
      if (code === 'EACCES') throw new Error(`volume: ${path} cannot be read by uid ${process.getuid?.()} (${code})`);
    });
  }
}

/** Rewrites both copies of a state file if one is damaged or outdated. Returns whether it did. */
export async function repairStateFile(path: string): Promise<boolean> {
  const value = readStateFile(path);
  if (!value || copiesOf(path).every((copy) => readText(copy) === formatChecked(value))) return false;
  await writeStateFile(path, value);
  return true;
}

/** The first copy is written first, so it is never the older one. */
function copiesOf(path: string): string[] {
  return [path, `${path}.copy`];
}

/** Durably creates or removes an empty file. */
export async function setFlagFile(path: string, exists: boolean): Promise<void> {
  if (exists) await (await open(path, 'a', PRIVATE_MODE)).close();
  else await rm(path, { force: true });
  await syncDirectory(dirname(path));
}

/** Flushes a directory to disk, so that created, renamed and removed entries survive a power failure. */
export async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}

/** Returns a file's content, or undefined if the file is missing or unreadable. */
export function readText(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

export function remove(path: string): void {
  rmSync(path, { force: true });
}

export function writePrivate(path: string, text: string): void {
  writeFileSync(path, text, { mode: PRIVATE_MODE });
}

/** Creates a file atomically, with its content. Returns false if the file exists, so the first of several processes wins. */
export function createFile(path: string, text: string): boolean {
  const draft = `${path}.${randomUUID()}`;
  writePrivate(draft, text);
  try {
    linkSync(draft, path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    return false;
  } finally {
    remove(draft);
  }
}

/** Returns a text that changes when the file is written, replaced or removed. */
export function stampOf(path: string): string {
  const file = statSync(path, { throwIfNoEntry: false });
  return file ? `${file.ino}:${file.mtimeMs}` : '-';
}
