import { optionsOf } from '../schema/mappings.js';
import type { BindOptions } from './bindable.js';
import { type ClientFacts, clientEnvironment, userOf } from './client-facts.js';
import { portsOf } from './sidecar.js';

/**
 * What an application is told that has a proxy in its pod: one address, without TLS. Of the Secrets it needs the servers' password
 * alone.
 */
export function sidecarEnvironment(facts: ClientFacts, options: BindOptions = {}) {
  const { prefix = 'REDIS', user } = options;
  const { port, readPort } = portsOf(optionsOf(options.sidecar) ?? {});
  const { secrets, variables } = clientEnvironment(
    { ...facts, tls: undefined, sentinelPassword: undefined },
    prefix,
    user,
  );
  const ofSentinels = [`${prefix}_SENTINELS`, `${prefix}_MASTER_NAME`];
  return {
    secrets,
    variables: {
      [`${prefix}_HOST`]: '127.0.0.1',
      [`${prefix}_PORT`]: String(port),
      [`${prefix}_READ_PORT`]: String(readPort),
      ...Object.fromEntries(Object.entries(variables).filter(([name]) => !ofSentinels.includes(name))),
    },
  };
}

/** The same as a URL, with the password where the environment has it: a variable that refers to another. */
export function sidecarUrl(facts: ClientFacts, options: BindOptions): [string, { value: string }] {
  const { prefix = 'REDIS', passwordInEnvironment } = options;
  const user = userOf(facts, options.user);
  const isKnown = passwordInEnvironment && (user?.password ?? facts.password) !== undefined;
  const login = isKnown ? `${user?.name ?? ''}:$(${prefix}_PASSWORD)@` : '';
  return [`${prefix}_URL`, { value: `redis://${login}127.0.0.1:${portsOf(optionsOf(options.sidecar) ?? {}).port}` }];
}
