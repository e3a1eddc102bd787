import { describe, expect, it } from 'vitest';
import type { NodeLossMemory } from '../../../../../src/programs/agent/decide/memory.js';
import { decideNodeLoss } from '../../../../../src/programs/agent/decide/node-loss.js';
import { counter, Scene, type SceneProps } from './known.js';
import { Play } from './play.js';

/** s1's agent, which hears every 0.25 s that the lease of s0 is renewed, until `goOn` says no. */
function play(props: SceneProps = {}) {
  const next = counter();
  let renewedAt = 0;
  const heard = { goesOn: true, machineAnswers: false };
  const scene = new Scene({ me: 's1', detectNodeLoss: true, ...props });
  scene.goesOn = () => {
    if (!heard.goesOn || scene.now - renewedAt < 250) return;
    renewedAt = scene.now;
    scene.driver.leaseRenewed();
  };
  const scenario = new Play<NodeLossMemory>(scene, {}, (known, memory) => {
    const step = decideNodeLoss(known, memory, next);
    return { ...step, needs: { own: 1000, nearest: 1000, ...step.needs } };
  });
  scenario.onOrder = (order) => {
    if (order.do === 'probe' && heard.machineAnswers) scene.results.set(order.number, 'done');
    return false;
  };
  return { scenario, scene, heard };
}

const LOST = { do: 'set-down-after', ms: 400, of: 'own' };

describe('a replica whose master falls silent', () => {
  it('says after a second that its node is lost, where not even its machine answers', () => {
    const { scenario, heard } = play();
    scenario.run(5000);
    expect(scenario.orders()).toEqual([]);
    heard.goesOn = false;
    scenario.until(() => scenario.said.length > 0, 3000);
    expect(scenario.at - 5000).toBeLessThanOrEqual(1100);
    expect(scenario.orders('set-down-after')).toEqual([LOST]);
    expect(scenario.said[0]).toMatch(/^node-lost master=s0 silentMs=\d+ attempts=1\d$/);
  });

  it('takes it back when the master is heard of again', () => {
    const { scenario, heard } = play();
    scenario.run(5000);
    heard.goesOn = false;
    scenario.run(2000);
    heard.goesOn = true;
    expect(scenario.run(2000).orders('set-down-after')).toEqual([LOST, { do: 'set-down-after', ms: 3000, of: 'own' }]);
  });

  it('leaves it to down-after where its machine answers: it is busy', () => {
    const { scenario, heard } = play();
    scenario.run(5000);
    heard.goesOn = false;
    heard.machineAnswers = true;
    expect(scenario.run(10_000).orders('set-down-after')).toEqual([]);
  });

  it('leaves it to down-after where its machine falls silent only later: its agent has ended, and nobody holds a lease', () => {
    const { scenario, heard } = play();
    scenario.run(5000);
    heard.goesOn = false;
    heard.machineAnswers = true;
    scenario.run(2000);
    heard.machineAnswers = false;
    expect(scenario.run(10_000).orders('set-down-after')).toEqual([]);
  });

  it('leaves it to down-after where the network answers in place of the machine', () => {
    const { scenario, scene, heard } = play();
    scenario.run(5000);
    heard.goesOn = false;
    scenario.onOrder = (order) => {
      if (order.do === 'probe') scene.results.set(order.number, 'refused');
      return false;
    };
    expect(scenario.run(10_000).orders('set-down-after')).toEqual([]);
    expect(scenario.why).toBe('the network answers in place of its machine');
  });

  it('puts back the down-after that an agent before it has lowered', () => {
    const { scenario, scene } = play();
    scene.sentinelsSay({ downAfter: LOST.ms });
    scenario.onOrder = (order) => {
      if (order.do === 'set-down-after') scene.sentinelsSay({ downAfter: order.ms });
      return false;
    };
    expect(scenario.run(5000).orders()).toEqual([{ do: 'set-down-after', ms: 3000, of: 'own' }]);
  });

  it('does not forget that its machine answers, where nobody holds a lease for minutes', () => {
    const { scenario, scene, heard } = play();
    scenario.run(5000);
    heard.goesOn = false;
    scenario.onOrder = (order) => {
      if (order.do === 'probe') scene.results.set(order.number, 'done');
      return false;
    };
    for (let minute = 0; minute < 10; minute++) {
      scenario.run(30_000);
      // As the driver does with results.
      scene.results.map.clear();
    }
    expect(scenario.said).toEqual([]);
    expect(scenario.run(30_000).orders('set-down-after')).toEqual([]);
  });

  it('leaves it to down-after where the lease was not held for long, or nobody holds any', () => {
    const short = play();
    short.scenario.run(2000);
    short.heard.goesOn = false;
    const none = play();
    none.heard.goesOn = false;
    for (const { scenario } of [short, none]) expect(scenario.run(10_000).orders()).toEqual([]);
  });

  it('begins again with another master, whose lease it has yet to hear of', () => {
    const { scenario, scene, heard } = play();
    scenario.run(5000);
    scene.says('s1', { master: 's2' });
    scenario.run(1500);
    heard.goesOn = false;
    expect(scenario.run(10_000).orders()).toEqual([]);
  });
});
