import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Engine } from '../../src/contract/engine/engine.js';
import { versionIn } from '../../src/contract/versions/version.js';
import { own } from './own-processes.js';
import { removeFolder } from './remove-folder.js';

/** The engines on the PATH, with their versions. */
export const INSTALLED = (['redis', 'valkey'] as const).flatMap((kind) => {
  const { stdout } = spawnSync(`${kind}-server`, ['--version'], { encoding: 'utf8' });
  const version = versionIn(stdout ?? '');
  return version === undefined ? [] : [Engine.of({ kind, version })];
});

/** A running server that listens on a Unix socket. */
export interface Server {
  readonly socket: string;
  ask(...command: string[]): string;
  /** Returns a directive's value from CONFIG GET. */
  config(name: string): string;
}

/** Starts a real server with the configuration, runs `check`, and kills the server. */
export async function withServer(
  { kind }: Engine,
  configuration: string,
  check: (server: Server) => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'redis-conf-'));
  const socket = join(folder, 'redis.sock');
  const file = join(folder, 'redis.conf');
  writeFileSync(file, configuration);
  const server = own(spawn(`${kind}-server`, [file, '--port', '0', '--unixsocket', socket, '--dir', folder]));
  let log = '';
  for (const stream of [server.stdout, server.stderr]) {
    stream.on('data', (chunk) => {
      log += chunk;
    });
  }
  const ended = new Promise((resolve) => server.on('close', resolve));
  const ask = (...command: string[]) =>
    spawnSync(`${kind}-cli`, ['-s', socket, ...command], { encoding: 'utf8' }).stdout.trim();
  try {
    while (server.exitCode === null && ask('PING') !== 'PONG') await sleep(50);
    if (server.exitCode !== null) throw new Error(`${kind}-server ended with ${await ended}:\n${log}`);
    await check({ socket, ask, config: (name) => ask('CONFIG', 'GET', name).split('\n')[1] ?? '' });
  } finally {
    server.kill('SIGKILL');
    await ended;
    await removeFolder(folder);
  }
}
