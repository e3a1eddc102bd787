import { describe, expect, it } from 'vitest';
import { type DisagreementMemory, decideDisagreement } from '../../../../../src/programs/agent/decide/disagreement.js';
import { Play, playAgent } from './play.js';
import { counter, EPOCH, Scene, type SceneProps } from './scene.js';

function play(scene: Scene, undisturbed = true): Play<DisagreementMemory> {
  const next = counter();
  return new Play<DisagreementMemory>(scene, {}, (observed, memory) => {
    const step = decideDisagreement(observed, memory, undisturbed, next);
    return { ...step, needs: { own: 1000, ...step.needs } };
  });
}

/**
 * Creates a scene in which the Sentinels in `astray` report s1 and the others report the real master s0, in the same
 * epoch.
 */
function torn(astray: readonly string[], props: SceneProps = {}): Scene {
  return new Scene(props).sentinelsSay({ master: 's1' }, astray).askAll();
}

const SETTLES = [
  { do: 'ask-votes', epoch: EPOCH + 1 },
  { do: 'announce', master: 's0', epoch: EPOCH + 1 },
];

describe('a master when the Sentinels report two masters in one epoch', () => {
  it.each<[string, readonly string[], SceneProps]>([
    ['by one of three Sentinels', ['q2'], {}],
    ['by two of three Sentinels', ['q1', 'q2'], {}],
    ['by the local Sentinel', ['q0'], {}],
    ['by one of three Sentinels, in default', ['q2'], { strict: false }],
    ['by two of five Sentinels', ['q3', 'q4'], { servers: 5, sentinels: 5 }],
  ])('is re-elected and announced after 10 s if the other server is reported %s', (_, astray, props) => {
    const scene = torn(astray, props);
    const scenario = play(scene);
    expect(scenario.run(9000).orders()).toEqual([]);
    scenario.run(20_000);
    expect(scenario.orders()).toMatchObject(SETTLES);
    expect(scenario.orders('ask-votes')[0]).not.toHaveProperty('old', expect.anything());
    expect(scenario.logged).toEqual([`disagreement-resolved epoch=${EPOCH + 1} reported=s0,s1`]);
    for (const sentinel of scene.plan.sentinels) expect(scene.viewOf(sentinel)).toMatchObject({ master: 's0' });
  });

  it('is re-elected if two Sentinels disagree and the third is down', () => {
    const scenario = play(torn(['q1']).sentinelsSay('refused', ['q2'])).run(20_000);
    expect(scenario.orders()).toMatchObject(SETTLES);
  });

  it('repeats the announcement until a majority reports it', () => {
    const scene = torn(['q2']);
    const scenario = play(scene);
    scenario.onOrder = ({ do: kind }) => kind === 'announce' && scenario.orders('announce').length < 3;
    scenario.run(20_000);
    expect(scenario.orders()).toMatchObject([...SETTLES, ...SETTLES.slice(1), ...SETTLES.slice(1)]);
    expect(scenario.orders('announce')).toHaveLength(3);
  });

  it('retries after another 10 s if it loses the election', () => {
    const scenario = play(torn(['q2']));
    scenario.votes = (_, epoch) => ({ leader: 'id-q1', epoch });
    scenario.run(40_000);
    expect(scenario.orders('announce')).toEqual([]);
    const asked = scenario.given.filter(({ order }) => order.do === 'ask-votes').map(({ at }) => at);
    const gaps = asked.slice(1).map((at, index) => at - (asked[index] as number));
    expect(gaps.filter((gap) => gap >= 10_000).length).toBeGreaterThan(0);
    for (const order of scenario.orders('ask-votes')) expect(order).not.toHaveProperty('old', expect.anything());
  });

  it('logs once and waits for an operator if the other server is also master', () => {
    const scenario = play(torn(['q2']).says('s1', { role: 'master' })).run(60_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.logged).toEqual(['sentinels-disagree reported=s0,s1 reason=s1-may-be-master']);
  });

  it.each<[string, (scene: Scene) => Scene]>([
    ['does not reply', (scene) => scene.says('s1', 'silent')],
    ['is down', (scene) => scene.says('s1', 'refused')],
    ['follows another master', (scene) => scene.says('s1', { role: 'replica', master: 's2' })],
  ])('waits for an operator if it has no majority and the other server %s', (_, change) => {
    const scenario = play(change(torn(['q1', 'q2']))).run(30_000);
    expect(scenario.orders()).toEqual([]);
    expect(scenario.logged).toHaveLength(1);
  });

  it('does not wait for a reply from the other server if it has a majority', () => {
    expect(
      play(torn(['q2']).says('s1', 'silent'))
        .run(30_000)
        .orders(),
    ).toMatchObject(SETTLES);
  });
});

describe('no re-election starts', () => {
  it.each<[string, () => Scene]>([
    ['if all Sentinels agree', () => new Scene()],
    ['on a replica', () => torn(['q2'], { me: 's2' })],
    [
      'if the other master is reported in an older epoch',
      () => torn([]).sentinelsSay({ master: 's1', epoch: 4 }, ['q2']).askAll(),
    ],
    [
      'if the other master is reported in a newer epoch',
      () => torn([]).sentinelsSay({ master: 's1', epoch: 6 }, ['q2']).askAll(),
    ],
    [
      'if a Sentinel is running a failover',
      () => torn(['q2']).sentinelsSay({ failoverInProgress: true }, ['q1']).askAll(),
    ],
  ])('%s', (_, scene) => {
    expect(play(scene()).run(30_000).orders()).toEqual([]);
  });

  it('during a switchover', () => {
    expect(
      play(torn(['q2']), false)
        .run(30_000)
        .orders(),
    ).toEqual([]);
  });

  it('if each disagreement ends within 10 s', () => {
    const scene = torn(['q2']);
    const scenario = play(scene);
    for (let round = 0; round < 3; round++) {
      scenario.run(8000);
      scene.sentinelsSay({ master: 's0' });
      scenario.run(8000);
      scene.sentinelsSay({ master: 's1' }, ['q2']);
    }
    expect(scenario.orders()).toEqual([]);
  });
});

it('the complete agent resolves a disagreement without reconfiguring any server', () => {
  const scene = torn(['q2']);
  const scenario = playAgent(scene).run(20_000);
  expect(scenario.orders().filter(({ do: kind }) => kind === 'ask-votes' || kind === 'announce')).toMatchObject(
    SETTLES,
  );
  expect(scenario.orders('follow')).toEqual([]);
});
