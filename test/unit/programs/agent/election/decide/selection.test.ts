import { describe, expect, it } from 'vitest';
import { whyNotForce } from '../../../../../../src/programs/agent/election/decide/forced-promotion.js';
import { selectMaster } from '../../../../../../src/programs/agent/election/decide/selection.js';
import { ancestryOf } from '../../../../../../src/programs/agent/protocol/ancestry.js';
import type { Position } from '../../../../../../src/programs/agent/protocol/position.js';
import type { AgentReport, ServerInfo } from '../../../../../../src/programs/agent/state/observed-state.js';
import { ballotOf, fileAt, recordOf, reportOf, streamAt, termOf } from '../../../../../support/agent/protocol.js';
import { type Mute, Scene, type SceneProps } from '../../support/scene.js';

/** An election that server 1 coordinates. Server 0 was the master. */
interface Election {
  /** The promised positions, by ordinal. */
  readonly promised: readonly (Position | undefined)[];
  readonly afterMs?: number;
  readonly plan?: SceneProps;
  /** Changes to the agents' reports. An agent with neither an entry nor a promise is unreachable. */
  readonly agents?: Record<number, Partial<AgentReport>>;
  /** The servers' replies to INFO. By default they refuse connections. */
  readonly servers?: Record<number, Partial<ServerInfo> | Mute>;
  /** The master that the Sentinels report, if it is not server 0. */
  readonly reportedMaster?: string;
  readonly preferred?: number;
  readonly suspects?: readonly number[];
  readonly isForced?: boolean;
}

function outcomeOf(isDurable: boolean, election: Election): string {
  const { promised, afterMs = 0, plan, agents = {}, servers = {}, preferred, isForced = false } = election;
  const scene = new Scene({ me: 's1', isDurable, ...plan }).advance(10);
  const report = (ordinal: number) => reportOf(ordinal, { ...recordOf(5, 0), promised: ballotOf(6) }, agents[ordinal]);
  scene.reports.clear();
  scene.promoteOrdered = isForced;
  if (election.reportedMaster) scene.sentinelsSay({ master: election.reportedMaster });
  for (const ordinal of [0, 1, 2]) {
    if (agents[ordinal] && ordinal !== 1) scene.reports.set(ordinal, report(ordinal));
    scene.says(`s${ordinal}`, servers[ordinal] ?? 'refused');
  }
  const since = scene.now;
  const observed = scene.forget().askAll().advance(afterMs).askAll().observed();
  const promises = promised.flatMap((position, ordinal) => (position ? [{ ...report(ordinal), position }] : []));
  const selection = selectMaster(observed, { promises, own: report(1), preferred, suspects: election.suspects, since });
  if ('waitsFor' in selection) return selection.waitsFor;
  const { choice, isCertain } = selection;
  return `${choice.isForced ? 'forces' : isCertain ? 'proves' : 'guesses'} ${choice.master}`;
}

const NONE = undefined;
const [BEHIND, AHEAD] = [streamAt(5, 10), streamAt(5, 20)];
const [SHORT_FILE, LONG_FILE] = [fileAt(5, 10), fileAt(5, 20)];
const MASTER_FILE = fileAt(5, 20, { wasMaster: true });
const LIVE_MASTER = streamAt(5, 20, { wasMaster: true });
const WIPED = { epoch: 0, maxEpoch: 5 };
const NEW = { epoch: 0, maxEpoch: 0 };
const TORN = { repair: 'torn' } as const;
const SHORTENED = { repair: 'shortened', mayHaveLostWrites: true } as const;
const UNREADABLE = { ...WIPED, isUnreadable: true };
const GAP = { ...UNREADABLE, file: { epoch: 5, offset: 0, bytes: 5, hasGap: true } };
const MASTER_SNAPSHOT = { epoch: 5, maxEpoch: 5, wasMaster: true, mayHaveLostWrites: true, isSnapshot: true };
const LATE = { afterMs: 600_000 };

