import { describe, expect, it } from 'vitest';
import { busyDownAfter } from '../../../../../src/programs/agent/decide/busy.js';
import {
  decideStuckFailover,
  type StuckFailoverMemory,
} from '../../../../../src/programs/agent/decide/stuck-failover.js';
import { Play } from './play.js';
import { NEVER_AUTHENTICATED, ORPHAN, Scene } from './scene.js';

/** The link downtime after which down-after is raised: 2 × failover-timeout + down-after, in milliseconds. */
const LIMIT = 23_000;

function play(
  scene: Scene,
  raised: StuckFailoverMemory['raised'] = 'no',
  candidate = false,
): Play<StuckFailoverMemory> {
  return new Play<StuckFailoverMemory>(scene, { raised }, (observed, memory) => {
    const step = decideStuckFailover(observed, memory, candidate);
    return { ...step, needs: { own: 200, ...step.needs } };
  });
}

/** Creates a scene in which the master is down and the local replica's link has been down for `linkDownMs`. */
function orphan(linkDownMs: number, objectivelyDown = true): Scene {
  return new Scene({ me: 's1' })
    .says('s0', 'refused')
    .says('s1', { ...ORPHAN, linkDownMs })
    .sentinelsSay({ objectivelyDown })
    .askAll();
}

describe('down-after, when no Sentinel promotes a disconnected replica', () => {
  it.each<[string, Scene, number[]]>([
    ['is not raised while the link has been down for less than 23 s', orphan(LIMIT - 1), []],
    ['is raised after 23 s by a tenth of the link downtime', orphan(LIMIT), [5300]],
    ['is raised after an hour by a tenth of the link downtime', orphan(3_600_000), [363_000]],
    ['is not raised unless the master is objectively down', orphan(LIMIT, false), []],
    ['is not raised for a replica that has never synced', orphan(0).says('s1', NEVER_AUTHENTICATED).askAll(), []],
  ])('%s', (_, scene, raised) => {
    const scenario = play(scene).run(2000);
    expect(scenario.orders()).toEqual(raised.map((ms) => ({ do: 'set-down-after', ms, of: 'all' })));
  });

  it('is not raised for a candidate', () => {
    expect(play(orphan(60_000), 'no', true).run(5000).orders()).toEqual([]);
  });

  it('is raised again after another 23 s, because a restarted Sentinel loses the setting', () => {
    const scenario = play(orphan(LIMIT)).run(LIMIT - 500);
    expect(scenario.orders()).toHaveLength(1);
    scenario.run(1500);
    expect(scenario.orders()).toHaveLength(2);
    expect(scenario.logged).toHaveLength(2);
    expect(scenario.logged[0]).toBe(
      'failover-overdue linkDownMs=23000 downAfterMs=5300 limitMs=23000 reason=no-failover',
    );
  });

  it('is raised only after a fresh reply from the nearest Sentinel', () => {
    const scene = orphan(LIMIT).sentinelsSay('silent').advance(3000);
    expect(play(scene).run(5000).orders()).toEqual([]);
    scene.sentinelsSay({ objectivelyDown: true });
    expect(play(scene).run(3000).orders()).toHaveLength(1);
  });

  it.each([3000, busyDownAfter({ downAfter: 3000 })])(
    'is not reset by a new agent whose Sentinel reports %i ms',
    (downAfter) => {
      const scene = new Scene().sentinelsSay({ downAfter }).askAll();
      expect(play(scene, 'unknown').run(20_000).orders()).toEqual([]);
    },
  );

  it.each<[string, Scene]>([
    ['the replication link is up', new Scene({ me: 's1' })],
    ['the local server is master', new Scene()],
  ])('is reset once when there is a master again: %s', (_, scene) => {
    for (const raised of ['yes', 'unknown'] as const) {
      const scenario = play(scene, raised).run(20_000);
      expect(scenario.orders()).toEqual([{ do: 'set-down-after', ms: 3000, of: 'all' }]);
    }
    expect(play(scene, 'no').run(5000).orders()).toEqual([]);
  });

  it.each([
    { raised: 'unknown' as const, at: 10_000 },
    { raised: 'yes' as const, at: 0 },
  ])('with raised=$raised is reset after $at ms, because new Sentinels start with a long value', ({ raised, at }) => {
    const scene = new Scene();
    scene.server = { state: 'running', since: scene.now };
    const scenario = play(scene, raised);
    scenario.until(() => scenario.orders().length > 0, 60_000);
    expect(scenario.at).toBeGreaterThanOrEqual(at);
    expect(scenario.at).toBeLessThan(at + 1500);
  });

  it('stays raised while the server is down', () => {
    expect(play(new Scene().says('s0', 'refused').askAll(), 'yes').run(5000).orders()).toEqual([]);
  });
});
