import { describe, expect, it } from 'vitest';
import { MINE, outcomeOf, play } from './electing.js';
import { Scene, type SceneProps } from './scene.js';

describe('an election by an agent', () => {
  it('requests votes from all Sentinels in the next epoch, and is won with a majority', () => {
    const scenario = play(new Scene());
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 6 });
    expect(scenario.orders()).toEqual([{ do: 'ask-votes', old: 's0', epoch: 6, number: 1 }]);
    expect(scenario.at).toBeLessThan(100);
  });

  it('never uses epoch 1, which is reserved for the first start', () => {
    const scenario = play(new Scene().sentinelsSay({ epoch: 0 }).forget());
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 2 });
  });

  it.each<[string, (scene: Scene) => void, object]>([
    [
      'no majority of Sentinels replies',
      (scene) => scene.sentinelsSay('silent', ['q1', 'q2']),
      { why: 'only 1 Sentinels reply' },
    ],
    [
      'no majority of Sentinels is up',
      (scene) => scene.sentinelsSay('refused', ['q1', 'q2']),
      { why: 'only 1 Sentinels reply' },
    ],
    [
      'the Sentinels report another master',
      (scene) => scene.sentinelsSay({ master: 's1', epoch: 6 }),
      { why: 'the Sentinels report s1' },
    ],
    [
      'one Sentinel reports another master in a newer epoch',
      (scene) => scene.sentinelsSay({ master: 's1', epoch: 6 }, ['q2']),
      { why: 'the Sentinels report s1' },
    ],
    [
      'the Sentinels report two masters in one epoch',
      (scene) => scene.sentinelsSay({ master: 's1' }, ['q2']),
      { why: 'the Sentinels report two masters' },
    ],
    [
      'a Sentinel was elected for its own failover',
      (scene) => scene.sentinelsSay({ failoverInProgress: true, elected: true }, ['q2']),
      { why: 'a Sentinel was elected for a failover', again: 200 },
    ],
  ])('is lost without requesting votes if %s', (_, change, lost) => {
    const scene = new Scene();
    change(scene);
    const scenario = play(scene.forget());
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', ...lost });
    expect(scenario.orders()).toEqual([]);
    expect(scenario.at).toBeLessThan(1100);
  });

  it('ignores Sentinel replies from before it began', () => {
    const scene = new Scene();
    scene.sentinelsSay({ master: 's1', epoch: 6 }).advance(10);
    expect(outcomeOf(play(scene))).toEqual({ outcome: 'lost', why: 'the Sentinels report s1' });
  });

  it('waits 0.15 s for a slow Sentinel, and not at all for one that is known to be unavailable', () => {
    const slow = new Scene();
    slow.sentinelsSay('silent', ['q2']).advance(10);
    const scenario = play(slow);
    expect(outcomeOf(scenario)).toMatchObject({ outcome: 'elected' });
    expect(scenario.at).toBeGreaterThanOrEqual(150);
    expect(scenario.at).toBeLessThan(250);
    for (const mute of ['silent', 'refused', 'denied'] as const) {
      const scene = new Scene().sentinelsSay(mute, ['q2']).forget();
      scene.ask('view', 'q2');
      scene.advance(1100);
      const quick = play(scene);
      expect(outcomeOf(quick)).toMatchObject({ outcome: 'elected' });
      expect(quick.at).toBeLessThan(100);
    }
  });

  it.each<[string, SceneProps, number, boolean]>([
    ['1 of 3', { sentinels: 3 }, 1, false],
    ['2 of 3', { sentinels: 3 }, 2, true],
    ['2 of 5', { sentinels: 5 }, 2, false],
    ['3 of 5', { sentinels: 5 }, 3, true],
  ])('needs a majority of the votes: %s', (_, props, count, elected) => {
    const scene = new Scene(props);
    const scenario = play(scene);
    scenario.votes = (sentinel, epoch) => (Number(sentinel.slice(1)) < count ? MINE(epoch) : undefined);
    expect(outcomeOf(scenario)?.outcome).toBe(elected ? 'elected' : 'lost');
  });

  it('does not count votes for another epoch, or replies to an earlier request', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (_, epoch) => MINE(epoch - 1);
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: 'outvoted 5 times' });
    for (const sentinel of scene.plan.sentinels) scene.vote(sentinel, { order: 99, ...MINE(6) });
    const other = play(scene);
    other.votes = () => undefined;
    expect(outcomeOf(other)).toEqual({ outcome: 'lost', why: '0 of 3 Sentinels voted' });
  });
});

describe('an election with a majority of the votes', () => {
  it('is lost if a Sentinel was already elected for its own failover', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (_, epoch) => {
      scene.sentinelsSay({ failoverInProgress: true, elected: true }, ['q0']);
      return MINE(epoch);
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: 'a Sentinel was already elected', again: 200 });
  });

  it('is won if a Sentinel is requesting votes but has not been elected', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (_, epoch) => {
      scene.sentinelsSay({ failoverInProgress: true }, ['q0']);
      return MINE(epoch);
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 6 });
  });

  it('counts a vote only if that Sentinel confirms within 1 s that it was not elected itself', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (_, epoch) => {
      scene.sentinelsSay('silent', ['q1', 'q2']);
      return MINE(epoch);
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: '1 of 3 Sentinels voted' });
    expect(scenario.at).toBeGreaterThanOrEqual(1000);
  });
});

describe('slow votes', () => {
  it('are awaited for up to 1 s, to allow for a slow disk', () => {
    const scenario = play(new Scene());
    scenario.votes = () => undefined;
    scenario.run(900);
    for (const sentinel of ['q0', 'q1']) scenario.scene.vote(sentinel, { order: 1, ...MINE(6) });
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 6 });
  });

  it('lose the election if none arrives within 1 s, or as soon as all requests have failed', () => {
    const scenario = play(new Scene());
    scenario.votes = () => undefined;
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: '0 of 3 Sentinels voted' });
    expect(scenario.at).toBeGreaterThanOrEqual(1000);
    const quick = play(new Scene());
    quick.votes = () => undefined;
    quick.onOrder = (order) => {
      if (order.do === 'ask-votes') quick.scene.results.set(order.number, 'failed');
      return order.do === 'ask-votes';
    };
    expect(outcomeOf(quick)).toEqual({ outcome: 'lost', why: '0 of 3 Sentinels voted' });
    expect(quick.at).toBeLessThan(100);
  });

  it.each<[string, SceneProps, number, boolean]>([
    ['0.9 s', {}, 900, true],
    ['1.1 s', {}, 1100, false],
    ['more than half of a short down-after', { downAfter: 1000 }, 600, false],
  ])('are requested again if the agent stalls for too long after the request: %s', (_, props, ms, good) => {
    const scene = new Scene(props);
    const scenario = play(scene);
    scenario.votes = (sentinel, epoch) => {
      // A vote counts only together with the Sentinel's state, so request that before the stall.
      scene.ask('view', sentinel);
      if (epoch === 6) scene.stalledMs = ms;
      return MINE(epoch);
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: good ? 6 : 7 });
  });

  it('lose the election if the agent stalled before it requested the matching Sentinel state', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (_sentinel, epoch) => {
      scene.stalledMs = 1100;
      return MINE(epoch);
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: '0 of 3 Sentinels voted' });
  });
});
