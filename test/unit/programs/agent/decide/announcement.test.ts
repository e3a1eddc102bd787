import { describe, expect, it } from 'vitest';
import { type AnnouncementMemory, decideAnnouncement } from '../../../../../src/programs/agent/decide/announcement.js';
import type { Vote } from '../../../../../src/programs/agent/decide/observed-state.js';
import { Play, playAgent } from './play.js';
import { counter, Scene, type SceneProps } from './scene.js';

const BY_Q2 = { leader: 'id-q2', epoch: 6 };

/** Creates a scene in which Sentinel q2 is running a failover and has just promoted the local server s1. */
function promoted(props: SceneProps = {}, flags = 'slave,promoted'): Scene {
  return new Scene({ me: 's1', ...props })
    .says('s1', { role: 'master' })
    .says('s0', 'silent')
    .sentinelsSay({ failoverInProgress: true }, ['q2'])
    .flag('q2', 's1', flags)
    .askAll()
    .advance(10);
}

function play(scene: Scene, vote: (sentinel: string) => Omit<Vote, 'order'> | undefined = () => BY_Q2, ours = false) {
  const next = counter();
  let was: string | undefined = 's0';
  const scenario = new Play<AnnouncementMemory>(scene, {}, (observed, memory) => {
    const step = decideAnnouncement(observed, memory, was, ours, next);
    was = undefined;
    return step;
  });
  scenario.onOrder = (order) => {
    if (order.do !== 'ask-given-votes') return false;
    for (const sentinel of scene.plan.sentinels) {
      const given = vote(sentinel);
      if (given) scene.vote(sentinel, { order: order.number, ...given });
    }
    return true;
  };
  return scenario;
}

describe('a server that a Sentinel has just promoted', () => {
  it('is announced immediately, in the epoch of the elected Sentinel', () => {
    const scenario = play(promoted()).run(2000);
    expect(scenario.orders()).toMatchObject([
      { do: 'ask-given-votes', old: 's0' },
      { do: 'announce', master: 's1', epoch: 6 },
      { do: 'follow', server: 's0', master: 's1' },
      { do: 'follow', server: 's2', master: 's1' },
    ]);
    expect(scenario.logged).toEqual(['promotion-announced epoch=6 elected=2 oldMaster=s0']);
  });

  it('is announced within 0.2 s', () => {
    const scenario = play(promoted());
    scenario.until(() => scenario.orders('announce').length > 0, 5000);
    expect(scenario.at).toBeLessThan(200);
  });

  it.each<[string, Scene, ((sentinel: string) => Omit<Vote, 'order'> | undefined)?]>([
    ['no Sentinel has a majority', promoted(), (q) => ({ leader: `id-${q}`, epoch: 6 })],
    ['only one of three Sentinels has voted', promoted(), (q) => (q === 'q2' ? BY_Q2 : { leader: '*', epoch: 0 })],
    [
      'only two of five Sentinels have voted',
      promoted({ sentinels: 5 }),
      (q) => (q <= 'q1' ? BY_Q2 : { leader: '*', epoch: 0 }),
    ],
    [
      'the votes are in different epochs',
      promoted(),
      (q) => ({ leader: 'id-q2', epoch: q === 'q0' ? 6 : q === 'q1' ? 7 : 8 }),
    ],
    ['the Sentinels have lost their votes', promoted(), () => ({ leader: '*', epoch: 6 })],
    ['the elected Sentinel is not promoting this server', promoted({}, 'slave'), () => BY_Q2],
    ['the elected Sentinel does not reply', promoted().sentinelsSay('silent', ['q2']), () => BY_Q2],
    ['it is not master', promoted().says('s1', { role: 'replica' }).askAll()],
  ])('is not announced if %s', (_, scene, vote) => {
    expect(play(scene, vote).run(10_000).orders('announce')).toEqual([]);
  });

  it('is not announced again if its own agent promoted it', () => {
    expect(
      play(promoted(), () => BY_Q2, true)
        .run(5000)
        .orders(),
    ).toEqual([]);
  });

  it('is left to the Sentinels after 3 s', () => {
    const scene = promoted({}, 'slave');
    const scenario = play(scene).run(3100);
    scene.flag('q2', 's1', 'slave,promoted');
    scenario.run(5000);
    expect(scenario.orders('announce')).toEqual([]);
    expect(scenario.needs).toEqual({});
  });

  it('is not announced on the basis of an old reply from the elected Sentinel', () => {
    const scene = promoted().flag('q2', 's1', 'slave');
    expect(play(scene).run(5000).orders('announce')).toEqual([]);
  });
});

describe('the complete agent', () => {
  it('detects the promotion of its replica, and announces it once', () => {
    const scene = new Scene({ me: 's1' });
    const scenario = playAgent(scene, { linked: true }).run(2000);
    scenario.onOrder = (order) => {
      if (order.do !== 'ask-given-votes') return false;
      for (const sentinel of scene.plan.sentinels) scene.vote(sentinel, { order: order.number, ...BY_Q2 });
      return true;
    };
    scene.says('s0', 'silent').says('s1', { role: 'master' }).flag('q2', 's1', 'slave,promoted');
    scenario.run(10_000);
    expect(scenario.orders('announce')).toMatchObject([{ master: 's1', epoch: 6 }]);
  });

  it('does not mistake its own promotion for one by a Sentinel', () => {
    const scene = new Scene({ me: 's1' });
    const scenario = playAgent(scene, { linked: true }).run(2000);
    scene.says('s0', 'silent').says('s1', { heardMs: 3000 }).says('s2', { heardMs: 3000 });
    scene.sentinelsSay({ subjectivelyDown: true });
    scenario.run(10_000);
    expect(scenario.orders('ask-given-votes')).toEqual([]);
    expect(scenario.orders('announce')).toHaveLength(1);
  });

  it('announces nothing if its server is already master when it starts', () => {
    const scenario = playAgent(promoted()).run(5000);
    expect(scenario.orders('ask-given-votes')).toEqual([]);
  });
});

describe('a server that an agent has just promoted', () => {
  const BY_AGENT = { leader: 'id-of-an-agent', epoch: 6 };

  it('is announced by that agent', () => {
    const scene = promoted();
    const scenario = play(scene, () => BY_AGENT).run(300);
    scene.sentinelsSay({ master: 's1', epoch: 6 });
    scenario.run(5000);
    expect(scenario.orders('announce')).toEqual([]);
  });

  it('is announced by its own agent after 0.5 s if that agent was lost with the old master', () => {
    const scenario = play(promoted(), () => BY_AGENT).run(450);
    expect(scenario.orders('announce')).toEqual([]);
    scenario.run(2000);
    expect(scenario.orders('announce')).toMatchObject([{ master: 's1', epoch: 6 }]);
    expect(scenario.logged).toEqual(['promotion-announced epoch=6 elected=agent oldMaster=s0']);
  });

  it('is not announced while the old master is still master, because the promotion was manual and the votes are old', () => {
    const scene = promoted().says('s0', { role: 'master' });
    const scenario = play(scene, () => BY_AGENT).run(20_000);
    expect(scenario.orders('announce')).toEqual([]);
  });

  it('is not announced if the Sentinels report a newer epoch', () => {
    const scene = promoted().sentinelsSay({ master: 's2', epoch: 7 });
    const scenario = play(scene, () => BY_AGENT).run(5000);
    expect(scenario.orders('announce')).toEqual([]);
  });
});