it.each<[string, Partial<Election>, string]>([
  ['a new volume waits for a missing pod', { agents: { 2: { term: termOf(5, undefined) } } }, 'a volume is new'],
  ['a new volume stops waiting', { ...LATE, agents: { 2: { term: termOf(5, undefined) } } }, 'proves 1'],
  [
    'a foreign volume needs an operator',
    { ...LATE, agents: { 2: { term: termOf(5, 0, { lineage: 'other' }) } } },
    'different topologies',
  ],
])('a restarted master with %s', (_, { agents, afterMs }, outcome) => {
  const election = { promised: [NONE, MASTER_FILE, WIPED], agents: { ...agents, 1: { term: termOf(5, 1) } }, afterMs };
  expect(outcomeOf(false, election)).toMatch(outcome);
});

// The scene's timeout for a missing master is 30 s.
it.each<[string, number, Partial<AgentReport> | undefined, string]>([
  ['is absent', 29_000, undefined, 'waiting for server 0'],
  ['is absent', 31_000, undefined, 'proves 1'],
  ['has returned', 31_000, { server: 'stopped' }, 'waiting for server 0'],
  ['has returned', 59_000, { server: 'stopped' }, 'waiting for server 0'],
  ['has returned without its server', 31_000, { server: 'down' }, 'waiting for server 0'],
  ['has returned, and never promises', 61_000, { server: 'stopped' }, 'proves 1'],
  ['has returned with a new volume', 31_000, { server: 'recovering' }, 'proves 1'],
  [
    'has returned with a failed disk',
    31_000,
    { server: 'stopped', disk: { latencyMs: 1, hasFailed: true } },
    'proves 1',
  ],
])('a master that has stopped with unreplicated writes %s, after %i ms', (_, afterMs, master, outcome) => {
  const replication = { epoch: 5, lagging: [], unpromotable: [], stoppedAt: AHEAD.stream };
  const agents: Election['agents'] = master ? { 0: master, 1: { replication } } : { 1: { replication } };
  const servers = { 1: {}, 2: {} };
  expect(outcomeOf(false, { promised: [NONE, BEHIND, BEHIND], agents, servers, afterMs })).toMatch(outcome);
});

it.each<[string, Partial<Election>, string]>([
  ['waits, because the voting pod may have a new volume', {}, 'servers 0 and 2 may have newer data'],
  ['stops waiting', LATE, 'guesses 1'],
  ['returns once a pod with an intact volume reports', { agents: { 2: { server: 'down' } } }, 'guesses 1'],
  ['returns at once in a cache', { plan: { whenEmpty: 'start' } }, 'guesses 1'],
])('a restarted master that has only the votes of the Sentinels %s', (_, { agents, plan, afterMs }, outcome) => {
  const election = {
    promised: [NONE, MASTER_FILE, NONE],
    agents: { ...agents, 1: { term: termOf(5, 1) } },
    reportedMaster: 's1',
    plan,
    afterMs,
  };
  expect(outcomeOf(false, election)).toMatch(outcome);
});

