import { beforeEach, describe, expect, it } from 'vitest';
import type { Memory } from '../../../../../src/programs/agent/decide/memory.js';
import type { ServerInfo } from '../../../../../src/programs/agent/decide/observed-state.js';
import type { Order } from '../../../../../src/programs/agent/decide/orders.js';
import { decideStart, type StartState } from '../../../../../src/programs/agent/decide/start.js';
import { Play, playAgent } from './play.js';
import { counter, type Mute, ORPHAN, Scene, type SceneProps } from './scene.js';

const NO_DATA = { there: false, firstStart: false, position: { epoch: 0, offset: 0, bytes: 0 } };
const DURABLE = { seenAsMaster: true, linked: true, fenced: true, patient: false };
/** A replica that has just started and is not eligible for promotion yet. */
const STARTED = { role: 'replica', priority: 0 } as const;
const PROMOTABLE = { role: 'replica', priority: 100 } as const;

type Others = Partial<ServerInfo> | Mute;

interface Case extends SceneProps {
  readonly named?: string;
  readonly epoch?: number;
  readonly s0?: Others;
  readonly s1?: Others;
  readonly s2?: Others;
  readonly empty?: boolean;
  readonly damaged?: boolean;
  readonly foreign?: boolean;
  readonly outdated?: boolean;
  readonly firstStart?: boolean;
  readonly ordered?: boolean;
}

/**
 * Creates a scene in which the local server waits to start. The other servers are down unless the case says otherwise.
 */
function sceneOf({ named = 's0', epoch, s0, s1, s2, ...rest }: Case) {
  const { empty, damaged, foreign, outdated, firstStart, ordered, ...props } = rest;
  const scene = new Scene(props);
  for (const [address, what] of [
    ['s0', s0],
    ['s1', s1],
    ['s2', s2],
  ] as const)
    scene.says(address, what ?? 'refused');
  scene.serverIs('waiting', scene.now - 60_000);
  scene.sentinelsSay({ master: named, ...(epoch !== undefined && { epoch }) });
  if (empty) scene.data = { ...NO_DATA, firstStart: firstStart ?? false };
  if (damaged) scene.data = { ...scene.data, fault: 'base.rdb is cut short' };
  if (foreign) scene.data = { ...scene.data, fault: 'written by Redis 8', foreign: true };
  if (outdated) scene.data = { ...scene.data, outdated: true };
  scene.promoteOrdered = ordered ?? false;
  return scene.forget();
}

function play(scene: Scene): Play<StartState> {
  const next = counter();
  return new Play(scene, { start: {}, durable: DURABLE }, (observed, memory) => decideStart(observed, memory, next));
}

function startOf(orders: readonly Order[]) {
  return orders.find((order) => order.do === 'start-server');
}

