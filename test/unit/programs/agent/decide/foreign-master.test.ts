import { describe, expect, it } from 'vitest';
import { playAgent } from './play.js';
import { EPOCH, follower, Scene, type SceneProps } from './scene.js';

const FORGED = { master: 'stranger', epoch: 100 };
const REPAIR = [
  { do: 'ask-votes', epoch: 101 },
  { do: 'announce', master: 's0', epoch: 101 },
];

type Change = (scene: Scene) => unknown;

/** Runs the agent of the master s0 in a healthy topology, and then applies the change. */
function masterAfter(change: Change, props: SceneProps = {}, scene = new Scene(props)) {
  const play = playAgent(scene, { seenAsMaster: true }).run(2000);
  play.given.length = 0;
  change(scene);
  const orders = () => play.orders().filter((order) => ['ask-votes', 'announce', 'follow'].includes(order.do));
  return { scene, play, orders };
}

describe('when Sentinels report a non-member as master', () => {
  it.each<[string, Change, SceneProps]>([
    ['all Sentinels report it', (scene) => scene.sentinelsSay(FORGED), {}],
    ['one Sentinel reports it', (scene) => scene.sentinelsSay(FORGED, ['q2']), {}],
    ['the profile is default', (scene) => scene.sentinelsSay(FORGED), { strict: false }],
    ['a replica is down', (scene) => scene.sentinelsSay(FORGED).says('s2', 'refused'), {}],
    ['a replica is silent', (scene) => scene.sentinelsSay(FORGED).says('s2', 'silent'), {}],
  ])('the master is announced again within 3 s if %s', (_, change, props) => {
    const { scene, play, orders } = masterAfter(change, props);
    play.run(3000);
    expect(orders()).toMatchObject(REPAIR);
    play.run(20_000);
    expect(orders()).toHaveLength(2);
    for (const sentinel of scene.plan.sentinels) expect(scene.viewOf(sentinel)).toMatchObject({ master: 's0' });
    expect(play.logged).toContain('foreign-master-replaced master=stranger epoch=101');
  });

  it.each<[string, Change]>([
    ['a replica follows it', (scene) => scene.says('s1', { master: 'stranger' })],
    ['another member is master', (scene) => scene.says('s1', { role: 'master' })],
    ['no replica replies', (scene) => scene.says('s1', 'silent').says('s2', 'silent')],
    ['no replica is linked', (scene) => scene.says('s1', { linkUp: false }).says('s2', { linkUp: false })],
    ['a Sentinel leads a failover', (scene) => scene.sentinelsSay({ failoverInProgress: true, elected: true }, ['q1'])],
  ])('the master neither follows nor replaces it if %s', (_, change) => {
    const { play, orders } = masterAfter((scene) => change(scene.sentinelsSay(FORGED)));
    play.run(20_000);
    expect(orders()).toEqual([]);
  });

  it('a former replica is not replaced, because a scale-up may have added it', () => {
    const replicas = ['s1', 's2', 's3'].map((address) => ({ ...follower, address }));
    const promote: Change = (scene) =>
      scene.says('s0', { replicas: replicas.slice(0, 2) }).sentinelsSay({ master: 's3', epoch: EPOCH + 1 });
    const { play, orders } = masterAfter(promote, {}, new Scene().says('s0', { replicas }).askAll());
    play.run(20_000);
    expect(orders()).toEqual([]);
  });

  it('an agent that has just started does not replace it', () => {
    const play = playAgent(new Scene().sentinelsSay(FORGED).askAll(), { seenAsMaster: true }).run(20_000);
    expect([...play.orders('announce'), ...play.orders('follow')]).toEqual([]);
  });

  it('nothing is announced without a majority of the votes', () => {
    const { play } = masterAfter((scene) => scene.sentinelsSay(FORGED));
    play.votes = (_, epoch) => ({ leader: 'id-q1', epoch });
    expect(play.run(20_000).orders('announce')).toEqual([]);
  });

  it('a server that starts as a candidate does not replicate from it', () => {
    const scene = new Scene({ me: 's1' }).serverIs('waiting').says('s0', 'refused').says('s2', 'refused');
    const play = playAgent(scene.sentinelsSay(FORGED).askAll()).run(40_000);
    expect(play.orders('start-server')).toMatchObject([{ as: 'candidate', master: 's1' }]);
    expect(play.orders('follow')).toEqual([]);
  });

  it('a replica that has left its master for an election does not follow it', () => {
    const scene = new Scene({ me: 's1' }).says('s1', { master: 's1', linkUp: false }).sentinelsSay(FORGED).askAll();
    expect(playAgent(scene, { linked: true }).run(20_000).orders('follow')).toEqual([]);
  });
});
