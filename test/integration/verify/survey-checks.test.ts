// Tests the checks and the readiness wait with constructed surveys.
import { describe, expect, test } from 'vitest';
import type { Check, CheckContext } from '../../../src/programs/verify/check.js';
import { quorum, sentinelMesh, sentinelsAgree, serverRoles } from '../../../src/programs/verify/check-topology.js';
import { Unhealthy, Unknown } from '../../../src/programs/verify/finding.js';
import type { ProgramSettings } from '../../../src/programs/verify/job-settings.js';
import { missing, settledSurvey, unsettled } from '../../../src/programs/verify/readiness.js';
import type { SentinelReplies, Survey, SurveyedServer } from '../../../src/programs/verify/survey.js';

const MASTER = 's0:6379';
const SETTINGS = {
  masterName: 'mymaster',
  servers: 3,
  quorum: 2,
  minReplicas: 1,
  sentinels: [0, 1, 2],
} as unknown as ProgramSettings;

const up = (kind: string, n: number, port: number) => ({ id: `${kind}${n}`, host: `s${n}`, port, flags: [kind] });
const SENTINELS: SentinelReplies[] = [0, 1, 2].map((n) => ({
  id: `sentinel${n}`,
  named: MASTER,
  master: up('master', 0, 6379),
  configEpoch: 1,
  quorum: 2,
  downAfterMs: 3000,
  replicaCount: 2,
  otherSentinelCount: 2,
  failoverState: '',
  heardMs: 100,
  otherSentinels: [0, 1, 2].filter((other) => other !== n).map((other) => up('sentinel', other, 26379)),
  replicas: [1, 2].map((other) => ({ ...up('slave', other, 6379), priority: 100, linkUp: true, master: 's0' })),
  ckquorumReply: 'OK 3 usable Sentinels.',
}));
const REPLICA: SurveyedServer = {
  role: 'replica',
  follows: MASTER,
  link: 'connected',
  online: [],
  goodReplicas: undefined,
};
const SERVERS: SurveyedServer[] = [
  { role: 'master', follows: '', link: '', online: ['s1:6379', 's2:6379'], goodReplicas: 2 },
  REPLICA,
  REPLICA,
];

/**
 * Returns a healthy survey with changes to the last Sentinel and to the servers. A string stands for a failed request.
 */
function survey(
  sentinel: Partial<SentinelReplies> | string = {},
  ...servers: (Partial<SurveyedServer> | string)[]
): Survey {
  const seen = <T>(address: string, healthy: T, change: Partial<T> | string = {}) =>
    typeof change === 'string' ? { address, failure: change } : { address, view: { ...healthy, ...change } };
  return {
    sentinels: SENTINELS.map((healthy, n) => seen(`s${n}:26379`, healthy, n === 2 ? sentinel : {})),
    servers: SERVERS.map((healthy, n) => seen(`s${n}:6379`, healthy, servers[n])),
  };
}

const SILENT: Survey = {
  sentinels: [0, 1, 2].map((n) => ({ address: `s${n}:26379`, failure: 'connect ECONNREFUSED' })),
  servers: [],
};
const [REPLICA_1, REPLICA_2] = SENTINELS[2]?.replicas ?? [];
const [OTHER_0, OTHER_1] = SENTINELS[2]?.otherSentinels ?? [];
if (!REPLICA_1 || !REPLICA_2 || !OTHER_0 || !OTHER_1) throw new Error('the healthy survey has two of each');

type Run = Check['run'];
const run = (check: Run, seen: Survey) =>
  check({ settings: SETTINGS, survey: async () => seen } as unknown as CheckContext);

