import { describe, expect, it } from 'vitest';
import { decideIsolation, type IsolationState } from '../../../../../src/programs/agent/decide/isolation.js';
import type { DurableMemory } from '../../../../../src/programs/agent/decide/memory.js';
import { Play, playAgent } from './play.js';
import { OFFSET, ORPHAN, Scene } from './scene.js';

const DOWN = { do: 'set-priority', value: 0 };
const UP = { do: 'set-priority', value: 100 };
/** The INFO of an isolated replica. Its link stays up until repl-timeout, but no data arrives. */
const SILENCE = { heardMs: 4000 };

function play(scene: Scene, durable: Partial<DurableMemory> = {}): Play<IsolationState> {
  const memory: IsolationState = {
    cutOff: {},
    durable: { seenAsMaster: false, linked: true, fenced: false, patient: false, ...durable },
  };
  return new Play(scene.askAll(), memory, (observed, before) => {
    const step = decideIsolation(observed, before);
    return { ...step, needs: { own: 200, ...step.needs } };
  });
}

/** Creates a scene in which s1 reaches only its local Sentinel. */
function cutOff(what: object = SILENCE): Scene {
  return new Scene({ me: 's1' })
    .says('s0', 'silent')
    .says('s1', what)
    .says('s2', 'silent')
    .sentinelsSay('silent', ['q0', 'q2'])
    .advance(3000);
}

/** Makes s2 and its Sentinel reachable again, with the given offset for s2. */
function back(scene: Scene, s2: number): Scene {
  return scene.says('s2', { offset: s2, ...SILENCE }).sentinelsSay({}, ['q2']);
}

describe('a replica', () => {
  it.each<[string, Scene]>([
    ['receives data from its master', new Scene({ me: 's1' })],
    ['lost its master but reaches the other replica', cutOff().says('s2', ORPHAN)],
    ['lost its master but reaches a remote Sentinel', cutOff().sentinelsSay({}, ['q2'])],
    ['reaches only servers that reject its password', cutOff().says('s0', 'denied').says('s2', 'denied')],
    ['already has priority 0', cutOff({ ...SILENCE, priority: 0 })],
    ['has become master', cutOff({ role: 'master' })],
  ])('that %s keeps its priority', (_, scene) => {
    const scenario = play(scene).run(10_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.memory.durable.cutOff ?? false).toBe(false);
  });

  it.each([
    ['whose link is still up', SILENCE],
    ['whose link is down', ORPHAN],
  ])('%s and that reaches no other member gets priority 0 once, after 2 s', (_, what) => {
    const scenario = play(cutOff(what)).run(1900);
    expect(scenario.orders()).toEqual([]);
    scenario.run(10_000);
    expect(scenario.orders()).toEqual([DOWN]);
    expect(scenario.logged).toEqual(['priority value=0 reason=isolated']);
    expect(scenario.memory.durable.cutOff).toBe(true);
  });

  it('in strict gets priority 0 after 2 s without a link to a reachable master, until it is the best remaining replica', () => {
    const scene = new Scene({ me: 's1', strict: true }).says('s1', ORPHAN);
    const scenario = play(scene).run(1900);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.run(10_000).orders()).toEqual([DOWN]);
    back(scene.says('s0', 'silent'), OFFSET);
    expect(scenario.run(5000).orders()).toEqual([DOWN, UP]);
  });

  it('in strict keeps priority 0 for as long as a certificate error hides its master', () => {
    const scene = new Scene({ me: 's1', strict: true })
      .says('s1', ORPHAN)
      .says('s0', 'untrusted')
      .says('s2', 'refused');
    const scenario = play(scene).run(30_000);
    expect(scenario.orders()).toEqual([DOWN]);
    back(scene, OFFSET);
    expect(scenario.run(5000).orders()).toEqual([DOWN]);
    scene.says('s0', 'refused');
    expect(scenario.run(5000).orders()).toEqual([DOWN, UP]);
  });

  it('whose partition heals within 2 s keeps its priority', () => {
    const scene = cutOff();
    const scenario = play(scene).run(1500);
    scene.says('s1', { heardMs: 0 });
    expect(scenario.run(5000).orders()).toEqual([]);
  });
});

