import { describe, expect, it } from 'vitest';
import {
  decideMaintenance,
  type MaintenanceState,
} from '../../../../../../src/programs/agent/replication/decide/maintenance.js';
import type { ServerInfo } from '../../../../../../src/programs/agent/state/observed-state.js';
import type { Order } from '../../../../../../src/programs/agent/state/orders.js';
import type { SavedMemory } from '../../../../../../src/programs/agent/state/saved-memory.js';
import { recordOf, reportOf } from '../../../../../support/agent/protocol.js';
import { Play } from '../../support/play.js';
import { EPOCH, NEVER_AUTHENTICATED, ORPHAN, Scene, type SceneProps } from '../../support/scene.js';

function play(scene: Scene, saved: Partial<SavedMemory> = {}, undisturbed = true): Play<MaintenanceState> {
  const memory: MaintenanceState = {
    maintenance: {},
    saved: { seenAsMaster: false, paused: false, patient: false, ...saved },
  };
  return new Play(scene, memory, (observed, before) =>
    decideMaintenance(observed, before, undisturbed ? scene.epochRecord?.term.epoch : undefined),
  );
}

function replicaOf(what: Partial<ServerInfo> = {}, props: SceneProps = {}) {
  return new Scene({ me: 's1', ...props }).says('s1', what).askAll();
}

/** Makes the agent decide at every step of the scene. */
function withNews(scene: Scene): Scene {
  scene.goesOn = () => scene.driver.changed();
  return scene;
}

const COMPLETE: Order[] = [
  { do: 'set-fact', fact: 'incomplete', holds: false },
  { do: 'set-fact', fact: 'outdated', holds: false },
];
const OUTDATED: Order = { do: 'set-fact', fact: 'outdated', holds: true };
const IN_STEP: Partial<ServerInfo> = { linkUp: true, linkDownMs: 0, heardMs: 0 };
const COPIES: Partial<ServerInfo> = { linkUp: false, syncing: true, loading: true };

describe('a replica', () => {
  it.each<[string, Partial<ServerInfo>, number[]]>([
    ['gets its priority once it is in sync', { priority: 0 }, [100]],
    ['keeps its priority while it is in sync', {}, []],
    ['keeps priority 0 during its first full sync', { priority: 0, syncing: true }, []],
    ['keeps priority 0 while it loads a full sync', { priority: 0, loading: true }, []],
    ['keeps priority 0 if it has never synced', NEVER_AUTHENTICATED, []],
    ['keeps its priority while its master is down', ORPHAN, []],
  ])('%s', (_, what, priorities) => {
    const scenario = play(replicaOf(what)).run(5000);
    expect(scenario.orders('set-priority')).toEqual(priorities.map((value) => ({ do: 'set-priority', value })));
  });

  it('has a failed priority change retried after a second, not on every decision', () => {
    const scenario = play(withNews(replicaOf({ priority: 0 })));
    scenario.onOrder = () => true;
    scenario.run(3500);
    expect(scenario.orders('set-priority')).toHaveLength(4);
    expect(scenario.logged.length).toBe(scenario.orders('set-priority').length);
  });

  it.each([
    ['every second if it is in sync', {}, 1000],
    [
      'every 0.2 s if it is not in sync, because its master has one failover target less',
      { linkUp: false, heardMs: Infinity },
      200,
    ],
    ['every 0.2 s during a full sync', { syncing: true, linkUp: false }, 200],
  ])('is polled %s', (_, what, own) => {
    expect(play(replicaOf(what)).run(10).needs).toEqual({ own, nearest: 1000 });
  });

  it('has its data marked complete only once it is in sync', () => {
    const scene = replicaOf(NEVER_AUTHENTICATED);
    const scenario = play(scene).run(2000);
    expect(scenario.orders()).toEqual([]);
    scene.says('s1', IN_STEP);
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual(COMPLETE);
  });

  it('has its file marked outdated from the start of a full sync until the AOF rewrite ends', () => {
    const scene = replicaOf(COPIES);
    const scenario = play(scene).run(2000);
    expect(scenario.orders()).toEqual([OUTDATED]);
    scene.says('s1', { ...IN_STEP, isOnDisk: false, loading: false, syncing: false });
    scenario.run(2000);
    scene.says('s1', { ...ORPHAN, isOnDisk: false });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED]);
    scene.says('s1', { ...IN_STEP, isOnDisk: true });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED, ...COMPLETE]);
  });

  it.each<[string, Partial<SavedMemory>, Partial<ServerInfo>]>([
    ['it has just started', {}, NEVER_AUTHENTICATED],
    ['its link was down', {}, ORPHAN],
    ['it was master before', { seenAsMaster: true }, IN_STEP],
  ])('has its file marked outdated if an AOF rewrite is running when it gets in sync: %s', (_, saved, before) => {
    const scene = replicaOf(before);
    const scenario = play(scene, saved);
    if (saved.seenAsMaster !== true) scenario.run(1000);
    scene.says('s1', { ...IN_STEP, isOnDisk: false }).askAll();
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED]);
  });

  it('keeps a complete file during an ordinary AOF rewrite', () => {
    expect(
      play(replicaOf({ rewriting: true }))
        .run(2000)
        .orders('set-fact'),
    ).toEqual(COMPLETE);
  });

  it('never has its file marked outdated without persistence', () => {
    const scene = replicaOf(COPIES, { persistent: false });
    expect(play(scene).run(2000).orders('set-fact')).toEqual([]);
  });

  it('that was master before is no longer recorded as master', () => {
    const scenario = play(replicaOf(ORPHAN), { seenAsMaster: true }).run(10);
    expect(scenario.memory.saved).toMatchObject({ seenAsMaster: false });
  });

  it('drops a manual promotion request only if it is in sync', () => {
    const scene = replicaOf();
    scene.promoteOrdered = true;
    expect(play(scene).run(10).orders('forget-promote')).toHaveLength(1);
    scene.says('s1', ORPHAN).askAll();
    expect(play(scene).run(10).orders('forget-promote')).toEqual([]);
  });
});

