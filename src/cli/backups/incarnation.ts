import type { IncarnationStatus } from '../../contract/receiving.js';
import type { ObservedPod } from '../status/observation.js';

/**
 * Returns the ID and state of each server's data set, as reported by its agent. Each data set has its own folder of
 * backups. Servers whose agent did not reply are left out.
 */
export function incarnationsOf(pods: readonly ObservedPod[]): IncarnationStatus[] {
  return pods.flatMap(({ component, agent }) => (component === 'server' && agent?.incarnation) || []);
}

/**
 * Returns the ID of the running topology's data set, under which its backups are stored. Undefined if no agent
 * reports an ID, or if the agents disagree.
 */
export function runningId(pods: readonly ObservedPod[]): string | undefined {
  const [id, ...others] = new Set(incarnationsOf(pods).flatMap((status) => status.id ?? []));
  return others.length === 0 ? id : undefined;
}
