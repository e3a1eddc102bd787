import { expect, test } from 'vitest';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import { evaluationText } from '../../../src/cli/status/table.js';
import { parseAgentStatus, type TopologyStatus } from '../../../src/contract/agent-status.js';
import type { Verdict } from '../../../src/contract/verification.js';
import type { WorkloadStatus } from '../../../src/contract/workload.js';
import { WORKLOAD } from '../../support/agent/workload.js';
import { ADDRESSES, type Deviation, observed, statusOf } from './support/observed.js';

const NO_FAILOVER = {
  replication: { lagging: [], limitMs: 3000, failoverObstacle: { reason: 'TooFewAgents', message: 'Too few.' } },
};
const [, SECOND = ''] = ADDRESSES;
const known = (ordinal: number, deviation: Deviation = {}) => statusOf(ordinal, deviation).known as never;
const MIB = 2 ** 20;
const master = (workload: Partial<WorkloadStatus>) => ({
  master: { replicasInSync: 2, minReplicas: 1 },
  workload: { ...WORKLOAD, ...workload },
});

test('a healthy topology has no findings and complete table rows', () => {
  const { verdict, master, servers, sentinels, findings, waiting } = evaluate(observed());
  expect({ verdict, master, findings, waiting }).toEqual({
    verdict: 'healthy',
    master: 'cache-0',
    findings: [],
    waiting: [],
  });
  expect(servers).toMatchObject([
    { pod: 'cache-0', role: 'master', offset: 5000, node: 'n0' },
    { pod: 'cache-1', role: 'replica', offset: 4900, behind: 100, lagMs: 0, link: 'up', priority: 100 },
    { pod: 'cache-2', role: 'replica' },
  ]);
  expect(sentinels).toEqual([0, 1, 2].map((i) => ({ pod: `cache-${i}`, master: 'cache-0', epoch: 4, flags: [] })));
});

test('an outdated version is a warning and does not change the verdict', () => {
  const image = 'docker.io/library/redis:8.2.2';
  const evaluation = evaluate(observed({ images: [image, image, 'docker.io/library/node:26'] }));
  expect(evaluation).toMatchObject({
    verdict: 'healthy',
    findings: [{ kind: 'warning', fix: expect.stringContaining('or newer') }],
  });
  expect(evaluationText(evaluation)).toContain('warning  redis 8.2.2 is out of date: ');
});

