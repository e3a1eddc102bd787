import { describe, expect, it } from 'vitest';
import type { ServerInfo } from '../../../../../src/programs/agent/decide/observed-state.js';
import { decideTakeover, type TakeoverMemory } from '../../../../../src/programs/agent/decide/takeover.js';
import { Play, playAgent } from './play.js';
import { counter, type Mute, OFFSET, ORPHAN, Scene, type SceneProps } from './scene.js';

/** Runs only the takeover decision, with the local server polled once a second. */
function play(scene: Scene): Play<TakeoverMemory> {
  const next = counter();
  return new Play<TakeoverMemory>(scene, {}, (observed, memory) => {
    const step = decideTakeover(observed, memory, false, next);
    return { ...step, needs: { own: 1000, ...step.needs } };
  });
}

interface Case extends SceneProps {
  readonly s1?: Partial<ServerInfo> | Mute;
  readonly s2?: Partial<ServerInfo> | Mute;
  /** How many Sentinels mark the master as down, starting with q1. @default 2 */
  readonly down?: number;
}

/**
 * Creates a scene in which the node of the master s0 and its Sentinel is lost. The replicas have received nothing for 3
 * s.
 */
function lost({ s1 = {}, s2 = {}, down = 2, ...props }: Case = {}): Scene {
  const scene = new Scene({ me: 's1', ...props }).says('s0', 'silent');
  for (const [address, what] of [
    ['s1', s1],
    ['s2', s2],
  ] as const) {
    scene.says(address, typeof what === 'string' ? what : { heardMs: 3000, ...what });
  }
  const observers = scene.plan.sentinels;
  scene.sentinelsSay('silent', ['q0']);
  scene.sentinelsSay({ subjectivelyDown: true }, observers.slice(1, 1 + down));
  return scene.askAll().advance(1000);
}

/** The expected commands of a takeover in which the replicas in `left` detach and `chosen` is promoted. */
function takesOver(left: readonly string[] = ['s1', 's2'], chosen = 's1') {
  return [
    { do: 'ask-votes', old: 's0', epoch: 6 },
    ...left.map((server) => ({ do: 'follow', server, master: server })),
    { do: 'follow', server: chosen },
    { do: 'announce', master: chosen, epoch: 6 },
    ...['s0', 's1', 's2'].filter((one) => one !== chosen).map((server) => ({ do: 'follow', server, master: chosen })),
  ];
}
const TAKES_OVER = takesOver();

