import { describe, expect, it } from 'vitest';
import type { Order } from '../../../../../src/programs/agent/decide/orders.js';
import type { SwitchoverPhase } from '../../../../../src/programs/agent/decide/switchover-phases.js';
import { decidePlannedStop } from '../../../../../src/programs/agent/decide/switchover-steps.js';
import { type Play, playAgent } from './play.js';
import { counter, ORPHAN, Scene } from './scene.js';
import { isReleased, play, promotions, untilOver } from './switching-over.js';

describe('a planned stop of the master', () => {
  it('requests votes, pauses writes, promotes a replica and announces it, in that order', () => {
    const scenario = untilOver(play(new Scene()));
    expect(scenario.orders()).toMatchObject([
      { do: 'ask-votes', old: 's0', epoch: 6 },
      { do: 'pause', ms: 50_000 },
      { do: 'follow', server: 's1' },
      { do: 'announce', master: 's1', epoch: 6 },
      { do: 'follow', server: 's0', master: 's1' },
      { do: 'follow', server: 's2', master: 's1' },
      { do: 'drop-clients' },
      { do: 'release-hook' },
    ]);
    expect(scenario.logged[0]).toBe('switchover-started from=s0 to=s1,s2');
    expect(scenario.logged.at(-1)).toMatch(/^switchover-completed to=s1 epoch=6 writesPausedMs=\d+$/);
    expect(scenario.logged).toHaveLength(2);
  });

  it('behind proxies stays a paused master until they have switched, and disconnects its clients twice', () => {
    const scene = new Scene();
    scene.isProxied = true;
    const scenario = untilOver(play(scene));
    expect(scenario.orders()).toMatchObject([
      { do: 'ask-votes' },
      { do: 'pause' },
      { do: 'follow', server: 's1' },
      { do: 'announce', master: 's1' },
      { do: 'follow', server: 's2', master: 's1' },
      { do: 'drop-clients' },
      { do: 'follow', server: 's0', master: 's1' },
      { do: 'drop-clients' },
      { do: 'release-hook' },
    ]);
    const [first, last] = scenario.given.filter(({ order }) => order.do === 'drop-clients');
    // A proxy checks every 0.1 s.
    expect((last?.at ?? 0) - (first?.at ?? 0)).toBeGreaterThanOrEqual(150);
    expect((last?.at ?? 0) - (first?.at ?? 0)).toBeLessThan(200);
  });

  it('pauses writes for at most 0.1 s if each reply takes 2 ms', () => {
    const scene = new Scene();
    scene.latency = 2;
    const scenario = untilOver(play(scene));
    expect(scenario.memory.lastMs).toBeLessThanOrEqual(100);
    expect(scenario.at).toBeLessThan(300);
  });

  it('sends no command to a replica that is not a member, because the login would reveal the password', () => {
    const scene = new Scene();
    const replicas = ['s1', 's2', 's3'].map((address) => ({ address, offset: 1000, lagMs: 0, online: true }));
    const scenario = untilOver(play(scene.says('s0', { replicas }).askAll()));
    expect(scenario.orders('follow')).toContainEqual({ do: 'follow', server: 's2', master: 's1' });
    expect(scenario.orders('follow')).not.toContainEqual(expect.objectContaining({ server: 's3' }));
  });

  it.each([
    { grace: 60_000, ms: 50_000 },
    { grace: 30_000, ms: 20_000 },
    { grace: 15_000, ms: 10_000 },
  ])('pauses writes for the grace period minus the shutdown time: $grace ms gives $ms ms', ({ grace, ms }) => {
    const scenario = untilOver(play(new Scene({ grace })));
    expect(scenario.orders('pause')).toMatchObject([{ ms }]);
  });

  it('releases the preStop hook once, and resets for the next stop', () => {
    const scenario = untilOver(play(new Scene()));
    scenario.run(5000);
    expect(scenario.orders('release-hook')).toHaveLength(1);
    scenario.scene.stopRequestedAt = undefined;
    scenario.run(1500);
    expect(scenario.memory).toEqual({ lastMs: expect.any(Number) });
  });

  it('does nothing and sends no requests unless it was requested', () => {
    const scene = new Scene();
    const { orders, needs } = decidePlannedStop(scene.observed(), {}, counter());
    expect({ orders, needs }).toEqual({ orders: [], needs: {} });
  });
});

