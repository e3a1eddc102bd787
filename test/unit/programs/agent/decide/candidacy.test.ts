import { describe, expect, it } from 'vitest';
import {
  CANDIDACY_WAIT_MS,
  type CandidacyState,
  decideCandidacy,
} from '../../../../../src/programs/agent/decide/candidacy.js';
import type { DurableMemory } from '../../../../../src/programs/agent/decide/memory.js';
import type { DataPosition } from '../../../../../src/programs/agent/decide/observed-state.js';
import { UNKNOWN_POSITION } from '../../../../../src/programs/agent/decide/position.js';
import { Play, playAgent } from './play.js';
import { counter, EPOCH, NEVER_AUTHENTICATED, Scene, type SceneProps } from './scene.js';

const WAIT_MS = 30_000;
const POSITION: DataPosition = { epoch: EPOCH, offset: 1000, bytes: 50 };
const NOTHING: DataPosition = { epoch: 0, offset: 0, bytes: 0 };

function play(scene: Scene, durable: Partial<DurableMemory> = {}): Play<CandidacyState> {
  const next = counter();
  const memory: CandidacyState = {
    candidacy: {},
    durable: { seenAsMaster: false, linked: false, fenced: false, patient: false, ...durable },
  };
  return new Play(scene, memory, (observed, before) => {
    const step = decideCandidacy(observed, before, next);
    return { ...step, needs: { own: 1000, ...step.needs } };
  });
}

/**
 * Creates a scene in which the master s0 is down, and the replicas s1 (local) and s2 have never synced since they
 * started.
 */
function abandoned(props: SceneProps = {}): Scene {
  return new Scene({ me: 's1', ...props })
    .says('s0', 'refused')
    .says('s1', NEVER_AUTHENTICATED)
    .says('s2', NEVER_AUTHENTICATED)
    .forget()
    .advance(10);
}

/** Creates a scenario in which s1 and s2 are both candidates. */
function standing(
  mine: DataPosition = POSITION,
  scenario: DataPosition | undefined = POSITION,
  props: SceneProps = {},
): Play<CandidacyState> {
  const scene = abandoned(props).shows('s1', mine).shows('s2', scenario);
  return play(scene, { candidate: { position: mine } });
}