describe.each<[string, Position, number]>([
  ['a restarted former master', fileAt(4, 20, { wasMaster: true }), 1],
  ['a running former master', streamAt(4, 20, { wasMaster: true }), 1],
  ['a running replica', streamAt(4, 20), 0],
])('%s that has missed a failover', (_, position, itsMaster) => {
  const DOWN = { server: 'down' } as const;
  const outcomeWith = ({ agents, ...rest }: Partial<Election>) =>
    outcomeOf(false, {
      promised: [WIPED, position, NONE],
      agents: { 0: { term: termOf(5, undefined) }, 1: { term: termOf(4, itsMaster) }, 2: DOWN, ...agents },
      reportedMaster: `s${itsMaster}`,
      ...rest,
    });

  it.each<[string, Partial<Election>, RegExp]>([
    ['waits while the current volume is being checked', {}, /server 2 may have newer data/],
    ['waits for a slow promise', { agents: { 2: { server: 'stopped' } }, afterMs: 5000 }, /server 2 may have newer/],
    ['waits while both other servers restart', { promised: [NONE, position], agents: { 0: DOWN } }, /after 30 s/],
    [
      'waits for a sick disk',
      { agents: { 2: { disk: { latencyMs: 1, hasFailed: true } } }, afterMs: 5000 },
      /after 30 s/,
    ],
    ['waits for a replica that had no agent', { agents: { 0: {}, 2: { ...DOWN, term: termOf(4, 1) } } }, /after 30 s/],
    [
      "waits if the last master's file cannot be loaded",
      { promised: [MASTER_FILE, position], agents: { 0: { server: 'incompatible' } } },
      /after 30 s/,
    ],
    [
      'takes no proof from a new volume that has missed it too',
      { promised: [{ epoch: 0, maxEpoch: 3 }, position], agents: { 0: { term: termOf(3, undefined) } } },
      /after 30 s/,
    ],
    ['does not replace a slow winner', { promised: [WIPED, position, LONG_FILE], suspects: [2] }, /s 2$/],
    ['stops waiting', LATE, /guesses 1/],
  ])('%s', (_, election, outcome) => {
    expect(outcomeWith(election)).toMatch(outcome);
  });
});

it.each<[string, Partial<Election>, string]>([
  ['no replica has joined that master', { promised: [NONE, AHEAD, AHEAD] }, 'proves 1'],
  ['the topology is a cache', { plan: { whenEmpty: 'start' } }, 'guesses 1'],
])('a running server does not wait for a later master that has crashed if %s', (_, rest, outcome) => {
  const agents = { 0: { server: 'down' as const, term: termOf(6, 0) } };
  expect(outcomeOf(false, { promised: [NONE, AHEAD], agents, ...rest })).toBe(outcome);
});

it.each<[string, Election['agents'], string]>([
  ['waits for that master while its server restarts', { 0: { server: 'down' } }, 'server 0 may have newer data'],
  ['does not wait for a lost node', {}, 'guesses 1'],
])('a running replica that has not yet synced with the last master %s', (_, agents, outcome) => {
  expect(outcomeOf(false, { promised: [NONE, streamAt(4, 20, { maxEpoch: 5 })], agents })).toMatch(outcome);
});

it("a former master's snapshot ranks by its offset, and the last master's snapshot ranks first", () => {
  const replica = { epoch: 1, maxEpoch: 5, mayHaveLostWrites: true, isSnapshot: true, estimate: 20 };
  const masterOf = (epoch: number, estimate: number) => ({
    ...replica,
    epoch,
    maxEpoch: epoch,
    wasMaster: true,
    estimate,
  });
  expect(outcomeOf(false, { promised: [WIPED, masterOf(4, 10), replica] })).toBe('guesses 2');
  expect(outcomeOf(false, { promised: [WIPED, masterOf(4, 30), replica] })).toBe('guesses 1');
  expect(outcomeOf(false, { promised: [masterOf(5, 10), masterOf(4, 30), replica] })).toBe('guesses 0');
});

it.each(['012', '021', '102', '120', '201', '210'])('an outdated snapshot loses with the ordinals %s', (order) => {
  const positions = [
    { ...MASTER_SNAPSHOT, epoch: 4, maxEpoch: 4, estimate: 30 },
    { ...MASTER_SNAPSHOT, estimate: 10 },
    streamAt(3, 20),
  ];
  const promised = [...order].map((index) => positions[Number(index)]);
  expect(outcomeOf(false, { promised })).toBe(`guesses ${order.indexOf('0')}`);
});

it("an operator can choose the last master's snapshot instead of a running server without an agent", () => {
  const promised = [WIPED, { ...MASTER_SNAPSHOT, estimate: 10 }];
  const servers = { 2: { priority: 0, offset: 20 } };
  expect(outcomeOf(false, { promised, agents: { 0: {} }, servers, isForced: true })).toBe('forces 1');
});

