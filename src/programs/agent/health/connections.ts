import { isIP } from 'node:net';
import { CONNECTION_TEST_TIMEOUT_MS, type ConnectionTest } from '../../../contract/connection-test.js';
import { RELAY_READ_PORT, SENTINEL_PORT } from '../../../contract/ports.js';
import { ask } from '../../../redis/connection.js';
import { type Endpoint, formatAddress } from '../../../redis/endpoint.js';
import { internalLogin } from '../../../redis/internal-users.js';
import { describe, type Outcome } from '../../../redis/outcome.js';
import { reportedAddress } from '../../../redis/sentinel.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { AGENT_LIMITS } from '../connections/link.js';
import { readCertificate } from '../secrets/certificate.js';
import { Passwords } from '../secrets/passwords.js';
import { certificateRequirements, dialsTls } from '../secrets/tls-store.js';

/**
 * Tests whether this pod can connect to each member's Service, to the master that each Sentinel reports, and to
 * `services`. It opens new connections, because existing ones keep working after a Service or a NetworkPolicy has
 * changed.
 *
 * The test logs in only to the Sentinels. For the other targets, a `NOAUTH` error is enough to prove that a server
 * replied.
 * @param services more Services to test, each as `NAME:PORT` in this pod's namespace
 * @throws Error if the mounted certificate is invalid
 */
export async function testConnections(settings: AgentSettings, services: readonly string[]): Promise<ConnectionTest[]> {
  const { servers, sentinels, serverPort, masterName } = settings;
  // Use the port that clients use. In the durable profile, that port belongs to the gateway, and the agent normally
  // uses a different one.
  const sentinelPort = SENTINEL_PORT;
  const tls = tlsOptions(settings);
  const stored = Passwords.load(settings.passwordsDir, {});
  const login = stored && internalLogin('agent', stored.used);
  const send = (endpoint: Endpoint, ...command: string[]) =>
    ask({ ...endpoint, tls }, command, CONNECTION_TEST_TIMEOUT_MS, AGENT_LIMITS);
  const ping = async (host: string, port: number) => resultOf(host, port, await send({ host, port }, 'PING'));
  const askSentinel = async (host: string): Promise<ConnectionTest> => {
    const endpoint = { host, port: sentinelPort, ...login };
    const outcome = await send(endpoint, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName);
    const master = outcome.kind === 'reply' ? reportedAddress(outcome.reply) : undefined;
    if (!master) return resultOf(host, sentinelPort, outcome);
    return { ...resultOf(host, sentinelPort, await send(master, 'PING')), master: formatAddress(master) };
  };
  const domain = servers[0]?.replace(/^[^.]*/, '') ?? '';
  return Promise.all([
    ...servers.map((host) => ping(host, serverPort)),
    // The relay's read port replies on a master and on a replica.
    ...(settings.gatewayPort === undefined ? [] : servers.map((host) => ping(host, RELAY_READ_PORT))),
    ...sentinels.map(askSentinel),
    ...services.map((service) => service.split(':')).map(([name, port]) => ping(`${name}${domain}`, Number(port))),
  ]);
}

/** Counts the topology's Sentinels that reply on a new connection. A refused login counts as a reply. */
export async function countReplyingSentinels(settings: AgentSettings): Promise<number> {
  const tls = tlsOptions(settings);
  const ping = (host: string) =>
    ask({ host, port: settings.sentinelPort, tls }, ['PING'], CONNECTION_TEST_TIMEOUT_MS, AGENT_LIMITS);
  const outcomes = await Promise.all(settings.sentinels.map(ping));
  return outcomes.filter(({ kind }) => kind === 'reply' || kind === 'denied').length;
}

function resultOf(host: string, port: number, outcome: Outcome): ConnectionTest {
  const service = isIP(host) === 0 ? host.replace(/\..*/, '') : host;
  const awaitsSync = outcome.kind === 'busy' && outcome.message.startsWith('MASTERDOWN');
  const hasReplied = outcome.kind === 'reply' || outcome.kind === 'denied' || awaitsSync;
  return { service, port, problem: hasReplied ? undefined : describe(outcome) };
}

/**
 * Returns the TLS options for the connection tests. They verify the CA but not the host name, because a certificate
 * that the user supplies need not include the full name of every Service.
 */
export function tlsOptions(settings: AgentSettings): Endpoint['tls'] {
  if (!settings.tls || !dialsTls(settings)) return undefined;
  const { value, fault } = readCertificate(settings.tls.dir, certificateRequirements(settings, settings.tls));
  if (!value) throw new Error(`tls: ${fault}`);
  return { ca: value.ca, cert: value.cert, key: value.key, checkServerIdentity: () => undefined };
}