describe('a master', () => {
  it('gets priority 0, and its incomplete and outdated flags are cleared', () => {
    const scenario = play(new Scene()).run(5000);
    expect(scenario.orders().slice(0, 3)).toEqual([...COMPLETE, { do: 'set-priority', value: 0 }]);
    expect(scenario.orders('set-priority')).toHaveLength(1);
    expect(scenario.memory.saved.seenAsMaster).toBe(true);
  });

  it('that was promoted with an outdated file keeps that flag until the AOF rewrite ends', () => {
    const scene = replicaOf(COPIES);
    const scenario = play(scene).run(1000);
    scene.says('s1', { role: 'master', priority: -1, isOnDisk: false, loading: false, syncing: false });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED]);
    scene.says('s1', { isOnDisk: true });
    scenario.run(2000);
    expect(scenario.orders('set-fact')).toEqual([OUTDATED, ...COMPLETE]);
  });

  it('clears a manual promotion request', () => {
    const scene = new Scene();
    scene.promoteOrdered = true;
    const scenario = play(scene).run(10);
    expect(scenario.orders('forget-promote')).toHaveLength(1);
  });

  it('polls the Sentinels quickly until none reports the previous master', () => {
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

  it('that was an in-sync replica keeps a complete file', () => {
    const scene = replicaOf();
    const scenario = play(scene).run(1500);
    scene.says('s1', { role: 'master' });
    scenario.run(1500);
    expect(scenario.orders('set-fact')).toEqual(COMPLETE);
    expect(scenario.orders('set-priority')).toEqual([{ do: 'set-priority', value: 0 }]);
  });
});

