import { expect, it } from 'vitest';
import {
  decidePause,
  type PauseMemory,
  type PauseReason,
} from '../../../../../../src/programs/agent/election/decide/pause.js';
import { Play } from '../../support/play.js';
import { counter, Scene } from '../../support/scene.js';

function play(scene: Scene, input: { reason?: PauseReason }, mayBePaused = false) {
  const next = counter();
  return new Play<PauseMemory>(scene, { mayBePaused }, (observed, memory) => ({
    ...decidePause(observed, memory, input.reason, next),
    needs: { own: 100 },
  }));
}

it.each<[PauseReason, number, number]>([
  ['deposed', 60_000, 50_000],
  ['switchover', 60_000, 50_000],
  ['switchover', 15_000, 10_000],
])('a pause (%s) with a grace period of %i ms lasts %i ms, and is renewed', (reason, grace, ms) => {
  const { given, memory, scene } = play(new Scene({ grace }), { reason }).run(900);
  expect(given.map(({ order }) => order)).toMatchObject([
    { do: 'pause', ms, drains: reason === 'switchover' },
    { do: 'pause', ms, drains: false },
    { do: 'free-sentinels' },
  ]);
  expect(memory.pausedAt).toBeLessThan(scene.now - 800);
});

it.each<[string, (scene: Scene, input: { reason?: PauseReason }) => void, string[]]>([
  ['its reason has passed', (_, input) => Object.assign(input, { reason: undefined }), ['pause', 'unpause']],
  ['the server is a replica', (scene) => scene.says('s0', { role: 'replica' }), ['pause', 'unpause']],
  ['the server has exited', (scene) => scene.serverIs('waiting'), ['pause']],
])('a pause ends as soon as %s', (_, change, orders) => {
  const input = { reason: 'deposed' as const };
  const scenario = play(new Scene(), input).run(50);
  change(scenario.scene, input);
  expect(scenario.run(200).memory).toEqual({ mayBePaused: false });
  expect(
    scenario
      .run(2000)
      .orders()
      .map((order) => order.do),
  ).toEqual(orders);
});

it.each<['pause' | 'unpause', PauseReason?]>([['pause', 'deposed'], ['unpause']])(
  'a failed %s is repeated, and proves neither state',
  (kind, reason) => {
    const scenario = play(new Scene(), { reason }, kind === 'unpause');
    scenario.onOrder = (order) => {
      if ('number' in order) scenario.scene.results.set(order.number, 'failed');
      return true;
    };
    expect(scenario.run(900).orders(kind)).toHaveLength(2);
    expect([scenario.memory.mayBePaused, scenario.memory.pausedAt]).toEqual([true, undefined]);
  },
);

it("a restarted agent ends its predecessor's pause, but no pause of an administrator", () => {
  expect(play(new Scene(), {}, true).run(2000).orders()).toMatchObject([{ do: 'unpause' }]);
  expect(play(new Scene(), {}).run(2000).orders()).toEqual([]);
});
