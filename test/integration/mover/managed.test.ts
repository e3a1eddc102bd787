import { expect, onTestFinished, test } from 'vitest';
import { MARKER } from '../../../src/programs/mover/marker.js';
import { Application } from './support/application.js';
import { contents, fillWithAll } from './support/contents.js';
import { Link } from './support/link.js';
import { begin, server, takesWrites, until } from './support/moving.js';
import { type PlainServer, PROGRAMS } from './support/plain-server.js';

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

const MANAGED = without('PSYNC', 'SYNC', 'REPLCONF', 'REPLICAOF', 'CONFIG', 'BGSAVE', 'DEBUG');
const NOTIFYING = [...MANAGED, ...without('CLIENT', 'ACL', 'PEXPIRETIME'), '--notify-keyspace-events'];
const STOPPED = { areWritersStopped: true };
const SOON = { timeout: 30_000 };
const LIBRARY = "#!lua name=shop\nredis.register_function('answer', function() return 42 end)";

test.each(PROGRAMS)(
  '$name, which forbids PSYNC, is copied while it is written to, and nothing is lost',
  async (program) => {
    const [old, heir] = await Promise.all([server(program, 'old', forbidden('psync')), server(PROGRAMS[0], 'new')]);
    await fillWithAll(old);
    await old.lua("r('SELECT', 3) for i = 1, 2000 do r('SET', '\\255' .. i, '\\254') end");
    const application = writingTo(old);
    const mover = begin(old, heir);
    await until(mover, 'following');
    expect(mover.state.text).toMatch(/key by key, \d+ keys behind$/);
    await old.lua("r('DEL', 'number') r('RENAME', 'hash', 'renamed') r('SREM', 'set', 'one') r('EXPIRE', 'list', 999)");
    await old.ask('MOVE', 'text', '7');
    // No server tells of these two.
    await old.ask('XACK', 'stream', 'group', '1-0');
    await old.ask('FUNCTION', 'LOAD', LIBRARY);
    expect(await mover.obstacles('in')).toEqual([]);
    await mover.cutOver(() => {});
    // Else the way back would make both sides the same.
    mover.stop();
    await application.end();
    expect(await takesWrites(old)).toBe(false);
    expect(await heir.ask('LLEN', application.key)).toBeGreaterThanOrEqual(application.acknowledged);
    expect(await heir.ask('FCALL', 'answer', '0')).toBe(42);
    expect(await heir.lua("r('SELECT', 3) return r('GET', '\\2551') == '\\254' and r('DBSIZE')")).toBe(2000);
    expect(await heir.lua("r('SELECT', 7) return r('EXISTS', 'text')")).toBe(1);
    expect({ ...(await contents(heir)), [MARKER]: 0 }).toEqual({ ...(await contents(old)), [MARKER]: 0 });
  },
);

test.each([
  { refused: 'ACL SETUSER', config: [...MANAGED, ...forbidden('acl|setuser')] },
  { refused: 'ACL LIST', config: [...NOTIFYING, 'EA'] },
])(
  'a service that refuses $refused is left once its writers have stopped, and there is a way back',
  async ({ refused, config }) => {
    const [old, heir] = await Promise.all([server(PROGRAMS[0], 'old', config), server(PROGRAMS.at(-1), 'new')]);
    const mover = begin(old, heir);
    await until(mover, 'following');
    const application = writingTo(old);
    await old.ask('SET', 'session', 'x', 'EX', '1000');
    expect(await mover.obstacles('in')).toEqual([expect.stringMatching(`refuses ${refused}: .* --writers-stopped`)]);
    expect(await mover.obstacles('in', STOPPED)).toEqual([]);
    await expect(mover.cutOver(() => {}, STOPPED)).rejects.toThrow('is still written to');
    await application.end();
    // That it expires meanwhile is no write.
    await old.ask('SET', 'brief', 'x', 'PX', '500');
    await mover.cutOver(() => {}, STOPPED);
    expect(await heir.ask('LLEN', application.key)).toBe(application.acknowledged);
    expect(await heir.ask('TTL', 'session')).toBeCloseTo(1000, -2);
    await until(mover, 'moved');
    expect(mover.state.text).toContain('cannot be closed');
    await heir.ask('SET', 'later', 'here');
    await mover.cutOver(() => {});
    expect(await old.ask('GET', 'later')).toBe('here');
  },
);

test('a service that tells of some writes only is not copied, and the remedy is told', async () => {
  const [old, heir] = await Promise.all([
    server(PROGRAMS[0], 'old', [...NOTIFYING, 'Eg$lshz']),
    server(PROGRAMS[0], 'new'),
  ]);
  const mover = begin(old, heir);
  await until(mover, 'waiting');
  expect(mover.state.text).toContain('set its parameter notify-keyspace-events to EA');
  expect([await old.ask('DBSIZE'), await heir.ask('DBSIZE')]).toEqual([0, 0]);
});

test('what nobody told of is made up for: writes while the link was cut, and FLUSHALL', async () => {
  const [old, heir] = await Promise.all([server(PROGRAMS[0], 'old', [...NOTIFYING, 'EA']), server(PROGRAMS[0], 'new')]);
  await old.ask('MSET', 'changed', '1', 'deleted', '1');
  const link = await Link.to(old);
  await until(begin(link, heir), 'following');
  link.cut();
  await old.lua("r('INCR', 'changed') r('DEL', 'deleted')");
  link.heal();
  await expect.poll(() => heir.ask('MGET', 'changed', 'deleted'), SOON).toEqual(['2', null]);
  await old.ask('FLUSHALL');
  await expect.poll(() => heir.ask('KEYS', '*'), SOON).toEqual([MARKER]);
});

test('keys are not copied over data of its own', async () => {
  const [old, heir] = await Promise.all([server(PROGRAMS[0], 'old', MANAGED), server(PROGRAMS[0], 'new')]);
  await heir.ask('SET', 'own', 'x');
  await until(begin(old, heir), 'independent');
  expect(await heir.ask('KEYS', '*')).toEqual(['own']);
});

function writingTo(one: PlainServer): Application {
  const application = new Application([one, one]);
  onTestFinished(() => application.end());
  return application;
}
