import { describe, expect, it } from 'vitest';
import { type Cared, decideCare } from '../../../../../src/programs/agent/decide/care.js';
import type { ServerInfo } from '../../../../../src/programs/agent/decide/known.js';
import type { Durable } from '../../../../../src/programs/agent/decide/memory.js';
import type { Order } from '../../../../../src/programs/agent/decide/orders.js';
import { EPOCH, NEVER_LET_IN, ORPHAN, Scene, type SceneProps } from './known.js';
import { Play } from './play.js';

const POSITION = { epoch: 4, offset: 10, bytes: 0 };

function play(scene: Scene, durable: Partial<Durable> = {}, undisturbed = true): Play<Cared> {
  const memory: Cared = {
    care: {},
    durable: { seenAsMaster: false, linked: false, fenced: false, patient: false, ...durable },
  };
  return new Play(scene, memory, (known, before) => decideCare(known, before, undisturbed));
}

function replicaOf(what: Partial<ServerInfo> = {}, props: SceneProps = {}) {
  return new Scene({ me: 's1', ...props }).says('s1', what).askAll();
}

/** Others bring news all the time, so it decides often. */
function withNews(scene: Scene): Scene {
  scene.goesOn = () => scene.driver.changed();
  return scene;
}

const COMPLETE: Order[] = [
  { do: 'set-fact', fact: 'incomplete', holds: false },
  { do: 'set-fact', fact: 'outdated', holds: false },
];
const OUTDATED: Order = { do: 'set-fact', fact: 'outdated', holds: true };
const FACTS: Order[] = [...COMPLETE, { do: 'set-fact', fact: 'first-start', holds: false }];
const IN_STEP: Partial<ServerInfo> = { linkUp: true, linkDownMs: 0, heardMs: 0 };
const COPIES: Partial<ServerInfo> = { linkUp: false, syncing: true, loading: true };

describe('a replica', () => {
  it.each<[string, Partial<ServerInfo>, number[]]>([
    ['in step, with priority 0, may be promoted', { priority: 0 }, [100]],
    ['in step, with its priority, keeps it', {}, []],
    ['that has its first copy on the way keeps 0', { priority: 0, syncing: true }, []],
    ['that loads a copy keeps 0', { priority: 0, loading: true }, []],
    ['that was never let in keeps 0', NEVER_LET_IN, []],
    ['whose master is away keeps its priority', ORPHAN, []],
  ])('%s', (_, what, priorities) => {
    const scenario = play(replicaOf(what)).run(5000);
    expect(scenario.orders('set-priority')).toEqual(priorities.map((value) => ({ do: 'set-priority', value })));
  });

  it('is given its priority again after a second when nothing came of it, and not with each look', () => {
    const scenario = play(withNews(replicaOf({ priority: 0 })));
    scenario.onOrder = () => true;
    scenario.run(3500);
    // A driver that is awake asks a quarter of a second early: at 0, 0.75, 1.5, 2.25 and 3 s.
    expect(scenario.orders('set-priority')).toHaveLength(5);
    expect(scenario.said.length).toBe(scenario.orders('set-priority').length);
  });

  it.each([
    ['in step once a second', {}, 1000],
    ['not in step every 0.2 s, since its master has one heir less', { linkUp: false, heardMs: Infinity }, 200],
    ['that copies every 0.2 s', { syncing: true, linkUp: false }, 200],
  ])('is looked at: %s', (_, what, own) => {
    expect(play(replicaOf(what)).run(10).needs).toEqual({ own, nearest: 1000 });
  });

  it('is looked at at once when its Sentinel names it, and not again and again while it is none', () => {
    const scene = replicaOf();
    const scenario = play(scene);
    scene.sentinelsSay({ master: 's1', epoch: EPOCH + 1 }).ask('view', scenario.scene.plan.nearest);
    expect(scenario.until(() => scenario.decisions > 0, 10).needs.own).toBe(0);
    const looks = scene.asked.info ?? 0;
    scenario.run(500);
    expect((scene.asked.info ?? 0) - looks).toBeLessThanOrEqual(2);
  });

  it('holds a full copy once it is in step, and not before', () => {
    const scene = replicaOf(NEVER_LET_IN);
    const scenario = play(scene).run(2000);
    expect(scenario.orders()).toEqual([]);
    scene.says('s1', IN_STEP);
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual(COMPLETE);
    expect(scenario.memory.durable.linked).toBe(true);
  });

  it('has a file of before while it copies everything, and until that is written', () => {
    const scene = replicaOf(COPIES);
    const scenario = play(scene).run(2000);
    expect(scenario.orders()).toEqual([OUTDATED]);
    scene.says('s1', { ...IN_STEP, rewriting: true, loading: false, syncing: false });
    scenario.run(2000);
    scene.says('s1', { ...ORPHAN, rewriting: true });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED]);
    scene.says('s1', { ...IN_STEP, rewriting: false });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED, ...COMPLETE]);
  });

  it.each<[string, Partial<Durable>, Partial<ServerInfo>]>([
    ['and has just started', {}, NEVER_LET_IN],
    ['and its link was down', { linked: true }, ORPHAN],
    ['and was master before', { linked: true, seenAsMaster: true }, IN_STEP],
  ])('that is being rewritten as it comes into step has a file of before: %s', (_, durable, before) => {
    const scene = replicaOf(before);
    const scenario = play(scene, durable);
    if (durable.seenAsMaster !== true) scenario.run(1000);
    scene.says('s1', { ...IN_STEP, rewriting: true }).askAll();
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED]);
  });

  it.each<[string, Partial<Durable>]>([
    ['that its agent has watched', {}],
    ['that its agent, restarted, has not', { linked: true }],
  ])('in step that rewrites its file has one that holds everything: one %s', (_, durable) => {
    const scene = replicaOf(durable.linked ? { rewriting: true } : {});
    const scenario = play(scene, durable).run(2000);
    scene.says('s1', { rewriting: true });
    scenario.run(2000);
    scene.says('s1', { rewriting: false });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual(COMPLETE);
  });

  it('of a topology without persistence has no file that could be of before', () => {
    const scene = replicaOf(COPIES, { persistent: false });
    expect(play(scene).run(2000).orders('set-fact')).toEqual([]);
  });

  it('that stood for election stands no more when its master has let it in', () => {
    const scene = replicaOf(NEVER_LET_IN);
    const scenario = play(scene, { candidate: { position: POSITION } }).run(2000);
    expect(scenario.memory.durable.candidate).toEqual({ position: POSITION });
    scene.says('s1', { linkUp: true, linkDownMs: 0 });
    scenario.run(2000);
    expect(scenario.orders('show-position')).toEqual([{ do: 'show-position' }]);
    expect(scenario.memory.durable.candidate).toBeUndefined();
  });

  it('that was master is no master any more', () => {
    const scenario = play(replicaOf(ORPHAN), { seenAsMaster: true }).run(10);
    expect(scenario.memory.durable).toMatchObject({ seenAsMaster: false, linked: false });
  });

  it('in step needs no promotion by a person', () => {
    const scene = replicaOf();
    scene.promoteOrdered = true;
    expect(play(scene).run(10).orders('forget-promote')).toHaveLength(1);
    scene.says('s1', ORPHAN).askAll();
    expect(play(scene).run(10).orders('forget-promote')).toEqual([]);
  });
});

