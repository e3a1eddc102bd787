import { describe, expect, it } from 'vitest';
import { newMemory } from '../../../../../../src/programs/agent/loop/decide/memory.js';
import {
  decideSentinel,
  type SentinelSupervision,
} from '../../../../../../src/programs/agent/sentinel/decide/sentinel.js';
import { Play, playAgent, withDownAfter } from '../../support/play.js';
import { Scene, type SceneProps } from '../../support/scene.js';

const NO_FILE = { configEpoch: 0, leaderEpoch: 0, currentEpoch: 0, hadData: false };

function play(scene: Scene, patient = false, hadDataRecorded = false): Play<SentinelSupervision> {
  const { sentinel, saved } = newMemory({ patient });
  return new Play(
    scene,
    { sentinel: { ...sentinel, hadDataRecorded }, saved },
    withDownAfter(decideSentinel, (memory) => ({ isPatient: memory.saved.patient })),
  );
}

/** Creates a scene in which the local Sentinel waits to start and has no state file. */
function waiting(props: SceneProps = {}): Scene {
  const scene = new Scene({ isDurable: false, ...props }).sentinelsSay('refused', ['q0']);
  scene.sentinel = { state: 'waiting', since: scene.now - 1000 };
  scene.sentinelState = NO_FILE;
  return scene.forget();
}