describe('the pod stops without a switchover', () => {
  it.each<[string, (scene: Scene) => void, string | undefined, number]>([
    [
      'on a replica, without a log line',
      (scene) => scene.says('s0', { role: 'replica', master: 's1' }),
      undefined,
      100,
    ],
    ['if the server is down, without a log line', (scene) => scene.says('s0', 'refused').askAll(), undefined, 100],
    ['if the server does not reply for 2 s', (scene) => scene.says('s0', 'silent'), 'switchover-skipped', 2200],
    ['if no replica is up', (scene) => scene.says('s1', 'refused').says('s2', 'refused'), 'no-eligible-replica', 200],
    [
      'if no replica is eligible for promotion',
      (scene) => scene.says('s1', { priority: 0 }).says('s2', { priority: 0 }),
      'no-eligible-replica',
      200,
    ],
    [
      'if no replica is in sync',
      (scene) => scene.says('s1', ORPHAN).says('s2', { syncing: true }),
      'no-eligible-replica',
      200,
    ],
    [
      'if the replicas follow another master, so that their offsets are not comparable',
      (scene) => scene.says('s1', { master: 's2' }).says('s2', { master: 's9' }),
      'no-eligible-replica',
      200,
    ],
    ['if no replica replies', (scene) => scene.says('s1', 'silent').says('s2', 'silent'), 'no-eligible-replica', 1500],
  ])('%s', (_, change, line, within) => {
    const scene = new Scene();
    change(scene);
    const scenario = untilOver(play(scene));
    expect(isReleased(scenario)).toBe(true);
    expect(scenario.at).toBeLessThanOrEqual(within);
    expect(scenario.orders().map((order) => order.do)).toEqual(['release-hook']);
    if (line === undefined) expect(scenario.logged).toEqual([]);
    else expect(scenario.logged).toEqual([expect.stringContaining(line)]);
  });
});

describe('the switchover target', () => {
  it.each<[string, (scene: Scene) => void, string]>([
    ['is the lowest ordinal, which a rolling update replaces last', () => {}, 's1'],
    ['must be eligible for promotion', (scene) => scene.says('s1', { priority: 0 }), 's2'],
    ['must be in sync', (scene) => scene.says('s1', { syncing: true }), 's2'],
    ['must reply', (scene) => scene.says('s1', 'silent'), 's2'],
    ['must be up', (scene) => scene.says('s1', 'refused'), 's2'],
    ['must accept the password', (scene) => scene.says('s1', 'denied'), 's2'],
    ['must have caught up', (scene) => scene.says('s1', { offset: 999 }), 's2'],
  ])('%s', (_, change, chosen) => {
    const scene = new Scene();
    change(scene);
    const scenario = untilOver(play(scene));
    expect(promotions(scenario)).toEqual([chosen]);
    expect(scenario.logged.at(-1)).toContain(`switchover-completed to=${chosen}`);
  });

  it('with the lowest ordinal gets 0.15 s to catch up', () => {
    const scene = new Scene().says('s1', { offset: 900 });
    const scenario = play(scene);
    scenario.until(() => scenario.memory.phase === 'catch-up', 5000).run(100);
    scene.says('s1', { offset: 1000 });
    expect(promotions(untilOver(scenario))).toEqual(['s1']);
  });

  it('is chosen from fresh replies, not from a timeout an hour ago', () => {
    const scene = new Scene({ servers: 2 }).says('s1', 'silent').forget();
    scene.ask('info', 's1');
    scene.advance(3_600_000);
    scene.says('s1', { role: 'replica' });
    const scenario = play(scene);
    scene.ask('info', 's0');
    scene.advance(0);
    expect(promotions(untilOver(scenario))).toEqual(['s1']);
  });

  it('is found even if the local server always replies before the replicas', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.until(() => scenario.memory.phase === 'catch-up', 5000);
    // The local server's reply is always newer than those of the replicas.
    scene.goesOn = () => {
      const { latency } = scene;
      scene.latency = 0;
      scene.goesOn = undefined;
      scene.ask('info', 's0');
      scene.advance(0);
      scene.latency = latency;
    };
    scene.latency = 30;
    untilOver(scenario);
    expect(promotions(scenario)).toEqual(['s1']);
    expect(scenario.memory.lastMs).toBeLessThan(500);
  });

  it('is abandoned after 5 s without progress, and the pod stops with writes paused', () => {
    const scene = new Scene().says('s1', { offset: 999 }).says('s2', { offset: 998 });
    const scenario = untilOver(play(scene));
    expect(promotions(scenario)).toEqual([]);
    expect(scenario.orders('unpause')).toEqual([]);
    expect(scenario.at).toBeGreaterThanOrEqual(5000);
    expect(scenario.at).toBeLessThan(5500);
    expect(scenario.logged.at(-1)).toContain('switchover-failed reason=no-replica-caught-up; writes stay paused');
  });
});