describe("the last master's snapshot", () => {
  it.each<[string, number | undefined, Position, number]>([
    ['loses to a replica that has not connected yet', 10, streamAt(4, 20, { maxEpoch: 5 }), 1],
    ['loses to a replica whose agent has missed the failover', 10, streamAt(4, 20), 1],
    ['loses to a running former master with more writes', 10, streamAt(4, 20, { wasMaster: true }), 1],
    ['loses if it predates all writes', undefined, streamAt(4, 20), 1],
    ['wins if it has more writes', 30, streamAt(4, 20), 0],
  ])('%s', (_, estimate, running, winner) => {
    const snapshot = { ...MASTER_SNAPSHOT, estimate };
    const election = { promised: [snapshot, running, WIPED], plan: { syncsWrites: false } };
    expect(outcomeOf(false, election)).toBe(`guesses ${winner}`);
  });
});

it.each<[string, number, number, string]>([
  ['waits if that server has more writes', 20, 0, 'waiting for server 2'],
  ['keeps waiting after the timeout for a missing server', 20, LATE.afterMs, 'waiting for server 2'],
  ['does not wait if that server has loaded an older snapshot', 5, 0, 'guesses 0'],
])(
  "the last master's snapshot, beside a running server with priority 0 and no agent, %s",
  (_, offset, afterMs, outcome) => {
    const snapshot = { ...MASTER_SNAPSHOT, estimate: 10 };
    const election = {
      promised: [snapshot, WIPED],
      agents: { 0: {} },
      servers: { 2: { priority: 0, offset } },
      afterMs,
    };
    expect(outcomeOf(false, election)).toMatch(outcome);
  },
);

it.each([
  [5, 'guesses 1'],
  [30, 'guesses 0'],
])("a snapshot at offset %i is compared only with a partitioned master's replicated writes", (estimate, outcome) => {
  const former = streamAt(4, 50, { wasMaster: true });
  const ancestry = ancestryOf({ term: termOf(4, 1), position: streamAt(4, 10) });
  const agents = { 0: { term: termOf(5, 0, { ancestry }) }, 1: { term: termOf(4, 1) } };
  expect(outcomeOf(false, { promised: [{ ...MASTER_SNAPSHOT, estimate }, former, WIPED], agents })).toBe(outcome);
});

it("a replica that outranks the last master's snapshot waits for one that may have synced with that master", () => {
  const promised = [{ ...MASTER_SNAPSHOT, estimate: 10 }, streamAt(4, 20, { maxEpoch: 5 })];
  expect(outcomeOf(false, { promised, agents: { 0: {} } })).toMatch('server 2 may have newer data');
});

it('a standby that has received nothing since its restart does not wait for a server that is down', () => {
  const term = termOf(5, 1, { isWritable: false });
  const position = { epoch: 1, maxEpoch: 5, received: { epoch: 4, id: 'source', offset: 10, since: 0 } };
  const agents = { 0: { term }, 1: { term }, 2: { term, server: 'down' as const } };
  expect(outcomeOf(false, { promised: [position, position, NONE], agents })).toBe('guesses 0');
});

it('a former head with the most data does not wait for a missing server once the last head is back', () => {
  const headOf = (epoch: number, offset: number): Position => ({
    epoch,
    maxEpoch: epoch,
    wasMaster: true,
    received: { epoch, id: 'source', offset, since: 0 },
  });
  const agents = { 0: { term: termOf(5, 0, { isWritable: false }) }, 1: { term: termOf(4, 1, { isWritable: false }) } };
  expect(outcomeOf(false, { promised: [headOf(5, 10), headOf(4, 20), NONE], agents })).toBe('guesses 1');
});

it('a restarted master beside a new volume waits until the third volume has been read', () => {
  const term = termOf(5, 1);
  const agents = { 0: { term: termOf(5, undefined) }, 1: { term }, 2: { term, server: 'down' as const } };
  expect(outcomeOf(false, { promised: [WIPED, MASTER_FILE], agents, reportedMaster: 's1' })).toMatch('a volume is new');
});

