import { optionsOf } from '../schema/mappings.js';
import type { BindOptions } from './bindable.js';
import { type ClientFacts, clientEnvironment, userOf } from './client-facts.js';
import { portsOf } from './sidecar.js';

/**
 * Returns the environment variables and Secrets of an application that connects through the sidecar. The application
 * needs no Sentinel or TLS settings, because the sidecar handles both.
 */
export function sidecarEnvironment(facts: ClientFacts, options: BindOptions = {}) {
  const { prefix = 'REDIS', user } = options;
  const { port, readPort } = portsOf(optionsOf(options.sidecar) ?? {});
  const { secrets, variables } = clientEnvironment(
    { ...facts, tls: undefined, master: undefined, read: undefined, sentinelPassword: undefined },
    prefix,
    user,
  );
  const sentinelVariables = [`${prefix}_SENTINELS`, `${prefix}_MASTER_NAME`];
  return {
    secrets,
    variables: {
      [`${prefix}_HOST`]: '127.0.0.1',
      [`${prefix}_PORT`]: String(port),
      [`${prefix}_READ_PORT`]: String(readPort),
      ...Object.fromEntries(Object.entries(variables).filter(([name]) => !sentinelVariables.includes(name))),
    },
  };
}

/**
 * Returns the variable with the sidecar's `redis://` URL. The URL includes the credentials only with
 * `passwordInEnvironment`.
 */
export function sidecarUrl(facts: ClientFacts, options: BindOptions): [string, { value: string }] {
  const { prefix = 'REDIS', passwordInEnvironment } = options;
  const user = userOf(facts, options.user);
  const hasPassword = passwordInEnvironment && (user?.password ?? facts.password) !== undefined;
  const login = hasPassword ? `${user?.name ?? ''}:$(${prefix}_PASSWORD)@` : '';
  return [`${prefix}_URL`, { value: `redis://${login}127.0.0.1:${portsOf(optionsOf(options.sidecar) ?? {}).port}` }];
}
