import { describe, expect, it } from 'vitest';
import { type CrashMemory, decideCrash } from '../../../../../src/programs/agent/decide/crash.js';
import { Play, playAgent } from './play.js';
import { counter, ORPHAN, Scene, type SceneProps } from './scene.js';

function play(scene: Scene, isHandedOver = false): Play<CrashMemory> {
  const next = counter();
  return new Play<CrashMemory>(scene, { slow: [] }, (observed, memory) => {
    const step = decideCrash(observed, memory, next, isHandedOver);
    return { ...step, needs: { own: 200, ...step.needs } };
  });
}

/** Creates a scene in which the local master s0 refuses connections and its replicas have lost their link. */
function crashed(props: SceneProps = {}, offsets: Readonly<Record<string, number>> = {}): Scene {
  const scene = new Scene(props);
  for (const address of scene.plan.servers) {
    scene.says(address, address === 's0' ? 'refused' : { ...ORPHAN, offset: offsets[address] ?? 1000 });
  }
  return scene;
}

function promotions(scenario: { orders(kind: 'follow'): readonly object[] }): object[] {
  return scenario.orders('follow').filter((order) => !('master' in order && order.master));
}

const PROMOTE_S1 = { do: 'follow', server: 's1' };

describe('a crashed server that Sentinel still reports as master', () => {
  it('is replaced by the replica with the highest offset, and the result is announced', () => {
    const scenario = play(crashed({}, { s2: 1001 })).run(3000);
    expect(scenario.orders().map((order) => order.do)).toEqual(['ask-votes', 'follow', 'announce', 'follow', 'follow']);
    expect(scenario.orders('follow')).toMatchObject([
      { server: 's2', number: 2 },
      { server: 's0', master: 's2' },
      { server: 's1', master: 's2' },
    ]);
    expect(scenario.orders('announce')).toMatchObject([{ master: 's2', epoch: 6 }]);
    expect(scenario.logged).toEqual([
      expect.stringMatching(/^failover-completed to=s2 epoch=6 offset=1001 reason=server-exited afterMs=\d+$/),
    ]);
    expect(scenario.memory.lastMs).toBeLessThan(300);
  });

  it('is detected and replaced within 0.3 s', () => {
    const scene = crashed();
    scene.latency = 5;
    const scenario = playAgent(scene, { seenAsMaster: true });
    scenario.until(() => scenario.orders('announce').length > 0, 5000);
    expect(scenario.at).toBeLessThan(300);
  });

  it.each<[string, (scene: Scene) => void]>([
    ['it is running after all', (scene) => scene.says('s0', { role: 'master' })],
    ['it times out instead of refusing connections', (scene) => scene.says('s0', 'silent').forget()],
    ['it is busy', (scene) => scene.says('s0', 'busy')],
    ['Sentinel reports another master', (scene) => scene.sentinelsSay({ master: 's1', epoch: 6 })],
    ['its Sentinel does not reply', (scene) => scene.sentinelsSay('silent').forget()],
    ['no replica is eligible for promotion', (scene) => scene.says('s1', { priority: 0 }).says('s2', { priority: 0 })],
    ['no replica is up', (scene) => scene.says('s1', 'refused').says('s2', 'refused')],
    ['another server is already master and may have accepted writes', (scene) => scene.says('s2', { role: 'master' })],
    ['a replica does not reply but is not marked down', (scene) => scene.says('s1', 'silent')],
    ['a replica is still receiving the replication stream', (scene) => scene.says('s1', { linkUp: true })],
    ['no majority of Sentinels is up', (scene) => scene.sentinelsSay('refused', ['q1', 'q2'])],
  ])('is not replaced if %s', (_, change) => {
    const scene = crashed();
    change(scene);
    expect(promotions(play(scene).run(20_000))).toEqual([]);
  });

  it('is left to a switchover that has already promoted a replica', () => {
    expect(play(crashed(), true).run(5000).orders()).toEqual([]);
  });

  it('is replaced based on offsets that were read after the crash', () => {
    const scene = crashed({}, { s1: 2000 });
    scene.says('s0', { role: 'master' }).askAll().advance(50);
    scene
      .says('s0', 'refused')
      .says('s1', { ...ORPHAN, offset: 1000 })
      .says('s2', { ...ORPHAN, offset: 1001 });
    const scenario = play(scene).run(2000);
    expect(promotions(scenario)).toMatchObject([{ server: 's2' }]);
  });

  it('is not replaced if a fresh query shows that its Sentinel has moved on', () => {
    const scene = crashed().sentinelsSay({ master: 's1', epoch: 6 });
    const scenario = play(scene).run(1000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.logged).toEqual([]);
  });

  it('is not replaced until every replication link is down, because only then are the offsets final', () => {
    const scene = crashed().says('s2', { linkUp: true, offset: 990 });
    const scenario = play(scene).run(300);
    expect(scenario.orders()).toEqual([]);
    scene.says('s2', { ...ORPHAN, offset: 1200 });
    scenario.run(300);
    expect(promotions(scenario)).toMatchObject([{ server: 's2' }]);
  });

  it('is not replaced until its Sentinel marks an unresponsive replica as down', () => {
    const scene = crashed().says('s1', 'silent');
    const scenario = play(scene).run(2000);
    expect(scenario.orders()).toEqual([]);
    scene.flag('q0', 's1', 'slave,s_down');
    scenario.run(1000);
    expect(promotions(scenario)).toMatchObject([{ server: 's2' }]);
  });

  it('is replaced by the more responsive of two replicas with equal offsets', () => {
    const scene = crashed().says('s1', 'silent');
    const scenario = play(scene).run(800);
    scene.says('s1', ORPHAN);
    scenario.run(500);
    expect(promotions(scenario)).toMatchObject([{ server: 's2' }]);
  });

  it.each([
    { later: 4900, promotes: true },
    { later: 5100, promotes: false },
  ])('is left to the Sentinels after down-after plus 2 s: $later ms', ({ later, promotes }) => {
    const scene = crashed().says('s1', { linkUp: true });
    const scenario = play(scene).run(later);
    scene.says('s1', ORPHAN);
    scenario.run(3000);
    expect(promotions(scenario).length > 0).toBe(promotes);
  });

  it('has a failed election retried, and the failure is logged once', () => {
    const scene = crashed();
    const scenario = play(scene);
    scenario.votes = () => undefined;
    scenario.run(4000);
    expect(scenario.orders('ask-votes').length).toBeGreaterThanOrEqual(2);
    expect(scenario.logged).toEqual(['failover-failed to=s1 reason=0-of-3-Sentinels-voted']);
  });
});