describe('a survey', () => {
  test.each<[string, Run]>([
    ['sentinels', sentinelsAgree],
    ['sentinel-mesh', sentinelMesh],
    ['quorum', quorum],
    ['servers', serverRoles],
  ])('passes the %s check if it matches the topology', async (_, check) => {
    await expect(run(check, survey())).resolves.toEqual(expect.any(String));
  });

  const UNHEALTHY: [string, Run, Survey, string][] = [
    ['a Sentinel does not reply', sentinelsAgree, survey('closed'), 'no reply from s2:26379 (closed)'],
    ['a Sentinel reports a different master', sentinelsAgree, survey({ named: 's1:6379' }), 's2:26379 reports s1:6379'],
    [
      'a Sentinel lists a stale Sentinel',
      sentinelMesh,
      survey({ otherSentinels: [OTHER_0, OTHER_1, { id: 'x', host: 'x', port: 1, flags: ['sentinel'] }] }),
      's2:26379 sees the stale Sentinel x:1 (id x)',
    ],
    [
      'a Sentinel marks another as down',
      sentinelMesh,
      survey({ otherSentinels: [OTHER_0, { ...OTHER_1, flags: ['s_down', 'sentinel'] }] }),
      's2:26379 sees s1:26379 s_down',
    ],
    [
      'a Sentinel has not discovered another',
      sentinelMesh,
      survey({ otherSentinels: [OTHER_0] }),
      's2:26379 sees no entry for s1:26379',
    ],
    [
      'two addresses belong to the same Sentinel',
      sentinelMesh,
      survey({ id: 'sentinel1' }),
      '3 addresses belong to only 2 different Sentinels',
    ],
    ['a Sentinel has the wrong quorum', quorum, survey({ quorum: 3 }), 'quorum 3 on s2:26379'],
    [
      'a Sentinel cannot reach the quorum',
      quorum,
      survey({ ckquorumReply: 'NOQUORUM 1 usable' }),
      "CKQUORUM on s2:26379 replied 'NOQUORUM 1 usable'",
    ],
    [
      "the Sentinels' master is a replica",
      serverRoles,
      survey({}, { role: 'replica' }),
      `the Sentinels report ${MASTER} as master, but its ROLE is replica`,
    ],
    ['a replica is missing', serverRoles, survey({}, { online: ['s1:6379'] }), `1 replicas linked to ${MASTER}`],
    [
      'there is an extra replica',
      serverRoles,
      survey({}, { online: ['a', 'b', 'c'] }),
      `3 replicas linked to ${MASTER}`,
    ],
    [
      'a replica does not reply',
      serverRoles,
      survey({}, {}, 'connect ETIMEDOUT'),
      's1:6379 does not reply (connect ETIMEDOUT)',
    ],
    ['a replica is a master', serverRoles, survey({}, {}, { role: 'master' }), 's1:6379 is a second master'],
    [
      'a replica replicates from another replica',
      serverRoles,
      survey({}, {}, { follows: 's2:6379' }),
      's1:6379 replicates from s2:6379',
    ],
    [
      'a replica is not connected',
      serverRoles,
      survey({}, {}, { link: 'connect' }),
      "the replication link of s1:6379 is 'connect'",
    ],
    [
      'a Sentinel lists too few replicas',
      serverRoles,
      survey({ replicas: [REPLICA_1] }),
      'Sentinel s2:26379 lists 1 replicas',
    ],
    [
      'a Sentinel lists a stale replica',
      serverRoles,
      survey({ replicas: [REPLICA_1, REPLICA_2, REPLICA_2] }),
      'Sentinel s2:26379 lists 3 replicas',
    ],
    [
      'a Sentinel marks a replica as down',
      serverRoles,
      survey({ replicas: [REPLICA_1, { ...REPLICA_2, flags: ['s_down', 'slave', 'disconnected'] }] }),
      'sees s2:6379 s_down,disconnected',
    ],
  ];
  test.each(UNHEALTHY)('is unhealthy when %s', async (_, check, seen, found) => {
    const error = await run(check, seen).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(Unhealthy);
    const { found: text, expected, fix } = error as Unhealthy;
    expect(text).toContain(found);
    expect(expected).not.toBe('');
    expect(fix).not.toBe('');
  });

  test.each<[string, Run, Survey]>([
    ['the master does not reply', serverRoles, survey({}, 'no reply within 3 s')],
    ['no Sentinel replies (sentinels check)', sentinelsAgree, SILENT],
    ['no Sentinel replies (servers check)', serverRoles, SILENT],
  ])('is unknown when %s', async (_, check, seen) => {
    await expect(run(check, seen)).rejects.toBeInstanceOf(Unknown);
  });
});