describe('a replica whose master a majority of Sentinels marks down', () => {
  it('is elected and promotes itself if it is the most up to date', () => {
    const scenario = play(lost({ s1: { offset: 1001 } })).run(3000);
    expect(scenario.orders()).toMatchObject(TAKES_OVER);
    expect(scenario.logged).toEqual(['failover-completed to=s1 epoch=6 offset=1001 reason=master-down oldMaster=s0']);
  });

  it('takes over within 0.4 s if each request takes 5 ms', () => {
    const scene = lost();
    scene.latency = 5;
    const scenario = play(scene);
    scenario.until(() => scenario.orders('announce').length > 0, 5000);
    expect(scenario.at).toBeLessThan(400);
  });

  it.each<[string, Case]>([
    ['has sent data within the last 2 s', { s1: { heardMs: 1000 } }],
    ['is marked down by only one of three Sentinels', { down: 1 }],
    ['is marked down by no Sentinel', { down: 0 }],
    ['is marked down by only two of five Sentinels', { sentinels: 5, down: 2 }],
  ])('waits while its master %s', (_, props) => {
    expect(play(lost(props)).run(20_000).orders()).toEqual([]);
  });

  it('takes over if three of five Sentinels mark the master down', () => {
    expect(
      play(lost({ sentinels: 5, down: 3 }))
        .run(3000)
        .orders(),
    ).toMatchObject(TAKES_OVER);
  });

  it.each<[string, Case]>([
    ['it is not eligible for promotion', { s1: { priority: 0 } }],
    ['another replica does not reply and may be more up to date', { s2: 'silent' }],
    ['another server is already master and may have accepted writes', { s2: { role: 'master' } }],
    ['the local server does not reply', { s1: 'silent' }],
    ['it is already master', { s1: { role: 'master' } }],
  ])('does not take over if %s', (_, props) => {
    expect(play(lost(props)).run(20_000).orders()).toEqual([]);
  });

  it.each<[string, Case, string]>([
    ['another replica is more up to date', { s2: { offset: 1001 } }, 's2'],
    ['another replica has the same offset and a lower ordinal', { me: 's2' }, 's1'],
  ])('gives the other agent a second if %s, and then promotes that replica itself', (_, props, chosen) => {
    const scenario = play(lost(props)).run(900);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.run(3000).orders()).toMatchObject(takesOver(['s1', 's2'], chosen));
  });

  it('compares offsets again after all replicas have detached, because the old master may have sent more', () => {
    const scene = lost();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do === 'follow' && order.server === order.master && order.server === 's2')
        scene.says('s2', { offset: OFFSET + 7 });
      return false;
    };
    expect(scenario.run(3000).orders()).toMatchObject(takesOver(['s1', 's2'], 's2'));
  });

  it('promotes no replica until all confirm that they have detached from the old master', () => {
    const scenario = play(lost());
    scenario.onOrder = (order) => order.do === 'follow' && order.server === 's2';
    scenario.run(3000);
    expect(scenario.orders('announce')).toEqual([]);
    expect(scenario.logged[0]).toBe(
      'failover-failed to=s1 reason=a-replica-did-not-confirm-detaching-from-the-old-master',
    );
  });

  it('announces nothing if another replica became master after the vote', () => {
    const scene = lost();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'follow' || order.server !== 's2') return false;
      scene.says('s2', { role: 'master' }).results.set(order.number, 'done');
      return true;
    };
    scenario.run(3000);
    expect(scenario.orders('announce')).toEqual([]);
  });

  it('announces a replica that another agent promoted during the election, and does not demote it', () => {
    const scene = lost();
    scene.latency = 120;
    const scenario = play(scene);
    scenario.until(() => scenario.memory.failover !== undefined, 5000);
    scene.says('s2', { role: 'master' });
    expect(scenario.run(3000).orders()).toMatchObject(takesOver([], 's2'));
  });

  it('does not replace a reachable strict master if the other replica is ahead but not eligible', () => {
    const scene = lost({ s2: { priority: 0, offset: OFFSET + 500 } }).says('s0', { role: 'master' });
    expect(scene.plan.strict).toBe(true);
    expect(play(scene).run(20_000).orders()).toEqual([]);
  });

  it('does not wait for a replica that refuses connections, and waits 3 s for one that is marked down', () => {
    expect(
      play(lost({ s2: 'refused' }))
        .run(3000)
        .orders(),
    ).toMatchObject(takesOver(['s1']));
    const scene = lost({ s2: 'silent' }).flag('q1', 's2', 'slave,s_down');
    const scenario = play(scene).run(2900);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.run(1000).orders()).toMatchObject(takesOver(['s1']));
  });

  it('does not trust the down flag of a local Sentinel that was isolated together with it', () => {
    const scene = lost({ s2: 'silent' }).flag('q1', 's2', 'slave,s_down');
    const scenario = play(scene).run(1500);
    scene.says('s2', { ...ORPHAN, offset: OFFSET + 500 });
    scenario.run(900);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.run(3000).orders()).toMatchObject(takesOver(['s1', 's2'], 's2'));
  });

  it('also takes over if its link is down instead of idle', () => {
    expect(
      play(lost({ s1: ORPHAN }))
        .run(3000)
        .orders(),
    ).toMatchObject(TAKES_OVER);
  });

  it('yields to a Sentinel that was elected for a failover, and takes over if that fails', () => {
    const scene = lost().sentinelsSay({ failoverInProgress: true, elected: true }, ['q2']);
    const scenario = play(scene).run(5000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.logged).toEqual([]);
    scene.sentinelsSay({ failoverInProgress: false, elected: false }, ['q2']);
    scenario.run(2000);
    expect(scenario.orders()).toMatchObject(TAKES_OVER);
  });

  it('ignores Sentinel replies that are old or concern another master', () => {
    const other = play(lost().sentinelsSay({ master: 's2' })).run(5000);
    const before = play(lost().askAll().sentinelsSay('silent').advance(1010)).run(5000);
    for (const scenario of [other, before]) {
      expect(scenario.orders()).toEqual([]);
      expect(scenario.logged).toEqual([]);
    }
  });

  it('uses offsets that it reads after the master is marked down', () => {
    const scene = lost({ s2: { offset: 1001 } }).askAll();
    scene.says('s2', { offset: 900 });
    expect(play(scene).run(3000).orders()).toMatchObject(TAKES_OVER);
  });

  it('is not blocked forever by a server that was briefly master', () => {
    const scene = lost({ s2: { role: 'master' } });
    const scenario = play(scene).run(3000);
    // The other server stops replying, and only the Sentinel's flag shows that it is down.
    scene.says('s2', 'silent').flag('q1', 's2', 'slave,s_down');
    scenario.run(5000);
    expect(scenario.orders()).toMatchObject(takesOver(['s1']));
  });

  it('retries a second after a failed election, and logs the failure once', () => {
    const scenario = play(lost());
    scenario.votes = () => undefined;
    scenario.run(10_000);
    expect(scenario.orders('ask-votes').length).toBeGreaterThanOrEqual(4);
    expect(scenario.orders('ask-votes').length).toBeLessThanOrEqual(6);
    expect(scenario.logged).toEqual(['failover-failed to=s1 reason=0-of-3-Sentinels-voted']);
  });

  it('retries immediately when the Sentinel failover that blocked its election is aborted', () => {
    const scene = lost();
    scene.latency = 30;
    const scenario = play(scene);
    scenario.until(() => scenario.why === 'querying the Sentinels for the master', 5000);
    scene.sentinelsSay({ failoverInProgress: true, elected: true }, ['q2']);
    scenario.until(() => scenario.logged.length > 0, 2000);
    expect(scenario.logged).toEqual(['failover-failed to=s1 reason=a-Sentinel-was-elected-for-a-failover']);
    const lostAt = scenario.at;
    scene.sentinelsSay({ failoverInProgress: false, elected: false }, ['q2']);
    scenario.until(() => scenario.orders('ask-votes').length > 0, 3000);
    expect(scenario.at - lostAt).toBeLessThan(800);
  });

  it('repeats the announcement for 10 s if no Sentinel receives it', () => {
    const scenario = play(lost());
    scenario.onOrder = (order) => order.do === 'announce';
    scenario.run(30_000);
    expect(scenario.orders('announce').length).toBeGreaterThanOrEqual(15);
    expect(scenario.orders('announce').length).toBeLessThanOrEqual(21);
    expect(scenario.orders('ask-votes')).toHaveLength(1);
  });

  it('announces nothing if the agent stalled for 30 s after the vote', () => {
    const scene = lost();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do === 'follow' && scene.stalledMs === 0) {
        scene.stall(30_000).sentinelsSay({ master: 's2', epoch: 7 });
        scene.says('s2', { role: 'master' });
      }
      return false;
    };
    scenario.run(5000);
    expect(scenario.orders('announce')).toEqual([]);
  });
});