it('a volume that has missed the promotion of a standby waits for one that has a later term', () => {
  const agents = {
    0: { term: termOf(5, undefined) },
    1: { term: termOf(4, 0, { isWritable: false }) },
    2: { server: 'down' as const },
  };
  expect(outcomeOf(false, { promised: [WIPED, fileAt(4, 20), NONE], agents })).toMatch('server 2 may have newer data');
});

it('the agent of a new volume waits like that of the restarted master', () => {
  const agents = { 0: {}, 1: { term: termOf(5, undefined, { lineage: undefined }) } };
  expect(outcomeOf(false, { promised: [MASTER_FILE, WIPED], agents })).toMatch('a volume is new');
});

it('an empty server does not prove that one of two topologies is the right one', () => {
  const agents = {
    0: {},
    1: { term: termOf(5, undefined) },
    2: { server: 'down' as const, term: termOf(5, 0, { lineage: 'other' }) },
  };
  expect(outcomeOf(true, { promised: [MASTER_FILE, WIPED, NONE], agents, ...LATE })).toMatch('different topologies');
});

it('the master of an earlier epoch does not replace the unreadable files of a later one', () => {
  const promised = [fileAt(4, 99, { wasMaster: true }), GAP, WIPED];
  expect(outcomeOf(false, { promised, ...LATE })).toMatch('cannot be read');
});

describe.each([true, false])('with durable: %s, an election', (isDurable) => {
  it.each<[string, Election, string]>([
    ['chooses the highest offset', { promised: [NONE, BEHIND, AHEAD], preferred: 1 }, 'proves 2'],
    ['breaks a tie by the lowest ordinal', { promised: [NONE, AHEAD, AHEAD] }, 'proves 1'],
    ["breaks a tie for a switchover's target", { promised: [LIVE_MASTER, AHEAD, AHEAD], preferred: 2 }, 'proves 2'],
    [
      'avoids a stopping pod',
      { promised: [LIVE_MASTER, AHEAD, AHEAD], agents: { 0: { canServe: false } } },
      'proves 1',
    ],
    ["prefers a running replica to the master's file", { promised: [MASTER_FILE, AHEAD, AHEAD] }, 'proves 1'],
    ["prefers the master's file if it has a later stamp", { promised: [MASTER_FILE, BEHIND, BEHIND] }, 'proves 0'],
    [
      'never chooses a master that has restarted empty',
      { promised: [WIPED, BEHIND, BEHIND], preferred: 0 },
      'proves 1',
    ],
    ['starts a new topology on server 0', { promised: [NEW, NEW, NEW] }, 'proves 0'],
    ['obeys an operator', { promised: [NONE, WIPED, AHEAD], isForced: true }, 'forces 1'],
    [
      'skips a file that cannot be loaded',
      { promised: [MASTER_FILE, BEHIND, BEHIND], agents: { 0: { server: 'incompatible' } } },
      'proves 1',
    ],
    ['waits for the first promise', { promised: [] }, 'waiting for servers 0, 1 and 2'],
    [
      'waits for a running server',
      { promised: [LIVE_MASTER, AHEAD], agents: { 2: {} }, afterMs: 1999 },
      'waiting for server 2',
    ],
    ['waits only 2 s for it', { promised: [LIVE_MASTER, AHEAD], agents: { 2: {} }, afterMs: 2000 }, 'proves 0'],
    [
      'waits for the last master after a full outage, unless it has a proof',
      { promised: [NONE, SHORT_FILE, LONG_FILE], afterMs: 29_999 },
      isDurable ? 'proves 2' : 'server 0, is not back',
    ],
    ['abandons that master after 30 s', { promised: [NONE, SHORT_FILE, LONG_FILE], afterMs: 30_000 }, 'proves 2'],
    [
      'chooses that master as soon as it is back',
      { promised: [MASTER_FILE, LONG_FILE], agents: { 0: {} } },
      'proves 0',
    ],
    ['never starts empty by default', { promised: [WIPED, WIPED, WIPED], ...LATE }, 'no reachable server'],
    [
      'chooses the master if a power failure has torn every file',
      { promised: [MASTER_FILE, SHORT_FILE, LONG_FILE].map((position) => ({ ...position, ...TORN })) },
      'proves 0',
    ],
    [
      "does not take a replica's file for longer than that of an intact master",
      {
        promised: [
          { ...SHORT_FILE, wasMaster: true },
          { ...SHORT_FILE, ...SHORTENED },
          { ...SHORT_FILE, file: { epoch: 5, offset: 10, bytes: 9 } },
        ],
      },
      isDurable ? 'proves 0' : 'guesses 2',
    ],
    [
      'chooses the longest file if every file was shortened',
      {
        promised: [{ ...SHORT_FILE, wasMaster: true }, SHORT_FILE, LONG_FILE].map((one) => ({ ...one, ...SHORTENED })),
      },
      'proves 2',
    ],
    [
      'chooses the only readable file if no damaged file ends later',
      { promised: [{ ...LONG_FILE, ...UNREADABLE }, { ...SHORT_FILE, ...UNREADABLE }, LONG_FILE] },
      'proves 2',
    ],
    [
      'waits if the damaged files end later than the only readable one',
      {
        promised: [{ ...LONG_FILE, ...UNREADABLE, ...SHORTENED }, { ...LONG_FILE, ...UNREADABLE }, SHORT_FILE],
        ...LATE,
      },
      'the data files of servers 0 and 1 cannot be read',
    ],
    [
      'does not take unreadable files for empty ones, even if it may start empty',
      { promised: [WIPED, WIPED, UNREADABLE], plan: { whenEmpty: 'start' }, ...LATE },
      'the data files of server 2 cannot be read',
    ],
  ])('%s', (_, election, outcome) => {
    expect(outcomeOf(isDurable, election)).toContain(outcome);
  });

  it.each<[string, Election['promised']]>([
    ['a server is missing', [NONE, WIPED, WIPED]],
    ['a file is unreadable', [WIPED, WIPED, UNREADABLE]],
  ])('does not advise a promotion while %s', (_, promised) => {
    expect(outcomeOf(isDurable, { promised, ...LATE })).not.toMatch(/promote|proves|guesses/);
  });
});

