import { markdownTable } from '../../test/e2e/cluster/support/figures.js';
import type { Cost } from './usage.js';

/** The maximum CPU usage of an idle pod in the durable profile, over all containers, in millicores. */
const POD_LIMIT = 25;
/** The maximum CPU usage of an idle agent, in millicores. */
const AGENT_LIMIT = 8;
/** The maximum working set of an idle agent, in MiB. */
const AGENT_MEMORY_LIMIT = 64;

const MIB = 2 ** 20;

/** Formats a Markdown table with a row for each container and a total for each pod. */
export function tableOf(all: readonly Cost[], roles: ReadonlyMap<string, string>): string {
  const rows = podsOf(all).flatMap(([pod, own]) => [
    ...own.map((cost) => row(pod, cost.container, [cost])),
    row(`${pod} (${roles.get(pod) ?? 'role unknown'})`, 'all', own),
  ]);
  return markdownTable(['pod', 'container', 'CPU, m', 'working set, MiB'], rows).join('\n');
}

/** Returns a message for each exceeded limit. `slack` multiplies the CPU limits, but not the memory limit. */
export function limitViolations(all: readonly Cost[], slack = 1): string[] {
  const found: string[] = [];
  for (const [pod, own] of podsOf(all)) {
    const cpu = sum(own);
    if (cpu > POD_LIMIT * slack) found.push(`${pod}: ${cpu.toFixed(1)} m, at most ${POD_LIMIT} m`);
    const agent = own.find(({ container }) => container === 'agent');
    if (!agent) {
      found.push(`${pod}: has no agent`);
      continue;
    }
    if (agent.millicores > AGENT_LIMIT * slack) {
      found.push(`${pod}, agent: ${agent.millicores.toFixed(1)} m, at most ${AGENT_LIMIT} m`);
    }
    const mebibytes = agent.workingSetBytes / MIB;
    if (mebibytes > AGENT_MEMORY_LIMIT) {
      found.push(`${pod}, agent: ${mebibytes.toFixed(1)} MiB, at most ${AGENT_MEMORY_LIMIT} MiB`);
    }
  }
  return found;
}

const sum = (own: readonly Cost[]): number => own.reduce((total, { millicores }) => total + millicores, 0);

function podsOf(all: readonly Cost[]): [string, Cost[]][] {
  const pods = [...new Set(all.map(({ pod }) => pod))].sort();
  return pods.map((pod) => [pod, all.filter((cost) => cost.pod === pod)]);
}

function row(pod: string, container: string, own: readonly Cost[]): string[] {
  const mebibytes = own.reduce((total, { workingSetBytes }) => total + workingSetBytes, 0) / MIB;
  return [pod, container, sum(own).toFixed(1), mebibytes.toFixed(1)];
}

/** One measurement of an agent during a soak test. */
export interface Sample {
  /** Minutes since the start of the soak test. */
  readonly minute: number;
  readonly pod: string;
  readonly workingSetBytes: number;
  readonly sockets: number;
}

/** The number of initial minutes in which growth is ignored. */
const WARM_UP_MINUTES = 10;
/** Memory growth up to this many MiB is treated as noise. */
const MEMORY_NOISE = 4;
/** Growth by up to this many sockets is treated as noise. */
const SOCKET_NOISE = 4;

/**
 * Returns a message for each agent whose memory or socket count grew after the warm-up. It compares the minimum of the
 * first third of the samples with that of the last third. A leak raises the minimum, but a spike during a failover does
 * not.
 */
export function growth(samples: readonly Sample[]): string[] {
  const found: string[] = [];
  for (const pod of new Set(samples.map((sample) => sample.pod))) {
    const warm = samples.filter((sample) => sample.pod === pod && sample.minute >= WARM_UP_MINUTES);
    const third = Math.floor(warm.length / 3);
    if (third < 3) {
      found.push(`${pod}: ${warm.length} samples after the first ${WARM_UP_MINUTES} minutes say nothing about growth`);
      continue;
    }
    const [first, last] = [warm.slice(0, third), warm.slice(-third)];
    const memory = (of: readonly Sample[]) => Math.min(...of.map((sample) => sample.workingSetBytes)) / MIB;
    const sockets = (of: readonly Sample[]) => Math.min(...of.map((sample) => sample.sockets));
    if (memory(last) > memory(first) + MEMORY_NOISE) {
      found.push(`${pod}: memory grew from ${memory(first).toFixed(1)} to ${memory(last).toFixed(1)} MiB`);
    }
    if (sockets(last) > sockets(first) + SOCKET_NOISE) {
      found.push(`${pod}: sockets grew from ${sockets(first)} to ${sockets(last)}`);
    }
  }
  return found;
}
