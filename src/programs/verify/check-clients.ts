// Checks of basic commands, sent through the Sentinels as an application would send them.

import { setTimeout as sleep } from 'node:timers/promises';
import { POLL_INTERVAL_MS } from '../../contract/verification-limits.js';
import { formatAddress } from '../../redis/endpoint.js';
import type { CheckContext } from './check.js';
import { connected } from './connection.js';
import { checkEach, listed, messageOf, Unhealthy } from './finding.js';
import type { ClientService, ProgramSettings } from './job-settings.js';

const PURPOSE = 'contract';
const VALUE = 'written by the verification';

export async function ping({ client }: CheckContext): Promise<string> {
  // The first command also finds the master and connects, so time it separately.
  const connecting = Date.now();
  await client.ask('PING');
  const connected = Date.now();
  const reply = await client.ask('PING');
  expectReply('PING', reply, 'PONG');
  return `PONG in ${Date.now() - connected} ms (found and connected in ${connected - connecting} ms)`;
}

export async function getMissing({ client, keys }: CheckContext): Promise<string> {
  expectReply('GET of a key that was never set', await client.ask('GET', keys.name('missing')), null);
  return 'a missing key returns null';
}

/** Checks that a written value can be read back and has no expiry. */
export async function setThenGet({ client, keys }: CheckContext): Promise<string> {
  const key = keys.toWrite(PURPOSE);
  expectReply('SET', await client.ask('SET', key, VALUE), 'OK');
  expectReply('GET of the key just set', await client.ask('GET', key), VALUE);
  expectReply('TTL of a key set without expiry', await client.ask('TTL', key), -1);
  return 'GET returns the value, and the key has no TTL';
}

export async function delThenGet({ client, keys }: CheckContext): Promise<string> {
  const key = keys.toWrite(PURPOSE);
  expectReply('DEL of the test key', await client.ask('DEL', key), 1);
  expectReply('GET of the key just deleted', await client.ask('GET', key), null);
  return 'a deleted key returns null';
}

function expectReply(command: string, reply: unknown, expected: string | number | null): void {
  if (reply === expected) return;
  throw new Unhealthy(
    `${command} returned ${JSON.stringify(reply)}`,
    JSON.stringify(expected),
    'check for a renamed command, or for another client that writes the same keys',
  );
}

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
  const password = target === 'sentinel' ? settings.sentinelPassword : settings.password;
  // A certificate that the user supplies need not include the full names of these Services. The `certificates` check
  // verifies the names of the servers and Sentinels.
  const login = { user, password, tls: tls && { ...tls, checkServerIdentity: () => undefined } };
  return connected(address, login, async (connection) => {
    const [role] = (await connection.ask('ROLE')) as readonly unknown[];
    const isRight = target === 'read' ? role === 'slave' || role === 'master' : role === target;
    return isRight ? undefined : `${connection.address} routes to a ${role}`;
  });
}