/** A title, the deviation from a healthy topology, and the expected verdict and findings. */
const CASES: [string, Deviation, Verdict, string[]][] = [
  [
    'a replica without a link',
    { servers: { 1: { linkUp: false } } },
    'unhealthy',
    ['Replica cache-1 is not connected to cache-0.'],
  ],
  [
    'a full sync',
    { servers: { 1: { syncing: true, linkUp: false } } },
    'unhealthy',
    ['Replica cache-1 is receiving a full sync.'],
  ],
  [
    'a replica of another server',
    { servers: { 2: { master: SECOND } } },
    'unhealthy',
    ['Replica cache-2 replicates from cache-1 instead of cache-0.'],
  ],
  [
    'a replica that cannot be promoted',
    { servers: { 2: { priority: 0 } } },
    'unhealthy',
    ['Replica cache-2 cannot be promoted yet (priority 0).'],
  ],
  [
    'lagging replicas',
    {
      facts: {
        0: {
          master: { replicasInSync: 0, minReplicas: 1 },
          replication: { lagging: [{ ordinal: 2, lagMs: 4000 }], limitMs: 3000 },
        },
      },
    },
    'unhealthy',
    [
      'cache-0: The master refuses writes with NOREPLICAS: 0 replicas are in sync, and it needs 1.',
      'cache-0: Server 2 lags by 4.0 s. The limit is 3 s.',
    ],
  ],
  [
    'an impossible failover',
    { facts: { 0: NO_FAILOVER } },
    'unhealthy',
    ['cache-0: No failover is possible if this pod is lost. Too few.'],
  ],
  [
    'only the cause of an impossible failover',
    { facts: { 0: NO_FAILOVER }, sentinels: { 2: null } },
    'unhealthy',
    ['The Sentinel of cache-2 does not reply.'],
  ],
  [
    'an expiring certificate with an invalid replacement',
    {
      facts: {
        0: { certificate: { expires: '2027-01-02T03:04:05.000Z', days: 3.4, why: 'in use' } },
        1: {
          certificate: {
            expires: '2027-01-02T03:04:05.000Z',
            days: 3.4,
            ignored: 'tls.key has a passphrase',
            why: 'in use',
          },
        },
        2: { certificate: { expires: '2027-03-02T03:04:05.000Z', days: 62, why: 'in use' } },
      },
    },
    'unhealthy',
    [
      'cache-0 (like cache-1): The certificate expires in 3.4 days, on 2027-01-02.',
      'cache-1: The certificate was not replaced, because the new one in the Secret is invalid: tls.key has a passphrase.',
    ],
  ],
  [
    'different run-time users on two servers',
    {
      facts: {
        0: { runtimeChanges: { users: ['vault'], settings: [] } },
        2: { runtimeChanges: { users: ['spring'], settings: [] } },
      },
    },
    'healthy',
    [
      'cache-0: A failover or restart will lose runtime changes: the ACL user "vault" was added (set auth.users).',
      'cache-2: A failover or restart will lose runtime changes: the ACL user "spring" was added (set auth.users).',
    ],
  ],
  [
    'clock skew',
    { facts: { 0: { clockAheadMs: -3 }, 1: { clockAheadMs: 300_000 }, 2: { clockAheadMs: -2000 } } },
    'unhealthy',
    [
      'cache-1: The clock is 300.0 s ahead of the other servers.',
      'cache-2: The clock is 2.0 s behind the other servers.',
    ],
  ],
  [
    'resident memory beyond 80% of the limit, unless a full server needs that much',
    {
      facts: {
        1: { containerMemory: 200 * MIB, workload: { ...WORKLOAD, residentMemory: 161 * MIB } },
        2: { containerMemory: 150 * MIB, workload: { ...WORKLOAD, residentMemory: 125 * MIB } },
      },
    },
    'healthy',
    ['cache-1: The server occupies 161 MiB of its limit of 200 MiB, for 10 MiB of data.'],
  ],
  [
    'a memory limit that was lowered',
    {
      facts: {
        0: { memoryLimit: { limit: 2 ** 30, planned: 2 ** 30, isLowered: false } },
        1: { memoryLimit: { limit: 2 ** 29, planned: 2 ** 30, isLowered: true } },
      },
    },
    'unhealthy',
    ['cache-1: The memory limit was lowered from 1 GiB to 512 MiB, so the next fork may be OOM-killed.'],
  ],
  [
    'a setting that the agent has restored',
    { facts: { 1: { settingChanges: [{ setting: 'quorum', found: '1', expected: '2', isRestored: true }] } } },
    'healthy',
    ['cache-1: A client set quorum to 1 instead of 2. The agent has undone that.'],
  ],
  [
    'a setting that the agent has not restored',
    { facts: { 1: { settingChanges: [{ setting: 'quorum', found: '1', expected: '2', isRestored: false }] } } },
    'unhealthy',
    ["cache-1: The topology's guarantees do not apply, because a client set quorum to 1 instead of 2."],
  ],
  [
    'a certificate that is not about to expire',
    { facts: { 0: { certificate: { expires: '2027-03-02T03:04:05.000Z', days: 62, why: 'in use' } } } },
    'healthy',
    [],
  ],
  [
    'a Sentinel whose certificate only its own agent accepts',
    { untrusted: { sentinel: 2 } },
    'unhealthy',
    ["The Sentinel of cache-2 and the agents of cache-0, cache-1 reject each other's certificates."],
  ],
  [
    'a server whose certificate the others do not accept',
    { untrusted: { server: 1 }, there: 2 },
    'unhealthy',
    [
      'StatefulSet cache has not created the pod cache-2.',
      "The server of cache-1 and the agent of cache-0 reject each other's certificates.",
    ],
  ],
  [
    'a server with recent and old client disconnections',
    { facts: { 0: master({ secondsSince: { 'maxmemory-clients': 950, 'client-output-buffer-limit': 100 } }) } },
    'unhealthy',
    [
      'cache-0: The server has disconnected or rejected clients in the last 2 min because of client-output-buffer-limit.',
    ],
  ],
  ['only old client disconnections', { facts: { 0: master({ secondsSince: { maxclients: 950 } }) } }, 'healthy', []],
  [
    'a full master whose test write still fits',
    { facts: { 0: master({ usedMemory: 99 * MIB, secondsSince: { oomErrors: 2 } }) } },
    'unhealthy',
    ['cache-0: Writes fail with OOM: the master uses 99 MiB of 100 MiB (99%), and maxmemoryPolicy is noeviction.'],
  ],
  [
    'a master that was full until a moment ago',
    { facts: { 0: master({ secondsSince: { oomErrors: 2 } }) } },
    'healthy',
    [],
  ],
  [
    'a master that is nearly full',
    { facts: { 0: master({ usedMemory: 95 * MIB }) } },
    'healthy',
    ['cache-0: The server uses 95 MiB of 100 MiB (95%). At 100%, writes fail.'],
  ],
  ['a full cache that evicts', { facts: { 0: master({ usedMemory: 100 * MIB, canEvict: true }) } }, 'healthy', []],
  [
    'a full volume, without its symptoms',
    { facts: { 0: { ...master({ hasAofWriteFailed: true }), volume: { size: 1024 * MIB, available: 0 } } } },
    'unhealthy',
    ['cache-0: The volume is full: 0 B of 1 GiB are free.'],
  ],
  [
    'a condition that only a newer agent has',
    { agents: { 1: { conditions: [{ type: 'Novel', reason: 'Any', message: 'Something is wrong.' }] } } },
    'unhealthy',
    ['cache-1: Something is wrong.'],
  ],
  ['no replicas if none is required', { minReplicas: 0, servers: { 0: { replicas: [] } } }, 'healthy', []],
  ['a server that does not reply', { servers: { 1: null } }, 'unhealthy', ['The server of cache-1 is down.']],
  [
    'no master',
    { servers: { 0: { role: 'replica', priority: 100, linkUp: false } } },
    'unhealthy',
    ['There is no master.', 'Replica cache-0 is not connected to any master.'],
  ],
  [
    'split brain',
    { servers: { 1: { role: 'master' } } },
    'unhealthy',
    ['Split brain: cache-0 and cache-1 are both masters.'],
  ],
  [
    'a Sentinel that reports another master',
    { sentinels: { 2: { master: SECOND } } },
    'unhealthy',
    ['The Sentinel of cache-2 reports cache-1 as the master instead of cache-0.'],
  ],
  [
    'a Sentinel that does not reply',
    { sentinels: { 2: null } },
    'unhealthy',
    ['The Sentinel of cache-2 does not reply.'],
  ],
  [
    'a master considered down',
    { sentinels: { 0: { subjectivelyDown: true } } },
    'unhealthy',
    ['The Sentinel of cache-0 reports the master cache-0 as down.'],
  ],
  [
    'a failover in progress',
    { sentinels: { 1: { objectivelyDown: true, failoverInProgress: true } } },
    'unhealthy',
    ['The Sentinel of cache-1 reports the master cache-0 as down by quorum and failing over.'],
  ],
  [
    'a switchover',
    { agents: { 0: { isSwitchingOver: true } } },
    'unhealthy',
    ['A switchover from cache-0 is in progress.'],
  ],
  ['a finished switchover', { agents: { 0: { isSwitchingOver: false } } }, 'healthy', []],
  [
    'a candidate for promotion',
    { agents: { 1: { isCandidate: true } } },
    'unhealthy',
    ['cache-1 cannot find a master, and is a candidate for promotion.'],
  ],
  [
    'a server that is waiting to start',
    { agents: { 1: { waiting: { server: { reason: 'no master is named', since: 88_000 } } } } },
    'unhealthy',
    ['The server of cache-1 has waited for 12 s: no master is named.'],
  ],
  [
    'an agent that waits for its password',
    { agents: { 1: { known: undefined, waiting: { agent: { reason: 'there is no password', since: 0 } } } } },
    'unhealthy',
    ['The agent of cache-1 is waiting: there is no password.'],
  ],
  [
    'an agent that is starting',
    { agents: { 1: { known: undefined } } },
    'unknown',
    ['The agent of cache-1 is starting.'],
  ],
  [
    'an unresponsive agent whose server other agents can reach',
    { agents: { 1: null } },
    'unknown',
    ['The agent of cache-1 did not report its status: no reply in 4 s.'],
  ],
  [
    'a pod that is missing',
    { there: 2, servers: { 2: null }, sentinels: { 2: null } },
    'unhealthy',
    ['StatefulSet cache has not created the pod cache-2.'],
  ],
  [
    'an unschedulable pod',
    { pods: { 2: { ready: false, problem: { kind: 'without-node', why: '0/2 nodes are available' } } } },
    'unhealthy',
    ['Pod cache-2 cannot be scheduled: 0/2 nodes are available.'],
  ],
  [
    'agents with only stale observations',
    { stale: true },
    'unknown',
    [
      ...[0, 1, 2].map((i) => `The state of the server of cache-${i} is unknown: no agent reports it.`),
      'No master was found among the servers that replied.',
      ...[0, 1, 2].map((i) => `The state of the Sentinel of cache-${i} is unknown: no agent reports it.`),
    ],
  ],
  [
    'no agent replies',
    { agents: { 0: null, 1: null, 2: null } },
    'unknown',
    [0, 1, 2].map((i) => `The agent of cache-${i} did not report its status: no reply in 4 s.`),
  ],
];

