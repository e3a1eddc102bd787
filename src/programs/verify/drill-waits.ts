// The conditions that a drill waits for.

import { setTimeout as sleep } from 'node:timers/promises';
import { DRILL_POLL_MS, DRILL_STEPS_MS } from '../../contract/verification-limits.js';
import { formatAddress } from '../../redis/address.js';
import { within } from '../../redis/timer.js';
import { listed, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import type { DrillLoad } from './load.js';
import { missing, pause, unsettled } from './readiness.js';
import { type Survey, takeSurvey } from './survey.js';

const FINAL_POLL_MS = 1000;

/**
 * A condition on the state of the servers and Sentinels. Returns a description of each requirement that is not met yet,
 * or an empty list if all are met.
 */
export type Condition = (survey: Survey) => string[];

/**
 * The condition that the topology can survive a failover: all members are up and agree, and every replica can be
 * promoted.
 */
export function health(settings: ProgramSettings): Condition {
  return (survey) => {
    const lacking = missing(survey, settings);
    if (lacking.length > 0) return lacking;
    const unpromotable = survey.sentinels.flatMap(({ address, view }) => {
      const replicas = view?.replicas.filter(({ priority }) => priority === 0) ?? [];
      return replicas.map((replica) => `Sentinel ${address}: cannot promote ${formatAddress(replica)} (priority 0)`);
    });
    const noReplica = settings.servers < 2 ? ['a replica to switch to'] : [];
    return [...unsettled(survey, settings), ...unpromotable, ...noReplica];
  };
}

/** The condition that a majority of the Sentinels report a master other than `from`. */
export function moved(from: string): Condition {
  return (survey) => {
    const others = survey.sentinels.filter(({ view }) => view !== undefined && view.named !== from);
    return others.length > survey.sentinels.length / 2 ? [] : [`a new master: the Sentinels still report ${from}`];
  };
}

/**
 * Polls the servers and Sentinels until a condition is met, and returns their state. After the timeout, returns a
 * description of what is still missing instead.
 */
export async function waitFor(
  settings: ProgramSettings,
  milliseconds: number,
  condition: Condition,
  stop: AbortSignal,
): Promise<Survey | string> {
  // Allow time for one survey even if the timeout has already expired, so that the message is specific.
  const deadline = Date.now() + Math.max(milliseconds, FINAL_POLL_MS);
  let lacking = ['the first replies'];
  for (;;) {
    const survey = await within(deadline - Date.now(), takeSurvey(settings), stop);
    if (survey !== undefined) lacking = condition(survey);
    if (survey !== undefined && lacking.length === 0) return survey;
    if (Date.now() >= deadline) return listed(lacking);
    await pause(DRILL_POLL_MS, deadline, stop);
  }
}

/**
 * Waits until each of the drill's clients has had a write acknowledged.
 * @throws Unknown after a timeout
 */
export async function waitForWrites(load: DrillLoad, stop: AbortSignal): Promise<void> {
  const deadline = Date.now() + DRILL_STEPS_MS.flowing;
  while (!load.flowing) {
    if (Date.now() > deadline) {
      const seconds = DRILL_STEPS_MS.flowing / 1000;
      throw new Unknown(`some writers had no write acknowledged within ${seconds} s: ${load.lastError}`);
    }
    await sleep(20, undefined, { signal: stop });
  }
}
