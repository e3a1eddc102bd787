import { describe, expect, it } from 'vitest';
import {
  busyReplyMs,
  type DownAfterMemory,
  decideDownAfter,
} from '../../../../../../src/programs/agent/sentinel/decide/down-after.js';
import { PASSIVE_DOWN_AFTER_MS } from '../../../../../../src/programs/agent/sentinel/decide/passive.js';
import { Play } from '../../support/play.js';
import { Scene } from '../../support/scene.js';

function play(scene: Scene, { isPatient = false, isNodeLost = false } = {}) {
  const input = { isPatient, isNodeLost, isMaster: scene.plan.me === 's0' };
  return new Play<DownAfterMemory>(scene.askAll(), {}, (observed, memory) => ({
    ...decideDownAfter(observed, memory, input),
    needs: { own: 100, nearest: 100 },
    again: 100,
  }));
}

function valuesOf(scenario: Play<DownAfterMemory>): number[] {
  return scenario.orders().flatMap((order) => (order.do === 'set-down-after' ? order.ms : []));
}

it.each([
  ['is left alone if it is right', new Scene(), {}, []],
  ['is restored after an agent restart', new Scene().sentinelsSay({ downAfter: 60_000 }), {}, [3000]],
  ['is raised on a new Sentinel', new Scene(), { isPatient: true }, [60_000]],
  ['is lowered for a lost node, even on a new Sentinel', new Scene(), { isPatient: true, isNodeLost: true }, [400]],
  ["is never set on another pod's Sentinel", new Scene({ hasSentinel: false }), { isPatient: true }, []],
])('down-after %s', (_, scene, input, values) => {
  expect(valuesOf(play(scene, input).run(3000))).toEqual(values);
});

it.each([
  ['stays while the master has the role of a replica', { monitorsReplica: true }, {}, []],
  ['is lowered once the master has its new role', {}, {}, [3000]],
  ['is lowered if the master stops replying first', { monitorsReplica: true, heardMs: 3000 }, {}, [3000]],
  ["is lowered if the master's node is lost first", { monitorsReplica: true }, { isNodeLost: true }, [400]],
])('after a cutover, the down-after of a passive Sentinel %s', (_, view, input, values) => {
  const scene = new Scene().sentinelsSay({ downAfter: PASSIVE_DOWN_AFTER_MS, ...view });
  expect(valuesOf(play(scene, input).run(3000))).toEqual(values);
});

it('a lost order is repeated every 500 ms', () => {
  const scenario = play(new Scene(), { isPatient: true });
  scenario.onOrder = () => true;
  expect(scenario.run(1400).orders()).toHaveLength(3);
});

it('a restarted Sentinel gets the value again', () => {
  const scene = new Scene();
  const scenario = play(scene).run(1000);
  scene.sentinelsSay({ downAfter: 60_000 }).sentinel = { state: 'running', run: 'next', since: scene.now };
  expect(valuesOf(scenario.run(1000))).toEqual([3000]);
});

describe('during a long script, down-after is raised', () => {
  const busyMaster = () =>
    play(new Scene({ me: 's1' }).agentSays(0, { server: 'busy' }).sentinelsSay({ heardMs: 30_000 })).run(12_000);

  it("for 13 s in the master's pod", () => {
    const scenario = play(Object.assign(new Scene(), { runsScript: true }));
    expect(valuesOf(scenario.run(12_900))).toEqual([60_000]);
    expect(valuesOf(scenario.run(400))).toEqual([60_000, 3000]);
  });

  it('in the other pods until the master has replied to their Sentinel', () => {
    const scenario = busyMaster();
    scenario.scene.agentSays(0, { server: 'running' });
    expect(valuesOf(scenario.run(2000))).toEqual([60_000]);
    scenario.scene.sentinelsSay({ heardMs: 50 });
    expect(valuesOf(scenario.run(300))).toEqual([60_000, 3000]);
    expect(scenario.logged).toEqual([
      'busy downAfterMs=60000 reason=long-script',
      'down-after-restored reason=master-replied',
    ]);
  });

  it.each<[string, (scene: Scene) => void]>([
    ['gives up', (scene) => scene.agentSays(0, { server: 'unresponsive' })],
    ['is unreachable', (scene) => scene.says('s0', 'silent')],
  ])("until the master's agent %s", (_, change) => {
    const scenario = busyMaster();
    change(scenario.scene);
    expect(valuesOf(scenario.run(3000))).toEqual([60_000, 3000]);
    expect(scenario.logged.at(-1)).toBe('busy-timeout');
  });
});

it.each([
  [{ isDurable: true, maxLag: 2000, downAfter: 3000 }, 1000],
  [{ isDurable: false, maxLag: 3000, downAfter: 3000 }, 2000],
  [{ isDurable: false, maxLag: 0, downAfter: 1000 }, 500],
  [{ isDurable: false, maxLag: 0, downAfter: 500 }, 250],
])('the BUSY reply starts before any timeout expires: %j after %i ms', (plan, expected) => {
  expect(busyReplyMs(plan)).toBe(expected);
});