describe('the position stamp', () => {
  const SLACK = 1;

  it('is written once a second while there are writes', () => {
    const scene = withNews(new Scene());
    const scenario = play(scene);
    for (let second = 0; second < 20; second++) {
      scene.says('s0', { changes: 1000 * second, offset: 5000 * (second + 1) });
      scenario.run(1000);
    }
    const stamps = scenario.orders('stamp').length;
    expect(stamps).toBeGreaterThanOrEqual(20 - SLACK);
    expect(stamps).toBeLessThanOrEqual(20 + SLACK);
    expect(scenario.orders('stamp').at(-1)).toMatchObject({ epoch: 5, offset: 5000 * 20 });
  });

  // The driver polls up to 0.25 s early, to batch its requests.
  it('is written on every poll while there are writes, even if the polls come early', () => {
    const scene = withNews(new Scene());
    const scenario = play(scene);
    for (let look = 0; look < 20; look++) {
      scene.says('s0', { changes: 1000 * look, offset: 5000 * (look + 1) }).ask('info', 's0');
      scenario.run(750);
    }
    expect(scenario.orders('stamp').length).toBeGreaterThanOrEqual(20 - SLACK);
  });

  // New writes do not trigger a decision, so a reply is evaluated only at the next poll. By then, the reply that was
  // requested together with a stamp is too old.
  it('is written on every second poll if nothing else triggers a decision', () => {
    const scene = new Scene();
    scene.goesOn = () => scene.says('s0', { changes: scene.now });
    const stamps = play(scene)
      .run(7000)
      .given.filter(({ order }) => order.do === 'stamp');
    expect(stamps.map(({ at }) => Math.round(at / 1000))).toEqual([0, 2, 4, 6]);
  });

  it('does not count as a write itself, however often the agent decides', () => {
    const scene = new Scene();
    const scenario = play(scene);
    for (let look = 0; look < 90; look++) {
      scene.driver.changed();
      scenario.run(100);
    }
    expect(scenario.orders('stamp')).toHaveLength(1);
  });

  it('is written again after a failed attempt, but never twice at one offset', () => {
    const scenario = play(withNews(new Scene()));
    scenario.onOrder = (order) => order.do === 'stamp';
    scenario.run(5500).scene.says('s0', { offset: 1014 });
    expect(scenario.run(1500).orders('stamp')).toMatchObject([{ offset: 1000 }, { offset: 1014 }]);
  });

  it('is written immediately in a new epoch', () => {
    const scene = new Scene();
    const scenario = play(scene).run(1500);
    scene.epochRecord = recordOf(6, 0);
    scenario.run(1200);
    expect(scenario.orders('stamp')).toMatchObject([{ epoch: 5 }, { epoch: 6 }]);
  });

  it('is written at once if a replica reports a new AOF', () => {
    const scene = withNews(new Scene());
    const scenario = play(scene).run(3000);
    scene.says('s0', { offset: 5000 });
    scene.reports.set(1, reportOf(1, recordOf(5, 0), { aofId: 'rewritten' }));
    expect(scenario.run(200).orders('stamp')).toHaveLength(2);
  });

  it('is written soon after the full sync of a replica, whose new file contains no stamp', () => {
    const scene = new Scene({ minReplicas: 0 }).says('s0', { replicas: [] }).askAll();
    const scenario = play(scene).run(3000);
    expect(scenario.orders('stamp')).toHaveLength(1);
    scene.says('s0', { replicas: [{ address: 's1', offset: 0, lagMs: 0, online: false }] });
    scenario.run(3000);
    expect(scenario.orders('stamp')).toHaveLength(1);
    scene.says('s0', { replicas: [{ address: 's1', offset: 0, lagMs: 0, online: true }] });
    scenario.run(1500);
    expect(scenario.orders('stamp')).toHaveLength(2);
  });

  it.each<[string, (scene: Scene) => void, SceneProps?, boolean?]>([
    ['too few replicas are connected', (scene) => scene.says('s0', { replicas: [] })],
    ['persistence is off', () => {}, { persistent: false }],
    ['writes are paused by a switchover', () => {}, {}, false],
  ])('is not written if %s', (_, change, props = {}, undisturbed = true) => {
    const scene = new Scene(props);
    change(scene);
    scene.forget();
    expect(play(scene, {}, undisturbed).run(5000).orders('stamp')).toEqual([]);
  });
});

describe('a server without a known role', () => {
  it.each<[string, (scene: Scene) => void]>([
    ['it is not listening', (scene) => scene.says('s0', 'refused')],
    ['it is waiting to start', (scene) => scene.serverIs('waiting')],
    ['it has not replied yet', (scene) => scene.says('s0', 'silent')],
  ])('gets no commands and is polled every 0.2 s: %s', (_, change) => {
    const scene = new Scene();
    change(scene);
    const scenario = play(scene.forget()).run(2000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.needs).toEqual({ own: 200 });
  });

  it('has its priority set again when it is back', () => {
    const scene = new Scene();
    const scenario = play(scene).run(1500);
    scene.says('s0', 'refused');
    scenario.run(1500);
    scene.says('s0', { role: 'master' });
    scenario.run(1500);
    expect(scenario.orders('set-priority')).toHaveLength(2);
  });
});