describe('the takeover decision', () => {
  it.each([
    ['a replica that receives data from its master', {}],
    ['the master', { me: 's0' }],
  ])('sends no additional requests on %s', (_, props) => {
    expect(play(new Scene({ me: 's1', ...props })).run(1500).needs).toEqual({ own: 1000 });
  });

  it('sends no additional requests on a replica that is not eligible for promotion', () => {
    expect(play(lost({ s1: { priority: 0 } })).run(1500).needs).toEqual({ own: 1000 });
  });
});

describe('two agents after one crash', () => {
  /** Runs two agents in turns. They share the Sentinels' votes and see the effects of each other's commands. */
  function together(first: Scene, second: Scene) {
    const votes = new Map<string, { leader: string; epoch: number }>();
    const plays = [first, second].map((scene) => {
      const scenario = playAgent(scene, { linked: true });
      scenario.votes = (sentinel, epoch) => {
        const given = votes.get(sentinel);
        if (!given || given.epoch < epoch) votes.set(sentinel, { leader: scene.plan.electorId, epoch });
        return votes.get(sentinel);
      };
      return scenario;
    });
    for (let turn = 0; turn < 500; turn++) {
      for (const [place, scenario] of plays.entries()) {
        const before = scenario.given.length;
        scenario.run(10);
        const other = [first, second][1 - place] as Scene;
        for (const { order } of scenario.given.slice(before)) {
          if (order.do === 'follow') {
            const { server, master } = order;
            other.says(server, master ? { role: 'replica', master, heardMs: 0 } : { role: 'master' });
          }
          if (order.do === 'announce') {
            const { master, epoch } = order;
            other.sentinelsSay({ master, epoch, subjectivelyDown: false }, ['q1', 'q2']);
          }
        }
      }
    }
    return plays;
  }

  it('promote only one replica, even if each sees its own as the most up to date', () => {
    const first = lost({ s1: { offset: 1002 }, s2: { offset: 1001 } });
    const second = lost({ me: 's2', s1: { offset: 1001 }, s2: { offset: 1002 } });
    const promoted = together(first, second).flatMap((scenario) =>
      scenario.orders('follow').filter((order) => order.do === 'follow' && order.master === undefined),
    );
    expect(promoted).toHaveLength(1);
  });
});
