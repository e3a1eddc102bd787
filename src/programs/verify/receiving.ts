import { request } from 'node:http';
import { json } from 'node:stream/consumers';
import { INCARNATION_PATH, type IncarnationStatus, isSyncedStandby } from '../../contract/receiving.js';
import { OPERATION_TIMEOUT_MS, POLL_INTERVAL_MS } from '../../contract/verification-limits.js';
import type { Address } from '../../redis/address.js';
import { sendRequest } from '../runtime/http.js';
import { leadingStatus } from '../runtime/leading-status.js';
import { Unhealthy, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import { pause } from './readiness.js';
import { mastersOf, takeSurvey } from './survey.js';

/**
 * Waits while the topology is receiving its data, for example from a migration or a restore. During that time it has no
 * Sentinels and no master, so the other checks cannot run.
 * @returns undefined if the topology is active, so that the other checks can run. If it holds a complete copy but has
 * not been promoted yet, returns a message for the report.
 * @throws Unhealthy if loading the data has failed
 * @throws Unknown if loading has not finished by the deadline
 */
export async function waitWhileReceiving(
  settings: ProgramSettings,
  report: (text: string) => void,
  stop: AbortSignal,
  deadline: number,
): Promise<string | undefined> {
  if (!settings.receiving) return undefined;
  const { agents, awaitsCutover } = settings.receiving;
  // If the agents do not reply, the Sentinels show whether the topology is active. They do not run before
  // the promotion.
  const isActive = async () => mastersOf(await takeSurvey(settings)).length > 0;
  let reported: string | undefined;
  for (;;) {
    const status = await leadingStatus(agents.map(fetchStatus));
    if (status ? status.phase === 'active' : await isActive()) return undefined;
    const { load, attached } = status ?? {};
    if (load?.state === 'failed') {
      const found = `a failed data load from ${load.source}: ${load.problem ?? 'no reason was recorded'}`;
      throw new Unhealthy(found, 'a complete copy', 'read the log of the mover or of the restore Job');
    }
    if (!settings.drill && attached && isSyncedStandby(status)) {
      return 'this site is a standby with a complete copy of the data. The remaining checks run only on an active site';
    }
    // A drill needs a master, so it cannot succeed before the cutover.
    if (awaitsCutover && !settings.drill && attached && load?.state === 'complete') {
      return `receiving data: the copy of ${load.source} is complete. The remaining checks run only after the cutover`;
    }
    const progress = load ? `the load from ${load.source} is ${load.state}` : 'the load has not started';
    const text = status
      ? `receiving data: ${progress}`
      : 'the agents do not reply, or have not elected a server to receive the data';
    if (Date.now() >= deadline) throw new Unknown(`not ready (READY_TIMEOUT): ${text}`);
    if (text !== reported) report(text);
    reported = text;
    await pause(POLL_INTERVAL_MS, deadline, stop);
  }
}

async function fetchStatus(agent: Address): Promise<IncarnationStatus> {
  const response = await sendRequest(request({ ...agent, path: INCARNATION_PATH, timeout: OPERATION_TIMEOUT_MS }));
  return (await json(response)) as IncarnationStatus;
}
