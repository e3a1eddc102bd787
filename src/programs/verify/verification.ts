import { type CheckReport, checkLine, type DrillMeasurements, type Verdict } from '../../contract/verification.js';
import { CHECKS_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { within } from '../../redis/timer.js';
import { ApplicationConnection } from './application.js';
import { type Check, type CheckContext, TestKeys } from './check.js';
import { sameData } from './check-data.js';
import { heldReplies, noBypass, relayAddresses } from './check-durability.js';
import { failoverPossible } from './check-failover.js';
import { requirementsMet, unlessStartIsBlocked } from './check-requirements.js';
import { certificates, noPassword, wrongPassword } from './check-security.js';
import { clientServices } from './check-services.js';
import {
  quorum,
  readOnlyReplicas,
  replicatedWrite,
  sentinelMesh,
  sentinelsAgree,
  serverRoles,
  writeSafety,
} from './check-topology.js';
import { type CommandTarget, ReplyError, withConnection } from './connection.js';
import { runDrill } from './drill.js';
import { messageOf, Unhealthy, Unknown } from './finding.js';
import type { DrillSettings, ProgramSettings } from './job-settings.js';
import { settledSurvey, waitUntilReady, waitWhileReceiving } from './readiness.js';
import { waitForRollout } from './rollout.js';
import { mastersOf, type Survey } from './survey.js';

export interface VerificationListener {
  /**
   * Receives a message about what the Job is waiting for.
   * @param name the step that is waiting; `readiness` if omitted
   */
  waiting(text: string, name?: string): void;
  checked(check: CheckReport): void;
}

/**
 * Waits for readiness, runs the checks, and then runs the drill if one is configured. Results go to the listener.
 * Returns the master's address before any drill, or null if the topology did not become ready.
 */
export async function verify(
  settings: ProgramSettings,
  basicChecks: readonly Check[],
  listener: VerificationListener,
  stop: AbortSignal,
): Promise<string | null> {
  const checks: CheckReport[] = [];
  const recordingListener: VerificationListener = {
    waiting: listener.waiting,
    checked: (check) => {
      checks.push(check);
      listener.checked(check);
    },
  };
  const { ready, deadline } = await becomeReady(settings, recordingListener, stop);
  if (ready !== undefined)
    await runChecks(settings, [...basicChecks, ...deeperChecks(settings)], recordingListener, stop);
  if (ready !== undefined && settings.services.length > 0 && checks.every(({ verdict }) => verdict === 'healthy')) {
    recordingListener.checked(await timedCheck('services', () => clientServices(settings, deadline, stop)));
  }
  if (settings.drill !== undefined)
    recordingListener.checked(await runDrillCheck(settings, settings.drill, checks, listener, stop));
  return (ready && mastersOf(ready)[0]) ?? null;
}

async function becomeReady(
  settings: ProgramSettings,
  listener: VerificationListener,
  stop: AbortSignal,
): Promise<{ readonly ready?: Survey; readonly deadline: number }> {
  const began = Date.now();
  let ready: Survey | undefined;
  let deadline = began;
  const wait = async (signal: AbortSignal) => {
    await waitForRollout(settings, listener.waiting, signal);
    const updatedAt = Date.now();
    deadline = updatedAt + settings.readyTimeoutSeconds * 1000;
    const copy = await waitWhileReceiving(settings, listener.waiting, signal, deadline);
    if (copy !== undefined) return copy;
    ready = await waitUntilReady(settings, listener.waiting, signal, updatedAt);
    return `${describe(ready)} after ${((Date.now() - began) / 1000).toFixed(1)} s`;
  };
  listener.checked(await timedCheck('readiness', () => unlessStartIsBlocked(settings, stop, wait)));
  return { ready, deadline };
}

async function runChecks(
  settings: ProgramSettings,
  checks: readonly Check[],
  listener: VerificationListener,
  stop: AbortSignal,
): Promise<void> {
  const client = new ApplicationConnection(settings);
  const keys = new TestKeys();
  let survey: Promise<Survey> | undefined;
  const end = AbortSignal.any([stop, AbortSignal.timeout(CHECKS_TIMEOUT_MS)]);
  const context: CheckContext = {
    settings,
    client,
    keys,
    survey: () => {
      survey ??= settledSurvey(settings, end);
      return survey;
    },
  };
  for (const check of checks) listener.checked(await runCheck(check, context, end));

  const left = await cleanUp(context);
  if (left !== undefined) listener.checked(left);
  client.close();
}

async function runDrillCheck(
  settings: ProgramSettings,
  drill: DrillSettings,
  checks: readonly CheckReport[],
  listener: VerificationListener,
  stop: AbortSignal,
): Promise<CheckReport> {
  let figures: DrillMeasurements | undefined;
  const notify = (text: string) => listener.waiting(text, 'drill');
  const measured = (measures: DrillMeasurements) => {
    figures = measures;
  };
  const report = await timedCheck('drill', () => runDrill({ settings, drill, report: notify, measured, stop }, checks));
  return figures === undefined ? report : { ...report, figures };
}

function runCheck(check: Check, context: CheckContext, end: AbortSignal): Promise<CheckReport> {
  return timedCheck(check.name, async () => {
    const found = await within(CHECKS_TIMEOUT_MS, check.run(context), end).catch((error) => {
      if (!(error instanceof DOMException && error.name === 'TimeoutError')) throw error;
    });
    if (found === undefined) throw new Unknown(`the checks timed out after ${CHECKS_TIMEOUT_MS / 1000} s`);
    return found;
  });
}

async function timedCheck(name: string, run: () => Promise<string>): Promise<CheckReport> {
  const started = Date.now();
  const verdict = await run().then((found) => ({ verdict: 'healthy' as const, found }), verdictOf);
  return { name, milliseconds: Date.now() - started, ...verdict };
}

function verdictOf(error: unknown): Omit<CheckReport, 'name' | 'milliseconds'> {
  if (error instanceof Unhealthy) {
    return { verdict: 'unhealthy', found: error.found, expected: error.expected, fix: error.fix };
  }
  if (!(error instanceof ReplyError)) return { verdict: 'unknown', found: messageOf(error) };
  const found = `error reply '${error.message}'`;
  return { verdict: 'unhealthy', found, expected: 'no error', fix: "see the server's log for this error" };
}

/** Deletes the keys that the checks wrote. Returns a report only if that fails. */
async function cleanUp({ client, keys, settings }: CheckContext): Promise<CheckReport | undefined> {
  const left = keys.toDelete;
  if (left.length === 0) return undefined;
  const report = await timedCheck('clean-up', async () => {
    const deleteKeys = (connection: CommandTarget) => connection.ask('DEL', ...left);
    try {
      await deleteKeys(client).catch(() => withConnection(new ApplicationConnection(settings), deleteKeys));
      return 'deleted';
    } catch (error) {
      throw new Unknown(`test keys may remain (${messageOf(error)}). Delete them with DEL ${left.join(' ')}`);
    }
  });
  return report.verdict === 'healthy' ? undefined : report;
}

function describe(survey: Survey): string {
  const masters = mastersOf(survey);
  const linked = survey.servers.find(({ address }) => address === masters[0])?.view?.online.length ?? 0;
  return `${survey.sentinels.length} Sentinels, master ${masters.join(' or ')}, ${linked} replicas linked`;
}

const ALWAYS: readonly Check[] = [
  { name: 'sentinels', run: sentinelsAgree },
  { name: 'sentinel-mesh', run: sentinelMesh },
  { name: 'quorum', run: quorum },
  { name: 'servers', run: serverRoles },
  { name: 'replication', run: replicatedWrite },
  { name: 'read-only', run: readOnlyReplicas },
  { name: 'no-password', run: noPassword },
  { name: 'wrong-password', run: wrongPassword },
  { name: 'write-safety', run: writeSafety },
];

const DURABLE: readonly Check[] = [
  { name: 'relay-addresses', run: relayAddresses },
  { name: 'held-replies', run: heldReplies },
  { name: 'no-bypass', run: noBypass },
];

/** The checks that follow the basic ones, in the order in which they run. */
function deeperChecks({ tls, isDurable, agentPort, memberAgents, compareKeys }: ProgramSettings): readonly Check[] {
  return [
    ...ALWAYS,
    ...(agentPort ? [{ name: 'failover', run: failoverPossible }] : []),
    ...(memberAgents ? [{ name: 'requirements', run: requirementsMet }] : []),
    ...(isDurable ? DURABLE : []),
    ...(tls ? [{ name: 'certificates', run: certificates }] : []),
    ...(compareKeys ? [{ name: 'data', run: sameData }] : []),
  ];
}

export const EXIT_CODES: Readonly<Record<Verdict, 0 | 1 | 2>> = { healthy: 0, unhealthy: 1, unknown: 2 };

const MARKS: Readonly<Record<Verdict, string>> = { healthy: 'ok', unhealthy: 'FAIL', unknown: '?' };

export function formatCheck(check: CheckReport): string {
  const { name, verdict, found, expected, fix } = check;
  const text = verdict === 'unhealthy' ? `found ${found}; expected ${expected}; to fix: ${fix}` : found;
  return checkLine(MARKS[verdict], name, verdict === 'unknown' ? `unknown: ${text}` : text);
}

/** Formats a progress message to line up with the results. */
export function formatWaiting(text: string, name = 'readiness'): string {
  return checkLine('wait', name, text);
}

/** The worst verdict of all checks. Unhealthy takes precedence over unknown. */
export function overall(checks: readonly CheckReport[]): Verdict {
  const has = (verdict: Verdict) => checks.some((check) => check.verdict === verdict);
  return has('unhealthy') ? 'unhealthy' : has('unknown') ? 'unknown' : 'healthy';
}