describe('the start guard', () => {
  it.each<[string, Case, string]>([
    ['report another server, which is master', { me: 's1', s0: { role: 'master' } }, 'replica of s0'],
    [
      'report another server, which is master and loading',
      { me: 's1', s0: { role: 'master', loading: true } },
      'replica of s0',
    ],
    [
      'report another master while the old master is not demoted yet',
      { me: 's1', named: 's2', s0: { role: 'master' }, s2: { role: 'master' } },
      'replica of s2',
    ],
    [
      'report another server while a third is master',
      { me: 's1', s2: { role: 'master' } },
      'a failover is in progress',
    ],
    [
      'report another server while a third is eligible for promotion',
      { me: 's1', s2: PROMOTABLE },
      'a failover is in progress',
    ],
    ['report another server, which is a replica', { me: 's1', s0: STARTED }, 'after 30 s'],
    ['report another server, and a server rejects the password', { me: 's1', s2: 'denied' }, 'refuse this pod'],
    ['report another server, which is down', { me: 's1' }, 'after 30 s'],
    ['report this server while another is master', { s1: { role: 'master' } }, 'another server is master: s1'],
    ['report this server while a replica is eligible for promotion', { s2: PROMOTABLE }, 'staying down'],
    ['report this server, and another does not reply', { s1: 'silent' }, 'no reply from s1'],
    ['report this server, and another rejects the password', { s1: 'denied' }, 'refuse this pod'],
    ['report this server, and another has a certificate error', { s1: 'untrusted' }, 'certificate'],
    ['report this server, and another is busy', { s1: 'busy' }, 'too busy'],
    ['report this server, which has data', {}, 'master'],
    ['report this server, which has data, and the replicas have just started', { s1: STARTED, s2: STARTED }, 'master'],
    ['report this server, which is empty', { empty: true }, 'lost its data'],
    ['report this server, whose file is damaged', { damaged: true }, 'lost its data'],
    ['report this server, whose file is from a newer engine', { foreign: true }, 'written by Redis 8'],
    [
      'report this server in epoch 0, and it is empty and not server 0',
      { me: 's1', named: 's1', epoch: 0, empty: true },
      'lost its data',
    ],
    [
      'report this server in epoch 1, and it is empty without a first-start flag',
      { epoch: 1, empty: true },
      'lost its data',
    ],
    ['report this server, which is empty and manually promoted', { empty: true, ordered: true }, 'master'],
    [
      'report this server, which is manually promoted while a replica is eligible',
      { empty: true, ordered: true, s1: PROMOTABLE },
      'staying down',
    ],
    [
      'report this server, which is empty and allowed to start empty',
      { empty: true, whenEmpty: 'start' },
      'It starts empty after 30 s',
    ],
    [
      'report another server that is down, and this server is manually promoted',
      { me: 's1', ordered: true },
      'candidate',
    ],
    [
      'report another server, this server is manually promoted, and a third rejects the password',
      { me: 's1', ordered: true, s2: 'denied' },
      'candidate',
    ],
    [
      'report another server, and this server is manually promoted while a third is eligible',
      { me: 's1', ordered: true, s2: PROMOTABLE },
      'failover',
    ],
    [
      'report another master, and the local file is from an incompatible engine',
      { me: 's1', foreign: true, s0: { role: 'master' } },
      'by Redis 8',
    ],
  ])('decides whether to start when the Sentinels %s', (_, props, expected) => {
    const scene = sceneOf(props);
    const scenario = play(scene).run(1500);
    const start = startOf(scenario.orders());
    const outcome = start ? (start.as === 'replica' ? `replica of ${start.master}` : start.as) : String(scenario.why);
    if (['master', 'candidate'].includes(expected) || expected.startsWith('replica')) expect(outcome).toBe(expected);
    else {
      expect(start).toBeUndefined();
      expect(outcome).toContain(expected);
    }
  });

  it.each([
    { answer: 1, of: 3, starts: false },
    { answer: 2, of: 3, starts: true },
    { answer: 2, of: 5, starts: false },
    { answer: 3, of: 5, starts: true },
  ])('starts only if a majority of Sentinels replies: $answer of $of', ({ answer, of, starts }) => {
    const scene = sceneOf({ sentinels: of });
    scene.sentinelsSay('silent', scene.plan.sentinels.slice(answer));
    const scenario = play(scene).run(60_000);
    expect(startOf(scenario.orders()) !== undefined).toBe(starts);
    if (!starts) expect(scenario.why).toContain(`${answer} of ${of} Sentinels reply`);
  });

  it('waits if the Sentinels report two masters in one epoch', () => {
    const scene = sceneOf({}).sentinelsSay({ master: 's1' }, ['q1', 'q2']);
    expect(play(scene).run(60_000).why).toBe('the Sentinels report two masters in epoch 5');
  });

  it('follows the latest epoch, even if only one Sentinel reports it', () => {
    const scene = sceneOf({ s1: { role: 'master' } })
      .sentinelsSay({ master: 's1', epoch: 6 }, ['q2'])
      .askAll();
    expect(startOf(play(scene).run(1500).orders())).toMatchObject({ as: 'replica', master: 's1' });
  });

  it('ignores replies from before the server exited', () => {
    const scene = sceneOf({}).askAll().advance(10);
    scene.serverIs('waiting');
    const { memory, orders, needs } = decideStart(scene.observed(), { start: {}, durable: DURABLE }, counter());
    expect(startOf(orders)).toBeUndefined();
    expect(needs).toMatchObject({ sentinels: 200, servers: 200 });
    expect(memory.start.startedAt).toBeUndefined();
  });

  it('does not treat a server as unresponsive because of a timeout an hour ago', () => {
    const scene = sceneOf({ me: 's1', ordered: true, s2: 'silent' });
    scene.ask('info', 's2');
    scene.advance(3_600_000);
    scene.serverIs('waiting');
    for (const sentinel of scene.plan.sentinels) scene.ask('view', sentinel);
    scene.ask('info', 's0');
    scene.advance(0);
    const { orders } = decideStart(scene.observed(), { start: {}, durable: DURABLE }, counter());
    expect(orders).toEqual([]);
  });

  it.each([
    { answersIn: 900, starts: true },
    { answersIn: 1600, starts: false },
  ])('on a busy node accepts replies that take $answersIn ms: $starts', ({ answersIn, starts }) => {
    const scene = sceneOf({ me: 's1', s0: { role: 'master' } });
    scene.latency = answersIn;
    expect(startOf(play(scene).run(20_000).orders()) !== undefined).toBe(starts);
  });
});

