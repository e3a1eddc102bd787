// Checks of authentication on every server and Sentinel.
import { randomBytes } from 'node:crypto';
import { type Address, formatAddress } from '../../redis/address.js';
import type { CheckContext } from './checks.js';
import { CheckConnection, withConnection } from './connection.js';
import { checkEach } from './finding.js';
import { knownServers } from './survey.js';

/** Checks that a client without a password is rejected if a password is configured, and accepted otherwise. */
export async function noPassword(context: CheckContext): Promise<string> {
  const { locked, open } = await allEndpoints(context);
  await checkEach(locked, (door) => unexpectedReply(door, context, ['PING'], 'NOAUTH'), {
    expected: "the error 'NOAUTH' from each",
    fix: 'restart that pod to restore its password, and find the client that removed it',
  });
  await checkEach(open, (door) => unexpectedReply(door, context, ['PING']), {
    expected: "'PONG', because the topology sets no password",
    fix: 'restart that pod to remove the password, and find the client that set it',
  });
  return found(locked, open);
}

/** Checks that a wrong password is rejected. */
export async function wrongPassword(context: CheckContext): Promise<string> {
  const { locked, open } = await allEndpoints(context);
  const wrong = randomBytes(16).toString('hex');
  await checkEach(locked, (door) => unexpectedReply(door, context, ['AUTH', wrong], 'WRONGPASS'), {
    expected: "the error 'WRONGPASS' from each",
    fix: "restart that pod if ACL LIST shows 'nopass' for its default user",
  });
  return found(locked, open);
}

interface Endpoints {
  readonly locked: readonly Address[];
  /** The servers and Sentinels that are configured without a password. */
  readonly open: readonly Address[];
}

async function allEndpoints({ survey, settings }: CheckContext): Promise<Endpoints> {
  const { password, sentinelPassword, sentinels } = settings;
  const servers = knownServers(await survey());
  const ifLocked = (lock: string | undefined, endpoints: readonly Address[]) => (lock === undefined ? [] : endpoints);
  const ifOpen = (lock: string | undefined, endpoints: readonly Address[]) => (lock === undefined ? endpoints : []);
  return {
    locked: [...ifLocked(password, servers), ...ifLocked(sentinelPassword, sentinels)],
    open: [...ifOpen(password, servers), ...ifOpen(sentinelPassword, sentinels)],
  };
}

function found({ length: locked }: Endpoints['locked'], { length: open }: Endpoints['open']): string {
  if (open === 0) return `refused on all ${locked} servers and Sentinels`;
  const are = `${open} servers and Sentinels have no password, as configured`;
  return locked === 0 ? `all ${are}` : `refused on ${locked}; ${are}`;
}

/** Sends a command without logging in, and describes the reply unless it is the expected one. */
async function unexpectedReply(
  address: Address,
  { settings }: CheckContext,
  command: string[],
  expectedError?: string,
) {
  const error = await withConnection(CheckConnection.to(address, { tls: settings.tls }), (one) =>
    one.errorOf(...command),
  );
  const how = command[0] === 'AUTH' ? 'with a wrong password' : 'without a password';
  if (error === undefined) return expectedError && `${formatAddress(address)} accepts clients ${how}`;
  if (expectedError && error.startsWith(expectedError)) return undefined;
  return `${formatAddress(address)} replied '${error}' ${how}`;
}
