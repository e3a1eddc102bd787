import { setTimeout as sleep } from 'node:timers/promises';
import { POLL_INTERVAL_MS } from '../../contract/verification-limits.js';
import { formatAddress } from '../../redis/endpoint.js';
import { connected } from './connection.js';
import { checkEach, listed, messageOf } from './finding.js';
import type { ClientService, ProgramSettings } from './job-settings.js';

/**
 * Checks that each Service that applications use routes to the right kind of server. Retries until `deadline`, because
 * new proxies and endpoints need time. If a Service is still unreachable then, the verdict is unhealthy instead of
 * unknown, because the servers behind it are known to be ready.
 */
export async function clientServices(settings: ProgramSettings, deadline: number, stop: AbortSignal): Promise<string> {
  const check = async (service: ClientService) => {
    for (;;) {
      const problem = await problemOf(service, settings).catch(messageOf);
      if (problem === undefined || Date.now() >= deadline) return problem;
      await sleep(POLL_INTERVAL_MS, undefined, { signal: stop });
    }
  };
  await checkEach(settings.services, check, {
    expected: 'a reply through every Service',
    fix: `run cdk8s-redis-sentinel status ${settings.topology} to find the broken Service, proxy or NetworkPolicy`,
  });
  return `replies through ${listed(settings.services.map(({ address }) => formatAddress(address)))}`;
}

function problemOf({ address, target }: ClientService, settings: ProgramSettings): Promise<string | undefined> {
  const { user, tls } = settings;
  const { password } = settings;
  // A certificate that the user supplies need not include the full names of these Services. The `certificates` check
  // verifies the names of the servers and Sentinels.
  const login = { user, password, tls: tls && { ...tls, checkServerIdentity: () => undefined } };
  return connected(address, login, async (connection) => {
    const [role] = (await connection.ask('ROLE')) as readonly unknown[];
    const isRight = target === 'read' ? role === 'slave' || role === 'master' : role === target;
    return isRight ? undefined : `${connection.address} routes to a ${role}`;
  });
}
