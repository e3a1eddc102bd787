// The audit must notice each kind of difference, or the tests that end with it would prove nothing.
import { readdirSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { AOF_DIR } from '../../../src/redis/aof-manifest.js';
import type { Info } from '../../../src/redis/info.js';
import { audit, problemsOf } from '../../support/audit/audit.js';
import { localFiles } from '../../support/audit/fresh-engine.js';
import { orSkipped } from '../../support/or-skipped.js';
import { type PlainServer, PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { bareServer, clientOf, untilInfo } from './support.js';

const AOF = ['--appendonly', 'yes'];
const LIBRARY = "#!lua name=library\nredis.register_function('one', function() return 1 end)";

async function problems(servers: Record<string, PlainServer>, timeoutMs?: number): Promise<string[]> {
  const audited = Object.entries(servers).map(([name, { endpoint }]) => ({ name, endpoint, files: localFiles }));
  return problemsOf(await audit(audited, { timeoutMs }));
}

async function pair(program = PROGRAMS[0] as Program) {
  const master = await bareServer(program, ...AOF);
  await master.lua(
    "r('SET', 'text', 'a') r('XADD', 'stream', '1-0', 'a', 'b') r('XGROUP', 'CREATE', 'stream', 'g', '0')",
  );
  const replica = await bareServer(program, ...AOF, '--replicaof', `127.0.0.1 ${master.port}`);
  await untilInfo(replica, 'master_link_status:up');
  return { master, replica };
}

function fileOf(server: PlainServer, kind: 'base' | 'incr'): string {
  const folder = join(dirname(server.socket), AOF_DIR);
  return join(folder, readdirSync(folder).find((name) => name.includes(kind)) as string);
}

it('passes equal copies while a client writes', async () => {
  const servers = await pair();
  const client = clientOf(servers.master.endpoint);
  let isWriting = true;
  const writing = (async () => {
    for (let key = 0; isWriting; key++) await client.ask('MSET', 'counter', String(key), `key:${key}`, '');
  })();
  expect(await problems(servers)).toEqual([]);
  isWriting = false;
  await writing;
});

it.for([
  ['a value', 'text', "'SET', 'text', 'b'"],
  ['a TTL', 'text', "'EXPIRE', 'text', 9000"],
  ["a group's position", 'stream groups', "'XGROUP', 'SETID', 'stream', 'g', '$'"],
])('finds %s that only the master has in its memory', async ([, item, call]) => {
  const servers = await pair();
  await servers.master.lua(`redis.set_repl(redis.REPL_NONE) r(${call})`);
  expect(await problems(servers)).toEqual([
    expect.stringContaining(`in the files of master:\n  db0 ${item}: expected`),
    expect.stringContaining(`in the memory of replica:\n  db0 ${item}: expected`),
  ]);
});

it('finds a function that a file has lost, and a file that cannot be loaded', async () => {
  const master = await bareServer(PROGRAMS[0] as Program, ...AOF);
  await master.ask('FUNCTION', 'LOAD', LIBRARY);
  truncateSync(fileOf(master, 'incr'));
  expect(await problems({ master })).toEqual([expect.stringMatching(/library library: expected .*, found nothing/)]);
  writeFileSync(fileOf(master, 'base'), 'damaged');
  expect(await problems({ master })).toEqual([expect.stringContaining('the files cannot be loaded')]);
});

it('names a copy that it could not audit', async () => {
  const servers = await pair();
  await servers.replica.end();
  expect(await problems(servers)).toEqual(['not audited: replica: it does not reply']);
});

it('does not pass a server that has stopped writing the files that its configuration asks for', async () => {
  const master = await bareServer(PROGRAMS[0] as Program, ...AOF);
  await master.ask('CONFIG', 'SET', 'appendonly', 'no');
  const problemsWith = async (configuration: string) => {
    const files = async (info: Info) => ({ ...(await localFiles(info)), configuration });
    return problemsOf(await audit([{ name: 'master', endpoint: master.endpoint, files }], { timeoutMs: 2000 }));
  };
  expect(await problemsWith('appendonly yes\nappendonly no\n')).toEqual([
    'not audited: the files of master: they are being written, or the append-only file is off',
  ]);
  expect(await problemsWith('appendonly no\nappendonly yes\n')).toEqual([]);
});

const AFFECTED = PROGRAMS.filter(({ name }) => /^valkey 9\.1\.[0-5]$/.test(name));

describe.each(orSkipped(AFFECTED, 'Valkey 9.1.0 to 9.1.5'))('$name', (program) => {
  it.for([
    ['yes', [expect.stringMatching(/^1 items differ in the files of replica:\n {2}db0 during: .*found nothing$/)]],
    ['no', []],
  ] as const)(
    'finds the writes that a full sync omits from a file, with a second channel: %s',
    async ([value, expected]) => {
      const config = [...AOF, '--dual-channel-replication-enabled', value];
      const master = await bareServer(program, ...config, '--rdb-key-save-delay', '2000000');
      await master.ask('SET', 'before', '');
      const replica = await bareServer(program, ...config, '--replicaof', `127.0.0.1 ${master.port}`);
      await untilInfo(master, 'rdb_bgsave_in_progress:1');
      await master.ask('SET', 'during', '');
      await untilInfo(replica, 'master_link_status:up');
      expect(await problems({ master, replica })).toEqual(expected);
    },
  );
});
