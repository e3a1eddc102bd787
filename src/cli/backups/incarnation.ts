import type { IncarnationStatus } from '../../contract/receiving.js';
import type { ObservedPod } from '../status/observe.js';

/**
 * Returns each server's incarnation status, as reported by its agent. An incarnation is one lifetime of a topology's
 * data, and has its own folder of backups. Servers whose agent did not reply are left out.
 */
export function incarnationsOf(pods: readonly ObservedPod[]): IncarnationStatus[] {
  return pods.flatMap(({ component, agent }) => (component === 'server' && agent?.incarnation) || []);
}

/**
 * Returns the ID under which the running topology stores its backups (its incarnation ID). Undefined if no agent
 * reports an ID, or if the agents disagree.
 */
export function runningId(pods: readonly ObservedPod[]): string | undefined {
  const [id, ...others] = new Set(incarnationsOf(pods).flatMap((status) => status.id ?? []));
  return others.length === 0 ? id : undefined;
}