describe('a Sentinel that waits to start', () => {
  it('starts immediately with the state in its file', () => {
    const scene = waiting();
    scene.sentinelState = { master: 's2', configEpoch: 7, leaderEpoch: 8, currentEpoch: 9, hadData: true };
    const scenario = play(scene).run(500);
    expect(scenario.orders()).toEqual([
      { do: 'start-sentinel', master: 's2', configEpoch: 7, leaderEpoch: 8, currentEpoch: 9 },
    ]);
    expect(scenario.logged).toEqual(['sentinel-state-restored master=s2 epoch=7', 'start-sentinel master=s2 epoch=7']);
  });

  it('adopts the latest state of the other Sentinels', () => {
    const scene = waiting().sentinelsSay({ master: 's1', epoch: 6 }, ['q1']);
    scene.sentinelsSay({ master: 's2', epoch: 7 }, ['q2']);
    const scenario = play(scene).run(500);
    expect(scenario.orders()).toEqual([
      { do: 'start-sentinel', master: 's2', configEpoch: 7, leaderEpoch: 7, currentEpoch: 7 },
    ]);
    expect(scenario.logged[0]).toBe('sentinel-state-adopted master=s2 epoch=7 replying=2');
  });

  it('starts with server 0 in epoch 0 on the first start, when no other Sentinel is up', () => {
    const scenario = play(waiting().sentinelsSay('refused')).run(500);
    expect(scenario.orders()).toEqual([
      { do: 'start-sentinel', master: 's0', configEpoch: 0, leaderEpoch: 0, currentEpoch: 1 },
    ]);
  });

  it('starts in epoch 1 instead of 0 if a replica was ever in sync', () => {
    const scene = waiting();
    scene.sentinelState = { ...NO_FILE, master: 's0', hadData: true };
    expect(play(scene).run(500).orders()).toMatchObject([{ configEpoch: 1, currentEpoch: 1 }]);
  });

  it.each<[string, (scene: Scene) => void]>([
    ['a peer does not reply', (scene) => scene.sentinelsSay('silent', ['q2'])],
    ['a peer rejects the password', (scene) => scene.sentinelsSay('denied', ['q2'])],
    ['a peer reports s_down', (scene) => scene.sentinelsSay({ subjectivelyDown: true }, ['q2'])],
    ['a peer reports o_down', (scene) => scene.sentinelsSay({ objectivelyDown: true }, ['q2'])],
    ['a peer is running a failover', (scene) => scene.sentinelsSay({ failoverInProgress: true }, ['q2'])],
  ])('waits for the duration of an election if %s, because it may have lost its own vote', (_, change) => {
    const scene = waiting();
    change(scene);
    const scenario = play(scene);
    scenario.until(() => scenario.orders().length > 0, 60_000);
    expect(scenario.at).toBeGreaterThanOrEqual(11_000);
    expect(scenario.at).toBeLessThan(14_000);
    expect(scenario.orders()).toMatchObject([{ do: 'start-sentinel', master: 's0', configEpoch: 5 }]);
    expect(scenario.logged[0]).toBe('sentinel-start-delayed seconds=11 reason=vote-record-may-be-lost');
  });

  it('waits less if failover-timeout is shorter', () => {
    const scene = waiting({ failoverTimeout: 4000 }).sentinelsSay('silent', ['q2']);
    const scenario = play(scene);
    scenario.until(() => scenario.orders().length > 0, 60_000);
    expect(scenario.at).toBeLessThan(8000);
  });

  // On a first start, a peer's pod network may not be ready yet, and packets to it are dropped.
  it.each<[string, Parameters<Scene['sentinelsSay']>[0], object]>([
    ['it replies and reports the master as up', { master: 's1', epoch: 6 }, { master: 's1', configEpoch: 6 }],
    ['it refuses connections', 'refused', { master: 's0', configEpoch: 5 }],
  ])('stops waiting for an unresponsive peer as soon as %s', (_, becomes, started) => {
    const scene = waiting().sentinelsSay('silent', ['q2']);
    const scenario = play(scene).run(4000);
    expect(scenario.orders()).toEqual([]);
    scene.sentinelsSay(becomes, ['q2']);
    scenario.run(2500);
    expect(scenario.orders()).toMatchObject([started]);
  });

  it('keeps waiting if an unresponsive peer replies and reports the master as down', () => {
    const scene = waiting().sentinelsSay('silent', ['q2']);
    const scenario = play(scene).run(4000);
    scene.sentinelsSay({ subjectivelyDown: true }, ['q2']);
    scenario.run(1000);
    scene.sentinelsSay({ subjectivelyDown: false }, ['q2']);
    scenario.until(() => scenario.orders().length > 0, 60_000);
    expect(scenario.at).toBeGreaterThanOrEqual(11_000);
  });

  it('adopts the result of a failover that completed while it waited', () => {
    const scene = waiting().sentinelsSay({ failoverInProgress: true }, ['q2']);
    const scenario = play(scene).run(5000);
    scene.sentinelsSay({ master: 's1', epoch: 6, failoverInProgress: false });
    scene.sentinelsSay('refused', ['q0']);
    scenario.run(10_000);
    expect(scenario.orders()).toMatchObject([{ master: 's1', configEpoch: 6 }]);
  });

  it('keeps the adopted state if no peer replies any more', () => {
    const scene = waiting().sentinelsSay({ master: 's1', epoch: 6, subjectivelyDown: true }, ['q2']);
    scene.sentinelsSay('refused', ['q1']);
    const scenario = play(scene).run(5000);
    scene.sentinelsSay('refused');
    scenario.run(10_000);
    expect(scenario.orders()).toMatchObject([{ master: 's1', configEpoch: 6 }]);
  });

  it('waits as long as all running peers reject the password', () => {
    const scene = waiting().sentinelsSay('denied', ['q1']).sentinelsSay('refused', ['q2']);
    const scenario = play(scene).run(60_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.why).toContain('refuse');
  });

  it('ignores old replies of its peers', () => {
    const scene = waiting().askAll().advance(10);
    scene.sentinelsSay({ master: 's1', epoch: 6 }, ['q1', 'q2']);
    expect(play(scene).run(500).orders()).toMatchObject([{ master: 's1', configEpoch: 6 }]);
  });

  it('is started once, and again after 5 s if that had no effect', () => {
    const scenario = play(waiting()).run(4900);
    expect(scenario.orders('start-sentinel')).toHaveLength(1);
    scenario.run(1000);
    expect(scenario.orders('start-sentinel')).toHaveLength(2);
  });

  it('logs why it is waiting, also in a pod without a server', () => {
    const scene = waiting({ hasServer: false, me: 'q0' }).sentinelsSay('silent', ['q2']);
    const scenario = playAgent(scene).run(8000);
    expect(scenario.logged).toContainEqual(expect.stringContaining('waiting delaying the start'));
  });
});

