// @module-tag long
import { expect, test } from 'vitest';
import { CHECKPOINT_KEY } from '../../../src/programs/mover/checkpoint-signer.js';
import { differences } from '../../support/compare-servers.js';
import { Application } from './support/application.js';
import { fillWithAll } from './support/contents.js';
import { Link } from './support/link.js';
import { acceptsWrites, podOf, RunningMover, receivingTopology, SOON, server } from './support/migration.js';
import { PROGRAMS } from './support/plain-server.js';

const without = (...commands: string[]) => commands.flatMap((name) => ['--rename-command', name, '']);
const forbidden = (...commands: string[]) => [
  '--user',
  'default',
  'on',
  '>old',
  '~*',
  '&*',
  '+@all',
  ...commands.map((name) => `-${name}`),
];

/** `PARAMETERS` stands for the service's console. */
const MANAGED = [
  ...without('PSYNC', 'SYNC', 'REPLCONF', 'REPLICAOF', 'BGSAVE', 'DEBUG'),
  ...['--rename-command', 'CONFIG', 'PARAMETERS'],
];
const NOTIFYING = [...MANAGED, ...without('CLIENT', 'ACL', 'PEXPIRETIME'), '--notify-keyspace-events'];
const STOPPED = { writersStopped: true };
const LIBRARY = "#!lua name=shop\nredis.register_function('answer', function() return 42 end)";
const TIMEOUT_MS = 120_000;

test(
  'a source that forbids PSYNC is copied key by key while it is written to',
  async () => {
    const [source, rehearsal] = await Promise.all([server(PROGRAMS.at(-1), forbidden('psync')), receivingTopology()]);
    const target = podOf(rehearsal);
    await fillWithAll(source);
    await source.lua("r('SELECT', 3) for i = 1, 2000 do r('SET', '\\255' .. i, '\\254') end");
    const application = new Application([source, source]);
    const migration = await new RunningMover(rehearsal, source).until('following', 'keys behind');
    await source.lua(
      "r('DEL', 'number') r('RENAME', 'hash', 'renamed') r('SREM', 'set', 'one') r('EXPIRE', 'list', 999)",
    );
    await source.ask('MOVE', 'text', '7');
    // No server reports these two changes.
    await source.ask('XACK', 'stream', 'group', '1-0');
    await source.ask('FUNCTION', 'LOAD', LIBRARY);
    await migration.cutOver();
    // Otherwise the mover would start to copy in the other direction.
    migration.stop();
    expect(await application.lostOn(target)).toEqual([]);
    expect(await acceptsWrites(source)).toBe(false);
    expect(
      (await differences(source.endpoint, target.endpoint)).filter((line) => !line.includes(CHECKPOINT_KEY)),
    ).toEqual([]);
  },
  TIMEOUT_MS,
);

test(
  'a service that only has keyspace notifications is copied, left with its writers stopped, and rolled back to',
  async () => {
    const [source, rehearsal] = await Promise.all([server(PROGRAMS[0], [...NOTIFYING, 'EA']), receivingTopology()]);
    const target = podOf(rehearsal);
    await source.ask('MSET', 'changed', '1', 'deleted', '1');
    const link = await Link.to(source);
    const migration = await new RunningMover(rehearsal, link).until('waiting', 'tests the notifications');
    expect(await source.ask('INFO', 'persistence')).toContain('rdb_changes_since_last_save:2\r');
    await expect(migration.check()).rejects.toThrow('not in sync');
    await migration.until('following');

    link.cut();
    await source.lua("r('INCR', 'changed') r('DEL', 'deleted')");
    link.heal();
    await expect.poll(() => target.ask('MGET', 'changed', 'deleted'), SOON).toEqual(['2', null]);
    await source.ask('FLUSHALL');
    await expect.poll(() => target.ask('DBSIZE'), SOON).toBe(0);
    await migration.until('following');

    await source.ask('PARAMETERS', 'SET', 'notify-keyspace-events', '');
    await source.ask('SET', 'unreported', '1', 'EX', '1000');
    await expect(migration.cutOver('target', STOPPED)).rejects.toThrow('does not report every write');
    await source.ask('PARAMETERS', 'SET', 'notify-keyspace-events', 'EA');
    await migration.until('following');
    expect(await target.ask('GET', 'unreported')).toBe('1');

    const application = new Application([source, source]);
    await source.ask('SET', 'session', 'x', 'EX', '1000');
    await expect(migration.check()).rejects.toThrow(/refuses ACL LIST.*--writers-stopped/);
    await expect(migration.cutOver('target', STOPPED)).rejects.toThrow('is still being written to');
    await application.end();
    // A key that expires during the cutover is not a write.
    await source.ask('SET', 'brief', 'x', 'PX', '500');
    await migration.cutOver('target', STOPPED);
    expect(await application.lostOn(target)).toEqual([]);
    expect(await target.ask('TTL', 'session')).toBeCloseTo(1000, -2);
    await migration.until('moved', 'cannot be made read-only');
    await target.ask('SET', 'later', 'here');
    await migration.cutOver('source');
    expect(await source.ask('GET', 'later')).toBe('here');
  },
  TIMEOUT_MS,
);

test('a service that reports only some writes is not copied', { timeout: TIMEOUT_MS }, async () => {
  const [source, rehearsal] = await Promise.all([server(PROGRAMS[0], [...NOTIFYING, 'Eg$lshz']), receivingTopology()]);
  const migration = await new RunningMover(rehearsal, source).until('waiting');
  await expect(migration.check()).rejects.toThrow('not in sync');
  await migration.until('waiting', 'does not report every write. Set its parameter notify-keyspace-events to EA');
  expect(await source.ask('DBSIZE')).toBe(0);
});

test.for([
  ['all keys of a source that forbids PSYNC', forbidden('psync'), {}, /^All 1000 keys/],
  ['all keys of a service whose writers are stopped', [...NOTIFYING, 'EA'], STOPPED, /^All 1000 keys/],
  ['all keys of a source that replicates, but is not paused', [], STOPPED, /^All 1000 keys/],
  ['a sample of a source that replicates and is paused', [], {}, /^\d+ random keys/],
] as const)(
  'by default, the preflight checks compare %s',
  { timeout: TIMEOUT_MS },
  async ([, flags, options, result]) => {
    const [source, rehearsal] = await Promise.all([server(PROGRAMS[0], [...flags]), receivingTopology()]);
    await source.lua("for i = 1, 1000 do r('SET', i, i) end");
    const migration = new RunningMover(rehearsal, source);
    const messages: string[] = [];
    const check = () =>
      migration.mover.check({ to: 'target', ...options }, undefined, ({ message }) => messages.push(message));
    // The first check lets the mover test the notifications.
    await expect.poll(check, SOON).toBeUndefined();
    expect(messages).toContainEqual(expect.stringMatching(result));
  },
);
