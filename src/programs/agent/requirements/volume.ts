// Tests of the data volume. Each reports only errors that prove an unmet requirement. The agent handles a full, slow or
// failing disk elsewhere, and must be able to start with one.
import { access, constants, link, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { UnmetRequirements } from '../../../contract/requirements.js';
import { PRIVATE_MODE } from '../common/files.js';
import { lacksHardLinks } from '../storage/durable-files.js';

const DENIED: readonly unknown[] = ['EACCES', 'EPERM'];

/** Returns the first of the folders that this process may not use, or of the files that it may not read. */
export async function deniedPath(
  folders: readonly string[],
  files: readonly string[],
): Promise<UnmetRequirements['access']> {
  const { R_OK, W_OK, X_OK } = constants;
  for (const path of [...folders, ...files]) {
    const code = await errorCodeOf(access(path, folders.includes(path) ? R_OK | W_OK | X_OK : R_OK));
    const entry = DENIED.includes(code) ? await stat(path).catch(() => undefined) : undefined;
    if (!entry) continue;
    const user = `${process.getuid?.()}:${process.getgid?.()}`;
    return { path, owner: `${entry.uid}:${entry.gid}`, mode: (entry.mode & 0o777).toString(8), user };
  }
  return undefined;
}

/** Returns the error code of `link()` if the folder's file system has no hard links. Never rejects. */
export async function linkError(folder: string): Promise<string | undefined> {
  const [file, name] = [join(folder, '.link-source'), join(folder, '.link-target')];
  const cleanUp = () => Promise.allSettled([file, name].map((path) => rm(path, { force: true })));
  await cleanUp();
  const isWritten = (await errorCodeOf(writeFile(file, '', { mode: PRIVATE_MODE }))) === undefined;
  const code = isWritten ? await errorCodeOf(link(file, name)) : undefined;
  await cleanUp();
  return lacksHardLinks({ code }) ? code : undefined;
}

/** Resolves with the code of the operation's error, or with undefined if the operation succeeds. */
export function errorCodeOf(operation: Promise<unknown>): Promise<string | undefined> {
  return operation.then(
    () => undefined,
    (error: NodeJS.ErrnoException) => error.code ?? error.message,
  );
}