describe('a replica that has never synced', () => {
  it('becomes a candidate after the same delay as a server that waits to start', () => {
    const scenario = play(abandoned());
    scenario.until(() => scenario.memory.durable.candidate !== undefined, 60_000);
    expect(scenario.at).toBeGreaterThanOrEqual(WAIT_MS);
    expect(scenario.at).toBeLessThan(WAIT_MS + 1500);
    expect(scenario.orders()).toEqual([{ do: 'show-position', position: POSITION }]);
    expect(scenario.logged).toEqual([
      'candidate master=s0 position=5/1000/50 reason=never-connected-to-master afterMs=30000',
    ]);
  });

  it.each<[string, (scene: Scene) => void]>([
    ['its master is up', (scene) => scene.says('s0', { role: 'master' })],
    ['its master is loading', (scene) => scene.says('s0', { role: 'master', loading: true })],
    ['its master is busy', (scene) => scene.says('s0', 'busy')],
    ['its master rejects the password', (scene) => scene.says('s0', 'denied')],
    ['the certificate of its master is not trusted', (scene) => scene.says('s0', 'untrusted')],
    ['another server is master', (scene) => scene.says('s2', { role: 'master' })],
    ['another replica is eligible for promotion', (scene) => scene.says('s2', { priority: 100 })],
    ['the role of another server is unknown', (scene) => scene.says('s2', 'denied')],
    ['a full sync is in progress', (scene) => scene.says('s1', { syncing: true })],
    ['its replication link is up', (scene) => scene.says('s1', { linkUp: true })],
    ['it is down', (scene) => scene.says('s1', 'refused')],
  ])('does not become a candidate while %s', (_, change) => {
    const scene = abandoned();
    change(scene);
    expect(play(scene).run(120_000).orders()).toEqual([]);
  });

  it('does not become a candidate if it was linked before, because Sentinel can promote it', () => {
    expect(play(abandoned(), { linked: true }).run(120_000).orders()).toEqual([]);
  });

  it('restarts the delay if its master returns briefly', () => {
    const scene = abandoned();
    const scenario = play(scene).run(29_000);
    scene.says('s0', { role: 'master' });
    scenario.run(3000);
    scene.says('s0', 'refused');
    scenario.run(29_000);
    expect(scenario.orders()).toEqual([]);
    scenario.run(4000);
    expect(scenario.orders('show-position')).toHaveLength(1);
  });

  it.each<[string, (scene: Scene) => void]>([
    ['immediately on manual promotion', () => {}],
    ['on manual promotion, even if the role of another server is unknown', (scene) => scene.says('s2', 'denied')],
  ])('becomes a candidate %s', (_, change) => {
    const scene = abandoned();
    change(scene);
    scene.promoteOrdered = true;
    const scenario = play(scene);
    scenario.until(() => scenario.memory.durable.candidate !== undefined, 5000);
    expect(scenario.at).toBeLessThan(1500);
    expect(scenario.logged[0]).toBe('candidate master=s0 position=5/1000/50 reason=manual-promotion');
  });

  it('does not become a candidate on manual promotion if its master is alive but busy', () => {
    const scene = abandoned().says('s0', 'busy');
    scene.promoteOrdered = true;
    expect(play(scene).run(60_000).orders()).toEqual([]);
  });

  it.each<[string, SceneProps, DataPosition]>([
    ['publishes an unknown position if its file predates a full sync', {}, UNKNOWN_POSITION],
    ['publishes the position of an outdated file if whenAbandoned is promote', { whenAbandoned: 'promote' }, POSITION],
  ])('%s', (_, props, position) => {
    const scene = abandoned(props);
    scene.data = { ...scene.data, outdated: true };
    expect(play(scene).run(40_000).orders()).toEqual([{ do: 'show-position', position }]);
  });

  it('publishes position zero if its file is damaged or missing', () => {
    for (const data of [
      { ...abandoned().data, fault: 'cut short' },
      { there: false, firstStart: false, position: POSITION },
    ]) {
      const scene = abandoned();
      scene.data = data;
      expect(play(scene).run(40_000).orders()).toEqual([{ do: 'show-position', position: NOTHING }]);
    }
  });
});

