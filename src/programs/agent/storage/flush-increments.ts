import { join } from 'node:path';
import { syncFile } from './durable-files.js';
import { disk } from './file-system.js';

/** Flushes the files to which the running server appends. It does nothing if the server has no AOF. */
export async function flushIncrements(dataDir: string): Promise<void> {
  const folder = join(dataDir, 'redis', 'appendonlydir');
  try {
    for (const name of await disk.readdir(folder)) if (name.endsWith('.incr.aof')) await syncFile(join(folder, name));
  } catch (error) {
    // A rewrite may delete a file at any time.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
