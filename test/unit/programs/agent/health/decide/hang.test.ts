import { describe, expect, it } from 'vitest';
import {
  decideHang,
  HANG_TIMEOUT_MS,
  type HangMemory,
} from '../../../../../../src/programs/agent/health/decide/hang.js';
import { Play, playAgent } from '../../support/play.js';
import { Scene, type SceneProps } from '../../support/scene.js';

/** Runs only the hang decision, with the polling that the rest of the agent requests. */
function play(scene: Scene, seenAsMaster = true): Play<HangMemory> {
  return new Play<HangMemory>(scene, {}, (observed, memory) => {
    const step = decideHang(observed, memory, seenAsMaster);
    return { ...step, needs: { own: 1000, ...step.needs } };
  });
}

function hang(scene: Scene): void {
  scene.says(scene.plan.me, 'silent');
}

function slow(scene: Scene, ms: number): void {
  scene.latency = ms;
}

/** Hangs the server, and returns the milliseconds until it is killed. Undefined if it is not killed within `ms`. */
function endedAfter(scenario: Play<HangMemory>, ms: number): number | undefined {
  scenario.run(3000);
  hang(scenario.scene);
  const began = scenario.at;
  scenario.until(() => scenario.orders('end-server').length > 0, ms);
  return scenario.orders('end-server').length > 0 ? scenario.at - began : undefined;
}

describe('an unresponsive server', () => {
  it.each<[string, SceneProps, boolean, number]>([
    ['a master, after 60 s', {}, true, HANG_TIMEOUT_MS],
    ['a master in async, after 60 s', { isDurable: false }, true, HANG_TIMEOUT_MS],
    ['a replica, after 60 s', { me: 's1' }, false, HANG_TIMEOUT_MS],
  ])('is killed: %s', (_, props, seenAsMaster, limit) => {
    const after = endedAfter(play(new Scene(props), seenAsMaster), 100_000) as number;
    expect(after).toBeGreaterThanOrEqual(limit - 50);
    expect(after).toBeLessThanOrEqual(limit + 1100);
  });

  it('does not make the agent decide more often after its connection has timed out', () => {
    const scenario = play(new Scene({ me: 's1' }), false).run(3000);
    hang(scenario.scene);
    const decisionsIn = (ms: number) => {
      const { decisions } = scenario;
      return scenario.run(ms).decisions - decisions;
    };
    scenario.run(1000);
    const before = decisionsIn(3000);
    scenario.run(20_000);
    expect(before).toBeGreaterThan(0);
    expect(decisionsIn(3000)).toBeLessThan(2 * before);
  });

  it('is killed once, and again after 5 s if that had no effect', () => {
    const scenario = play(new Scene());
    endedAfter(scenario, 70_000);
    scenario.run(4800);
    expect(scenario.orders('end-server')).toHaveLength(1);
    scenario.run(400);
    expect(scenario.orders('end-server')).toHaveLength(2);
  });

  it('is logged with the time without a reply and the timeout', () => {
    const scenario = play(new Scene());
    endedAfter(scenario, 70_000);
    expect(scenario.logged).toEqual([
      expect.stringMatching(/^server-killed silentMs=60\d\d\d limitMs=60000 reason=unresponsive$/),
    ]);
  });
});

describe('a server is not killed', () => {
  it.each<[string, (scene: Scene) => void]>([
    ['if its disk is slow and each reply takes 0.7 s', (scene) => slow(scene, 700)],
    ['if its node is busy and each reply takes 1.9 s', (scene) => slow(scene, 1900)],
    ['if it runs a long script', (scene) => scene.says('s0', 'busy')],
    ['if it rejects the password', (scene) => scene.says('s0', 'denied')],
    ['if its certificate is not trusted', (scene) => scene.says('s0', 'untrusted')],
    ['if it refuses connections', (scene) => scene.says('s0', 'refused')],
    ['if it is loading', (scene) => scene.says('s0', { loading: true })],
  ])('%s', (_, change) => {
    const scene = new Scene();
    const scenario = play(scene).run(3000);
    change(scene);
    scenario.run(120_000);
    expect(scenario.orders()).toEqual([]);
  });

  it('because of time in which the agent itself was stalled', () => {
    const scene = new Scene();
    const scenario = play(scene).run(3000);
    for (let turn = 0; turn < 20; turn++) scenario.run(300).scene.stall(5000);
    expect(scenario.orders()).toEqual([]);
  });

  it('while it waits to start, even if an earlier request got no reply', () => {
    const scene = new Scene();
    hang(scene);
    scene.ask('info', 's0');
    scene.advance(90_000);
    scene.server = { state: 'waiting', since: scene.now };
    expect(decideHang(scene.observed(), {}, true).orders).toEqual([]);
  });
});

describe('hang detection in the complete agent', () => {
  it('kills a hung master, and opens a ballot as soon as it has exited', () => {
    const scene = new Scene();
    const scenario = playAgent(scene, { seenAsMaster: true }).run(3000);
    hang(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'end-server') return false;
      scene.serverIs('waiting').says('s1', { linkUp: false }).says('s2', { linkUp: false });
      return true;
    };
    const began = scenario.at;
    scenario.until(() => scenario.memory.member.ballot.epoch > 5, 70_000);
    expect(scenario.logged).toContain('election-started epoch=6 reason=server-exited');
    expect(scenario.at - began).toBeLessThan(HANG_TIMEOUT_MS + 1500);
  });

  it('detects a hang on an established connection', () => {
    const scene = new Scene();
    const scenario = playAgent(scene, { seenAsMaster: true }).run(3000);
    scene.says('s0', 'silent');
    scenario.run(62_000);
    expect(scenario.orders('end-server').length).toBeGreaterThan(0);
  });
});

describe('a server that still replies', () => {
  it.each<[string, SceneProps, boolean, number | undefined]>([
    ['durable', {}, false, 13],
    ['durable and isolated', { isDurable: true }, true, 13],
    ['not durable', { isDurable: false }, true, undefined],
  ])('has a time limit for scripts that depends on the master being %s', (_, props, isIsolated, seconds) => {
    const scene = new Scene(props);
    if (isIsolated) scene.reports.clear();
    const observed = scene.advance(10).observed();
    const isKilled = (after: number) =>
      decideHang({ ...observed, busySince: observed.now - 1000 * after }, {}, true).orders[0]?.do === 'end-server';
    expect([1, 2, 12, 13, 60].find(isKilled)).toBe(seconds);
  });

  it.each(['s0', 's1'])('has its script killed after 10 s: %s', (me) => {
    const observed = new Scene({ me }).advance(10).observed();
    const ordersAfter = (ms: number) =>
      decideHang({ ...observed, busySince: observed.now - ms }, {}, me === 's0').orders;
    expect([ordersAfter(9900), ordersAfter(10_000)]).toEqual([[], [{ do: 'kill-script' }]]);
  });

  it.each([
    ['is killed once it is sealed', 's1', 1],
    ['may try again while it has a master', 's0', 0],
  ])('after a full sync that failed to load %s', (_, master, kills) => {
    const scene = new Scene({ me: 's1' }).says('s1', { master, streamOffset: undefined, hasStoppedAof: true });
    expect(play(scene.askAll(), false).run(500).orders('end-server')).toHaveLength(kills);
  });
});