test.each(CASES)('%s', (_, deviation, verdict, message) => {
  const evaluation = evaluate(observed(deviation));
  expect(evaluation.findings.map((finding) => finding.message)).toEqual(message);
  expect(evaluation.verdict).toBe(verdict);
  expect(evaluation.findings.filter(({ fix }) => fix === '')).toEqual([]);
});

test("a server's own agent takes precedence over the other agents", () => {
  const others = { servers: { 1: { role: 'master' } } } as const;
  const { servers } = evaluate(
    observed({ agents: { 0: { known: known(0, others) }, 2: { known: known(2, others) } } }),
  );
  expect(servers[1]).toMatchObject({ role: 'replica' });
});

test('an added master is not mistaken for an old server while the servers are scaled up', () => {
  const added = ['10.0.9.4', '10.0.9.5'];
  const own = statusOf(2, { servers: { 2: { master: added[0] } } }).known as TopologyStatus;
  const addresses = [...own.plan.servers, ...added];
  const updated = { ...own, plan: { ...own.plan, servers: addresses, sentinels: addresses } };
  const { findings } = evaluate(observed({ agents: { 2: { known: updated as never } } }));
  expect(findings[0]?.message).toBe('Replica cache-2 replicates from 10.0.9.4 instead of cache-0.');
});

