import assert from 'node:assert/strict';
import { check, lostBy, type Report } from '../../../support/load/checker.js';
import type { HistoryEntry } from '../../../support/load/history.js';
import type { FaultWindow } from '../../../support/load/outages.js';
import type { Deployment } from './deployment.js';
import { hasTime, nodeFault } from './environment.js';
import { median, record } from './figures.js';
import { Load, type LoadProps, WRITERS } from './load.js';
import { NodeAgents } from './node-agents.js';
import type { Pod } from './objects.js';
import { Pending, sleep, until } from './wait.js';

/** A fault that is injected into the master under load. */
export interface MasterFault {
  readonly name: string;
  inject(master: Pod, deployment: Deployment): Promise<void>;
  /**
   * Undoes the fault, so that the topology can recover.
   * @default - no repair is needed
   */
  repair?(master: Pod, deployment: Deployment): Promise<void>;
}

const agents = new NodeAgents();

export const SIGKILL: MasterFault = {
  name: 'SIGKILL',
  inject: (master, { manifest }) => agents.signal(master, 'redis', `${manifest.setting('ENGINE')}-server`, 'KILL'),
};

/** The kubelet waits 10 s before a container's second restart, but reports times only in whole seconds. */
const MIN_BACK_OFF_MS = 8000;

/** Kills the agent twice, so that the kubelet delays its second restart. */
export const AGENT_GONE: MasterFault = {
  name: 'agent killed twice',
  inject: async (master, { kubectl }) => {
    const state = async () => {
      const { status } = await kubectl.get<Pod>('pod', master.metadata.name);
      return status.initContainerStatuses?.find(({ name }) => name === 'agent');
    };
    const back = (since: number) =>
      until('the agent is back', 60, async () => {
        const agent = await state();
        return agent && agent.restartCount > since && agent.started ? true : new Pending(JSON.stringify(agent));
      });
    const before = (await state())?.restartCount ?? 0;
    await agents.signal(master, 'agent', 'node', 'KILL');
    await back(before);
    await agents.signal(await kubectl.get<Pod>('pod', master.metadata.name), 'agent', 'node', 'KILL');
    await back(before + 1);
    // Check the timestamps, because the kubelet does not always report the waiting state.
    const agent = await state();
    const ended = Date.parse(agent?.lastState?.terminated?.finishedAt ?? '');
    const waited = Date.parse(agent?.state?.running?.startedAt ?? '') - ended;
    if (!(waited >= MIN_BACK_OFF_MS)) throw new Error(`the kubelet did not wait: ${JSON.stringify(agent)}`);
  },
};

export const POD_DELETED: MasterFault = {
  name: 'pod deleted',
  inject: async (master, { kubectl }) => {
    await kubectl.run(['delete', 'pod', master.metadata.name], { timeout: 90_000 });
  },
};

/** Waits until another server is master, and all reachable Sentinels agree. */
export async function replaced(old: Pod, deployment: Deployment, seconds = 60): Promise<void> {
  const name = old.metadata.name;
  await until(`another master than ${name}`, seconds, async () => {
    const { servers, sentinels } = await deployment.client.observe();
    const master = servers.find((server) => server.role === 'master' && server.host !== name);
    const named = new Set(sentinels.filter((sentinel) => !sentinel.error).map((sentinel) => sentinel.master));
    return master && named.size === 1 ? true : new Pending(JSON.stringify({ servers, named: [...named] }));
  });
}

/** Cuts the power of the master's node until another server is master. */
export const NODE_CRASH: MasterFault = {
  name: 'node crash',
  inject: async (master, deployment) => {
    await nodeFault('crash', nodeOf(master));
    await replaced(master, deployment);
  },
  repair: (master) => nodeFault('start', nodeOf(master)),
};

/** A full outage without a graceful shutdown. */
export const ALL_PODS_DELETED: MasterFault = {
  name: 'all pods deleted at once',
  inject: async (_, deployment) => crash(deployment, agents, await deployment.pods()),
};

/**
 * Simulates a power loss of pods, which are then recreated. Even a forced deletion gives a pod two seconds, enough for
 * a switchover, so the agent is stopped and the server killed first.
 */
