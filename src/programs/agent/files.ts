import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { dirname } from 'node:path';

/** The file mode that gives access only to the owner, because some of the agent's files contain passwords. */
const PRIVATE_MODE = 0o600;

/** Replaces a file atomically, so that readers never see partial content. Does not call fsync. */
export function replaceFile(path: string, text: string): void {
  const draft = `${path}.new`;
  writeFileSync(draft, text, { mode: PRIVATE_MODE });
  renameSync(draft, path);
}

/** Replaces a file atomically and durably. Asynchronous, so that a slow disk does not block the agent. */
export async function replaceFileOnDisk(path: string, text: string): Promise<void> {
  const draft = `${path}.new`;
  const file = await open(draft, 'w', PRIVATE_MODE);
  try {
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(draft, path);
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
