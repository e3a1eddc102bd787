// `cdkrs recover` stages salvaged files or a kept copy beside the server's data. The staged files replace that data only
// once an election has chosen the server, so a request that is withdrawn changes nothing.

import { basename, join } from 'node:path';
import { AOF_DIR } from '../../../redis/aof-manifest.js';
import { repairPath } from '../config/paths.js';
import type { VolumeData } from '../state/observed-state.js';
import { newestSource, SNAPSHOT } from './data-files.js';
import { createFolder, replaceFileOnDisk } from './durable-files.js';
import { disk } from './file-system.js';
import { deleteCopy, keepFiles } from './kept-copies.js';
import { removeReceivedNote } from './received-note.js';
import { SALVAGED_DIR } from './volume.js';

const STAGED_DIR = `${AOF_DIR}.staged`;

export function stageFiles(dataDir: string, build: (folder: string) => Promise<void>): Promise<void> {
  return createFolder(join(dataDir, 'redis', STAGED_DIR), build);
}

export function hasStagedFiles(dataDir: string): boolean {
  return disk.existsSync(join(dataDir, 'redis', STAGED_DIR));
}

export async function removeStagedFiles(dataDir: string): Promise<void> {
  if (hasStagedFiles(dataDir)) await deleteCopy(dataDir, STAGED_DIR);
}

/**
 * Makes the next `DataDirectory.prepareStart()` load the staged files. Loadable data is kept first. That method moves
 * any other files aside.
 * @returns the path of the new kept copy, if there is one
 */
export async function useStagedFiles(dataDir: string, data: VolumeData, epoch: number): Promise<string | undefined> {
  const dir = join(dataDir, 'redis');
  const source = data.there && data.fault === undefined ? await newestSource(dataDir) : undefined;
  const kept = source && (await keepFiles(dataDir, `replaced-in-epoch-${epoch}`));
  // If the pod stops before the new term begins, the files must not pass for those that the record describes.
  await replaceFileOnDisk(repairPath(dataDir), 'shortened');
  await removeReceivedNote(dataDir);
  if (source) {
    // The older format is deleted first, so that it never becomes the volume's data.
    for (const name of [source.format === 'snapshot' ? AOF_DIR : SNAPSHOT, basename(source.path)])
      if (disk.existsSync(join(dir, name))) await deleteCopy(dataDir, name);
  }
  await disk.rename(join(dir, STAGED_DIR), join(dir, SALVAGED_DIR));
  return kept;
}
