import { describe, expect, it } from 'vitest';
import { type DemotionMemory, decideDemotion } from '../../../../../src/programs/agent/decide/demotion.js';
import { Play, playAgent } from './play.js';
import { ORPHAN, Scene } from './scene.js';

/** Runs only the demotion decision, with the polling that the rest of a master's agent requests. */
function play(scene: Scene, undisturbed = true): Play<DemotionMemory> {
  return new Play<DemotionMemory>(scene, {}, (observed, memory) => {
    const step = decideDemotion(observed, memory, undisturbed);
    return { ...step, needs: { own: 1000, sentinels: 1000, ...step.needs } };
  });
}

/**
 * Creates a scene in which s0 is still master, but s1 was promoted and the Sentinels in `names` (by default all) report
 * it.
 */
function replaced(names?: readonly string[], strict = true): Scene {
  return new Scene({ strict }).says('s1', { role: 'master' }).sentinelsSay({ master: 's1', epoch: 6 }, names).askAll();
}

const FOLLOWS = [{ do: 'follow', server: 's0', master: 's1' }, { do: 'drop-clients' }];

describe('a master that was replaced', () => {
  it('replicates from the new master and disconnects its clients', () => {
    const scenario = play(replaced()).run(3000);
    expect(scenario.orders()).toEqual(FOLLOWS);
    expect(scenario.logged).toEqual(['demote newMaster=s1 epoch=6']);
  });

  it('is demoted within 0.5 s, but only after two Sentinel polls 0.2 s apart', () => {
    const scenario = play(replaced());
    scenario.until(() => scenario.orders().length > 0, 5000);
    expect(scenario.at).toBeGreaterThanOrEqual(200);
    expect(scenario.at).toBeLessThanOrEqual(500);
  });

  it('is demoted if two of three Sentinels report the new master', () => {
    expect(
      play(replaced(['q1', 'q2']))
        .run(3000)
        .orders(),
    ).toEqual(FOLLOWS);
  });

  it.each<[string, () => Scene]>([
    ['the Sentinels report this server', () => new Scene()],
    ['only one Sentinel reports another master', () => replaced(['q1'])],
    ['the Sentinels report two masters in one epoch', () => replaced().sentinelsSay({ master: 's2' }, ['q2']).askAll()],
    ['the reported server is not master', () => replaced(undefined, false).says('s1', { role: 'replica' }).askAll()],
    ['the reported server is down', () => replaced(undefined, false).says('s1', 'refused').askAll()],
    ['the reported server does not reply', () => replaced(undefined, false).says('s1', 'silent').forget()],
    ['no Sentinel replies', () => replaced().sentinelsSay('silent').forget()],
  ])('is not demoted if %s', (_, scene) => {
    expect(play(scene()).run(10_000).orders()).toEqual([]);
  });

  it('does not poll faster when only a minority reports another master', () => {
    expect(play(replaced(['q1'])).run(3000).needs).toEqual({ own: 1000, sentinels: 1000 });
  });

  it('is not demoted after a single poll', () => {
    const scene = replaced();
    const scenario = play(scene).run(100);
    scene.sentinelsSay({ master: 's0', epoch: 7 });
    scenario.run(5000);
    expect(scenario.orders()).toEqual([]);
  });

  it('restarts the confirmation if the Sentinels report a third server', () => {
    const scene = replaced();
    const scenario = play(scene).run(150);
    scene.says('s2', { role: 'master' }).sentinelsSay({ master: 's2', epoch: 7 });
    scenario.until(() => scenario.orders().length > 0, 5000);
    expect(scenario.at).toBeGreaterThanOrEqual(350);
    expect(scenario.orders()[0]).toEqual({ do: 'follow', server: 's0', master: 's2' });
  });

  it('is not demoted on the basis of an old reply from the new master', () => {
    const scene = replaced();
    scene.says('s1', 'silent').advance(10);
    expect(play(scene).run(2900).orders()).toEqual([]);
  });

  it.each(['refused', 'silent'] as const)(
    'in strict is demoted even if the new master has since failed, because it may have accepted writes: %s',
    (how) => {
      const scenario = play(replaced().says('s1', how).forget());
      scenario.until(() => scenario.orders().length > 0, 10_000);
      expect(scenario.orders()).toEqual(FOLLOWS);
      expect(scenario.at).toBeGreaterThanOrEqual(3000);
      expect(scenario.at).toBeLessThan(4200);
    },
  );

  it('has a failed demotion retried once a second, not on every poll', () => {
    const scenario = play(replaced());
    scenario.onOrder = () => true;
    scenario.run(10_000);
    expect(scenario.orders('follow').length).toBeGreaterThanOrEqual(7);
    expect(scenario.orders('follow').length).toBeLessThanOrEqual(10);
  });

  it('is not demoted by this rule during a switchover', () => {
    expect(play(replaced(), false).run(5000).orders()).toEqual([]);
  });

  it('has its fence lifted once it is a replica', () => {
    const scene = replaced();
    const scenario = playAgent(scene, { seenAsMaster: true, fenced: true }).run(5000);
    expect(scenario.orders('follow')).toEqual([FOLLOWS[0]]);
    expect(scenario.orders('unpause')).toHaveLength(1);
    expect(scenario.memory.durable).toMatchObject({ seenAsMaster: false, fenced: false });
  });
});