describe('a candidate', () => {
  it('that is the most up to date is elected after 10 s, promotes itself and announces the result', () => {
    const scenario = standing();
    scenario.until(() => scenario.orders('announce').length > 0, 60_000);
    expect(scenario.at).toBeGreaterThanOrEqual(CANDIDACY_WAIT_MS);
    expect(scenario.at).toBeLessThan(CANDIDACY_WAIT_MS + 1500);
    expect(scenario.orders().slice(0, 3)).toMatchObject([
      { do: 'ask-votes', old: 's0', epoch: 6 },
      { do: 'follow', server: 's1' },
      { do: 'announce', master: 's1', epoch: 6 },
    ]);
    expect(scenario.logged[0]).toBe(
      'candidate-chosen reason=most-up-to-date position=5/1000/50 loss=writes-only-on-unavailable-servers',
    );
  });

  it.each<[string, DataPosition, DataPosition]>([
    ['a newer epoch', { epoch: 4, offset: 9000, bytes: 900 }, { epoch: 5, offset: 10, bytes: 0 }],
    ['a later mark', { epoch: 5, offset: 1000, bytes: 900 }, { epoch: 5, offset: 1001, bytes: 0 }],
    ['more bytes after the mark', { epoch: 5, offset: 1000, bytes: 50 }, { epoch: 5, offset: 1000, bytes: 51 }],
  ])('yields to a more up-to-date candidate: %s', (_, mine, other) => {
    const scenario = standing(mine, other, { whenAbandoned: 'promote' }).run(60_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.why).toBe('s2 is the most up-to-date candidate');
    const winner = standing(other, mine, { whenAbandoned: 'promote' }).run(60_000);
    expect(winner.orders('follow')[0]).toMatchObject({ server: 's1' });
  });

  it('wins a tie if it has the lowest ordinal, and all agents agree on that', () => {
    expect(standing(POSITION, POSITION, { me: 's1' }).run(60_000).orders('ask-votes')).toHaveLength(1);
    const other = abandoned({ me: 's2' }).shows('s1', POSITION).shows('s2', POSITION);
    expect(play(other, { candidate: { position: POSITION } }).run(60_000).why).toBe(
      's1 is the most up-to-date candidate',
    );
  });

  it.each<[string, (scenario: Play<CandidacyState>) => void, string]>([
    ['the candidates are not a majority', ({ scene }) => scene.shows('s2', undefined), '1 of 3 servers are up'],
    ['the other candidate is down', ({ scene }) => scene.says('s2', 'refused'), '1 of 3 servers are up'],
    ['the other candidate does not reply', ({ scene }) => scene.says('s2', 'silent'), '1 of 3 servers are up'],
    [
      'no majority of Sentinels replies',
      ({ scene }) => scene.sentinelsSay('silent', ['q0', 'q2']),
      'only 1 Sentinels reply',
    ],
    ['a master exists', ({ scene }) => scene.says('s0', { role: 'master' }), 's0 is master'],
    ['it is still loading', ({ scene }) => scene.says('s1', { loading: true }), 'loading data from disk'],
  ])('waits if %s', (_, change, why) => {
    const scenario = standing();
    change(scenario);
    scenario.run(60_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.why).toContain(why);
  });

  it.each<[string, DataPosition, DataPosition, number, boolean]>([
    ['all positions are known and in the latest epoch', POSITION, POSITION, EPOCH, true],
    ['one position is unknown', POSITION, NOTHING, EPOCH, false],
    ['the Sentinels report a newer epoch', POSITION, POSITION, EPOCH + 1, false],
    ['one position is known and in an older epoch', POSITION, { ...POSITION, epoch: 4 }, EPOCH, true],
  ])('in strict is promoted only if it certainly has the latest data: %s', (_, mine, other, epoch, promotes) => {
    const scenario = standing(mine, other);
    scenario.scene.sentinelsSay({ epoch });
    scenario.run(60_000);
    expect(scenario.orders('announce').length > 0).toBe(promotes);
    if (!promotes) expect(scenario.why).toContain('Bring the last master back');
    const lax = standing(mine, other, { whenAbandoned: 'promote' });
    lax.scene.sentinelsSay({ epoch });
    expect(lax.run(60_000).orders('announce')).toHaveLength(1);
  });

  it('is promoted immediately on manual promotion, even if it is alone and its position is unknown', () => {
    const scenario = standing(NOTHING, undefined);
    scenario.scene.promoteOrdered = true;
    scenario.until(() => scenario.orders('announce').length > 0, 30_000);
    expect(scenario.at).toBeLessThan(2500);
    expect(scenario.logged[0]).toContain('candidate-chosen reason=manual-promotion');
  });

  it('is not promoted manually while another server is master', () => {
    const scenario = standing();
    scenario.scene.says('s0', { role: 'master' }).promoteOrdered = true;
    expect(scenario.run(30_000).orders()).toEqual([]);
  });

  it('waits for INFO from the server that the Sentinels now report, even if that server has withdrawn its candidacy', () => {
    const further = { ...POSITION, bytes: POSITION.bytes + 1 };
    const standingNow = standing(POSITION, further, { whenAbandoned: 'promote' });
    standingNow.scene.shows('s0', NOTHING).says('s0', NEVER_AUTHENTICATED);
    const { scene, memory } = standingNow.run(CANDIDACY_WAIT_MS + 500);
    scene
      .says('s2', { role: 'master' })
      .shows('s2', undefined)
      .sentinelsSay({ master: 's2', epoch: EPOCH + 1 });
    for (const sentinel of scene.plan.sentinels) scene.ask('view', sentinel);
    const named = decideCandidacy(scene.advance(10).observed(), memory, counter());
    for (const server of scene.plan.servers) scene.ask('position', server);
    const scenario = decideCandidacy(scene.advance(10).observed(), named.memory, counter());
    expect(scenario.orders).toEqual([]);
    expect(scenario.why).toBe('querying s2, which the Sentinels report as master');
    scene.ask('info', 's2');
    expect(decideCandidacy(scene.advance(10).observed(), scenario.memory, counter()).why).toBe('s2 is master');
  });

  it('withdraws when its master is back and the replication link is up', () => {
    const scenario = standing().run(5000);
    scenario.scene.says('s0', { role: 'master' }).says('s1', { linkUp: true });
    scenario.run(20_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.memory.candidacy).toEqual({});
  });

  it('does not count a candidate that has just exited', () => {
    const scenario = standing().run(CANDIDACY_WAIT_MS - 1000);
    scenario.scene.says('s2', 'refused');
    expect(scenario.run(2000).orders()).toEqual([]);
  });

  it('retries after a failed election', () => {
    const scenario = standing();
    scenario.votes = () => undefined;
    scenario.run(20_000);
    expect(scenario.orders('ask-votes').length).toBeGreaterThanOrEqual(3);
    expect(scenario.logged.filter((line) => line.startsWith('failover-failed'))).toHaveLength(1);
  });

  it('sends few requests while it waits for an operator', () => {
    const scenario = standing(POSITION, NOTHING).run(5000);
    for (const kind in scenario.scene.asked) scenario.scene.asked[kind] = 0;
    scenario.run(60_000);
    const { position = 0, view = 0, info = 0 } = scenario.scene.asked;
    expect(position + view + info).toBeLessThanOrEqual(60 * (3 + 3 + 5) + 11);
  });
});