describe('one crash causes one promotion', () => {
  it.each([
    ['without latency', 0],
    ['when each request takes 0.2 s', 200],
  ])('%s', (_, latency) => {
    const scene = crashed({ strict: false });
    scene.latency = latency;
    const scenario = playAgent(scene, { seenAsMaster: true }).run(20_000);
    expect(promotions(scenario)).toMatchObject([PROMOTE_S1]);
    expect(scenario.orders('ask-votes')).toHaveLength(1);
  });

  it('when the first announcements reach no Sentinel and have to be repeated', () => {
    const scenario = play(crashed());
    let deaf = true;
    scenario.onOrder = (order) => order.do === 'announce' && deaf;
    scenario.run(2000);
    deaf = false;
    scenario.run(3000);
    expect(promotions(scenario)).toMatchObject([PROMOTE_S1]);
    expect(scenario.orders('announce').length).toBeGreaterThanOrEqual(4);
    expect(scenario.orders('announce').length).toBeLessThanOrEqual(6);
    expect(scenario.memory.promoted).toBeUndefined();
  });

  it('when the announcement reaches only one of three Sentinels and has to be repeated', () => {
    const scene = crashed();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'announce') return false;
      scene.sentinelsSay({ master: 's1', epoch: 6 }, ['q2']);
      return true;
    };
    scenario.run(3000);
    expect(scenario.orders('announce').length).toBeGreaterThan(3);
    expect(promotions(scenario)).toHaveLength(1);
  });

  it('and only the announcement to the Sentinels is repeated, not the REPLICAOF commands', () => {
    const scenario = play(crashed());
    scenario.onOrder = (order) => order.do === 'announce';
    scenario.run(3000);
    expect(scenario.orders('follow')).toHaveLength(3);
  });
});

describe('the promotion', () => {
  it('counts as successful if the replica reports the master role, even without a reply to the command', () => {
    const scene = crashed();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'follow') return false;
      scene.says(order.server, { role: 'master' });
      return true;
    };
    scenario.run(1000);
    expect(scenario.orders('announce')).toMatchObject([{ master: 's1' }]);
  });

  it.each(['refused', 'failed'] as const)('is not announced if its result is %s', (result) => {
    const scene = crashed();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'follow' || order.number === undefined) return false;
      scene.results.set(order.number, result);
      return true;
    };
    scenario.run(1900);
    expect(scenario.orders('announce')).toEqual([]);
    scenario.run(3000);
    expect(scenario.orders('announce')).toEqual([]);
    expect(scenario.logged[0]).toBe(
      `failover-failed to=s1 reason=${result === 'refused' ? 's1-rejected-the-promotion' : 's1-does-not-reply'}`,
    );
  });

  it.each([
    { what: 'counting the votes and', during: 'ask-votes' },
    { what: 'promoting the replica and', during: 'follow' },
  ])('is not announced if the agent stalls for 30 s between $what the announcement', ({ during }) => {
    const scene = crashed();
    const scenario = play(scene);
    let stalled = false;
    scenario.onOrder = (order) => {
      if (order.do !== during || stalled) return false;
      stalled = true;
      scene.stall(30_000);
      // Meanwhile, the Sentinels have promoted another replica.
      scene.says('s2', { role: 'master', offset: 5000 }).sentinelsSay({ master: 's2', epoch: 7 });
      return false;
    };
    scenario.run(5000);
    expect(stalled).toBe(true);
    expect(scenario.orders('announce')).toEqual([]);
    expect(scenario.orders('follow').filter((order) => order.do === 'follow' && order.master !== undefined)).toEqual(
      [],
    );
  });

  it('is announced after a second election if the agent stalled and no other agent was elected', () => {
    const scene = crashed();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do === 'follow' && scene.stalledMs === 0) scene.stall(2000);
      return false;
    };
    scenario.run(3000);
    expect(scenario.orders('ask-votes')).toMatchObject([{ epoch: 6 }, { epoch: 7 }]);
    expect(scenario.orders('announce')).toMatchObject([{ master: 's1', epoch: 7 }]);
    expect(promotions(scenario)).toMatchObject([PROMOTE_S1, PROMOTE_S1]);
  });

  it('is announced for the same replica if it takes effect late', () => {
    const scene = crashed();
    const scenario = play(scene);
    let late = true;
    scenario.onOrder = (order) => late && order.do === 'follow';
    scenario.run(2300);
    late = false;
    scene.says('s2', 'silent').advance(2000);
    scene.says('s1', { role: 'master' });
    scenario.run(500);
    expect(scenario.orders('announce')).toMatchObject([{ master: 's1' }]);
  });
});