describe('failures during a switchover', () => {
  /** Creates a scenario in which the first command of this kind has no effect and returns `result`. */
  function withResult(kind: Order['do'], result?: 'refused' | 'failed'): Play<SwitchoverPhase> {
    const scene = new Scene();
    const scenario = play(scene);
    let first = true;
    scenario.onOrder = (order) => {
      if (order.do !== kind || !first) return false;
      first = false;
      if (result && 'number' in order && order.number !== undefined) scene.results.set(order.number, result);
      return true;
    };
    return scenario;
  }

  it.each([
    ['refused', 'refused', 'pause-refused'],
    ['not acknowledged', 'failed', 'pause-unconfirmed'],
    ['lost without a result', undefined, 'pause-unconfirmed'],
  ] as const)('if the pause is %s, no replica is promoted and the pod stops', (_, result, reason) => {
    const scenario = untilOver(withResult('pause', result));
    expect(promotions(scenario)).toEqual([]);
    expect(scenario.at).toBeLessThan(3000);
    expect(scenario.logged.at(-1)).toContain(`switchover-skipped reason=${reason}`);
  });

  it('a failed promotion falls back to a Sentinel failover', () => {
    for (const result of ['refused', 'failed', undefined] as const) {
      const scenario = withResult('follow', result).run(4000);
      expect(scenario.orders('ask-failover').length).toBeGreaterThan(0);
      expect(scenario.orders('announce')).toEqual([]);
    }
  });

  it('a promotion whose reply was lost succeeds if the target reports the master role', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'follow' || order.master) return false;
      scene.says(order.server, { role: 'master' });
      return true;
    };
    expect(untilOver(scenario).logged.at(-1)).toContain('switchover-completed to=s1');
  });

  it('the announcement is repeated if the Sentinels missed it', () => {
    const scene = new Scene();
    const scenario = play(scene);
    let deaf = true;
    scenario.onOrder = (order) => order.do === 'announce' && deaf;
    scenario.run(2000);
    deaf = false;
    untilOver(scenario);
    expect(scenario.orders('announce').length).toBeGreaterThanOrEqual(3);
    expect(promotions(scenario)).toEqual(['s1']);
    expect(scenario.logged.at(-1)).toContain('switchover-completed to=s1');
  });

  it('if the Sentinels do not agree within 15 s, that is logged and the pod stops', () => {
    const scenario = play(new Scene());
    scenario.onOrder = (order) => order.do === 'announce';
    untilOver(scenario);
    expect(scenario.at).toBeGreaterThanOrEqual(15_000);
    expect(scenario.at).toBeLessThan(16_000);
    expect(scenario.logged.at(-1)).toContain('switchover-unconfirmed');
  });

  it.each([['elect'], ['pause'], ['catch-up']] as const)(
    'a server exit in phase %s aborts the switchover in favor of crash handling',
    (phase) => {
      const scene = new Scene().says('s1', { offset: 999 }).says('s2', { offset: 999 });
      const scenario = play(scene);
      if (phase === 'pause') scenario.onOrder = (order) => order.do === 'pause';
      if (phase === 'elect') scenario.votes = () => undefined;
      scenario.until(() => scenario.memory.phase === phase, 5000);
      scene.says('s0', 'refused');
      untilOver(scenario);
      expect(promotions(scenario)).toEqual([]);
      expect(scenario.logged.at(-1)).toBe('switchover-interrupted reason=server-exited');
      expect(scenario.at).toBeLessThan(1000);
    },
  );

  it.each([['promote'], ['agree']] as const)(
    'a server exit in phase %s does not prevent the announcement of the target',
    (phase) => {
      const scene = new Scene();
      const scenario = playAgent(scene, { seenAsMaster: true }).run(2000);
      scene.stopRequestedAt = scene.now;
      let hold = true;
      scenario.onOrder = (order) => {
        if (phase === 'promote' && order.do === 'follow' && !order.master) return hold;
        return phase === 'agree' && order.do === 'announce' && hold;
      };
      scenario.until(() => scenario.memory.switchoverPhase.phase === phase, 5000);
      scene.serverIs('waiting');
      scene.says('s2', { ...ORPHAN, offset: 900 });
      if (phase === 'promote') scene.says('s1', ORPHAN);
      scenario.run(500);
      hold = false;
      // The delayed promotion now takes effect.
      scene.says('s1', { role: 'master' });
      scenario.run(5000);
      expect(scenario.orders('ask-votes')).toHaveLength(1);
      expect(promotions(scenario)).toEqual(['s1']);
      expect(scenario.orders('announce').at(-1)).toMatchObject({ master: 's1', epoch: 6 });
      expect(isReleased(scenario)).toBe(true);
    },
  );
});

