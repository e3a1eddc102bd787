import { describe, expect, it } from 'vitest';
import {
  type BusyMemory,
  busyDownAfter,
  busyReplyMs,
  decideBusy,
} from '../../../../../src/programs/agent/decide/busy.js';
import { Play, playAgent } from './play.js';
import { counter, Scene, type SceneProps } from './scene.js';

/** Creates a scenario in which the local server replies BUSY. */
function busy(props: SceneProps = {}, seenAsMaster = true): Play<BusyMemory> {
  const scene = new Scene(props);
  scene.says(scene.plan.me, 'busy');
  scene.runsScript = true;
  scene.ask('info', scene.plan.me);
  const next = counter();
  return new Play<BusyMemory>(scene, {}, (observed, memory) => decideBusy(observed, memory, seenAsMaster, next));
}

/** Lists the issued commands, each with its time in seconds. */
function done(scenario: Play<BusyMemory>): string[] {
  return scenario.given.map(({ at, order }) => {
    const detail = order.do === 'set-down-after' ? ` of ${order.of} ${order.ms}` : '';
    return `${Math.round(at / 1000)} ${order.do}${detail}`;
  });
}

describe('a master that runs a long script', () => {
  it.each<[string, SceneProps, string[]]>([
    [
      'strict',
      {},
      ['0 set-down-after of all 23000', '10 set-down-after of own 3000', '13 end-server', '18 end-server'],
    ],
    [
      'not strict',
      { strict: false },
      ['0 set-down-after of all 23000', '10 set-down-after of own 3000', '13 set-down-after of all 3000'],
    ],
  ])('gets 10 s, then its Sentinel kills the script, and finally it is replaced: %s', (_, props, expected) => {
    expect(done(busy(props).run(19_000))).toEqual(expected);
  });

  it('is killed after max-lag, only in strict, if down-after could not be raised on a Sentinel', () => {
    for (const strict of [true, false]) {
      const scenario = busy({ strict });
      scenario.onOrder = ({ do: kind }) => kind === 'set-down-after';
      scenario.run(3000);
      expect(done(scenario)).toEqual(['0 set-down-after of all 23000', ...(strict ? ['2 end-server'] : [])]);
    }
  });

  it('has down-after raised again for the next long script', () => {
    const scenario = busy().run(3000);
    scenario.scene.says('s0', { role: 'master' }).runsScript = false;
    scenario.run(3000);
    scenario.scene.runsScript = true;
    scenario.scene.ask('info', 's0');
    scenario.run(3000);
    expect(done(scenario)).toEqual(['0 set-down-after of all 23000', '6 set-down-after of all 23000']);
  });

  it('is ignored if it has never replied as master', () => {
    expect(done(busy({}, false).run(20_000))).toEqual([]);
  });
});

describe('a Sentinel with a raised down-after', () => {
  /**
   * Returns the down-after changes of a replica's agent. `heardMs` gives the age of the master's last reply over time.
   */
  const waiting = (heardMs: (later: number) => number) => {
    const scene = new Scene({ me: 's1' });
    const { now: began } = scene;
    scene.sentinelsSay({ downAfter: busyDownAfter(scene.plan) });
    scene.goesOn = () => scene.sentinelsSay({ heardMs: heardMs(scene.now - began) });
    const scenario = playAgent(scene.advance(0).askAll());
    scenario.onOrder = (order) => {
      if (order.do === 'set-down-after' && order.of === 'own')
        scene.sentinelsSay({ downAfter: order.ms }, [scene.plan.nearest]);
      return undefined;
    };
    return scenario.run(5000).orders('set-down-after');
  };

  it('is reset once when the master replies again, regardless of which agent raised it', () => {
    const own = waiting((later) => later % 500).filter((order) => order.do === 'set-down-after' && order.of === 'own');
    expect(own).toEqual([{ do: 'set-down-after', ms: 3000, of: 'own' }]);
  });

  it('is not reset while the master is silent, even if the last reply was recent', () => {
    expect(waiting((later) => 50 + later)).not.toContainEqual(expect.objectContaining({ of: 'own' }));
  });
});

it.each([
  [{ strict: true, maxLag: 2000, downAfter: 3000 }, 1000],
  [{ strict: false, maxLag: 3000, downAfter: 3000 }, 2000],
  [{ strict: false, maxLag: 0, downAfter: 1000 }, 500],
  [{ strict: false, maxLag: 0, downAfter: 500 }, 250],
])('the BUSY reply starts before any timeout expires: %j after %i ms', (plan, expected) => {
  expect(busyReplyMs(plan)).toBe(expected);
});