describe('the delays of the start guard', () => {
  it.each([
    { what: 'waits 5 s for an unresponsive server', props: { s1: 'silent' as const }, at: 6000, as: 'master' },
    { what: 'waits 30 s before it starts a candidate', props: { me: 's1' }, at: 30_000, as: 'candidate' },
    {
      what: 'waits 30 s before it starts an empty master',
      props: { empty: true, whenEmpty: 'start' as const },
      at: 30_000,
      as: 'master',
    },
    {
      what: 'waits 20 s longer than the candidates if its file predates a full sync',
      props: { outdated: true, whenAbandoned: 'promote' as const },
      at: 50_000,
      as: 'master',
    },
    {
      what: 'waits for the configured whenAbandonedAfter',
      props: { me: 's1', whenAbandonedAfter: 5000 },
      at: 5000,
      as: 'candidate',
    },
  ])('$what', ({ props, at, as }) => {
    const scenario = play(sceneOf(props));
    scenario.until(() => startOf(scenario.orders()) !== undefined, 120_000);
    expect(startOf(scenario.orders())).toMatchObject({ as });
    expect(scenario.at).toBeGreaterThanOrEqual(at);
    expect(scenario.at).toBeLessThan(at + 500);
  });

  it('never starts an empty master unless whenEmpty allows it', () => {
    const scenario = play(sceneOf({ empty: true })).run(600_000);
    expect(scenario.orders()).toEqual([]);
  });

  it('never starts a master whose file predates a full sync if no confirmed write may be lost', () => {
    const scenario = play(sceneOf({ outdated: true })).run(600_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.why).toContain('promote (see the runbook)');
  });

  it('does not treat an outdated file in epoch 0 as a first start', () => {
    expect(
      play(sceneOf({ outdated: true, epoch: 0 }))
        .run(60_000)
        .orders(),
    ).toEqual([]);
  });

  it('restarts the delay when the Sentinels are unreachable or a replica is eligible for promotion', () => {
    const scene = sceneOf({ me: 's1' });
    const scenario = play(scene).run(28_000);
    scene.sentinelsSay('silent');
    scenario.run(2500);
    scene.sentinelsSay({}).says('s2', PROMOTABLE);
    scenario.run(2000);
    scene.says('s2', 'refused');
    scenario.run(29_000);
    expect(scenario.orders()).toEqual([]);
    scenario.run(2000);
    expect(startOf(scenario.orders())).toMatchObject({ as: 'candidate' });
  });

  it('restarts the delay for a server that replied in between', () => {
    const scene = sceneOf({ s1: 'silent' });
    const scenario = play(scene).run(4000);
    scene.says('s1', 'denied');
    scenario.run(1000);
    scene.says('s1', 'silent');
    scenario.run(4000);
    expect(scenario.orders()).toEqual([]);
  });

  it('starts the server once, and again after 5 s if that had no effect', () => {
    const scenario = play(sceneOf({}));
    scenario.onOrder = () => true;
    scenario.run(4900);
    expect(scenario.orders('start-server')).toHaveLength(1);
    scenario.run(200);
    expect(scenario.orders('start-server')).toHaveLength(2);
  });

  it('starts a restarted container without waiting for the retry delay', () => {
    const scene = sceneOf({});
    const scenario = play(scene);
    scenario.onOrder = () => true;
    scenario.run(1000);
    // The server started and exited between two polls.
    scene.serverIs('waiting');
    scenario.run(1500);
    expect(scenario.orders('start-server')).toHaveLength(2);
  });
});

