import { rm } from 'node:fs/promises';

/**
 * Removes the folder of a server that was just killed. A forked child can still create files, so the folder must be
 * listed again on a retry.
 */
export function removeFolder(folder: string): Promise<void> {
  return rm(folder, { recursive: true, force: true, maxRetries: 5 });
}
