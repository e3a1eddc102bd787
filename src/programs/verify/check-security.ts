// Checks of authentication on every server and Sentinel.

import { randomBytes } from 'node:crypto';
import { checkServerIdentity, type PeerCertificate, type TLSSocket } from 'node:tls';
import { MIN_VALIDITY_DAYS, OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { type Address, dial, formatAddress } from '../../redis/endpoint.js';
import { TEST_AUTH } from '../../redis/internal-users.js';
import type { CheckContext } from './check.js';
import { connected, NoReply, noReplyMessage } from './connection.js';
import { checkEach, Unhealthy } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import { knownServers } from './survey.js';

/** Checks that a client without a password is rejected if a password is configured, and accepted otherwise. */
export async function noPassword(context: CheckContext): Promise<string> {
  const { withPassword, withoutPassword } = await allEndpoints(context);
  await checkEach(withPassword, (address) => unexpectedReply(address, context, ['PING'], 'NOAUTH'), {
    expected: "the error 'NOAUTH' from each",
    fix: 'restart that pod to restore its password, and find the client that removed it',
  });
  await checkEach(withoutPassword, (address) => unexpectedReply(address, context, ['PING']), {
    expected: "'PONG', because the topology sets no password",
    fix: 'restart that pod to remove the password, and find the client that set it',
  });
  return summarize(withPassword.length, withoutPassword.length);
}

export async function wrongPassword(context: CheckContext): Promise<string> {
  const { withPassword, withoutPassword } = await allEndpoints(context);
  const wrong = randomBytes(16).toString('hex');
  await checkEach(withPassword, (address) => unexpectedReply(address, context, [TEST_AUTH, wrong], 'WRONGPASS'), {
    expected: "the error 'WRONGPASS' from each",
    fix: "restart that pod if ACL LIST shows 'nopass' for its default user",
  });
  return summarize(withPassword.length, withoutPassword.length);
}

async function allEndpoints({ survey, settings }: CheckContext) {
  const { withoutPassword: open, sentinels } = settings;
  const servers = knownServers(await survey());
  const withPassword: Address[] = [];
  const withoutPassword: Address[] = [];
  (open === 'all' ? withoutPassword : withPassword).push(...servers);
  (open !== undefined ? withoutPassword : withPassword).push(...sentinels);
  return { withPassword, withoutPassword };
}

function summarize(withPassword: number, withoutPassword: number): string {
  if (withoutPassword === 0) return `refused on all ${withPassword} servers and Sentinels`;
  const unprotected = `${withoutPassword} servers and Sentinels have no password, as configured`;
  return withPassword === 0 ? `all ${unprotected}` : `refused on ${withPassword}; ${unprotected}`;
}

/**
 * Sends a command without logging in. Returns a description of the reply if it is unexpected, and undefined otherwise.
 */
async function unexpectedReply(
  address: Address,
  { settings }: CheckContext,
  command: string[],
  expectedError?: string,
) {
  const error = await connected(address, { tls: settings.tls }, (one) => one.errorOf(...command));
  const how = command[0] === TEST_AUTH ? 'with a wrong password' : 'without a password';
  if (error === undefined) return expectedError && `${formatAddress(address)} accepts clients ${how}`;
  if (expectedError && error.startsWith(expectedError)) return undefined;
  return `${formatAddress(address)} replied '${error}' ${how}`;
}

// The certificate check, which runs only with TLS.

const DAY_MS = 86_400_000;

/** Checks that every server and Sentinel presents a trusted certificate that does not expire soon. */
export async function certificates({ survey, settings }: CheckContext): Promise<string> {
  const all = [...knownServers(await survey()), ...settings.sentinels];
  const presented: PeerCertificate[] = [];
  let first = Number.POSITIVE_INFINITY;
  const check = async (address: Address): Promise<string | undefined> => {
    const certificate = await certificateOf(address, settings);
    presented.push(certificate);
    const expiresAt = Date.parse(certificate.valid_to);
    first = Math.min(first, expiresAt);
    const days = (expiresAt - Date.now()) / DAY_MS;
    return days < MIN_VALIDITY_DAYS
      ? `the certificate of ${formatAddress(address)} expires in ${days.toFixed(1)} days, on ${day(expiresAt)}`
      : undefined;
  };
  await checkEach(all, check, {
    expected: `certificates that are valid for at least ${MIN_VALIDITY_DAYS} more days`,
    fix: 'renew the certificate in its Secret; see docs/day-2.md#renew-the-certificate',
  });
  const { externalHost } = settings;
  if (externalHost !== undefined && presented.some((certificate) => checkServerIdentity(externalHost, certificate))) {
    throw new Unhealthy(
      `a certificate does not include ${externalHost}`,
      "the host of 'access.external' in every certificate",
      'add the host to the certificate in its Secret',
    );
  }
  return `verified on ${all.length} servers and Sentinels; the earliest expiry is on ${day(first)}`;
}

function certificateOf({ host, port }: Address, { tls }: ProgramSettings): Promise<PeerCertificate> {
  return new Promise((resolve, reject) => {
    const socket = dial({ host, port, tls }) as TLSSocket;
    const fail = (why: string) => reject(new NoReply(`${formatAddress({ host, port })}: ${why}`));
    socket.setTimeout(OPERATION_TIMEOUT_MS, () => socket.destroy(new Error(noReplyMessage())));
    socket.once('error', ({ message }) => fail(message));
    socket.once('close', () => fail('the connection was closed'));
    socket.once('secureConnect', () => {
      resolve(socket.getPeerCertificate());
      socket.destroy();
    });
  });
}

function day(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}
