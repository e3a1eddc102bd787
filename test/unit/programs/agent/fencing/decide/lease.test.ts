import { describe, expect, it } from 'vitest';
import { decideLease, LEASE_MS, type LeaseMemory } from '../../../../../../src/programs/agent/fencing/decide/lease.js';
import { Play, playAgent } from '../../support/play.js';
import { counter, Scene, type SceneProps } from '../../support/scene.js';

function play(props: SceneProps = {}, mayWrite = () => true): Play<LeaseMemory> {
  const next = counter();
  return new Play<LeaseMemory>(new Scene({ detectNodeLoss: true, ...props }), {}, (observed, memory) => {
    const step = decideLease(observed, memory, {}, mayWrite(), next);
    return { ...step, memory: step.memory.lease, needs: { own: 1000, ...step.needs } };
  });
}

describe('the lease of a master', () => {
  it('is renewed well before it expires while the replicas confirm', () => {
    const scenario = play().run(5000);
    const at = scenario.given.map((given) => given.at);
    const gaps = at.slice(1).map((time, index) => time - (at[index] as number));
    expect(at.length).toBeGreaterThanOrEqual(15);
    expect(Math.max(...gaps)).toBeLessThan(LEASE_MS / 2);
  });

  it('is not renewed while too few replicas confirm', () => {
    const scenario = play().run(1000);
    scenario.scene.confirms = 0;
    scenario.run(300);
    const { length } = scenario.orders('hold-lease');
    expect(scenario.run(5000).orders('hold-lease')).toHaveLength(length);
  });

  it.each([
    ['is shortened by the latency of the confirmation', { now: 200, realNow: 200 }, [LEASE_MS - 200]],
    ['is not renewed by a confirmation from before an agent stall', { now: 1, realNow: 300 }, []],
  ])('%s', (_, later, expected) => {
    const { scene, memory } = play().run(1100);
    const asked = scene.observed();
    const confirmed = { askedAt: asked.now, replicas: 1 };
    const observed = { ...asked, confirmed, now: asked.now + later.now, realNow: asked.realNow + later.realNow };
    const { orders } = decideLease(observed, memory, {}, true, counter());
    expect(orders).toMatchObject(expected.map((ms) => ({ do: 'hold-lease', ms })));
  });

  it('counts as expired after the whole pod stalled, even if the server only starts it now', () => {
    const { scene, memory } = play().run(1100);
    const observed = scene.observed();
    const step = decideLease({ ...observed, realNow: observed.realNow + LEASE_MS }, memory, {}, true, counter());
    expect(step.memory.mustFence).toBe(true);
  });

  it.each<[string, SceneProps]>([
    ['without detectNodeLoss', { detectNodeLoss: false }],
    ['by a replica', { me: 's1' }],
  ])('is not held %s', (_, props) => {
    expect(play(props).run(3000).orders()).toEqual([]);
  });

  it('ends when writes are already paused, and stops rejecting writes when the server becomes a replica', () => {
    let mayWrite = true;
    const scenario = play({}, () => mayWrite).run(1000);
    mayWrite = false;
    scenario.run(1000);
    expect(scenario.orders('end-lease')).toEqual([{ do: 'end-lease', mayWrite: false }]);
    mayWrite = true;
    scenario.run(1000);
    scenario.scene.says('s0', { role: 'replica', master: 's1' });
    scenario.run(2000);
    expect(scenario.orders('end-lease').at(-1)).toEqual({ do: 'end-lease', mayWrite: true });
  });

  it('that has expired stops rejecting writes when the server becomes a replica', () => {
    let mayWrite = true;
    const scenario = play({}, () => mayWrite).run(1000);
    const held = scenario.orders('hold-lease').at(-1);
    scenario.scene.results.set(held?.do === 'hold-lease' ? held.number : 0, 'done');
    scenario.until(() => scenario.why === 'the lease expired', 20);
    // The fence is now up.
    mayWrite = false;
    expect(scenario.run(500).orders('end-lease')).toEqual([]);
    scenario.scene.says('s0', { role: 'replica', master: 's1' });
    expect(scenario.run(2000).orders('end-lease')).toEqual([{ do: 'end-lease', mayWrite: true }]);
  });

  it('that has expired raises the fence, which is then lifted as usual', () => {
    const scenario = playAgent(new Scene({ detectNodeLoss: true })).run(2000);
    const held = scenario.orders('hold-lease').at(-1);
    scenario.scene.results.set(held?.do === 'hold-lease' ? held.number : 0, 'done');
    scenario.run(5000);
    expect(scenario.orders('unpause')).toHaveLength(1);
    expect(scenario.logged.slice(-2)).toEqual(['fenced reason=lease-expired', 'fence-lifted']);
    expect(scenario.orders('end-lease')).toEqual([{ do: 'end-lease', mayWrite: true }]);
    // A new lease is held afterwards.
    expect(scenario.orders().at(-1)?.do).toBe('hold-lease');
  });
});
