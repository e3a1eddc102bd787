import { execFileSync } from 'node:child_process';
import { mkdirSync, openSync, readdirSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { STAMP_KEY } from '../../../src/contract/agent-keys.js';
import type { AgentEvent } from '../../../src/programs/agent/state/events.js';
import { DataDirectory } from '../../../src/programs/agent/storage/volume.js';
import { type ServerOptions, startServer, temporary } from './engine.js';
import { until } from './wait.js';

/** Returns the output of `--version`. */
export const versionOf = (engine: 'redis' | 'valkey') =>
  execFileSync(`${engine}-server`, ['--version'], { encoding: 'utf8' });
export const VERSION = versionOf('redis');
export const AOF = ['--appendonly', 'yes', '--appendfsync', 'always', '--auto-aof-rewrite-percentage', '0'];

/** Creates a volume with a real server's AOF: a base file, a stamp and one later write. */
export async function written({ engine = 'redis', values = 1000 } = {}) {
  const dataDir = temporary();
  const dir = join(dataDir, 'redis');
  mkdirSync(dir);
  const server = await startServer({ engine, dir }, ...AOF);
  await server.redis('EVAL', `for i = 1, ${values} do redis.call('SET', 'key:' .. i, string.rep('v', 100)) end`, '0');
  await server.redis('BGREWRITEAOF');
  await until(
    async () => String(await server.redis('INFO', 'persistence')).includes('aof_rewrite_in_progress:0'),
    'rewritten',
  );
  // There are also three files before the rewrite has started, so check the name of the base file.
  const rewritten = (names: readonly string[]) => names.length === 3 && names.some((name) => name.includes('.2.base.'));
  await until(() => rewritten(readdirSync(join(dir, 'appendonlydir'))), 'the files before are gone');
  // Sets and deletes the stamp atomically, as the agent does.
  await server.redis(
    'EVAL',
    "redis.call('SET', KEYS[1], ARGV[1]) redis.call('DEL', KEYS[1])",
    '1',
    STAMP_KEY,
    '3/4711',
  );
  await server.redis('SET', 'after', 'mark');
  await server.kill();
  const events: AgentEvent[] = [];
  const volume = new DataDirectory(dataDir, true, false, (event) => events.push(event));
  return { dataDir, dir, volume, events, ...filesIn(dir) };
}

export function filesIn(dir: string) {
  const folder = join(dir, 'appendonlydir');
  const names = readdirSync(folder);
  const path = (pattern: RegExp) => join(folder, names.find((name) => pattern.test(name)) as string);
  return { folder, base: path(/base/), increment: path(/incr/), manifest: path(/manifest$/) };
}

export function overwrite(path: string, at: number, bytes: Buffer): void {
  const file = openSync(path, 'r+');
  writeSync(file, bytes, 0, bytes.length, at);
}

/** Starts a real server on a folder. Returns its exit code, or `loads` if it loads the data. */
export async function statusOfStart(dir: string, options: ServerOptions = {}): Promise<number | null | 'loads'> {
  const server = await startServer({ ...options, dir, atOnce: true }, ...AOF);
  // Anchor the pattern, because `async_loading` is 0 during a load.
  const loads = async () => /^loading:0/m.test(String(await server.redis('INFO', 'persistence').catch(() => '')));
  let status: number | null | 'loads' | undefined;
  void server.ended().then((code) => {
    status ??= code;
  });
  await until(async () => {
    if (status === undefined && (await loads())) status = 'loads';
    return status !== undefined;
  }, 'the server loads or ends');
  await server.kill();
  return status as number | 'loads';
}

/** Starts a real server on a folder, and returns its number of keys. */
export async function keysIn(dir: string, settings = AOF): Promise<unknown> {
  const server = await startServer({ dir }, ...settings);
  await until(async () => /^loading:0/m.test(String(await server.redis('INFO', 'persistence'))), 'it has loaded');
  const keys = await server.redis('DBSIZE');
  await server.kill();
  return keys;
}
