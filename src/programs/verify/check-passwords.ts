// Checks of authentication on every server and Sentinel.

import { randomBytes } from 'node:crypto';
import { type Address, formatAddress } from '../../redis/address.js';
import type { CheckContext } from './check.js';
import { connected } from './connection.js';
import { checkEach } from './finding.js';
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
  return summarize(withPassword, withoutPassword);
}

export async function wrongPassword(context: CheckContext): Promise<string> {
  const { withPassword, withoutPassword } = await allEndpoints(context);
  const wrong = randomBytes(16).toString('hex');
  await checkEach(withPassword, (address) => unexpectedReply(address, context, ['AUTH', wrong], 'WRONGPASS'), {
    expected: "the error 'WRONGPASS' from each",
    fix: "restart that pod if ACL LIST shows 'nopass' for its default user",
  });
  return summarize(withPassword, withoutPassword);
}

interface Endpoints {
  readonly withPassword: readonly Address[];
  readonly withoutPassword: readonly Address[];
}

async function allEndpoints({ survey, settings }: CheckContext): Promise<Endpoints> {
  const { password, sentinelPassword, sentinels } = settings;
  const servers = knownServers(await survey());
  const ifSet = (secret: string | undefined, endpoints: readonly Address[]) => (secret === undefined ? [] : endpoints);
  const ifUnset = (secret: string | undefined, endpoints: readonly Address[]) =>
    secret === undefined ? endpoints : [];
  return {
    withPassword: [...ifSet(password, servers), ...ifSet(sentinelPassword, sentinels)],
    withoutPassword: [...ifUnset(password, servers), ...ifUnset(sentinelPassword, sentinels)],
  };
}

function summarize(
  { length: withPassword }: Endpoints['withPassword'],
  { length: withoutPassword }: Endpoints['withoutPassword'],
): string {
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
  const how = command[0] === 'AUTH' ? 'with a wrong password' : 'without a password';
  if (error === undefined) return expectedError && `${formatAddress(address)} accepts clients ${how}`;
  if (expectedError && error.startsWith(expectedError)) return undefined;
  return `${formatAddress(address)} replied '${error}' ${how}`;
}
