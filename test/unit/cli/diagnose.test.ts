import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { causesOf } from '../../../src/cli/diagnose/causes.js';
import { withoutRefusedKeys } from '../../../src/cli/diagnose/key-names.js';
import type { MeasuredPod } from '../../../src/cli/diagnose/measure.js';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import { AGENT } from '../../../src/cli/status/observe.js';
import type { ServerEvidence } from '../../../src/contract/evidence.js';
import { WORKLOAD } from '../../support/agent/workload.js';
import { type Answers, FakeKubectl } from './support/fake-kubectl.js';
import { type Deviation, observed, statusOf } from './support/observed.js';
import { cluster, json } from './support/observed-cluster.js';

const MIB = 2 ** 20;
const INFO = { maxmemory: `${500 * MIB}`, used_memory: `${100 * MIB}`, db0: 'keys=100000' };

/** The master's measurements. The counters in `after` were 0 three seconds earlier. */
function measured(after: Record<string, string> = {}, server: Partial<ServerEvidence> = {}): MeasuredPod {
  const info = { before: INFO, after: { ...INFO, server_time_usec: '3000000', ...after } };
  return {
    pod: 'cache-0',
    denials: [],
    dropped: [],
    server: { ...info, slowLog: [], latency: [], hosts: [], readers: [], ...server },
  };
}

const KEYS_LOOP = { cmdstat_keys: 'calls=30,usec=1500000' };
const HUGE = { name: 'events', db: 0, bytes: 40 * MIB };
const scan = { measured: 9, total: 9, isComplete: true, bytes: 50 * MIB, largest: [HUGE], patterns: [] };
const dropped = (ageSeconds: number) => [
  { host: '10.1.0.9', bytes: MIB, idleSeconds: 9, isSubscriber: true, ageSeconds },
];
const DISCONNECTED = { facts: { 0: { workload: { ...WORKLOAD, secondsSince: { 'client-output-buffer-limit': 5 } } } } };

test.each<[string, MeasuredPod, string[], Deviation?]>([
  ['many fast commands', measured({ cmdstat_get: 'calls=300000,usec=900000' }), []],
  ['one command that the kernel has interrupted', measured({ cmdstat_hget: 'calls=1,usec=90000' }), []],
  ['a cache that evicts slowly', measured({ evicted_keys: '30' }), []],
  ['a large pool that is in use', measured({}, { hosts: [{ host: '10.1.0.9', connections: 900, idle: 40 }] }), []],
  [
    'a leak that has stopped growing',
    measured({}, { hosts: [{ host: '10.1.0.9', connections: 900, idle: 800 }] }),
    ['ConnectionLeak'],
  ],
  ['a slow command once a second', measured({ cmdstat_smembers: 'calls=3,usec=60000' }), ['SlowCommand']],
  ['a slow disk', measured({ eventloop_duration_aof_sum: '2500000', eventloop_cycles: '50' }), ['SlowDisk']],
  ['a saturated core', measured({ used_cpu_user_main_thread: '2.9' }), ['CpuSaturated']],
  [
    'a server that was OOM-killed',
    { ...measured(), lastExit: { exitCode: 137, reason: 'OOMKilled', ageSeconds: 20 } },
    ['ServerExited'],
  ],
  [
    'one failed login beside an error',
    {
      ...measured(),
      denials: [{ process: 'server', reason: 'auth', user: 'shop', host: '10.1.0.9', count: 1, ageSeconds: 20 }],
    },
    ['ClockSkew', 'Denied'],
    { facts: { 0: { clockAheadMs: 5000 } } },
  ],
  ['a FLUSHALL', measured({ cmdstat_flushall: 'calls=1,usec=90' }), ['Flushed']],
  ['a FLUSHDB', measured({ cmdstat_flushdb: 'calls=2,usec=90' }), ['Flushed']],
  ['a FLUSHALL that an ACL has denied', measured({ cmdstat_flushall: 'calls=0,usec=0,rejected_calls=1' }), []],
  ['a slow fork', measured({}, { latency: [{ event: 'fork', ms: 900, ageSeconds: 20 }] }), ['Stall']],
  [
    'a script that is still running',
    { pod: 'cache-0', denials: [], dropped: [], problem: 'BUSY Redis is busy' },
    ['SlowCommand', 'Status'],
  ],
  [
    'a slow command that also saturates a limited CPU',
    { ...measured({ ...KEYS_LOOP, used_cpu_user_main_thread: '2.9' }), throttling: { limit: '1', share: 0.5 } },
    ['SlowCommand', 'CpuThrottled', 'CpuSaturated'],
  ],
  [
    'a huge key that a slow command reads',
    measured(
      { cmdstat_hgetall: 'calls=9,usec=2000000' },
      { slowLog: [{ command: 'hgetall', key: HUGE, ms: 200, ageSeconds: 1, host: '10.1.0.9' }] },
    ),
    ['HugeKey', 'SlowCommand'],
  ],
  [
    'a huge key, and a subscriber that was just disconnected',
    { ...measured(), scan, dropped: dropped(5) },
    ['SlowReader', 'HugeKey', 'ClientsDisconnected'],
    DISCONNECTED,
  ],
  [
    'a huge key, and a subscriber that was disconnected minutes ago',
    { ...measured(), scan, dropped: dropped(300) },
    ['HugeKey', 'SlowReader', 'ClientsDisconnected'],
    DISCONNECTED,
  ],
])('ranks the causes for %s', (_, pod, causes, deviation = undefined) => {
  expect(causesOf(evaluate(observed(deviation)), [pod]).map(({ cause }) => cause)).toEqual(causes);
});