describe('a master', () => {
  it('carries priority 0, and has no facts left of before', () => {
    const scenario = play(new Scene()).run(5000);
    expect(scenario.orders().slice(0, 4)).toEqual([...FACTS, { do: 'set-priority', value: 0 }]);
    expect(scenario.orders('set-priority')).toHaveLength(1);
    expect(scenario.memory.durable.seenAsMaster).toBe(true);
  });

  it('that was promoted with a file of before has one until that is written', () => {
    const scene = replicaOf(COPIES);
    const scenario = play(scene).run(1000);
    scene.says('s1', { role: 'master', priority: -1, rewriting: true, loading: false, syncing: false });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED, FACTS.at(-1)]);
    scene.says('s1', { rewriting: false });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED, FACTS.at(-1), ...COMPLETE]);
  });

  it('forgets that it was linked, stood for election, or was to be promoted by a person', () => {
    const scene = new Scene();
    scene.promoteOrdered = true;
    const scenario = play(scene, { linked: true, candidate: { position: POSITION } }).run(10);
    expect(scenario.memory.durable).toMatchObject({ seenAsMaster: true, linked: false, candidate: undefined });
    expect(scenario.orders('show-position')).toEqual([{ do: 'show-position' }]);
    expect(scenario.orders('forget-promote')).toHaveLength(1);
  });

  it('asks the Sentinels often until none of them knows the reign before it', () => {
    const scene = new Scene();
    const [nearest = '', ...others] = scene.plan.sentinels;
    scene
      .sentinelsSay({ master: 's1' }, others)
      .sentinelsSay({ epoch: EPOCH + 1 }, [nearest])
      .askAll();
    expect(play(scene).run(10).needs.sentinels).toBe(50);
    scene.sentinelsSay({ master: 's0', epoch: EPOCH + 1 }, others).askAll();
    expect(play(scene).run(10).needs.sentinels).toBe(1000);
  });

  it('that was a replica is no first start, and its file holds everything as before', () => {
    const scene = replicaOf();
    const scenario = play(scene).run(1500);
    scene.says('s1', { role: 'master' });
    scenario.run(1500);
    expect(scenario.orders('set-fact')).toEqual(FACTS);
    expect(scenario.orders('set-priority')).toEqual([{ do: 'set-priority', value: 0 }]);
  });
});