describe('the wait for readiness', () => {
  test('finishes when all members are present and settled', () => {
    expect([missing(survey(), SETTINGS), unsettled(survey(), SETTINGS)]).toEqual([[], []]);
  });

  const MISSING: [string, Survey, string][] = [
    ['a Sentinel', survey('connect ECONNREFUSED'), 'Sentinel s2:26379: connect ECONNREFUSED'],
    ['the master', survey({}, 'no reply within 3 s'), `master ${MASTER}: no reply within 3 s`],
    [
      'a master (the Sentinels report a replica)',
      survey({}, { role: 'replica' }),
      `the Sentinels report ${MASTER} as master, but it is a replica`,
    ],
    ['a replica', survey({}, { online: ['s2:6379'] }), `1 of 2 replicas linked to master ${MASTER} (linked: s2:6379)`],
  ];
  test.each(MISSING)('reports that %s is missing', (_, seen, text) => {
    expect(missing(seen, SETTINGS)).toEqual([text]);
  });

  const UNSETTLED: [string, Survey, string][] = [
    [
      'until the Sentinels agree',
      survey({ named: 's1:6379' }),
      `the Sentinels to agree on one of the masters ${MASTER}, s1:6379`,
    ],
    [
      'until the Sentinels mark the master as up',
      survey({ master: { ...up('master', 0, 6379), flags: ['s_down', 'master'] } }),
      'Sentinel s2:26379: sees the master as s_down',
    ],
    [
      'until the Sentinels have discovered each other',
      survey({ otherSentinels: [OTHER_0] }),
      'Sentinel s2:26379: sees 1 of 2 other Sentinels',
    ],
    [
      'until the Sentinels mark each other as up',
      survey({ otherSentinels: [OTHER_0, { ...OTHER_1, flags: ['s_down', 'sentinel'] }] }),
      'Sentinel s2:26379: sees 1 of 2 other Sentinels',
    ],
    [
      'until the Sentinels have discovered the replicas',
      survey({ replicas: [REPLICA_1] }),
      'Sentinel s2:26379: sees 1 of 2 replicas',
    ],
    [
      'until the replicas are connected',
      survey({}, {}, { link: 'sync' }),
      '1 of 2 replicas report that they are connected to the master',
    ],
    [
      'until the replicas replicate from the master',
      survey({}, {}, { follows: 'x:1' }),
      '1 of 2 replicas report that they are connected to the master',
    ],
    [
      'until enough replicas acknowledge writes',
      survey({}, { goodReplicas: 0 }),
      '0 replicas are within the lag limit, but writes need at least 1',
    ],
  ];
  test.each(UNSETTLED)('continues %s', (_, seen, text) => {
    expect(unsettled(seen, SETTINGS)).toEqual([text]);
    expect(missing(seen, SETTINGS)).toEqual([]);
  });

  test('reports nothing as missing if the Sentinels disagree, and leaves that to the checks', () => {
    expect(missing(survey({ named: 's1:6379' }, { online: [] }, 'closed'), SETTINGS)).toEqual([]);
  });

  test('waits until the agent has removed a pod that has left', () => {
    const ghost = { ...REPLICA_1, id: 'x', host: 'x', port: 1, flags: ['s_down'] };
    const waiting = [expect.stringContaining('still lists a pod that has left')];
    expect(unsettled(survey({ otherSentinels: [OTHER_0, OTHER_1, ghost] }), SETTINGS)).toEqual(waiting);
    expect(unsettled(survey({ replicas: [REPLICA_1, REPLICA_2, ghost] }), SETTINGS)).toEqual(waiting);
  });
});

describe('the survey that all checks share', () => {
  const { signal } = new AbortController();
  // A Sentinel that is reconnecting, as its agent orders when it spins on the CPU.
  const reconnecting = survey({ otherSentinels: [{ ...OTHER_0, flags: ['sentinel', 'disconnected'] }, OTHER_1] });

  test('is repeated while a Sentinel is reconnecting', async () => {
    const looks = [reconnecting, reconnecting, survey()];
    const seen = await settledSurvey(SETTINGS, signal, async () => looks.shift() as Survey);
    expect(looks).toEqual([]);
    await expect(run(sentinelMesh, seen)).resolves.toContain('others as up');
  });

  test('is taken only once if the topology is healthy', async () => {
    let looks = 0;
    await settledSurvey(SETTINGS, signal, async () => {
      looks++;
      return survey();
    });
    expect(looks).toBe(1);
  });

  test('is used after two seconds even if it has not settled', async () => {
    const began = performance.now();
    const seen = await settledSurvey(SETTINGS, signal, async () => reconnecting);
    expect(performance.now() - began).toBeGreaterThanOrEqual(1900);
    expect(performance.now() - began).toBeLessThan(20_000);
    await expect(run(sentinelMesh, seen)).rejects.toThrow(Unhealthy);
  });
});