describe('a server start', () => {
  it.each<[string, Case, Order[]]>([
    [
      'sets the flags for a replica with data',
      { me: 's1', s0: { role: 'master' } },
      [{ do: 'set-fact', fact: 'first-start', holds: false }],
    ],
    [
      'sets the flags for a replica without data',
      { me: 's1', empty: true, s0: { role: 'master' } },
      [
        { do: 'set-fact', fact: 'incomplete', holds: true },
        { do: 'set-fact', fact: 'first-start', holds: false },
      ],
    ],
    [
      'drops a manual promotion request for a replica',
      { me: 's1', ordered: true, s0: { role: 'master' } },
      [{ do: 'set-fact', fact: 'first-start', holds: false }, { do: 'forget-promote' }],
    ],
    ['sets the flags for a master', {}, [{ do: 'set-fact', fact: 'incomplete', holds: false }]],
    [
      'consumes the manual promotion request of a master',
      { empty: true, ordered: true },
      [{ do: 'set-fact', fact: 'incomplete', holds: false }, { do: 'forget-promote' }],
    ],
    ['sets no flags for a candidate with data', { me: 's1', ordered: true }, []],
    [
      'marks a candidate without data as incomplete',
      { me: 's1', ordered: true, empty: true },
      [{ do: 'set-fact', fact: 'incomplete', holds: true }],
    ],
  ])('%s', (_, props, expected) => {
    const orders = play(sceneOf(props)).run(1500).orders();
    expect(orders.at(-1)).toBe(startOf(orders));
    expect(orders.slice(0, -1)).toEqual(expected);
  });

  it.each<[string, Case, object]>([
    ['its file if that is readable', { me: 's1', s0: { role: 'master' } }, { as: 'replica', setAside: false }],
    [
      'a damaged file set aside',
      { me: 's1', damaged: true, s0: { role: 'master' } },
      { as: 'replica', setAside: true },
    ],
    [
      'a damaged file set aside, even if it never held a full sync',
      { me: 's1', empty: true, damaged: true, s0: { role: 'master' } },
      { as: 'replica', setAside: true },
    ],
    [
      'the position from its file',
      { me: 's1', ordered: true },
      { as: 'candidate', master: 's0', position: { epoch: 5, offset: 1000, bytes: 50 } },
    ],
    [
      'an unknown position if its file predates a full sync',
      { me: 's1', ordered: true, outdated: true },
      { as: 'candidate', position: { epoch: 0, offset: 0, bytes: 1 }, setAside: false },
    ],
    ['an outdated file on manual promotion', { ordered: true, outdated: true }, { as: 'master', setAside: false }],
    [
      'position zero if the file is damaged',
      { me: 's1', ordered: true, damaged: true },
      { as: 'candidate', position: { epoch: 0, offset: 0, bytes: 0 }, setAside: true },
    ],
  ])('starts with %s', (_, props, expected) => {
    expect(startOf(play(sceneOf(props)).run(1500).orders())).toMatchObject(expected);
  });

  it.each<[string, Case, object]>([
    ['a master', {}, { seenAsMaster: false, linked: false, fenced: false, candidate: undefined }],
    ['a replica', { me: 's1', s0: { role: 'master' } }, { seenAsMaster: false, linked: false, fenced: false }],
    [
      'a candidate',
      { me: 's1', ordered: true },
      { linked: false, candidate: { position: { epoch: 5, offset: 1000, bytes: 50 } } },
    ],
  ])('resets the state of the previous server process: %s', (_, props, expected) => {
    expect(play(sceneOf(props)).run(1500).memory.durable).toMatchObject(expected);
  });

  it('logs in one line that a damaged file was set aside', () => {
    const scenario = play(sceneOf({ me: 's1', damaged: true, s0: { role: 'master' } })).run(1500);
    expect(scenario.logged).toEqual([
      'start-replica master=s0 epoch=5 movedAside=damaged-file (base.rdb is cut short)',
    ]);
  });
});