describe('candidacy in the complete agent', () => {
  it('promotes a replica if the master fails permanently just after a full outage', () => {
    const scene = abandoned();
    const scenario = playAgent(scene).run(5000);
    scene.shows('s2', POSITION);
    scenario.until(() => scenario.orders('announce').length > 0, 120_000);
    expect(scenario.at).toBeLessThan(WAIT_MS + CANDIDACY_WAIT_MS + 5000);
    scenario.run(2000);
    expect(scenario.memory.durable).toMatchObject({ seenAsMaster: true, candidate: undefined });
  });

  it('does not wait a second time if the server was started as a candidate', () => {
    const scene = abandoned();
    scene.serverIs('waiting').forget();
    scene.shows('s2', POSITION);
    const scenario = playAgent(scene);
    scenario.onOrder = (order) => {
      if (order.do === 'start-server' && order.position) scene.shows('s1', order.position);
      return false;
    };
    scenario.until(() => scenario.orders('announce').length > 0, 120_000);
    expect(scenario.orders('start-server')).toMatchObject([{ as: 'candidate' }]);
    expect(scenario.at).toBeLessThan(WAIT_MS + CANDIDACY_WAIT_MS + 5000);
  });

  it('makes a demoted master a candidate if the new master fails before the first sync', () => {
    const scene = new Scene({ me: 's1' }).says('s1', { role: 'master' }).sentinelsSay({ master: 's1' }).askAll();
    const scenario = playAgent(scene, { linked: true }).run(2000);
    scene.says('s2', NEVER_AUTHENTICATED).says('s0', 'refused').sentinelsSay({ master: 's0', epoch: 6 });
    scene.says('s1', { ...NEVER_AUTHENTICATED, master: 's0' });
    scenario.run(WAIT_MS + 5000);
    expect(scenario.orders('show-position')).toHaveLength(1);
  });

  it('logs every 30 s why it is waiting for an operator', () => {
    const scene = abandoned().shows('s1', POSITION).shows('s2', NOTHING);
    const scenario = playAgent(scene, { candidate: { position: POSITION } }).run(95_000);
    const lines = scenario.logged.filter((line) => line.includes('Bring the last master back'));
    expect(lines.length).toBeGreaterThanOrEqual(3);
    expect(lines.length).toBeLessThanOrEqual(4);
  });
});