export async function crash({ kubectl, manifest }: Deployment, by: NodeAgents, pods: readonly Pod[]): Promise<void> {
  const all = (container: string, program: string, signal: 'STOP' | 'KILL') =>
    Promise.all(pods.map((pod) => by.signal(pod, container, program, signal)));
  await all('agent', 'node', 'STOP');
  await all('redis', `${manifest.setting('ENGINE')}-server`, 'KILL');
  const names = pods.map(({ metadata }) => metadata.name);
  await kubectl.run(['delete', 'pod', ...names, '--force', '--grace-period=0'], { timeout: 120_000 });
}

export function nodeOf(pod: Pod): string {
  if (!pod.spec.nodeName) throw new Error(`pod ${pod.metadata.name} is on no node`);
  return pod.spec.nodeName;
}

/** How often a fault with an outage limit is repeated. The documented measurements use three. */
export const TIMES = hasTime ? 3 : 1;

export interface SeriesProps {
  /**
   * How often the fault is injected.
   * @default 1
   */
  readonly times?: number;
  /** The limit of the median outage, in milliseconds. */
  readonly limit?: number;
  /**
   * How long the topology may take to become healthy after each fault, in seconds.
   * @default 120
   */
  readonly patience?: number;
  /** Options for the load. */
  readonly load?: LoadProps;
}

/**
 * The number of acknowledged but unconfirmed writes that one SIGKILL can lose in `async` and `cache`.
 *
 * Redis executes all pending commands, and sends all replies but one before it sends the writes to its replicas. For
 * four SETs, strace showed three replies, the replication stream, and then the fourth reply. A kill between these
 * system calls loses up to all but one of the in-flight writes. Clients that cannot accept this must use `durable`.
 */
export const LOST_IN_FLIGHT = WRITERS - 1;

export interface Series {
  readonly report: Report;
  /** The number of lost writes for each repetition. */
  readonly lostEach: readonly number[];
  /** The initial master, and the master after each repetition. */
  readonly masters: readonly string[];
  readonly history: readonly HistoryEntry[];
}

/**
 * Injects a fault under load, waits for recovery, and runs the verification. Then checks for lost writes and records
 * the results.
 */
export async function underLoad(deployment: Deployment, fault: MasterFault, props: SeriesProps = {}): Promise<Series> {
  const { times = 1, patience: timeoutMs = 120 } = props;
  let { master } = await deployment.healthy(60);
  const masters = [master];
  const wait = deployment.manifest.isDurable ? 0 : 1;
  const load = await Load.start(deployment.client, fault.name.replaceAll(' ', '-'), { wait, ...props.load });
  const windows: FaultWindow[] = [];
  try {
    for (let i = 1; i <= times; i++) {
      const pod = await deployment.pod(master);
      const from = Date.now();
      await fault.inject(pod, deployment);
      await fault.repair?.(pod, deployment);
      ({ master } = await deployment.healthy(timeoutMs));
      windows.push(load.clock.there(`${fault.name} ${i}`, from, Date.now()));
      masters.push(master);
      await deployment.verify();
      await sleep(500);
    }
  } catch (error) {
    // Try to save the history, but report the original error.
    await load.stop().catch(() => undefined);
    throw error;
  }
  const history = await load.stop();
  const report = check(history, windows);
  const lostEach = windows.map((_, index) => lostBy(report.lost, windows, index).length);
  await recordSeries(deployment, fault, report, lostEach, props.limit);
  return { report, lostEach, masters, history };
}

/** Records the results of a series of faults. Then checks that writes were acknowledged, and the limit. */
export async function recordSeries(
  deployment: Deployment,
  fault: Pick<MasterFault, 'name'>,
  report: Report,
  lostEach: readonly number[],
  limit?: number,
): Promise<void> {
  const { manifest } = deployment;
  record({
    kind: 'fault',
    topology: `${manifest.name} (${manifest.setting('ENGINE')} ${await deployment.engineVersion()})`,
    fault: fault.name,
    outages: report.outages.map((outage) => Math.round(outage.ms)),
    limit,
    acknowledged: report.acknowledged,
    confirmed: report.confirmed,
    unknown: report.unknown,
    lost: report.lost.length,
    lostEach,
    lostConfirmed: report.lostConfirmed.length,
  });
  assert.notEqual(report.acknowledged, 0, 'no write was acknowledged');
  const outage = median(report.outages.map(({ ms }) => ms));
  if (limit) assert.ok(outage <= limit, `${fault.name}: writes stopped for ${outage} ms, but the limit is ${limit} ms`);
}
