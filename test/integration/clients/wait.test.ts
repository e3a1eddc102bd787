// @module-tag long
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { read } from '../../repository/docs/support/pages.js';
import { PlainServer, PROGRAMS } from '../mover/support/plain-server.js';
import { type Command, run, WAIT_PROGRAMS } from './wait-programs.js';

/** The Go and Java clients are downloaded and compiled first. */
const TIMEOUT_MS = 600_000;

const section = read('docs/clients.md').split('## Confirm a write with WAIT\n')[1]?.split('\n## ')[0] ?? '';
const SNIPPETS = new Map(
  [...section.matchAll(/^\| (\S+) \| `([^`]+)`/gm)].map(([, name = '', text = '']) => [name, text]),
);

let master: PlainServer;
let replica: PlainServer;

beforeAll(async () => {
  const [program] = PROGRAMS;
  if (!program) throw new Error('no Redis or Valkey is installed');
  // A replication PING during the pause would make every later WAIT time out, on any connection.
  master = await PlainServer.start(program, { config: ['--repl-ping-replica-period', '3600'] });
  replica = await PlainServer.start(program, {
    config: ['--replicaof', `127.0.0.1 ${master.port}`, '--repl-timeout', '7200'],
  });
  await vi.waitUntil(async () => String(await master.ask('INFO', 'replication')).includes('state=online'), 30_000);
}, 60_000);

afterAll(() => Promise.all([master?.remove(), replica?.remove()]));

/** Whether the replica has acknowledged the master's whole replication stream. */
async function isAcknowledged(): Promise<boolean> {
  const info = String(await master.ask('INFO', 'replication'));
  return /,offset=(\d+)/.exec(info)?.[1] === /master_repl_offset:(\d+)/.exec(info)?.[1];
}

/** Runs the program twice: with a healthy replica, and with a replica that receives no writes. */
async function repliesOf(command: Command, folder: string): Promise<string[]> {
  const reply = async () => (await run(command, folder, { PORT: String(master.port) })).stdout.trim();
  const healthy = await reply();
  await vi.waitUntil(isAcknowledged, 30_000);
  await replica.ask('CLIENT', 'PAUSE', String(TIMEOUT_MS), 'WRITE');
  try {
    return [healthy, await reply()];
  } finally {
    await replica.ask('CLIENT', 'UNPAUSE');
  }
}

it('has a program for each WAIT snippet of docs/clients.md', () => {
  expect([...SNIPPETS.keys()].filter((name) => !(name in WAIT_PROGRAMS))).toEqual([]);
});

it('WAIT on another connection of a pool confirms a write that the replica does not have', async () => {
  const wrong = `await (async (other) => {
    await other.ping();
    return [await cache.set(key, value), [null, await other.wait(1, 500)]];
  })(cache.duplicate())`;
  const command = WAIT_PROGRAMS.ioredis?.command(wrong, tmpdir()) as Command;
  expect(await repliesOf(command, tmpdir())).toEqual(['1', '1']);
});

it.for(Object.entries(WAIT_PROGRAMS))(
  'the WAIT snippet for %s confirms a write only if the replica has it',
  { timeout: TIMEOUT_MS },
  async ([name, { install, files = {}, command }], { skip }) => {
    const folder = mkdtempSync(join(tmpdir(), 'wait-'));
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
    await run(install, folder).catch(() => skip(`${name} is not available`));
    expect(await repliesOf(await command(SNIPPETS.get(name) ?? '', folder), folder)).toEqual(['1', '0']);
  },
);