describe('the mark', () => {
  const SLACK = 1;

  it('is written once a second while there are writes', () => {
    const scene = withNews(new Scene());
    const scenario = play(scene);
    for (let second = 0; second < 20; second++) {
      scene.says('s0', { changes: 1000 * second, offset: 5000 * second });
      scenario.run(1000);
    }
    const marks = scenario.orders('mark').length;
    expect(marks).toBeGreaterThanOrEqual(20 - SLACK);
    expect(marks).toBeLessThanOrEqual(20 + SLACK);
    expect(scenario.orders('mark').at(-1)).toMatchObject({ epoch: 5, offset: 5000 * 19 });
  });

  // The driver asks up to a quarter of a second before it is due, with whatever else it asks then.
  it('is written with each look while there are writes, though the looks come early', () => {
    const scene = withNews(new Scene());
    const scenario = play(scene);
    for (let look = 0; look < 20; look++) {
      scene.says('s0', { changes: 1000 * look, offset: 5000 * look }).ask('info', 's0');
      scenario.run(750);
    }
    expect(scenario.orders('mark').length).toBeGreaterThanOrEqual(20 - SLACK);
  });

  // Writes are no news, so an answer is decided on only at the next look. The one asked along with a mark is too old by then.
  it('is written with every second look where nothing else is going on', () => {
    const scene = new Scene();
    scene.goesOn = () => scene.says('s0', { changes: scene.now });
    const marks = play(scene)
      .run(7000)
      .given.filter(({ order }) => order.do === 'mark');
    expect(marks.map(({ at }) => Math.round(at / 1000))).toEqual([0, 2, 4, 6]);
  });

  it('is not taken for a write, however often it decides', () => {
    const scene = new Scene();
    const scenario = play(scene);
    for (let look = 0; look < 90; look++) {
      scene.driver.changed();
      scenario.run(100);
    }
    expect(scenario.orders('mark')).toHaveLength(1);
  });

  it('is written again when nothing came of it', () => {
    const scenario = play(withNews(new Scene()));
    scenario.onOrder = (order) => order.do === 'mark';
    scenario.run(5500);
    expect(scenario.orders('mark').length).toBeGreaterThanOrEqual(5);
  });

  it('begins a new reign at once', () => {
    const scene = new Scene();
    const scenario = play(scene).run(1500);
    scene.sentinelsSay({ epoch: 6 });
    scenario.run(1200);
    expect(scenario.orders('mark')).toMatchObject([{ epoch: 5 }, { epoch: 6 }]);
  });

  it('counts the first reign, before any election, as 1', () => {
    const scenario = play(new Scene().sentinelsSay({ epoch: 0 }).askAll()).run(100);
    expect(scenario.orders('mark')).toMatchObject([{ epoch: 1 }]);
  });

  it('comes soon after a replica has copied everything, which copied no mark', () => {
    const scene = new Scene().says('s0', { replicas: [] }).askAll();
    const scenario = play(scene).run(3000);
    expect(scenario.orders('mark')).toHaveLength(1);
    scene.says('s0', { replicas: [{ address: 's1', offset: 0, lagMs: 0, online: false }] });
    scenario.run(3000);
    expect(scenario.orders('mark')).toHaveLength(1);
    scene.says('s0', { replicas: [{ address: 's1', offset: 0, lagMs: 0, online: true }] });
    scenario.run(1500);
    expect(scenario.orders('mark')).toHaveLength(2);
  });

  it.each<[string, (scene: Scene) => void, SceneProps?, boolean?]>([
    ['only one Sentinel names it', (scene) => scene.sentinelsSay('silent', ['q1', 'q2'])],
    ['the newest epoch names another', (scene) => scene.sentinelsSay({ master: 's1', epoch: 6 }, ['q1'])],
    ['the Sentinels name two', (scene) => scene.sentinelsSay({ master: 's1' }, ['q1'])],
    ['it loads', (scene) => scene.says('s0', { loading: true })],
    ['nothing is kept on disk', () => {}, { persistent: false }],
    ['writes are paused, by a fence or a hand-over', () => {}, {}, false],
  ])('is not written where %s', (_, change, props = {}, undisturbed = true) => {
    const scene = new Scene(props);
    change(scene);
    scene.forget();
    expect(play(scene, {}, undisturbed).run(5000).orders('mark')).toEqual([]);
  });
});

describe('anything else', () => {
  it.each<[string, (scene: Scene) => void]>([
    ['a server that does not listen', (scene) => scene.says('s0', 'refused')],
    ['one that waits to start', (scene) => scene.serverIs('waiting')],
    ['one of which nothing is known yet', (scene) => scene.says('s0', 'silent')],
  ])('is left alone, and looked at every 0.2 s: %s', (_, change) => {
    const scene = new Scene();
    change(scene);
    const scenario = play(scene.forget()).run(2000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.needs).toEqual({ own: 200 });
  });

  it('has its facts set again when it is back', () => {
    const scene = new Scene();
    const scenario = play(scene).run(1500);
    scene.says('s0', 'refused');
    scenario.run(1500);
    scene.says('s0', { role: 'master' });
    scenario.run(1500);
    expect(scenario.orders('set-priority')).toHaveLength(2);
  });
});