describe('the first start of a topology', () => {
  let scene: Scene;
  beforeEach(() => {
    scene = sceneOf({ epoch: 0, empty: true });
  });

  it('is saved to disk by all Sentinels before the master starts', () => {
    const scenario = play(scene).run(2500);
    expect(scenario.orders().map((order) => order.do)).toEqual([
      'set-fact',
      'announce',
      'flush-sentinels',
      'set-fact',
      'start-server',
    ]);
    expect(scenario.orders()[0]).toEqual({ do: 'set-fact', fact: 'first-start', holds: true });
    expect(scenario.orders('announce')).toMatchObject([{ master: 's0', epoch: 1 }]);
    expect(scenario.logged).toEqual(['start-master epoch=1 reason=first-start']);
  });

  it('takes less than 1 s', () => {
    const scenario = play(scene);
    scenario.until(() => startOf(scenario.orders()) !== undefined, 10_000);
    expect(scenario.at).toBeLessThan(1000);
  });

  it('repeats the announcement until a majority has recorded it', () => {
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do === 'announce') scene.results.set(order.number, 'done');
      return order.do === 'announce';
    };
    scenario.run(10_000);
    expect(startOf(scenario.orders())).toBeUndefined();
    expect(scenario.orders('announce').length).toBeGreaterThan(3);
    scene.sentinelsSay({ epoch: 1 }, ['q0', 'q1']);
    scenario.run(2000);
    expect(startOf(scenario.orders())).toMatchObject({ as: 'master' });
  });

  it('does not proceed if only one of three Sentinels has recorded it', () => {
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'announce') return false;
      scene.sentinelsSay({ epoch: 1 }, ['q0']);
      scene.results.set(order.number as number, 'failed');
      return true;
    };
    scenario.run(10_000);
    expect(startOf(scenario.orders())).toBeUndefined();
  });

  it('proceeds if a command never returns a result', () => {
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do === 'announce') scene.sentinelsSay({ epoch: 1 });
      return order.do !== 'start-server';
    };
    scenario.run(10_000);
    expect(startOf(scenario.orders())).toMatchObject({ as: 'master' });
  });

  it('resumes if the server exited after the announcement but before it wrote a file', () => {
    const scenario = play(sceneOf({ epoch: 1, empty: true, firstStart: true })).run(2500);
    expect(scenario.orders('start-server')).toMatchObject([{ as: 'master' }]);
    expect(scenario.orders('announce')).toEqual([]);
  });

  it('also completes without a volume', () => {
    const scenario = play(sceneOf({ epoch: 0, empty: true, persistent: false, whenEmpty: 'start' }));
    scenario.until(() => startOf(scenario.orders()) !== undefined, 10_000);
    expect(scenario.at).toBeLessThan(1000);
  });

  it.each([
    ['there is no volume to store the flag', { epoch: 1, empty: true, firstStart: true, persistent: false }],
    ['there has been an election since', { epoch: 2, empty: true, firstStart: true }],
  ])('is not resumed if %s', (_, props) => {
    expect(play(sceneOf(props)).run(20_000).orders()).toEqual([]);
  });
});

describe('a recreated pod', () => {
  it('of a replica starts as a replica within a second', () => {
    const scene = sceneOf({ me: 's1', s0: { role: 'master' }, s2: PROMOTABLE });
    const scenario = playAgent(scene);
    scenario.until(() => startOf(scenario.orders()) !== undefined, 5000);
    expect(scenario.at).toBeLessThan(1000);
  });

  it('of the master, without a switchover, promotes a replica immediately and starts as its replica', () => {
    const scene = sceneOf({ s1: { ...ORPHAN, offset: 1000 }, s2: { ...ORPHAN, offset: 900 } });
    const scenario = playAgent(scene).run(3000);
    expect(scenario.orders('follow')[0]).toMatchObject({ server: 's1' });
    expect(scenario.orders('start-server')).toMatchObject([{ as: 'replica', master: 's1' }]);
    expect(scenario.at).toBeLessThan(5000);
  });

  it('after a full outage starts as master if it was the last master, and otherwise as its replica', () => {
    const masters = playAgent(sceneOf({ me: 's0' })).run(5000);
    expect(masters.orders('start-server')).toMatchObject([{ as: 'master' }]);
    const scene = sceneOf({ me: 's2' });
    const replicas = playAgent(scene).run(5000);
    expect(replicas.orders('start-server')).toEqual([]);
    scene.says('s0', { role: 'master', loading: true });
    replicas.run(1000);
    expect(replicas.orders('start-server')).toMatchObject([{ as: 'replica', master: 's0' }]);
  });

  it('logs why it is waiting after a second, and then every 30 s', () => {
    const scenario = playAgent(sceneOf({ empty: true }), {} as Partial<Memory['durable']>);
    scenario.run(900);
    expect(scenario.logged).toEqual([]);
    scenario.run(70_000);
    const waits = scenario.logged.filter((line) => line.startsWith('waiting this master has lost its data'));
    expect(waits).toHaveLength(3);
  });

  it('logs that it is waiting even if the reason keeps alternating', () => {
    const scene = sceneOf({ me: 's1', whenAbandonedAfter: 600_000 });
    const scenario = playAgent(scene);
    for (let turn = 0; turn < 80; turn++) {
      scene.sentinelsSay({ master: turn % 2 === 0 ? 's2' : 's0' }, ['q1']);
      scenario.run(500);
    }
    const waits = scenario.logged.filter((line) => line.startsWith('waiting'));
    expect(waits).toHaveLength(1);
  });
});
