import type { IncarnationStatus } from '../../contract/receiving.js';
import type { ObservedPod } from '../status/observe.js';

/** Returns what the agents of the servers report about their incarnation. Silent agents are left out. */
export function incarnationsOf(pods: readonly ObservedPod[]): IncarnationStatus[] {
  return pods.flatMap(({ component, agent }) => (component === 'server' && agent?.incarnation) || []);
}

/** Returns the ID of the running incarnation, or undefined unless the agents that have one agree. */
export function runningId(pods: readonly ObservedPod[]): string | undefined {
  const [id, ...others] = new Set(incarnationsOf(pods).flatMap((status) => status.id ?? []));
  return others.length === 0 ? id : undefined;
}