it.each<[string, Election, string]>([
  ['never chooses a single replica', { promised: [NONE, AHEAD], ...LATE }, 'Waiting for servers 0 and 2'],
  ['does not count a wiped server as covered', { promised: [NONE, AHEAD, WIPED], ...LATE }, 'Waiting for server 0'],
  [
    'needs an operator after two lost volumes',
    { promised: [WIPED, AHEAD, WIPED], ...LATE },
    'Data has been lost on at least one server',
  ],
  ...[TORN, SHORTENED].map((repair): [string, Election, string] => [
    `does not take the end of a ${repair.repair} file for the last write that its server confirmed`,
    { promised: [NONE, { ...SHORT_FILE, ...repair }, LONG_FILE], plan: { isDurable: true }, ...LATE },
    'Waiting for server 0',
  ]),
  [
    'does not trust the torn file of the master while a server is missing',
    { promised: [{ ...MASTER_FILE, ...TORN }, LONG_FILE], ...LATE },
    'Waiting for server 2',
  ],
  [
    'does not take a file for the longest if a damaged part of the others may hide its last stamp',
    { promised: [GAP, GAP, LONG_FILE], ...LATE },
    'Data has been lost',
  ],
  [
    'does not choose the longest file if it is from an earlier term',
    { promised: [{ ...fileAt(4, 10), ...UNREADABLE }, fileAt(4, 10, { maxEpoch: 5 }), fileAt(4, 20)], ...LATE },
    'Data has been lost',
  ],
  [
    'does not wait for the last master in saved',
    { promised: [NONE, SHORT_FILE, LONG_FILE], plan: { isDurable: true } },
    'proves 2',
  ],
])('a durable election %s', (_, election, outcome) => {
  expect(outcomeOf(true, election)).toContain(outcome);
});