describe('a replica that was isolated', () => {
  const wasCutOff = { cutOff: true };

  it('keeps priority 0 while it reaches no majority of Sentinels', () => {
    expect(
      play(cutOff({ ...SILENCE, priority: 0 }), wasCutOff)
        .run(60_000)
        .orders(),
    ).toEqual([]);
  });

  it('gets its priority back like any in-sync replica once it receives data from its master', () => {
    const scene = cutOff({ ...SILENCE, priority: 0 });
    const scenario = playAgent(scene.askAll(), { linked: true, ...wasCutOff }).run(5000);
    // The link is reported as up, but no data arrives yet.
    expect(scenario.orders('set-priority')).toEqual([]);
    scene.says('s0', { role: 'master' }).says('s2', {}).says('s1', { heardMs: 0 }).sentinelsSay({}, ['q0', 'q2']);
    scenario.run(2000);
    expect(scenario.orders('set-priority')).toEqual([UP]);
    expect(scenario.memory.durable.cutOff ?? false).toBe(false);
  });

  it.each([
    ['the other replica is more up to date', 1, [], undefined],
    ['no replica is more up to date', 0, [UP], 'priority value=100 reason=most-up-to-date'],
  ])('compares offsets when it rejoins and there is no master: %s', (_, ahead, orders, line) => {
    const scene = back(cutOff({ ...SILENCE, priority: 0 }), OFFSET + ahead);
    const scenario = play(scene, wasCutOff).run(30_000);
    expect(scenario.orders()).toEqual(orders);
    expect(scenario.logged[0]).toBe(line);
  });

  it('is still treated as such after an agent restart', () => {
    const scene = back(cutOff({ ...ORPHAN, priority: 0 }), OFFSET);
    scene.forget();
    const scenario = playAgent(scene, { linked: true, ...wasCutOff }).run(5000);
    expect(scenario.orders('set-priority')).toEqual([UP]);
  });

  it('is no longer treated as such after a server restart', () => {
    const scene = cutOff({ ...SILENCE, priority: 0 });
    const scenario = play(scene, wasCutOff).run(100);
    scene.serverIs('waiting');
    scenario.run(100);
    expect(scenario.memory.durable.cutOff ?? false).toBe(false);
  });

  it.each([
    ['set to 0', SILENCE, undefined, DOWN],
    ['restored', { ...SILENCE, priority: 0 }, OFFSET, UP],
  ])('has its priority %s again every 0.5 s until the change takes effect', (_, what, s2, order) => {
    const scene = s2 === undefined ? cutOff(what) : back(cutOff(what), s2);
    const scenario = play(scene, wasCutOff);
    scenario.onOrder = () => scenario.orders().length < 3;
    scenario.run(5000);
    expect(scenario.orders()).toEqual([order, order, order]);
  });

  it('keeps priority 0 if another server is already master', () => {
    const scene = cutOff({ ...SILENCE, priority: 0 })
      .says('s2', { role: 'master' })
      .sentinelsSay({}, ['q2']);
    expect(play(scene, wasCutOff).run(30_000).orders()).toEqual([]);
  });

  it('becomes eligible after 5 s if only Sentinels are reachable, because there is no better replica', () => {
    const scenario = play(cutOff({ ...SILENCE, priority: 0 }).sentinelsSay({}, ['q2']), wasCutOff).run(4900);
    expect(scenario.orders()).toEqual([]);
    scenario.run(1000);
    expect(scenario.orders()).toEqual([UP]);
    expect(scenario.logged).toEqual(['priority value=100 reason=no-better-replica-reachable']);
  });
});
