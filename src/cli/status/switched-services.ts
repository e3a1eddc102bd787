import { isForbidden, type Kubectl, type RunOptions } from '../shared/kubectl.js';
import { isReverted, type Service, SWITCHED_LABEL } from '../shared/switched-service.js';
import type { Finding } from './evaluation.js';

/**
 * The names of the Services that `cutover --switch-service` pointed at the topology, but whose selectors have since
 * changed. If the Services could not be listed, this holds the error instead.
 */
export type RevertedServices = readonly string[] | { readonly error: string };

/** Finds the switched Services that no longer route to the topology. Finds none if the user may not list Services. */
export async function observeSwitchedServices(
  topology: string,
  kubectl: Kubectl,
  options: RunOptions,
): Promise<RevertedServices> {
  return kubectl.list<Service>('services', { [SWITCHED_LABEL]: topology }, options).then(
    (services) => services.filter(isReverted).map(({ metadata }) => metadata.name),
    ({ message }: Error) => (isForbidden(message) ? [] : { error: message }),
  );
}

export function switchedServiceFindings(topology: string, reverted: RevertedServices = []): Finding[] {
  if ('error' in reverted) {
    const message = `The Services could not be listed: ${reverted.error}`;
    return [{ kind: 'unknown', message, fix: 'Run this command again with a longer --timeout.' }];
  }
  return reverted.map((name) => ({
    kind: 'error',
    message: `the Service ${name} no longer routes to the topology: its selector has changed since the cutover`,
    fix: `Stop the tool that applies the Service's old manifest, and run cdkrs cutover ${topology} --switch-service ${name}`,
  }));
}
