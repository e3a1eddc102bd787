// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { Duration } from 'cdk8s';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged } from './support/agent.js';
import { ALL, fill, kept } from './support/data.js';
import { epochOf } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** A run ID that belongs to no Sentinel. */
const NOBODY = 'f'.repeat(40);

/**
 * Makes all Sentinels vote for a leader that does not exist. They then start no failover for twice failover-timeout.
 */
async function failoverInVain(rehearsal: Rehearsal, master: string): Promise<void> {
  const epoch = (await epochOf(rehearsal, master)) + 1;
  const question = [
    rehearsal.endpoints.addressOf(master),
    String(rehearsal.endpoints.redisPort),
    String(epoch),
    NOBODY,
  ];
  for (const pod of rehearsal.sentinels) {
    const answer = await rehearsal.view.sentinel(pod, 'SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', ...question);
    expect(answer).toEqual([0, NOBODY, epoch]);
  }
}

it('replaces a master whose whole pod hangs or crashes soon after a failed failover attempt', async () => {
  const { rehearsal, master: first } = await healthyRehearsal();
  await fill(rehearsal, first);
  await failoverInVain(rehearsal, first);
  rehearsal.freeze(first);
  const frozen = performance.now();
  const second = await rehearsal.masterOtherThan(first);
  expect(performance.now() - frozen).toBeLessThan(15_000);
  const failovers = () =>
    rehearsal.servers.reduce((sum, pod) => sum + timesLogged(rehearsal, pod, 'reason=master-down oldMaster='), 0);
  await rehearsal.until(() => failovers() === 1, 'no agent has logged the failover');
  // The agents demote the resumed master before Sentinel does, which would take about ten seconds.
  rehearsal.thaw(first);
  expect(await rehearsal.healthy()).toBe(second);
  for (const pod of rehearsal.sentinels) expect(rehearsal.log(pod, 'sentinel')).not.toContain('+convert-to-slave');

  await failoverInVain(rehearsal, second);
  await rehearsal.crashPod(second);
  const gone = performance.now();
  const third = await rehearsal.masterOtherThan(second);
  expect(performance.now() - gone).toBeLessThan(15_000);
  await rehearsal.until(() => failovers() === 2, 'no agent has logged the second failover');
  rehearsal.start([second]);
  expect(await rehearsal.healthy()).toBe(third);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

// After a stall, a Sentinel takes no action for the TILT period. If that exceeds ten times down-after, every replica
// has been disconnected for too long for Sentinel to promote it.
it('fails over even if all Sentinels entered TILT just before the master died', async () => {
  const { rehearsal, master } = await healthyRehearsal(
    {
      profile: Profile.ASYNC,
      failover: { downAfter: Duration.seconds(2), failoverTimeout: Duration.seconds(5) },
      writeSafety: { minReplicasToWrite: 0 },
    },
    { environment: { SENTINEL_DEBUG: 'INFO-PERIOD 1000 TILT-PERIOD 24000' } },
  );
  for (const pod of rehearsal.sentinels) rehearsal.killServer(pod, 'SIGSTOP', 'sentinel');
  await sleep(3000);
  for (const pod of rehearsal.sentinels) rehearsal.killServer(pod, 'SIGCONT', 'sentinel');
  await rehearsal.crashPod(master);
  const heir = await rehearsal.masterOtherThan(master);
  rehearsal.start([master]);
  expect(await rehearsal.healthy()).toBe(heir);
  const settings = (await rehearsal.view.sentinel(heir, 'SENTINEL', 'MASTER', 'mymaster')) as string[];
  expect(settings[settings.indexOf('down-after-milliseconds') + 1]).toBe('2000');
}, 120_000);