it.each<[string, Election, string]>([
  ['chooses a single running replica', { promised: [NONE, AHEAD], servers: { 0: 'silent' } }, 'guesses 1'],
  [
    'waits while another server is master',
    { promised: [NONE, AHEAD], servers: { 2: { role: 'master' } }, ...LATE },
    'waiting for server 2',
  ],
  [
    'waits for a silent replica',
    { promised: [NONE, AHEAD], servers: { 2: 'silent' }, afterMs: 2999 },
    'waiting for server 2',
  ],
  ['waits only 3 s for it', { promised: [NONE, AHEAD], servers: { 2: 'silent' }, afterMs: 3000 }, 'guesses 1'],
  [
    'prefers a running replica without an agent to a file',
    { promised: [MASTER_FILE, LONG_FILE], servers: { 2: {} }, ...LATE },
    'waiting for server 2',
  ],
  [
    'waits for a server that rejects the password',
    { promised: [MASTER_FILE, LONG_FILE], servers: { 2: 'denied' }, ...LATE },
    'waiting for server 2',
  ],
  [
    'waits for a loading server',
    { promised: [WIPED, LONG_FILE], agents: { 2: { server: 'loading' } }, ...LATE },
    'waiting for server 2',
  ],
  ['chooses the last master alone', { promised: [MASTER_FILE], agents: { 0: {}, 1: { server: 'down' } } }, 'guesses 0'],
  ["never chooses a single replica's file", { promised: [NONE, LONG_FILE], ...LATE }, 'waiting for servers 0 and 2'],
  ['chooses the only file once all have promised', { promised: [WIPED, WIPED, SHORT_FILE] }, 'guesses 2'],
  [
    'delays an empty master',
    { promised: [WIPED, WIPED], plan: { whenEmpty: 'start' }, afterMs: 29_999 },
    'starts after 30 s',
  ],
  [
    'starts an empty master once all have promised',
    { promised: [WIPED, WIPED, WIPED], plan: { whenEmpty: 'start' } },
    'guesses 0',
  ],
  [
    'starts an empty master after whenEmptyAfter',
    { promised: [WIPED, WIPED], plan: { whenEmpty: 'start' }, afterMs: 30_000 },
    'guesses 0',
  ],
])('an election that needs no proof %s', (_, election, outcome) => {
  expect(outcomeOf(false, election)).toContain(outcome);
});

it('an empty server is not promoted by force while another has unreadable files', () => {
  const report = (ordinal: number, position: Position) => reportOf(ordinal, recordOf(5, 0), { position });
  expect(whyNotForce(report(1, WIPED), [report(0, WIPED)], true)).toBeUndefined();
  expect(whyNotForce(report(1, WIPED), [report(0, UNREADABLE)], true)).toContain('server 0');
});

describe('an election without synchronous fsync', () => {
  it('waits if all files have lost their stamps, and prefers an intact file to those', () => {
    const unstamped = (estimate: number) => ({ epoch: 1, maxEpoch: 1, ...SHORTENED, estimate });
    const choose = (...promised: Position[]) => outcomeOf(false, { promised, plan: { syncsWrites: false }, ...LATE });
    expect(choose(unstamped(20), unstamped(30), unstamped(10))).toContain('have lost their ends');
    expect(choose(unstamped(20), unstamped(30), fileAt(1, 10))).toBe('guesses 2');
  });

  it('waits if a damaged snapshot is newer than every readable one', () => {
    const snapshot = (estimate: number) => ({ epoch: 1, maxEpoch: 5, mayHaveLostWrites: true, estimate });
    const choose = (...promised: Position[]) => outcomeOf(false, { promised, plan: { syncsWrites: false }, ...LATE });
    const damaged = { ...snapshot(30), ...UNREADABLE };
    expect(choose(damaged, snapshot(10), snapshot(30))).toBe('guesses 2');
    expect(choose(damaged, snapshot(10), snapshot(20))).toContain('server 0 cannot be read');
  });
});
