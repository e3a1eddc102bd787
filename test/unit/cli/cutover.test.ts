import { expect, test } from 'vitest';
import type { MoverEvent, Writer } from '../../../src/contract/mover.js';
import { MOVER_PROGRAM } from '../../../src/contract/paths.js';
import { type Answers, StandIn } from './support/stand-in.js';

const service = (name: string, spec: object = {}) => ({
  out: JSON.stringify({
    metadata: { name, namespace: 'shop' },
    spec: { selector: { app: name }, ports: [{ port: 26379, targetPort: 'sentinel' }], ...spec },
  }),
});

const order = (word: string) => `exec deployment/cache-mover -c mover -- node ${MOVER_PROGRAM} ${word}`;
const lines = (...events: MoverEvent[]) => events.map((event) => `${JSON.stringify(event)}\n`).join('');
const succeeds = (...events: MoverEvent[]) => ({ out: lines(...events, { event: 'done', message: 'done' }) });
const fails = (message: string) => ({ out: lines({ event: 'failed', message }), code: 1 });
const says = (message: string) => succeeds({ event: 'progress', message });
const writerIs = (writer: Writer) => succeeds({ event: 'writer', writer, message: '' });

/** A topology whose mover finds its origin by that address. */
const cluster = (sentinels: string, direction = 'in'): Answers => ({
  'get service redis-headless': service('redis-headless', { clusterIP: 'None' }),
  'get service redis': service('redis'),
  'get service cache-sentinel': service('cache-sentinel'),
  'get deployment cache-mover': {
    out: JSON.stringify({
      spec: {
        template: {
          spec: {
            containers: [
              {
                env: [
                  { name: 'ORIGIN_SENTINELS', value: sentinels },
                  { name: 'DIRECTION', value: direction },
                ],
              },
            ],
          },
        },
      },
    }),
  },
  [order('writer')]: writerIs('origin'),
  [order('check')]: says('all 3 keys are the same on both sides'),
  [order('cutover')]: succeeds({
    event: 'writes-moved',
    master: '10.0.0.1:6379',
    pausedMs: 20,
    message: 'nobody could write for 20 ms',
  }),
  [order('let-go')]: says('the topology takes writes, with what it had'),
  [order('send-away')]: succeeds(),
  'patch -f -': {},
});

test.each([
  { address: 'redis:26379', lead: 'redis', why: "the topology finds its origin by the service 'redis'" },
  {
    address: 'other:26379,redis.shop.svc.cluster.local',
    lead: 'redis',
    why: "finds its origin by the service 'redis'",
  },
  { address: 'redis-headless', lead: 'redis-headless', why: "the service 'redis-headless' is headless" },
])('changes nothing where the service $lead must stay, with the origin at $address', async ({ address, lead, why }) => {
  const standIn = new StandIn(cluster(address));
  const { status, stderr } = await standIn.run('cutover', 'cache', '--switch-service', lead);
  expect(stderr).toContain(why);
  expect(status).not.toBe(0);
  expect(standIn.calls.every(({ words }) => words.includes('get'))).toBe(true);
});

test.each(['redis-headless:26379', 'redis.other:26379', 'redis.shop.example.com'])(
  'leads a service that is another one than %s',
  async (address) => {
    const standIn = new StandIn(cluster(address));
    const { status, stdout } = await standIn.run('cutover', 'cache', '--switch-service', 'redis');
    expect(stdout).toContain('the service redis leads there now');
    expect(status).toBe(0);
    const patch = standIn.calls.find(({ words }) => words.includes('patch'));
    expect(JSON.parse(patch?.stdin ?? '')).toMatchObject({ kind: 'Service', metadata: { name: 'redis' } });
  },
);

test('leads nothing to a topology that is left for another Redis', async () => {
  const standIn = new StandIn(cluster('cache-sentinel-0:26379', 'out'));
  const { status, stderr } = await standIn.run('cutover', 'cache', '--switch-service', 'redis');
  expect(stderr).toContain("'cache' has a successor");
  expect(status).not.toBe(0);
  expect(standIn.calls.every(({ words }) => words.includes('get'))).toBe(true);
});

test('leads nothing where the cut did not come about', async () => {
  const standIn = new StandIn({
    ...cluster('other:26379'),
    // The wording of a message must never repoint a Service.
    [order('cutover')]: fails('not all was there within 1500 ms; the origin takes writes: as before'),
    'patch -f -': { err: 'error: no objects passed to patch\n', code: 1 },
  });
  const { status, stdout, stderr } = await standIn.run('cutover', 'cache', '--switch-service', 'redis');
  expect(stdout).toContain('not all was there');
  expect(stdout + stderr).not.toMatch(/leads there|no objects/);
  expect(status).not.toBe(0);
  expect(standIn.calls.find(({ words }) => words.includes('patch'))?.stdin).toBe('');
});

test.each([
  { when: 'the command is repeated', writers: ['successor'], more: [] },
  { when: 'the mover is lost late in the cut', writers: ['origin', 'undecided', 'successor'], more: [] },
  { when: 'the origin is gone', writers: ['origin'], more: ['--without-source'] },
])('leads the service where $when', async ({ writers, more }) => {
  const standIn = new StandIn({
    ...cluster('other:26379'),
    [order('writer')]: (writers as Writer[]).map(writerIs),
    [order('cutover')]: { err: 'command terminated with exit code 137\n', code: 137 },
  });
  const { status, stdout } = await standIn.run('cutover', 'cache', '--switch-service', 'redis', ...more);
  expect(stdout).toContain('the service redis leads there now');
  expect(status).toBe(0);
});

test('brings a cut to its end before Ctrl-C ends it', async () => {
  const standIn = new StandIn(cluster('other:26379'));
  const { child, ended, printed } = standIn.start('cutover', 'cache', '--switch-service', 'redis');
  child.stdout.on('data', () => !child.killed && printed().includes('nobody could write') && child.kill('SIGINT'));
  expect((await ended).stdout).toContain('the service redis leads there now');
  expect(standIn.calls.at(-1)?.words).toContain('send-away');
});

test('does not cut over where the sides differ', async () => {
  const standIn = new StandIn({
    ...cluster('other:26379'),
    [order('check')]: fails('keys differ'),
  });
  const { status } = await standIn.run('cutover', 'cache', '--compare', 'all', '--writers-stopped');
  expect(status).toBe(1);
  expect(standIn.calls.at(-1)?.words.join(' ')).toBe(order('check --compare all --writers-stopped'));
});
