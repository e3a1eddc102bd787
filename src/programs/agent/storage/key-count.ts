// Only the engine can count the keys in an append-only file. It gets a copy of the readable data, followed by two commands
// that log the count and exit. Such a server never accepts a client, and cannot be left running.

import { join } from 'node:path';
import { KEY_COUNT_PREFIX } from '../../../contract/recovery.js';
import { MANIFEST } from '../../../redis/aof-manifest.js';
import { formatManifest } from './append-only.js';
import { createFolder, replaceFileOnDisk } from './durable-files.js';
import { disk } from './file-system.js';
import type { SalvagePlan } from './salvage-plan.js';
import { FIRST_BASE, FIRST_INCREMENT } from './volume.js';

/** The next inspection of the volume removes a folder with this name. */
const FOLDER = 'temp-count.aof';
const LAST_INCREMENT = 'appendonly.aof.2.incr.aof';
const LOG_KEYS = `redis.log(redis.LOG_WARNING, '${KEY_COUNT_PREFIX} ' .. redis.call('INFO', 'keyspace'))`;
/** Matches the directives without which the engine may be unable to load the data. */
const LOAD_DIRECTIVE = /^(databases|loadmodule|proto-max-bulk-len) .*$/gm;

/**
 * Writes the files for a server that counts the keys, and returns the path of its configuration.
 * @param template the text of the topology's `redis.conf`
 */
export async function prepareKeyCount(
  { dataDir, runDir }: { readonly dataDir: string; readonly runDir: string },
  template: string,
  plan: SalvagePlan,
): Promise<string> {
  const dir = join(dataDir, 'redis');
  const config = [
    ...(template.match(LOAD_DIRECTIVE) ?? []),
    // The engine does not start without a listener.
    `port 0\nunixsocket "${join(runDir, 'count.sock')}"`,
    `dir "${dir}"\nsave ""\nappendonly yes\nappenddirname ${FOLDER}\n`,
  ];
  await createFolder(join(dir, FOLDER), async (draft) => {
    await plan.write(draft);
    const increments = [FIRST_INCREMENT, LAST_INCREMENT];
    await replaceFileOnDisk(
      join(draft, LAST_INCREMENT),
      encode('EVAL', LOG_KEYS, '0') + encode('SHUTDOWN', 'NOSAVE', 'NOW', 'FORCE'),
    );
    await replaceFileOnDisk(join(draft, MANIFEST), formatManifest({ base: FIRST_BASE, increments }));
    await replaceFileOnDisk(join(draft, 'redis.conf'), config.join('\n'));
  });
  return join(dir, FOLDER, 'redis.conf');
}

export function removeKeyCount(dataDir: string): Promise<void> {
  return disk.rm(join(dataDir, 'redis', FOLDER), { recursive: true, force: true });
}

function encode(...words: string[]): string {
  return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
}
