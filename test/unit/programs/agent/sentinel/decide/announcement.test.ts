import { describe, expect, it } from 'vitest';
import {
  type AnnouncementMemory,
  announceSentinelPromotion,
  decideAnnouncement,
  type SentinelPromotionMemory,
} from '../../../../../../src/programs/agent/sentinel/decide/announcement.js';
import type { AgentReport, Vote } from '../../../../../../src/programs/agent/state/observed-state.js';
import { ballotOf, recordOf, reportOf, termOf } from '../../../../../support/agent/protocol.js';
import { Play, playAgent } from '../../support/play.js';
import { counter, Scene, type SceneProps } from '../../support/scene.js';

const BY_Q2 = { leader: 'id-q2', epoch: 6 };

/** Creates a scene in which Sentinel q2 is running a failover and has just promoted the local server s1. */
function promoted(props: SceneProps = {}, flags = 'slave,promoted'): Scene {
  return new Scene({ me: 's1', isDurable: false, ...props })
    .says('s1', { role: 'master' })
    .says('s0', 'silent')
    .sentinelsSay({ failoverInProgress: true }, ['q2'])
    .flag('q2', 's1', flags)
    .askAll()
    .advance(10);
}

function play(scene: Scene, vote: (sentinel: string) => Omit<Vote, 'order'> | undefined = () => BY_Q2, ours = false) {
  const next = counter();
  const own = reportOf(1, ours ? recordOf(6, 1) : recordOf(5, 0));
  const scenario = new Play<SentinelPromotionMemory>(scene, {}, (observed, memory) =>
    announceSentinelPromotion(observed, memory, own, next),
  );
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
    expect(scenario.orders()).toMatchObject([{ do: 'ask-given-votes' }, { do: 'announce', master: 's1', epoch: 6 }]);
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
    ['the topology is durable', promoted({ isDurable: true })],
    ['the votes went to an agent', promoted(), () => ({ leader: 'agent-0', epoch: 6 })],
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
  it('detects the promotion of its replica, announces it, and adopts the term', () => {
    const scene = new Scene({ me: 's1', isDurable: false });
    const scenario = playAgent(scene).run(2000);
    scenario.onOrder = (order) => {
      if (order.do !== 'ask-given-votes') return false;
      for (const sentinel of scene.plan.sentinels) scene.vote(sentinel, { order: order.number, ...BY_Q2 });
      return true;
    };
    scene.says('s0', 'silent').says('s1', { role: 'master' }).flag('q2', 's1', 'slave,promoted');
    scenario.run(10_000);
    expect(scenario.logged).toContain('promotion-announced epoch=6 elected=2 oldMaster=s0');
    expect(scenario.memory.member.report).toMatchObject({ term: { epoch: 6, master: 1 }, isLeading: true });
  });
});

describe('an elected master', () => {
  function announcing(scene: Scene, changes: Partial<AgentReport> = {}) {
    const own = reportOf(scene.plan.ordinal, recordOf(6, 0), changes);
    return new Play<AnnouncementMemory>(scene, {}, (observed, memory) => ({
      ...decideAnnouncement(observed, memory, own),
      needs: { sentinels: 100 },
    }));
  }

  function withJoinedReplica(): Scene {
    const scene = new Scene({ isDurable: false });
    scene.reports.set(1, reportOf(1, recordOf(6, 0)));
    return scene;
  }

  it.each([
    ['by its own agent once a replica has joined', withJoinedReplica(), 0, 5],
    ['after 50 ms if no replica has joined', new Scene({ isDurable: false }), 50, 60],
    ['at once in durable', new Scene(), 0, 5],
    ["by a replica's agent if the master's agent has failed to", new Scene({ me: 's1' }), 500, 1100],
  ])('is announced %s', (_, scene, earliest, latest) => {
    const { given } = announcing(scene).run(5000);
    expect(given).toMatchObject([{ order: { do: 'announce', master: 's0', epoch: 6 } }]);
    expect(given[0]?.at).toBeGreaterThanOrEqual(earliest);
    expect(given[0]?.at).toBeLessThanOrEqual(latest);
  });

  it('is announced again to a Sentinel that was unreachable', () => {
    const scenario = announcing(new Scene().sentinelsSay('refused', ['q2'])).run(5000);
    scenario.scene.sentinelsSay({}, ['q2']);
    expect(scenario.run(5000).orders('announce')).toHaveLength(2);
  });

  it.each<[string, Partial<AgentReport>]>([
    ['before its promotion', { isLeading: false, isPreparing: true }],
    ['once a later ballot exists', { ballot: ballotOf(7) }],
    ['in a read-only topology', { term: termOf(6, 0, { isWritable: false }) }],
  ])('is not announced %s', (_, changes) => {
    expect(announcing(new Scene(), changes).run(5000).orders()).toEqual([]);
  });
});