const inAgent = (pod: string, words: string) => `exec ${pod} -c agent -- ${AGENT.join(' ')} ${words}`;

/** A healthy topology whose agents return these replies to `diagnose`. */
function clusterWith(master: Answers[string], files = {}): FakeKubectl {
  const facts = { 0: { workload: WORKLOAD }, 1: { workload: WORKLOAD }, 2: { workload: WORKLOAD } };
  const answers = {
    [inAgent('cache-0', 'diagnose')]: master,
    [inAgent('cache-1', 'diagnose')]: { out: json(measured()) },
    [inAgent('cache-2', 'diagnose')]: { out: json(measured()) },
    logs: { out: '' },
    ...cluster(observed({ facts })),
  };
  return new FakeKubectl(answers, files);
}

test.each<[string, Answers[string], number, RegExp]>([
  ['no problem', { out: json(measured()) }, 0, /^cache: no problem found\n/],
  [
    'a problem',
    { out: json(measured(KEYS_LOOP)) },
    1,
    /\nerror +KEYS blocks the server of cache-0 for 50% .*to fix: Use SCAN/s,
  ],
  ['a failed measurement', { err: 'exec failed', code: 1 }, 2, /incomplete.*measurement of cache-0 failed/s],
])('diagnose reports %s, and scans only a replica', async (_, reply, status, text) => {
  const kubectl = clusterWith(reply);
  expect(await kubectl.run('diagnose', 'cache')).toMatchObject({ status, stdout: expect.stringMatching(text) });
  const scans = kubectl.calls.filter(({ words }) => words.includes('diagnose') && words.at(-1) !== '0');
  expect(scans.map(({ words }) => words[1])).toEqual(['cache-2']);
});

test('diagnose does not overwrite a file with its bundle', async () => {
  const kubectl = clusterWith({}, { 'support.json': 'mine' });
  const { stderr } = await kubectl.run('diagnose', 'cache', '--bundle', 'support.json');
  expect(stderr).toContain('--bundle must name a new file');
  expect(readFileSync(join(kubectl.folder, 'support.json'), 'utf8')).toBe('mine');
});

test('cli reports agents that do not reply in time, instead of a missing master', async () => {
  const hanging = { 'exec cache-0 ': { hang: true } } as const;
  const kubectl = new FakeKubectl({ ...cluster(), ...hanging });
  const { stderr } = await kubectl.run('cli', 'cache', '--timeout', '5s', '--', 'PING');
  expect(stderr).toMatch(/cache-0 \(no reply in 5 s\).*--timeout/s);
  expect(stderr).not.toContain('No master');
});

test.each([
  ['only from itself', undefined, /hairpin traffic/],
  ['from every pod', 'no reply', /^A new connection from cache-0 to Service cache-0/],
])('status explains a Service that is unreachable %s', async (_, fromOthers, message) => {
  const test = (problem?: string) => ({ out: json([{ service: 'cache-0', port: 6379, problem }]) });
  const agent = { ...statusOf(0, { sentinels: { 0: { subjectivelyDown: true } } }), canTestConnections: true };
  const kubectl = new FakeKubectl({
    [inAgent('cache-0', 'connect')]: test('no reply'),
    [inAgent('cache-1', 'connect')]: test(fromOthers),
    ...cluster(observed({ agents: { 0: agent, 1: { canTestConnections: true } } })),
  });
  const { findings } = JSON.parse((await kubectl.run('status', 'cache', '--json')).stdout);
  expect(findings).toContainEqual(expect.objectContaining({ message: expect.stringMatching(message) }));
  expect(JSON.stringify(findings).includes('hairpin')).toBe(fromOthers === undefined);
});

const PRIVATE_KEY = { name: 'session:private-token', db: 0, bytes: 40 * MIB };

test.each<[string, MeasuredPod]>([
  ['one of the largest keys', { ...measured(), scan: { ...scan, largest: [PRIVATE_KEY] } }],
  ['a key pattern', { ...measured(), scan: { ...scan, patterns: [{ name: 'private-token:*', keys: 9, bytes: MIB }] } }],
  [
    'the key of a slow command',
    measured({}, { slowLog: [{ command: 'hgetall', key: PRIVATE_KEY, ms: 900, ageSeconds: 1, host: '10.1.0.9' }] }),
  ],
])('diagnose prints the name of %s, but leaves it out of the bundle', async (_, pod) => {
  const kubectl = clusterWith({ out: json(pod) });
  const { stdout } = await kubectl.run('diagnose', 'cache', '--json', '--bundle', 'support.json');
  expect(stdout).toContain('private-token');
  const bundle = readFileSync(join(kubectl.folder, 'support.json'), 'utf8');
  expect(bundle).not.toContain('private-token');
  const causesIn = (text: string) => JSON.parse(text).findings.map(({ cause }: { cause: string }) => cause);
  expect(causesIn(bundle)).toEqual(causesIn(stdout));
});

test("the bundle leaves out the name of a key that a migration's target refuses", () => {
  const text = `The copy is incomplete. Redis cannot hold the key ${JSON.stringify('a"private-token')}: it is too new.`;
  const observation = withoutRefusedKeys({ ...observed(), transfer: { pod: 'mover', phase: 'waiting', text } });
  expect(observation.transfer?.text).toBe(
    'The copy is incomplete. Redis cannot hold the key (name omitted): it is too new.',
  );
});
