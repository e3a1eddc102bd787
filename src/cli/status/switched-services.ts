import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { isReverted, type Service, SWITCHED_LABEL } from '../shared/switched-service.js';
import type { Finding } from './evaluation.js';

/**
 * Returns the names of the Services that `cutover --switch-service` pointed at the topology, but whose selectors have
 * since changed.
 */
export async function observeSwitchedServices(
  topology: string,
  kubectl: Kubectl,
  options: RunOptions,
): Promise<string[]> {
  const listing = kubectl.list<Service>('services', { [SWITCHED_LABEL]: topology }, options);
  // Ignore errors, so that `status` also works without permission to list Services.
  const services = await listing.catch(() => []);
  return services.filter(isReverted).map(({ metadata }) => metadata.name);
}

export function switchedServiceFindings(topology: string, reverted: readonly string[] = []): Finding[] {
  return reverted.map((name) => ({
    kind: 'error',
    message: `the Service ${name} no longer routes to the topology: its selector has changed since the cutover`,
    fix: `Stop the tool that applies the Service's old manifest, and run cdkrs cutover ${topology} --switch-service ${name}`,
  }));
}
