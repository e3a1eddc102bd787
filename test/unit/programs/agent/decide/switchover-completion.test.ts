import { describe, expect, it } from 'vitest';
import { Scene } from './scene.js';
import { play, promotions, untilOver } from './switching-over.js';

describe('a switchover that cannot win its election', () => {
  it.each<[string, (scene: Scene) => void]>([
    ['no majority replies', (scene) => scene.sentinelsSay('silent', ['q1', 'q2'])],
    [
      'a Sentinel was elected for a failover',
      (scene) => scene.sentinelsSay({ failoverInProgress: true, elected: true }, ['q1']),
    ],
  ])('requests a Sentinel failover while writes are paused: %s', (_, change) => {
    const scene = new Scene();
    change(scene);
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'ask-failover') return false;
      expect(scenario.orders('pause')).toHaveLength(1);
      scene.says('s1', { role: 'master' }).sentinelsSay({ master: 's1', epoch: 6 });
      return true;
    };
    untilOver(scenario);
    expect(promotions(scenario)).toEqual([]);
    expect(scenario.orders('ask-failover')).toHaveLength(1);
    expect(scenario.orders().slice(-3)).toEqual([
      { do: 'follow', server: 's0', master: 's1' },
      { do: 'drop-clients' },
      { do: 'release-hook' },
    ]);
    expect(scenario.logged).toContainEqual(
      expect.stringMatching(/^switchover-completed to=s1 by=sentinel writesPausedMs=/),
    );
  });

  it('repeats the request every 2 s for 15 s, and then lets the pod stop with writes paused', () => {
    const scenario = play(new Scene());
    scenario.votes = () => undefined;
    untilOver(scenario);
    expect(scenario.orders('ask-failover').length).toBeGreaterThanOrEqual(7);
    expect(scenario.orders('ask-failover').length).toBeLessThanOrEqual(8);
    expect(scenario.at).toBeLessThan(18_000);
    expect(scenario.orders('unpause')).toEqual([]);
    expect(scenario.logged.at(-1)).toContain('switchover-failed reason=sentinels-disagree');
  });

  it('requests no failover if the Sentinels already report another master', () => {
    const scene = new Scene().says('s2', { role: 'master' }).sentinelsSay({ master: 's2', epoch: 6 });
    const scenario = untilOver(play(scene));
    expect(scenario.orders('ask-failover')).toEqual([]);
    expect(scenario.orders('follow')).toEqual([{ do: 'follow', server: 's0', master: 's2' }]);
  });
});

describe('when the Sentinels report another server that is not master yet', () => {
  it('no failover is requested, and the pod eventually stops', () => {
    const scenario = untilOver(play(new Scene().sentinelsSay({ master: 's2', epoch: 6 })));
    expect(scenario.orders('ask-failover')).toEqual([]);
    expect(scenario.logged.at(-1)).toContain('switchover-failed');
  });
});

describe('an agent that stalls after the promotion', () => {
  it('announces the target if it has become master, and requests no second promotion', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'follow' || order.server !== 's1') return false;
      scene.says('s1', { role: 'master' }).stall(1500);
      return true;
    };
    scenario.run(3000);
    expect(scenario.orders('ask-failover')).toEqual([]);
    expect(scenario.orders('announce')).toMatchObject([{ master: 's1', epoch: 6 }]);
  });

  it.each<[string, (scene: Scene) => void, number]>([
    ['a Sentinel reports a newer epoch', (scene) => scene.sentinelsSay({ epoch: 6 }, ['q2']), 1500],
    ['a Sentinel is running a failover', (scene) => scene.sentinelsSay({ failoverInProgress: true }, ['q2']), 1500],
    ['another server is also master', (scene) => scene.says('s2', { role: 'master' }), 1500],
    ['no majority replies', (scene) => scene.sentinelsSay('silent', ['q1', 'q2']), 1500],
    ['the write pause may have expired', () => {}, 60_000],
  ])('does not announce the promoted target if %s', (_, change, stall) => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.onOrder = (order) => {
      if (order.do !== 'follow' || order.server !== 's1') return false;
      scene.says('s1', { role: 'master' }).stall(stall);
      change(scene);
      return true;
    };
    scenario.run(3000);
    expect(scenario.orders('announce')).toEqual([]);
  });
});