describe('a replica', () => {
  /** Creates a scene in which s1 has replaced s0, but the local replica s2 still follows s0. */
  function untold(names?: readonly string[]): Scene {
    return new Scene({ me: 's2' })
      .says('s0', 'refused')
      .says('s1', { role: 'master' })
      .says('s2', ORPHAN)
      .sentinelsSay({ master: 's1', epoch: 6 }, names)
      .askAll();
  }

  /** Runs only the demotion decision, with a replica's polling. */
  function playReplica(scene: Scene): Play<DemotionMemory> {
    return new Play<DemotionMemory>(scene, {}, (observed, memory) => {
      const step = decideDemotion(observed, memory, true);
      return { ...step, needs: { own: 1000, nearest: 1000, ...step.needs } };
    });
  }

  it('that missed the failover follows the new master and keeps its clients', () => {
    const scenario = playReplica(untold()).run(3000);
    expect(scenario.orders()).toEqual([{ do: 'follow', server: 's2', master: 's1' }]);
    expect(scenario.logged).toEqual(['follow newMaster=s1 epoch=6']);
  });

  it.each<[string, () => Scene]>([
    ['it already follows the reported master', () => new Scene({ me: 's2' })],
    ['only its local Sentinel reports another master', () => untold(['q2'])],
    [
      'only two of five Sentinels report another master',
      () => {
        const scene = new Scene({ me: 's2', sentinels: 5 }).says('s1', { role: 'master' });
        return scene.sentinelsSay({ master: 's1', epoch: 6 }, ['q1', 'q2']).askAll();
      },
    ],
    ['its local Sentinel does not report the new master yet', () => untold(['q0', 'q1'])],
    ['the Sentinels report this replica as master', () => untold().sentinelsSay({ master: 's2' }).askAll()],
    ['the reported server is not master', () => untold().says('s1', { role: 'replica' }).askAll()],
    ['it no longer replies', () => untold().says('s2', 'silent').advance(10)],
    ['no Sentinel replies', () => untold().sentinelsSay('silent').forget()],
  ])('is not reconfigured if %s', (_, scene) => {
    expect(playReplica(scene()).run(10_000).orders()).toEqual([]);
  });

  it('is not reconfigured again if it has changed its master since the last poll', () => {
    const scene = untold();
    scene.says('s2', { ...ORPHAN, master: 's1', linkUp: true });
    expect(playReplica(scene).run(3000).orders()).toEqual([]);
  });

  it('that is in sync needs no additional requests', () => {
    expect(playReplica(new Scene({ me: 's2' })).run(2000).needs).toEqual({ own: 1000, nearest: 1000 });
  });
});

describe('a server that Sentinel promoted while the master is up, as with SENTINEL FAILOVER', () => {
  function promoted(): { scene: Scene; scenario: ReturnType<typeof playAgent> } {
    const scene = new Scene({ me: 's1' });
    const scenario = playAgent(scene).run(3000);
    scene.says('s1', { role: 'master', priority: 100 });
    return { scene, scenario };
  }

  it('is not demoted while the Sentinels still report the old master', () => {
    const { scenario } = promoted();
    scenario.run(5000);
    expect(scenario.orders('follow')).toEqual([]);
  });

  it('follows the old master if no Sentinel reports the promotion within failover-timeout', () => {
    const { scene, scenario } = promoted();
    scenario.run(scene.plan.failoverTimeout + 2000);
    expect(scenario.orders('follow')).toEqual([{ do: 'follow', server: 's1', master: 's0' }]);
  });

  it('follows another master that is reported in a newer epoch', () => {
    const { scene, scenario } = promoted();
    scenario.run(1000);
    scene.says('s2', { role: 'master' }).sentinelsSay({ master: 's2', epoch: 9 });
    scenario.run(3000);
    expect(scenario.orders('follow')).toEqual([{ do: 'follow', server: 's1', master: 's2' }]);
  });
});

describe('a replica that has detached from its master for an election', () => {
  /** Creates a scenario in which s2 has detached by replicating from itself. */
  const left = (followed?: string) => {
    const scene = new Scene({ me: 's2' }).says('s2', { ...ORPHAN, master: 's2' }).askAll();
    return new Play<DemotionMemory>(scene, {}, (observed, memory) => decideDemotion(observed, memory, true, followed));
  };

  it.each([
    ['', 's0'],
    [', even if its agent does not know the previous master', undefined],
  ])('reattaches after 5 s if no server was promoted%s', (_, followed) => {
    const scenario = left(followed).run(4900);
    expect(scenario.orders()).toEqual([]);
    scenario.scene.says('s0', 'silent');
    expect(scenario.run(1000).orders()).toMatchObject([{ do: 'follow', server: 's2', master: 's0' }]);
  });

  it('follows the new master immediately, even if it missed the announcement', () => {
    const scenario = left('s0').run(100);
    scenario.scene.says('s1', { role: 'master' }).sentinelsSay({ master: 's1', epoch: 6 });
    expect(scenario.run(600).orders()).toMatchObject([{ do: 'follow', server: 's2', master: 's1' }]);
  });
});
