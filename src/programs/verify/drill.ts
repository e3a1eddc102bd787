// The failover drill. Writers run while the master is switched or made to fail. The drill then reads all acknowledged
// writes back, and reports the outage and any loss.

import { createHash, randomUUID } from 'node:crypto';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { type AgentStatus, parseAgentStatus } from '../../contract/agent-status.js';
import { signSwitchover } from '../../contract/order-signature.js';
import { AGENT_PORT } from '../../contract/ports.js';
import { SIGNATURE_HEADER } from '../../contract/receiving.js';
import {
  SWITCHOVER_PATH,
  SWITCHOVER_POLL_MS,
  SWITCHOVER_RESULT_TIMEOUT_MS,
  type SwitchoverRequest,
  type SwitchoverResult,
} from '../../contract/switchover.js';
import type { CheckReport, DrillMeasurements } from '../../contract/verification.js';
import { DRILL_POLL_MS, DRILL_STEPS_MS, OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { type Address, formatAddress, parseAddress } from '../../redis/endpoint.js';
import { within } from '../../redis/timer.js';
import { agentRequest, fetchText, sendRequest } from '../runtime/http.js';
import { TestKeys } from './check.js';
import { type DrillTimeline, describe, evaluateDrill, measure } from './drill-evaluation.js';
import { listed, messageOf, Unhealthy, Unknown } from './finding.js';
import type { DrillSettings, ProgramSettings } from './job-settings.js';
import { DrillLoad, deleteKeys, readBack } from './load.js';
import { missing, pause, unsettled } from './readiness.js';
import { mastersOf, type Survey, takeSurvey } from './survey.js';

export interface DrillContext {
  readonly settings: ProgramSettings;
  readonly drill: DrillSettings;
  readonly report: (text: string) => void;
  /** Receives the measurements, even if the drill fails. */
  readonly measured: (figures: DrillMeasurements) => void;
  /** Aborts the drill, for example on SIGTERM. */
  readonly stop: AbortSignal;
}

/**
 * Runs the drill and returns its summary. The drill starts only if all checks have passed, and deletes its keys at the
 * end.
 * @throws Unhealthy if a write that must survive a failover was lost, or the topology did not recover in time
 * @throws Unknown if the drill did not start, or its result cannot be determined
 */
export async function runDrill(context: DrillContext, checks: readonly CheckReport[]): Promise<string> {
  const survey = await assertHealthy(context, checks);
  const keys = new TestKeys();
  const load = new DrillLoad(context.settings, context.drill, keys);
  // ioredis 6.0.0 does not handle a timeout when it resubscribes to a Sentinel, and the rejection would terminate the
  // process.
  const ignore = () => {};
  process.on('unhandledRejection', ignore);
  try {
    const { timeline, failure } = await underLoad(context, survey, load);
    return await conclude(context, timeline, load, failure);
  } finally {
    await load.stop();
    await deleteKeys(context.settings, keys.toDelete).catch((error) => {
      context.report(`the drill's keys could not be deleted, but will expire within 30 minutes: ${messageOf(error)}`);
    });
    process.off('unhandledRejection', ignore);
  }
}

async function assertHealthy({ settings, stop }: DrillContext, checks: readonly CheckReport[]): Promise<Survey> {
  const notHealthy = checks.filter(({ verdict }) => verdict !== 'healthy').map(({ name }) => name);
  if (notHealthy.length > 0) throw refusal(`${listed(notHealthy)} not healthy`, 'Fix these checks first');
  const survey = await waitFor(settings, DRILL_STEPS_MS.promotable, health(settings), stop);
  if (typeof survey !== 'string') return survey;
  throw refusal(survey, 'Bring back every server and Sentinel, and check that each replica can be promoted');
}

function refusal(why: string, fix: string): Unknown {
  return new Unknown(`the drill was refused, because a failover needs full redundancy: ${why}. ${fix}`);
}

/**
 * Keeps the drill's clients writing while the failover happens. An error is returned instead of thrown, so that the
 * writes are still checked afterwards.
 */
async function underLoad(
  { settings, drill, report, stop }: DrillContext,
  survey: Survey,
  load: DrillLoad,
): Promise<{ timeline: DrillTimeline; failure: unknown }> {
  const [from = ''] = mastersOf(survey);
  const began = performance.now();
  const deadline = began + drill.limitSeconds * 1000;
  let timeline: Omit<DrillTimeline, 'ended'> = { from, began };
  let failure: unknown;
  const until = async (condition: Condition | AsyncCondition): Promise<Survey> => {
    const seen = await waitFor(settings, deadline - performance.now(), condition, stop);
    if (typeof seen !== 'string') return seen;
    throw new Unknown(`the drill's limit of ${drill.limitSeconds} s has expired; still waiting for: ${seen}`);
  };
  load.start();
  try {
    await waitForWrites(load, stop);
    await sleep(DRILL_STEPS_MS.steady, undefined, { signal: stop });
    if (drill.mode === 'switchover') {
      report(`${drill.writers} writers are running; switching over from the master ${from}`);
      timeline = { ...timeline, ...(await switchOver(settings, survey, stop)) };
    } else {
      report(
        `${drill.writers} writers are running; now make the master fail (it is ${from}). The drill times out in ${drill.limitSeconds} s`,
      );
    }
    const hasMoved = moved(from);
    timeline = { ...timeline, to: mastersOf(await until(hasMoved)).find((master) => master !== from) };
    await until(() => unfinishedDeletion(settings, from));
    await until((seen) => [...hasMoved(seen), ...health(settings)(seen)]);
    timeline = { ...timeline, healthyAt: performance.now() };
    await sleep(DRILL_STEPS_MS.steady, undefined, { signal: stop });
  } catch (error) {
    if (stop.aborted) throw stop.reason;
    failure = error;
  }
  await load.stop();
  return { timeline: { ...timeline, ended: performance.now() }, failure };
}

/**
 * Reads the acknowledged writes back, even after a failure. Reports the measurements, and throws unless the drill has
 * passed.
 */
async function conclude(
  { settings, drill, measured }: DrillContext,
  timeline: DrillTimeline,
  load: DrillLoad,
  failure: unknown,
) {
  const errors = failure === undefined || failure instanceof Unhealthy ? [] : [messageOf(failure)];
  // If the writes cannot be read back, none of them counts as lost.
  let found: ReadonlyMap<string, string | null> = new Map(load.acks.map(({ key, value }) => [key, value]));
  let line = `${load.acks.length} writes acknowledged, but not read back to check for losses`;
  try {
    found = await readBack(settings, [...found.keys()]);
    const figures = measure(timeline, load, found, drill.writers);
    measured(figures);
    line = describe(figures);
  } catch (error) {
    errors.push(`the writes could not be read back from a master: ${messageOf(error)}`);
  }
  const problems = evaluateDrill(timeline, load, found, drill);
  if (failure instanceof Unhealthy) problems.unshift(failure);
  if (problems.length > 0) {
    throw new Unhealthy(
      [...problems.map((problem) => problem.found), ...errors, line].join('; '),
      `no ${drill.mode === 'switchover' ? '' : 'confirmed '}write lost, and recovery within the limit`,
      [...new Set(problems.map((problem) => problem.fix))].join('; '),
    );
  }
  if (errors.length > 0) throw new Unknown([...errors, line].join('; '));
  return line;
}

// The conditions that a drill waits for.

const FINAL_POLL_MS = 1000;

/**
 * A condition on the state of the servers and Sentinels. Returns a description of each requirement that is not met yet,
 * or an empty list if all are met.
 */
export type Condition = (survey: Survey) => string[];
type AsyncCondition = (survey: Survey) => Promise<string[]>;

/**
 * The condition that the topology can survive a failover: all members are up and agree, and every replica can be
 * promoted.
 */
function health(settings: ProgramSettings): Condition {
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
function moved(from: string): Condition {
  return (survey) => {
    const others = survey.sentinels.filter(({ view }) => view !== undefined && view.named !== from);
    return others.length > survey.sentinels.length / 2 ? [] : [`a new master: the Sentinels still report ${from}`];
  };
}

/**
 * Describes what is missing if the pod of `server` is being deleted, or its agent has not returned. A deleted master
 * first becomes a replica, so the topology looks healthy for a moment before that pod stops.
 */
async function unfinishedDeletion({ agentPort }: ProgramSettings, server: string): Promise<string[]> {
  if (agentPort === undefined) return [];
  const agent = { host: parseAddress(server)?.host ?? server, port: agentPort };
  const status = await statusOf(agent);
  if (!status) return [`a reply from the agent at ${formatAddress(agent)}`];
  return status.isStopping ? [`the replacement of the pod of ${server}`] : [];
}

function statusOf(agent: Address): Promise<AgentStatus | undefined> {
  const reply = fetchText({ ...agent, path: '/status', timeout: OPERATION_TIMEOUT_MS });
  return reply.then(parseAgentStatus, () => undefined);
}

/**
 * Polls the servers and Sentinels until a condition is met, and returns their state. After the timeout, returns a
 * description of what is still missing instead.
 */
async function waitFor(
  settings: ProgramSettings,
  milliseconds: number,
  condition: Condition | AsyncCondition,
  stop: AbortSignal,
): Promise<Survey | string> {
  // Allow time for one survey even if the timeout has already expired, so that the message is specific.
  const deadline = Date.now() + Math.max(milliseconds, FINAL_POLL_MS);
  let lacking = ['the first replies'];
  for (;;) {
    const poll = takeSurvey(settings).then(async (survey) => ({ survey, lacking: await condition(survey) }));
    const seen = await within(deadline - Date.now(), poll, stop);
    if (seen?.lacking.length === 0) return seen.survey;
    lacking = seen?.lacking ?? lacking;
    if (Date.now() >= deadline) return listed(lacking);
    await pause(DRILL_POLL_MS, deadline, stop);
  }
}

/**
 * Waits until each of the drill's clients has had a write acknowledged.
 * @throws Unknown after a timeout
 */
async function waitForWrites(load: DrillLoad, stop: AbortSignal): Promise<void> {
  const deadline = Date.now() + DRILL_STEPS_MS.flowing;
  while (!load.flowing) {
    if (Date.now() > deadline) {
      const seconds = DRILL_STEPS_MS.flowing / 1000;
      throw new Unknown(`some writers had no write acknowledged within ${seconds} s: ${load.lastError}`);
    }
    await sleep(20, undefined, { signal: stop });
  }
}

// The drill's switchover. The master's agent performs it, exactly as it does for `cdkrs switchover`.

export interface DrillSwitchover {
  /** The time of the request, by `performance.now()`. */
  readonly orderedAt: number;
  readonly pausedMs: number;
}

/**
 * Asks the master's agent for a switchover, and waits for the result. The agent refuses if the master has changed since
 * `survey`.
 * @throws Unknown if a server, a Sentinel or the agent does not reply, or the agent rejects the signature
 * @throws Unhealthy if the agent refuses or aborts the switchover
 */
async function switchOver(settings: ProgramSettings, survey: Survey, stop: AbortSignal): Promise<DrillSwitchover> {
  // A member may have failed since the survey, and a drill needs full redundancy.
  const { sentinels, servers } = await takeSurvey(settings);
  const lacking = [...sentinels, ...servers].flatMap(({ address, failure }) =>
    failure ? `${address}: ${failure}` : [],
  );
  if (lacking.length > 0) {
    throw new Unknown(`the switchover was refused, and the master was not moved: ${listed(lacking)}`);
  }
  stop.throwIfAborted();
  const [master = ''] = mastersOf(survey);
  const agent = { host: parseAddress(master)?.host ?? master, port: AGENT_PORT };
  const epoch = Math.max(...survey.sentinels.map(({ view }) => view?.configEpoch ?? 0));
  const id = randomUUID();
  const orderedAt = performance.now();
  await submit(settings, agent, { id, epoch }).catch((error) => {
    throw new Unknown(`the switchover request to the agent at ${formatAddress(agent)} failed: ${messageOf(error)}`);
  });
  const result = await awaitResult(agent, id, stop);
  if (result.outcome === 'switched') return { orderedAt, pausedMs: result.writesPausedMs };
  throw new Unhealthy(
    `the master's agent ${result.outcome} the switchover: ${result.reason}`,
    'a replica that has all writes to be promoted',
    "run cdk8s-redis-sentinel status, and read the log of the master's agent",
  );
}

async function submit({ topology, password = '', tls }: ProgramSettings, agent: Address, asked: SwitchoverRequest) {
  const body = JSON.stringify(asked);
  const passwordHash = createHash('sha256').update(password).digest('hex');
  const headers = { [SIGNATURE_HEADER]: signSwitchover(topology, body, passwordHash) };
  const options = { method: 'POST', path: SWITCHOVER_PATH, headers, timeout: OPERATION_TIMEOUT_MS };
  const response = await sendRequest(agentRequest({ ...agent, tls }, options), body);
  const reply = await text(response);
  if (response.statusCode !== 202) throw new Error(reply.trim());
}

async function awaitResult(agent: Address, id: string, stop: AbortSignal): Promise<SwitchoverResult> {
  const deadline = performance.now() + SWITCHOVER_RESULT_TIMEOUT_MS;
  while (performance.now() < deadline) {
    await sleep(SWITCHOVER_POLL_MS, undefined, { signal: stop });
    const result = (await statusOf(agent))?.switchovers?.find((each) => each.id === id);
    if (result) return result;
  }
  throw new Unknown(
    `the agent at ${formatAddress(agent)} reported no result within ${SWITCHOVER_RESULT_TIMEOUT_MS / 1000} s. It may have been restarted`,
  );
}
