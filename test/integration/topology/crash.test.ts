import { expect, it } from 'vitest';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged, untilLogged } from './support/agent.js';
import { ALL, fill, kept } from './support/data.js';
import { acknowledged, epochOf, masterTerms } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

// What the two shells may do differently is tried in test/integration/agent/launcher.test.ts; the other tests of this folder use the system's.
it('fails over immediately after a kill and switches over before a planned stop, under full load (BusyBox)', {
  tags: 'quick',
}, async () => {
  const { rehearsal, master: first } = await healthyRehearsal({ profile: Profile.DURABLE }, { shell: 'busybox' });
  const writer = rehearsal.writer({ perSecond: 0 });
  await acknowledged(rehearsal, writer, 500);
  const epoch = await epochOf(rehearsal, first);

  rehearsal.killServer(first);
  const second = await rehearsal.masterOtherThan(first);
  expect(await rehearsal.healthy()).toBe(second);
  // The master's agent runs a single failover, without waiting for the Sentinels' down-after.
  await untilLogged(rehearsal, 'reason=server-exited oldMaster=', [first]);
  expect(timesLogged(rehearsal, first, 'reason=server-exited oldMaster=')).toBe(1);
  expect(await epochOf(rehearsal, second)).toBe(epoch + 1);

  await acknowledged(rehearsal, writer, 500);
  await rehearsal.replacePod(second);
  const third = await rehearsal.healthy();
  expect(third).not.toBe(second);
  await untilLogged(rehearsal, 'switchover-completed', [second]);
  expect(timesLogged(rehearsal, second, 'switchover-completed')).toBe(1);
  expect(await epochOf(rehearsal, third)).toBe(epoch + 2);
  const paused = /switchover-completed .*writesPausedMs=(\d+)/.exec(rehearsal.log(second, 'agent'))?.[1];
  expect(Number(paused)).toBeLessThan(3000);

  await acknowledged(rehearsal, writer, 500);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(writer.acks)).toEqual([first, second, third]);
});

it.for([
  ['DURABLE', 'needs a report from every other server'],
  ['ASYNC', 'a volume is new'],
] as const)(
  'never lets a master that restarts empty wipe its replicas in %s',
  { tags: 'quick' },
  async ([profile, wait]) => {
    const { rehearsal, master } = await healthyRehearsal({ profile: Profile[profile] });
    await fill(rehearsal, master);
    await rehearsal.crashPod(master);
    rehearsal.loseVolume(master);
    rehearsal.start([master]);
    const heir = await rehearsal.masterOtherThan(master);
    expect(await rehearsal.healthy()).toBe(heir);
    expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);

    // A replica that has never synced is not promoted either. The last master returns instead.
    const [fresh, other] = rehearsal.servers.filter((pod) => pod !== heir) as [string, string];
    await rehearsal.crashPod(other);
    await rehearsal.crashPod(fresh);
    rehearsal.loseVolume(fresh);
    await rehearsal.crashPod(heir);
    rehearsal.start([fresh, heir]);
    // The lost volume may have helped to elect the missing server, so the last master waits for that server.
    await rehearsal.until(
      () => rehearsal.log(profile === 'ASYNC' ? heir : fresh, 'agent').includes(wait),
      'the election does not wait',
    );
    rehearsal.start([other]);
    // In `durable`, the other server's copy is as good as the last master's.
    expect(profile === 'ASYNC' ? [heir] : [heir, other]).toContain(await rehearsal.healthy());
    expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  },
);

it('never lets a master without persistence wipe its replicas, and restarts a cache empty after all pods are lost', {
  tags: 'long',
  timeout: 120_000,
}, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.CACHE, persistence: Persistence.none() });
  await fill(rehearsal, master);
  rehearsal.killServer(master);
  await rehearsal.masterOtherThan(master);
  await rehearsal.healthy();
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.crashPod(pod)));
  rehearsal.start();
  const again = await rehearsal.healthy(60_000);
  expect(await kept(rehearsal, again)).toBe(0);
});
