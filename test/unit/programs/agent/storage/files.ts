import { formatManifest } from '../../../../../src/programs/agent/storage/append-only.js';
import { stampCommands } from '../../../../../src/programs/agent/storage/stamps.js';
import { DataDirectory, FIRST_BASE, FIRST_INCREMENT } from '../../../../../src/programs/agent/storage/volume.js';
import { emptyDump } from '../../../../../src/programs/replication/rdb/format.js';
import { MANIFEST } from '../../../../../src/redis/aof-manifest.js';
import type { Files } from '../../../../support/agent/faulty-disk.js';

export const DUMP = Buffer.concat(emptyDump()).toString('latin1');

/** Returns the text of a stamp of epoch 3. */
export function stampAt(offset: number, id?: string): string {
  const encode = (word: string) => `$${word.length}\r\n${word}\r\n`;
  return stampCommands({ epoch: 3, offset, id })
    .map((words) => `*${words.length}\r\n${words.map(encode).join('')}`)
    .join('');
}

export function aofWith(commands: string, folder = 'appendonlydir'): Files {
  return {
    [`redis/${folder}/${FIRST_BASE}`]: DUMP,
    [`redis/${folder}/${FIRST_INCREMENT}`]: commands,
    [`redis/${folder}/${MANIFEST}`]: formatManifest({ base: FIRST_BASE, increments: [FIRST_INCREMENT] }),
  };
}

/** Inspects a volume as a starting agent does. */
export async function inspect(dataDir: string, hasSnapshots = false, id?: string) {
  const volume = new DataDirectory(dataDir, true, hasSnapshots);
  return { volume, data: (await volume.inspect('', undefined, id)).data };
}
