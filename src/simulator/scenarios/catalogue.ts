import type { NamedFault } from './catalogue/fault.js';
import { NODES, PODS } from './catalogue/nodes.js';
import { SERVERS, SIDECARS } from './catalogue/processes.js';
import { DISKS, VOLUMES } from './catalogue/volumes.js';

/**
 * All predefined faults. A fault that is also tested on a real cluster has the same name in test/e2e/faults/catalogue.
 */
export const CATALOGUE: readonly NamedFault[] = [...SERVERS, ...PODS, ...NODES, ...VOLUMES, ...DISKS, ...SIDECARS];

function plain(name: string): string {
  return name.trim().toLowerCase().replaceAll('-', ' ');
}

/** Finds a fault by name or alias, ignoring case and treating hyphens as spaces. */
export function findFault(name: string): NamedFault | undefined {
  const wanted = plain(name);
  return CATALOGUE.find((fault) => [fault.name, ...(fault.also ?? [])].some((one) => plain(one) === wanted));
}

export const FAULT_NAMES: readonly string[] = CATALOGUE.flatMap(({ name, also = [] }) => [name, ...also]);
