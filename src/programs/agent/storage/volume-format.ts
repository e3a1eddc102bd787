// A volume's format number is in the name of an empty file, such as `format-1`. A name cannot be torn, and needs no free
// space. A release with a new format must durably create its file before the first write that older releases would misread.

import { join } from 'node:path';
import { VOLUME_FORMAT } from '../../../contract/requirements.js';
import { setFlagFile } from './durable-files.js';
import { disk } from './file-system.js';

const FORMAT_FILE = /^format-(\d+)$/;

/**
 * Returns the volume's format if this release does not know it. No program may then read or change the volume's files.
 * A volume without a number has format 1.
 * @throws Error if the volume cannot be listed
 */
export async function newerFormat(dataDir: string): Promise<number | undefined> {
  const names = await disk.readdir(dataDir).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return [];
    throw error;
  });
  const format = Math.max(...names.map((name) => Number(FORMAT_FILE.exec(name)?.[1] ?? 1)));
  return format > VOLUME_FORMAT ? format : undefined;
}

/** Gives the volume this release's format number. Never rejects, because format 1 needs no file. */
export async function recordFormat(dataDir: string): Promise<void> {
  const path = join(dataDir, `format-${VOLUME_FORMAT}`);
  if (!disk.existsSync(path)) await setFlagFile(path, true).catch(() => {});
}
