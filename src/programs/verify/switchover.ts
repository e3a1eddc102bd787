// A switchover from outside the pods that loses no writes. A plain `SENTINEL FAILOVER` is not enough: the old master
// would acknowledge writes until it is demoted, and those writes would be lost. The steps are therefore similar to the
// agent's switchover:
// 1. Pause writes on the master.
// 2. Wait until all replicas have caught up, so that Sentinel may choose any of them.
// 3. Send `SENTINEL FAILOVER` and wait for the promotion.
// 4. Make the old master a replica before the pause ends.
//
// The pause also blocks Sentinel's own `PUBLISH`, so a pause longer than `down-after-milliseconds` would itself trigger
// a failover. Before step 3, an attempt is therefore abandoned well within that time. From step 3 on, the pause lasts
// until a replica is promoted or the Sentinel gives up, because a write acknowledged in between would be lost.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, formatAddress } from '../../redis/address.js';
import { messageOf, Unhealthy, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import type { Survey } from './survey.js';
import { Participants } from './switchover-participants.js';

export interface DrillSwitchover {
  readonly to: string;
  /** The time at which writes were paused, by `performance.now()`. */
  readonly orderedAt: number;
  readonly pausedMs: number;
}

/**
 * The timeout for two steps together: the replicas catch up, and the Sentinel accepts `SENTINEL FAILOVER`. Catching up
 * normally takes milliseconds.
 */
const CATCH_UP_TIMEOUT_MS = 1500;
const MAX_ATTEMPTS = 3;
const ATTEMPT_DELAY_MS = 1000;

/**
 * Switches the master of a healthy topology. Makes up to three attempts, and asks the Sentinels in turn.
 * @param deadline the time after which no further attempt starts, by `performance.now()`. Neither `deadline` nor `stop`
 * interrupts a running attempt.
 * @throws Unknown if a server or Sentinel does not reply
 * @throws Unhealthy if no Sentinel promoted a replica, or a replica lags. The master is then unchanged.
 */
export async function switchOver(
  settings: ProgramSettings,
  survey: Survey,
  deadline: number,
  stop: AbortSignal,
): Promise<DrillSwitchover> {
  const participants = new Participants(settings, survey);
  const failures: string[] = [];
  for (let attempt = 0; attempt < MAX_ATTEMPTS && (attempt === 0 || performance.now() < deadline); attempt++) {
    if (attempt > 0) await sleep(ATTEMPT_DELAY_MS, undefined, { signal: stop });
    const sentinel = settings.sentinels[attempt % settings.sentinels.length] as Address;
    // A member may have failed since the survey, and a switchover needs full redundancy.
    await participants.assertAllRespond();
    const outcome = await attemptSwitch(participants, sentinel).catch((error) => {
      throw new Unknown(`the master was not moved: ${messageOf(error)}`);
    });
    if (typeof outcome !== 'string') return outcome;
    failures.push(`Sentinel ${formatAddress(sentinel)}: ${outcome}`);
  }
  throw new Unhealthy(
    `no switchover in ${failures.length} attempts (${failures.join('; ')}); the old master still accepts writes`,
    'a Sentinel to promote a replica that has all writes',
    'check the logs of this Sentinel and of the replicas for a broken link, priority 0 or a recent failover',
  );
}

/**
 * Makes one attempt at a switchover through the given Sentinel. Returns the result, or the reason why the master did
 * not change.
 */
async function attemptSwitch(participants: Participants, sentinel: Address): Promise<DrillSwitchover | string> {
  const downAfter = await participants.downAfter(sentinel);
  const orderedAt = performance.now();
  const since = () => performance.now() - orderedAt;
  const inTime = () => since() < Math.min(CATCH_UP_TIMEOUT_MS, 0.4 * downAfter);
  let mayUnpause = true;
  try {
    await participants.pause(0.9 * downAfter);
    const behind = await participants.awaitCatchUp(inTime);
    if (behind) return behind;
    const refusal = await participants.requestFailover(sentinel, inTime);
    if (refusal) return refusal;
    mayUnpause = false;
    const newMaster = await participants.awaitPromotion(sentinel, downAfter);
    mayUnpause = newMaster === undefined || (await participants.demote(newMaster));
    if (!newMaster) return 'gave up without promoting a replica';
    return { to: formatAddress(newMaster), orderedAt, pausedMs: since() };
  } finally {
    // Leave the old master paused if it was not demoted and a new master may exist. Its writes would be lost.
    if (mayUnpause) await participants.unpause();
  }
}