test('separate Sentinels are listed by their own pod names', () => {
  const sentinels = ['10.0.1.1', '10.0.1.2', '10.0.1.3'];
  const { pods, sets, topology } = observed();
  const view = statusOf(0).known?.sentinels[ADDRESSES[0] ?? ''];
  const apart = (me: string, own: boolean, ordinal: number) => {
    const known = statusOf(ordinal).known;
    const plan = { ...known?.plan, sentinels, hasSentinel: own, hasServer: !own, me, nearest: own ? me : sentinels[0] };
    return { waiting: {}, known: { ...known, plan, sentinels: Object.fromEntries(sentinels.map((at) => [at, view])) } };
  };
  const evaluation = evaluate({
    ...observed(),
    topology,
    sets: [...sets, { name: 'cache-sentinel', component: 'sentinel', replicas: 3 }],
    pods: [
      ...pods.map((pod, i) => ({ ...pod, agent: apart(ADDRESSES[i] ?? '', false, i) as never })),
      ...sentinels.map((at, i) => ({
        name: `cache-sentinel-${i}`,
        component: 'sentinel' as const,
        ready: true,
        agent: apart(at, true, i) as never,
      })),
    ],
  });
  expect(evaluation).toMatchObject({ verdict: 'healthy', master: 'cache-0' });
  expect(evaluation.sentinels.map(({ pod, master }) => [pod, master])).toEqual(
    [0, 1, 2].map((i) => [`cache-sentinel-${i}`, 'cache-0']),
  );
});

