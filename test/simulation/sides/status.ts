import type { Finding } from '../../../src/cli/status/evaluation.js';
import type { ObservedPod } from '../../../src/cli/status/observation.js';
import {
  incarnationOf,
  isReceiving,
  receivingFindings,
  siteFindings,
  transferFindings,
} from '../../../src/cli/status/transfer.js';
import type { Topology } from './topology.js';
import type { World } from './world.js';

const NO_REPLY = 'no reply';

/**
 * Returns the findings of `cdkrs status`. Those about migrations, sites and read-only topologies are the real ones. The
 * findings about pods and the master are reduced to one line each.
 */
export function statusOf(world: World, topology: Topology): Finding[] {
  const { name, pods, setting } = topology;
  const observed = pods.flatMap((pod) =>
    pod
      ? { agent: { incarnation: pod.driver.status, known: { plan: { hasServer: true, ordinal: pod.ordinal } } } }
      : [],
  );
  const incarnation = incarnationOf(observed as unknown as ObservedPod[]);
  const mover = topology === world.east && world.external ? { phase: 'waiting' as const, text: NO_REPLY } : undefined;
  const transfer = mover && { ...mover, ...world.mover?.status, pod: 'mover', isMover: true };
  const bridge = setting === 'standbyOf' ? (world.bridges.get(topology)?.status ?? { error: NO_REPLY }) : undefined;
  const errors = [
    ...pods.flatMap((pod) => (pod?.isRunning ? [] : (pod?.hold ?? 'A pod is not ready.'))),
    ...(isReceiving(incarnation) || topology.master ? [] : ['There is no master.']),
  ];
  return [
    ...errors.map((message): Finding => ({ kind: 'error', message, fix: '' })),
    ...(isReceiving(incarnation) ? receivingFindings(incarnation, [], { transfer, bridge }) : []),
    ...transferFindings(transfer, incarnation, bridge !== undefined),
    ...siteFindings(name, bridge, incarnation?.writer),
  ];
}

export function isHealthy(findings: readonly Finding[]): boolean {
  return findings.every(({ kind }) => kind === 'warning');
}
