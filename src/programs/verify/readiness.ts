import { isSyncedStandby } from '../../contract/receiving.js';
import {
  OPERATION_TIMEOUT_MS,
  POLL_INTERVAL_MS,
  SETTLE_MS,
  WAITING_NOTICE_MS,
} from '../../contract/verification-limits.js';
import type { SentinelPeer } from '../../redis/sentinel.js';
import { within } from '../../redis/timer.js';
import { fetchIncarnation, leadingStatus } from '../runtime/leading-status.js';
import { withoutRepeats } from '../runtime/log.js';
import { listed, Unhealthy, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import { downFlags, mastersOf, type SentinelReplies, type Survey, takeSurvey } from './survey.js';

/**
 * Lists the missing prerequisites of the checks: replies from every Sentinel, a working master, and the expected number
 * of connected replicas. If any is still missing at the deadline, the verdict is unknown (exit code 2).
 */
export function missing(survey: Survey, settings: ProgramSettings): string[] {
  const silent = survey.sentinels.flatMap(({ address, failure }) =>
    failure === undefined ? [] : [`Sentinel ${address}: ${failure}`],
  );
  const [master, ...otherMasters] = mastersOf(survey);
  // If the Sentinels disagree, `unsettled()` reports that. If they still disagree later, a check fails.
  if (master === undefined || otherMasters.length > 0) return silent;
  return [...silent, ...missingServers(survey, master, settings.servers - 1)];
}

function missingServers(survey: Survey, master: string, replicas: number): string[] {
  const server = survey.servers.find(({ address }) => address === master);
  if (server?.view === undefined) return [`master ${master}: ${server?.failure ?? 'not an address'}`];
  if (server.view.role !== 'master')
    return [`the Sentinels report ${master} as master, but it is a ${server.view.role}`];
  const { online } = server.view;
  if (online.length >= replicas) return [];
  return [`${online.length} of ${replicas} replicas linked to master ${master} (linked: ${listed(online)})`];
}

/**
 * Lists problems that normally disappear within moments, such as a Sentinel that has not yet seen every replica. The
 * Job waits for them to disappear. If they remain, the checks report the topology as unhealthy (exit code 1).
 */
export function unsettled(survey: Survey, settings: ProgramSettings): string[] {
  const masters = mastersOf(survey);
  const views = survey.sentinels.flatMap(({ address, view }) => (view ? [{ address, view }] : []));
  const servers = survey.servers.flatMap(({ view }) => (view ? [view] : []));
  const linked = servers.filter(({ role, link, follows }) => {
    return role === 'replica' && link === 'connected' && follows === masters[0];
  });
  const good = servers.find(({ role }) => role === 'master')?.goodReplicas;
  return [
    ...(masters.length > 1 ? [`the Sentinels to agree on one of the masters ${listed(masters)}`] : []),
    ...views.flatMap(({ address, view }) =>
      unsettledView(view, settings).map((text) => `Sentinel ${address}: ${text}`),
    ),
    ...(linked.length < settings.servers - 1
      ? [`${linked.length} of ${settings.servers - 1} replicas report that they are connected to the master`]
      : []),
    ...(good !== undefined && good < settings.minReplicas
      ? [`${good} replicas are within the lag limit, but writes need at least ${settings.minReplicas}`]
      : []),
  ];
}

/**
 * Lists the servers and Sentinels that one Sentinel does not yet see as up, and those that it still lists after they have
 * left. Its agent removes such entries within about a minute.
 */
function unsettledView(view: SentinelReplies, settings: ProgramSettings): string[] {
  const up = (peers: readonly SentinelPeer[]) => peers.filter((one) => downFlags(one) === '').length;
  const masterFlags = downFlags(view.master);
  const others = settings.sentinels.length - 1;
  const replicas = settings.servers - 1;
  const hasDeparted = (peers: readonly SentinelPeer[], expected: number) =>
    peers.length > Math.max(expected, up(peers));
  const isOutdated = hasDeparted(view.otherSentinels, others) || hasDeparted(view.replicas, replicas);
  return [
    ...(isOutdated ? ['still lists a pod that has left'] : []),
    ...(masterFlags === '' ? [] : [`sees the master as ${masterFlags}`]),
    ...(up(view.otherSentinels) < others ? [`sees ${up(view.otherSentinels)} of ${others} other Sentinels`] : []),
    ...(up(view.replicas) < replicas ? [`sees ${up(view.replicas)} of ${replicas} replicas`] : []),
  ];
}

/**
 * Waits until the topology is ready for the checks, and returns the state of the servers and Sentinels. The topology is
 * ready once `missing()` and `unsettled()` report no problems. If only problems from `unsettled()` remain at the
 * deadline, the state is returned anyway, so that the checks can report the details.
 * @throws Unknown if `missing()` still reports problems at the deadline
 */
export async function waitUntilReady(
  settings: ProgramSettings,
  report: (text: string) => void,
  stop: AbortSignal,
  started = Date.now(),
): Promise<Survey> {
  const deadline = started + settings.readyTimeoutSeconds * 1000;
  let lastNotice = { text: '', at: 0 };
  let survey: Survey | undefined;
  for (;;) {
    survey = (await within(deadline - Date.now(), takeSurvey(settings), stop)) ?? survey;
    const lacking = survey === undefined ? ['the first replies'] : missing(survey, settings);
    const waitingFor = survey === undefined || lacking.length > 0 ? lacking : unsettled(survey, settings);
    if (survey !== undefined && waitingFor.length === 0) return survey;

    const now = Date.now();
    const waited = `${((now - started) / 1000).toFixed(1)} s`;
    if (now >= deadline) {
      if (survey !== undefined && lacking.length === 0) return survey;
      throw new Unknown(`not ready after ${waited} (READY_TIMEOUT): ${listed(lacking)}`);
    }
    const text = listed(waitingFor);
    if (text !== lastNotice.text || now - lastNotice.at >= WAITING_NOTICE_MS) {
      report(`${waited}: ${text}`);
      lastNotice = { text, at: now };
    }
    await pause(POLL_INTERVAL_MS, deadline, stop);
  }
}

/**
 * Returns the state of the servers and Sentinels. If they show a problem that is normally temporary (see
 * `unsettled()`), they are polled again for up to `SETTLE_MS`. A brief disturbance therefore does not fail a check.
 */
export async function settledSurvey(
  settings: ProgramSettings,
  stop: AbortSignal,
  poll: () => Promise<Survey> = () => takeSurvey(settings),
): Promise<Survey> {
  const deadline = Date.now() + SETTLE_MS;
  for (;;) {
    const survey = await poll();
    const now = Date.now();
    if (now >= deadline || unsettled(survey, settings).length === 0) return survey;
    await pause(POLL_INTERVAL_MS, deadline, stop);
  }
}

/** Sleeps for one polling interval, but not beyond the deadline. Rejects with the signal's reason if it is aborted. */
export async function pause(intervalMs: number, deadline: number, stop: AbortSignal): Promise<void> {
  await within(Math.min(intervalMs, deadline - Date.now()), new Promise(() => {}), stop);
}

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
  const reportChange = withoutRepeats(report);
  for (;;) {
    const status = await leadingStatus(agents.map((agent) => fetchIncarnation(agent, OPERATION_TIMEOUT_MS)));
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
    reportChange(text);
    await pause(POLL_INTERVAL_MS, deadline, stop);
  }
}