test('other agents supply the state of a pod whose agent does not reply', () => {
  const { servers, sentinels } = evaluate(observed({ agents: { 1: null } }));
  expect(servers[1]).toMatchObject({ role: 'replica', link: 'up' });
  expect(sentinels[1]).toMatchObject({ master: 'cache-0' });
});

test("parses infinite timestamps in an agent's status, and rejects unknown formats", () => {
  expect(parseAgentStatus('{"version":1,"known":{"at":"-Infinity","text":"x"}}')).toEqual({
    version: 1,
    known: { at: -Infinity, text: 'x' },
  });
  expect(() => parseAgentStatus('<html>')).toThrow();
  expect(() => parseAgentStatus('{"version":2}')).toThrow('format version 2');
});

test('the text output has a table of servers, a table of Sentinels, and the findings', () => {
  const text = evaluationText(evaluate(observed({ servers: { 1: { linkUp: false } } })));
  expect(text).toBe(`cache: unhealthy; cache-0 is master

SERVER   ROLE     LINK  OFFSET  BEHIND  LAG  PRIORITY  NODE
cache-0  master   -     5000    -       -    -         n0
cache-1  replica  down  4900    100 B   0 s  100       n1
cache-2  replica  up    4900    100 B   0 s  100       n2

SENTINEL  MASTER   EPOCH  MASTER STATE
cache-0   cache-0  4      up
cache-1   cache-0  4      up
cache-2   cache-0  4      up

error  Replica cache-1 is not connected to cache-0.
  to fix: kubectl logs cache-1 -c redis --tail=20`);
});

test("the text output shows each server's memory, clients and traffic", () => {
  const rates = { ...WORKLOAD.counters, commands: 1200.4, hits: 30, misses: 10, evictedKeys: 0.2 };
  expect(evaluationText(evaluate(observed({ facts: { 0: master({ rates }), 1: { workload: WORKLOAD } } })))).toContain(`
SERVER   MEMORY                   KEYS  CLIENTS     COMMANDS/S  HIT RATE  EVICTIONS/S
cache-0  10 MiB of 100 MiB (10%)  500   12 of 1000  1200        75%       1
cache-1  10 MiB of 100 MiB (10%)  500   12 of 1000  -           -         -
`);
});

test.each([
  ['names do not resolve: cache-0.shop.svc.other.example', '`clusterDomain`'],
  ["the volume cannot be written: EACCES: permission denied, open '/data/agent/state.json'", 'runAsUser`'],
])('the fix for the wait "%s" names the key %s', (reason, key) => {
  const { findings } = evaluate(observed({ agents: { 1: { waiting: { agent: { reason, since: 0 } } } } }));
  expect(findings.map(({ fix }) => fix)).toEqual([expect.stringContaining(key)]);
});

