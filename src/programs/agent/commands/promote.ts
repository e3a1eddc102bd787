// The steps of `cdkrs recover` that choose a master. Each throws if nothing was done.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ElectionResult } from '../../../contract/recovery.js';
import { saveDump } from '../../replication/receiving-topology.js';
import { remove, replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { whyNotForce } from '../election/decide/forced-promotion.js';
import { overridePath, storeOverride } from '../election/override-request.js';
import { countReplyingSentinels } from '../health/connections.js';
import { isRelated } from '../protocol/rules.js';
import type { AgentReport } from '../state/observed-state.js';
import type { SalvagePlan } from '../storage/salvage-plan.js';
import { removeStagedFiles, stageFiles } from '../storage/staged-files.js';
import { localEndpoint } from './cli-login.js';
import {
  AGENT_POLL_MS,
  describeVolume,
  type LocalAgent,
  observeAgent,
  type ReadOptions,
  readableParts,
} from './describe-volume.js';

/** How long a step waits for the running agent to act. */
const STEP_TIMEOUT_MS = 30_000;
const PENDING = 'another recovery is running on this server.';

function refusal(reason: string): Error {
  return new Error(`Nothing was done, because ${reason}`);
}

/**
 * Chooses this server as the next master, and salvages its files if they are damaged. In a read-only topology, the choice
 * applies to the election that follows its promotion.
 * @param seen the state of the volume that the user has seen
 * @returns the epoch to pass to `awaitMaster`
 */
export async function choose(settings: AgentSettings, seen: string, options: ReadOptions): Promise<number> {
  const agent = await observeAgent(settings);
  const { own, known, isWritable, isCandidate } = agent;
  const { state, data } = await describeVolume(settings, agent, options);
  if (state !== seen) throw refusal('the data or the set of running pods has changed. Run the command again.');
  if (isWritable && !isCandidate && (hasMaster(agent) || known.server.state !== 'waiting'))
    throw refusal("this server is not waiting for a master. Run 'cdkrs status'.");
  const problem = !data && own && whyNotForce(own, reportsOf(agent).slice(1), true);
  if (problem) throw new Error(`Nothing was done. ${problem}`);
  const copy = data?.damage === 'inside' ? await readableParts(settings, options) : undefined;
  return requestOverride(settings, agent, copy, !data);
}

/** Like `choose`, but the server loads a kept copy, and replaces any current master. */
export async function restoreCopy(settings: AgentSettings, options: ReadOptions): Promise<number> {
  if (!settings.persistent) throw refusal('a topology without persistence cannot keep its current data.');
  const agent = await observeAgent(settings);
  const copy = await readableParts(settings, options);
  // Only files are kept, and the last snapshot may be old.
  if (settings.snapshots && agent.info?.keys && !(await saveDump(localEndpoint(settings, 'redis', 'agent'))))
    throw refusal('the server could not save its current data. Free space on its volume.');
  return requestOverride(settings, agent, copy, false);
}

async function requestOverride(
  settings: AgentSettings,
  agent: LocalAgent,
  copy: SalvagePlan | undefined,
  acceptsEmpty: boolean,
): Promise<number> {
  const { runDir, dataDir } = settings;
  const isOpen = () => existsSync(overridePath(runDir));
  if (isOpen()) throw refusal(PENDING);
  if (agent.own?.server === 'recovering') await admit(settings);
  else await checkMajority(settings, agent);
  const epoch = Math.max(0, ...reportsOf(agent).map(({ term }) => term.epoch));
  await (copy ? stageCopy(settings, copy, epoch) : removeStagedFiles(dataDir));
  const situation = {
    epoch,
    agents: agent.peers.map(({ ordinal }) => ordinal),
    replicationId: agent.info?.replicationId,
  };
  if (!storeOverride(runDir, { ...situation, unixMs: Date.now(), acceptsEmpty, loadsCopy: copy !== undefined }))
    throw refusal(PENDING);
  if (agent.isWritable) return epoch;
  // The other agents must learn of the choice before the topology becomes writable.
  await waitFor(settings, ({ own }) => own?.hasOverride || !isOpen());
  if (!isOpen()) throw refusal('the data or the set of running pods has changed. Run the command again.');
  return epoch;
}

/** Writing a large copy takes minutes, so the situation is checked again before the copy replaces any staged files. */
function stageCopy(settings: AgentSettings, copy: SalvagePlan, epoch: number): Promise<void> {
  return stageFiles(settings.dataDir, async (draft) => {
    await copy.write(draft);
    if (masterAfter(await observeAgent(settings), epoch) !== undefined)
      throw refusal('a master was elected in the meantime. Run the command again.');
    if (existsSync(overridePath(settings.runDir))) throw refusal(PENDING);
  });
}

/** Returns the ordinal of a master that was elected after `epoch`, or undefined if there is none. */
function masterAfter(agent: LocalAgent, epoch: number): number | undefined {
  const terms = reportsOf(agent).map(({ term }) => term);
  return terms.find((term) => term.isWritable && term.epoch > epoch && term.master !== undefined)?.master;
}

function hasMaster(agent: LocalAgent): boolean {
  return reportsOf(agent).some(({ isLeading, term }) => isLeading && term.isWritable);
}

/** Returns this agent's report, followed by those of the same topology. */
function reportsOf({ own, peers }: LocalAgent): AgentReport[] {
  return own ? [own, ...peers.filter((peer) => isRelated(peer, own.term.lineage))] : [];
}

/** Throws if no election can succeed now. The request would otherwise take effect later. */
async function checkMajority(
  settings: AgentSettings,
  { known: { plan }, peers, isWritable }: LocalAgent,
): Promise<void> {
  // The running agent's view may be old, because it polls the other Sentinels only while it has no master.
  const [count, all, name] = isWritable
    ? [await countReplyingSentinels(settings), plan.sentinels.length, 'Sentinels']
    : [peers.length + 1, plan.servers.length, 'agents'];
  if (count > all / 2) return;
  throw refusal(
    `only ${count} of ${all} ${name} reply, and a promotion needs a majority. Start the other pods, if necessary with empty volumes.`,
  );
}

/** Withdraws the choice of this server, unless the topology has become writable and so is acting on that choice. */
export async function withdraw(settings: AgentSettings): Promise<void> {
  if ((await observeAgent(settings)).incarnation?.phase === 'receiving') remove(overridePath(settings.runDir));
}

/**
 * Waits for the first master after `epoch`.
 * @param isChosen whether this server was chosen. The wait then lasts as long as that request.
 */
export async function awaitMaster(settings: AgentSettings, epoch: number, isChosen: boolean): Promise<ElectionResult> {
  const deadline = performance.now() + (isChosen ? 0 : STEP_TIMEOUT_MS);
  for (let isOpen = true; isOpen; await sleep(AGENT_POLL_MS)) {
    isOpen = existsSync(overridePath(settings.runDir)) || performance.now() < deadline;
    const agent = await observeAgent(settings);
    const master = masterAfter(agent, epoch);
    if (master !== undefined) return { master, data: master === settings.ordinal ? agent.electedWith : undefined };
  }
  throw new Error("No master was elected, and no request is pending. See the agent's log, and run 'cdkrs recover'.");
}

/** Makes a read-only topology writable without its mover, bridge or restore Job. */
export async function endImport(settings: AgentSettings, acceptsIncomplete: boolean): Promise<void> {
  const agent = await observeAgent(settings);
  const { phase, attached, load } = agent.incarnation ?? {};
  // The recorded head does not count, because its pod may have returned with another volume.
  const hasOtherHead = reportsOf(agent).some((one) => one !== agent.own && (one.isLeading || one.isPreparing));
  if (phase !== 'receiving' || hasOtherHead)
    throw refusal('the topology is changing its head or its phase. Run the command again.');
  if (attached) {
    throw refusal(
      "a mover, a bridge or a restore Job is still attached. Use 'cdkrs cutover' or 'cdkrs promote', or stop that pod and wait 30 s.",
    );
  }
  if (load && load.state !== 'complete' && !acceptsIncomplete) {
    const problem = load.problem === undefined ? '' : ` (${load.problem})`;
    throw refusal(`the copy of ${load.source} is incomplete${problem}. Add --incomplete to use the partial data.`);
  }
  await checkMajority(settings, agent);
  await endWait(settings, ({ incarnation }) => incarnation?.phase !== 'receiving');
}

/** Lets a server with a new volume join the topology without a report from every other agent. */
export async function admit(settings: AgentSettings): Promise<void> {
  const hasRecord = ({ own }: LocalAgent) => own?.server !== 'recovering';
  if (hasRecord(await observeAgent(settings))) throw refusal("this pod is not waiting for the other agents' reports.");
  await endWait(settings, hasRecord);
}

async function endWait(settings: AgentSettings, isDone: (agent: LocalAgent) => boolean): Promise<void> {
  const path = join(settings.runDir, 'promote');
  replaceFile(path, '');
  await waitFor(settings, isDone).finally(() => remove(path));
}

async function waitFor(settings: AgentSettings, isDone: (agent: LocalAgent) => boolean): Promise<void> {
  const deadline = performance.now() + STEP_TIMEOUT_MS;
  while (!isDone(await observeAgent(settings))) {
    if (performance.now() > deadline) throw refusal('the agent has not accepted the request. See its log.');
    await sleep(AGENT_POLL_MS);
  }
}