describe('an agent that stalls', () => {
  it('after counting the votes falls back to a Sentinel failover', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do === 'pause' && scene.stalledMs === 0) scene.stall(5000);
      return false;
    };
    scenario.run(3000);
    expect(scenario.orders('ask-failover').length).toBeGreaterThan(0);
    expect(promotions(scenario)).toEqual([]);
  });

  it('promotes no replica once the write pause may have expired', () => {
    const scene = new Scene({ grace: 20_000 }).says('s1', { offset: 999 }).says('s2', { offset: 999 });
    const scenario = play(scene);
    scenario.until(() => scenario.memory.phase === 'catch-up', 5000);
    scene.stall(8000).says('s1', { offset: 1000 });
    untilOver(scenario);
    expect(promotions(scenario)).toEqual([]);
    expect(scenario.orders('ask-failover')).toEqual([]);
    expect(scenario.logged.at(-1)).toContain('pause-expiring');
  });
});

describe('a switchover in the complete agent', () => {
  it('runs once, and leaves the old master as a replica', () => {
    const scene = new Scene();
    const scenario = playAgent(scene, { seenAsMaster: true }).run(2000);
    scene.stopRequestedAt = scene.now;
    scenario.until(() => isReleased(scenario), 10_000);
    scenario.run(5000);
    expect(scenario.orders('ask-votes')).toHaveLength(1);
    expect(scene.infoOf('s0')).toMatchObject({ role: 'replica', master: 's1' });
    expect(scenario.logged.filter((line) => line.startsWith('demote'))).toEqual([]);
  });

  it('writes no mark while writes are paused', () => {
    const scene = new Scene().says('s1', { offset: 999 }).says('s2', { offset: 999 });
    const scenario = playAgent(scene, { seenAsMaster: true }).run(2000);
    scene.stopRequestedAt = scene.now;
    scenario.until(() => scenario.orders('pause').length > 0, 5000);
    const marks = scenario.orders('mark').length;
    scene.says('s0', { changes: 99 });
    scenario.run(4000);
    expect(scenario.orders('mark')).toHaveLength(marks);
  });

  it('is replaced by crash handling if the server is killed before the promotion', () => {
    const scene = new Scene();
    const scenario = playAgent(scene, { seenAsMaster: true }).run(2000);
    scene.says('s1', { offset: 999 }).says('s2', { offset: 999 });
    scene.stopRequestedAt = scene.now;
    scenario.until(() => scenario.memory.switchoverPhase.phase === 'catch-up', 5000);
    scene.says('s0', 'refused').says('s1', ORPHAN).says('s2', ORPHAN);
    scenario.run(3000);
    expect(promotions(scenario)).toEqual(['s1']);
    expect(scenario.orders('announce').at(-1)).toMatchObject({ master: 's1' });
  });
});
