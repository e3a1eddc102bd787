import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { startServer, temporary } from '../../../support/agent/engine.js';

/** Loads a copy of a folder with kept files into a new server, and returns its number of keys. */
export async function keysInKept(folder: string): Promise<number> {
  const dir = temporary();
  const isSnapshot = existsSync(join(folder, 'dump.rdb'));
  cpSync(folder, isSnapshot ? dir : join(dir, 'appendonlydir'), { recursive: true });
  const server = await startServer({ dir }, '--appendonly', isSnapshot ? 'no' : 'yes');
  return Number(await server.redis('DBSIZE').finally(server.kill));
}
