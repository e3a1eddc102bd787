import { describe, expect, it } from 'vitest';
import {
  type ClientRedirectMemory,
  decideClientRedirect,
} from '../../../../../../src/programs/agent/clients/decide/client-redirect.js';
import { Play, playAgent } from '../../support/play.js';
import { Scene, type SceneProps } from '../../support/scene.js';

const DROP = { do: 'drop-clients' };

function play(scene: Scene): Play<ClientRedirectMemory> {
  // Run for a second first, so that the agent has seen the replicas.
  return new Play<ClientRedirectMemory>(scene, {}, (observed, memory) => {
    const step = decideClientRedirect(observed, memory);
    return { ...step, needs: { own: 500, ...step.needs } };
  }).run(1000);
}

/** Makes the master report this lag for all of its replicas. */
function silent(scene: Scene, seconds: number): Scene {
  const { replicas = [] } = scene.infoOf('s0') ?? {};
  return scene.says('s0', { replicas: replicas.map((one) => ({ ...one, lagMs: seconds * 1000 })) });
}

function cutOff(scene: Scene): Scene {
  return silent(scene, 4).sentinelsSay('silent', scene.plan.sentinels.slice(1));
}

describe('an isolated master', () => {
  it('redirects its clients by disconnecting them every 2 s for 10 s', () => {
    const scenario = play(new Scene());
    cutOff(scenario.scene);
    scenario.run(60_000);
    expect(scenario.orders()).toEqual([DROP, DROP, DROP, DROP, DROP]);
    expect(scenario.logged).toEqual([expect.stringContaining('clients-redirected seconds=10')]);
    const [first, last] = [scenario.given[0]?.at ?? 0, scenario.given.at(-1)?.at ?? 0];
    expect(last - first).toBeLessThan(10_000);
  });

  it('redirects at most every ten minutes, so that clients that reach only this side can still read', () => {
    const scenario = play(new Scene());
    cutOff(scenario.scene);
    scenario.run(590_000);
    expect(scenario.logged).toHaveLength(1);
    scenario.run(30_000);
    expect(scenario.logged).toHaveLength(2);
  });

  it.each<[string, SceneProps, (scene: Scene) => Scene]>([
    ['its replicas acknowledged 3 s ago', {}, (scene) => silent(cutOff(scene), 3)],
    ['only the replicas are unreachable', {}, (scene) => silent(scene, 60)],
    ['a majority of Sentinels replies', {}, (scene) => cutOff(scene).sentinelsSay({}, ['q1'])],
    [
      'a remote Sentinel refuses connections, which rules out a partition',
      {},
      (scene) => cutOff(scene).sentinelsSay('refused', ['q1']),
    ],
    ['it is not configured to reject writes', { minReplicas: 0, isDurable: false }, cutOff],
    ['it has become a replica', {}, (scene) => cutOff(scene).says('s0', { role: 'replica' })],
  ])('does not redirect its clients if %s', (_, props, change) => {
    const scenario = play(new Scene(props));
    change(scenario.scene);
    expect(scenario.run(30_000).orders()).toEqual([]);
  });

  it('does not redirect its clients during startup, before any replica has acknowledged', () => {
    expect(play(cutOff(new Scene()).forget()).run(30_000).orders()).toEqual([]);
  });
});

describe('the Sentinel of an isolated master', () => {
  /** Isolates a master, and runs until its agent has stopped the Sentinel. */
  function ended() {
    const scenario = playAgent(new Scene({ isDurable: false })).run(1000);
    scenario.onOrder = (order) => {
      if (order.do === 'end-sentinel') {
        scenario.scene.sentinel = { state: 'waiting', since: scenario.scene.now };
        scenario.scene.sentinelsSay('refused', ['q0']);
      }
      return undefined;
    };
    cutOff(scenario.scene);
    return scenario.until(() => scenario.orders('end-sentinel').length > 0, 5000);
  }

  it('stays stopped for 10 s', () => {
    const scenario = ended();
    expect(scenario.run(9500).orders('start-sentinel')).toEqual([]);
    expect(scenario.run(1500).orders('start-sentinel')).toHaveLength(1);
  });

  it('starts immediately when the other Sentinels are reachable again', () => {
    const scenario = ended().run(2000);
    scenario.scene.sentinelsSay({}, ['q1', 'q2']);
    expect(scenario.run(1500).orders('start-sentinel')).toHaveLength(1);
  });
});