test('damaged data files lead to their own runbook, and not to a manual promotion', () => {
  const reason = "the data files of server 1 cannot be read. See the runbook 'A damaged data file'";
  const agent = { waiting: { server: { reason, since: 0 } }, isCandidate: true };
  const fixes = evaluate(observed({ agents: { 1: agent } })).findings.map(({ fix }) => fix);
  expect(fixes).toEqual([expect.stringContaining('docs/runbooks.md#a-damaged-data-file')]);
});

test('a server that has reached maxclients explains the failure of a new connection', () => {
  const connections = { pod: 'cache-1', tests: [{ service: 'cache-0', port: 6379, problem: 'read ECONNRESET' }] };
  const { findings } = evaluate({ ...observed({ facts: { 0: master({ clients: 1000 }) } }), connections });
  expect(findings.map(({ condition }) => condition)).toEqual(['ClientLimitReached']);
});

test('a password rotation is shown while in progress, and a user without a password is unhealthy', () => {
  const states = {
    'no password': { state: 'missing', text: 'any wording' },
    'one password': { state: 'stable', text: 'settled' },
    'two passwords': { state: 'rotating', text: 'two passwords' },
  } as const;
  const of = (shop: keyof typeof states) => ({
    passwords: { 'the topology': states['one password'], shop: states[shop] },
  });
  const calm = evaluate(observed({ agents: { 0: of('one password'), 1: of('one password'), 2: of('one password') } }));
  expect(evaluationText(calm)).not.toContain('PASSWORD');
  const amid = evaluate(
    observed({ agents: { 0: of('two passwords'), 1: of('one password'), 2: of('two passwords') } }),
  );
  expect(amid.verdict).toBe('healthy');
  expect(evaluationText(amid)).toMatch(/shop +two passwords +cache-0, cache-2\nshop +settled +cache-1/);
  const lacking = evaluate(
    observed({ agents: { 0: of('no password'), 1: of('one password'), 2: of('one password') } }),
  );
  expect(lacking.verdict).toBe('unhealthy');
  expect(lacking.findings.map(({ message }) => message)).toEqual([
    "The user 'shop' has no password on cache-0, so it cannot log in.",
  ]);
});

test('agents that use host names can be combined with agents that use IP addresses', () => {
  const byName = (ordinal: number) =>
    ADDRESSES.reduce(
      (text, address, place) => text.replaceAll(`"${address}"`, `"cache-${place}.shop.svc.cluster.local"`),
      JSON.stringify(statusOf(ordinal)),
    );
  const mixed = observed({ agents: { 1: JSON.parse(byName(1)), 2: JSON.parse(byName(2)) } });
  expect(mixed.pods[1]?.agent?.known?.plan.me).toBe('cache-1.shop.svc.cluster.local');
  const { findings, servers, sentinels } = evaluate(mixed);
  expect(findings).toEqual([]);
  expect({ servers, sentinels }).toEqual({
    servers: evaluate(observed()).servers,
    sentinels: evaluate(observed()).sentinels,
  });
});

test.each([
  ['v1.35.0', true, 1],
  ['v1.35.3+k3s1', true, 1],
  ['v1.35.4', true, 0],
  ['v1.35.30', true, 0],
  ['v1.34.2', true, 0],
  ['v1.35.2', false, 0],
  [undefined, true, 0],
])(
  'Kubernetes %s, TLS %s: %i warnings about kubelets that do not restart a crashed server',
  (kubernetes, tls, times) => {
    const certificate = { expires: '2027-03-02T03:04:05.000Z', days: 62, why: 'in use' };
    const { findings } = evaluate({ ...observed({ agents: { 0: tls ? { certificate } : {} } }), kubernetes });
    expect(findings.filter(({ message }) => message.includes('kubelet'))).toHaveLength(times);
  },
);