describe('a running Sentinel', () => {
  function started(met: boolean, hadData: boolean, plan: SceneProps = {}): Scene {
    const scene = new Scene(plan).sentinelsSay({ met, hasLinkedReplica: hadData });
    scene.sentinelState = { ...scene.sentinelState, hadData };
    scene.sentinel = { state: 'running', since: scene.now };
    return scene.forget();
  }

  const PATIENT = { do: 'set-down-after', ms: 60_000 };
  const DEFAULT = { do: 'set-down-after', ms: 3000 };

  it('keeps a long down-after until it reaches the master, if there was never any data', () => {
    const scenario = play(started(false, false).sentinelsSay({ epoch: 0 }), true).run(120_000);
    expect(scenario.orders()).toEqual([PATIENT]);
    expect(scenario.memory.saved.patient).toBe(true);
  });

  it.each([
    { what: 'there was data', hadData: true, epoch: 0 },
    { what: 'there was an election that its volume has no record of', hadData: false, epoch: 1 },
  ])('keeps a long down-after for only 10 s if $what', ({ hadData, epoch }) => {
    const scenario = play(started(false, hadData).sentinelsSay({ epoch }), true);
    scenario.until(() => scenario.orders().length > 1, 60_000);
    expect(scenario.orders()).toEqual([PATIENT, DEFAULT]);
    expect(scenario.at).toBeGreaterThanOrEqual(10_000);
    expect(scenario.at).toBeLessThan(11_500);
    scenario.run(60_000);
    expect(scenario.orders()).toHaveLength(2);
  });

  it('gets the normal down-after once it has reached the master', () => {
    const scene = started(false, false);
    const scenario = play(scene, true).run(20_000);
    scene.sentinelsSay({ met: true });
    scenario.run(2000);
    expect(scenario.orders()).toEqual([PATIENT, DEFAULT]);
    expect(scenario.memory.saved.patient).toBe(false);
  });

  it('is reconnected with exponential backoff and keeps a long down-after while only the agent reaches the master', () => {
    const scene = started(false, true, { me: 's1', nearest: 'q1' });
    const scenario = play(scene, true).run(20_000);
    expect(scenario.orders('reconnect-sentinel')).toHaveLength(2);
    expect(scenario.orders('set-down-after')).toEqual([PATIENT]);
    scene.sentinelsSay({ met: true });
    scenario.run(2000);
    expect(scenario.orders('set-down-after')).toEqual([PATIENT, DEFAULT]);
    expect(scenario.orders('reconnect-sentinel')).toHaveLength(2);
  });

  it('gets the normal down-after when the agent no longer reaches the master either', () => {
    const scene = started(false, true, { me: 's1', nearest: 'q1' });
    const scenario = play(scene, true).run(20_000);
    scene.says('s0', 'silent');
    scenario.run(4000);
    expect(scenario.orders('set-down-after')).toEqual([PATIENT, DEFAULT]);
  });

  it('gets its down-after set again after an agent restart', () => {
    const scenario = play(started(true, true), true).run(2000);
    expect(scenario.orders()).toEqual([PATIENT, DEFAULT]);
  });

  it('records once that a replica has been in sync', () => {
    const scene = started(true, false);
    const scenario = play(scene).run(5000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.needs).toMatchObject({ replicas: 1000 });
    scene.sentinelsSay({ hasLinkedReplica: true });
    scenario.run(10_000);
    expect(scenario.orders()).toEqual([{ do: 'set-fact', fact: 'had-data', holds: true }]);
    expect(scenario.needs).toEqual({ nearest: 1000 });
  });

  it('is not considered responsive because of replies from before its restart', () => {
    const scene = new Scene().advance(10).sentinelsSay('silent', ['q0']);
    scene.sentinel = { state: 'running', since: scene.now };
    expect(play(scene, true).run(2000).orders()).toEqual([]);
  });

  it('gets the long down-after again after a restart', () => {
    const scene = started(true, true);
    const scenario = play(scene).run(1000);
    scene.sentinel = { state: 'waiting', since: scene.now };
    scenario.run(500);
    scene.sentinel = { state: 'running', since: scene.now };
    scenario.run(1000);
    expect(scenario.orders().map((order) => order.do)).toEqual(['start-sentinel', 'set-down-after', 'set-down-after']);
  });

  it('is not managed in a pod without a Sentinel', () => {
    expect(
      play(new Scene({ hasSentinel: false }), true)
        .run(5000)
        .orders(),
    ).toEqual([]);
  });
});
