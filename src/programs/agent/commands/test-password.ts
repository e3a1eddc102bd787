import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CONNECTION_TEST_TIMEOUT_MS, type PasswordTest } from '../../../contract/connection-test.js';
import { ask } from '../../../redis/connection.js';
import { derivedPassword, TEST_AUTH } from '../../../redis/internal-users.js';
import { describe } from '../../../redis/outcome.js';
import { replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { AGENT_LIMITS } from '../connections/link.js';
import { tlsOptions } from '../health/connections.js';
import { listedUsers } from '../secrets/accounts.js';
import { hashOf, Passwords, readSecret } from '../secrets/passwords.js';
import { type ListedUser, REVOKED_FILE, readDeclared, UserPasswords } from '../secrets/user-passwords.js';

const REVOKE_TIMEOUT_MS = 15_000;
const REVOKE_POLL_MS = 200;

/**
 * Tries a password for every user on this pod's server and Sentinel, each on a new connection.
 * @throws Error if a process neither accepts nor refuses a login, or if a new pod could not use the internal Secret
 */
export async function testPassword(settings: AgentSettings, password: string): Promise<PasswordTest> {
  const { internalPasswordFile, passwordsDir } = settings;
  const internal = readSecret(internalPasswordFile);
  if (internal.value === undefined)
    throw new Error(`A new pod could not use ${internalPasswordFile}: ${internal.fault}.`);
  const hash = hashOf(password);
  const users = listedUsers(settings);
  const acceptedFor = await acceptingUsers(settings, users, password);
  const stored = Passwords.load(passwordsDir, {});
  const userPasswords = new UserPasswords(passwordsDir, () => users);
  // A user whose Secret is unusable keeps its last password.
  const declared = users.flatMap((user) => readDeclared(user).declared ?? userPasswords.hashesOf(user.id).slice(0, 1));
  const holders = users.map(({ id }) => userPasswords.hashesOf(id)).filter((hashes) => hashes.includes(hash));
  return {
    acceptedFor,
    successors: holders.flatMap(([current = hash]) => (current === hash ? [] : current)),
    isCurrent: declared.includes(hash) || internal.value === password || stored?.used === password,
    isRotating: stored?.accepted !== undefined || users.some(({ id }) => userPasswords.hashesOf(id).length > 1),
    mayHaveConnections: holders.length > 0 || userPasswords.ended.some((ended) => ended.hash === hash),
  };
}

/**
 * Makes the agent forget a user's replaced password, and waits until the connections with that password are closed.
 * @throws Error if that takes too long
 */
export async function revokePassword(settings: AgentSettings, password: string): Promise<PasswordTest> {
  const { passwordsDir } = settings;
  const hash = hashOf(password);
  const users = listedUsers(settings);
  for (let waitedMs = 0; waitedMs < REVOKE_TIMEOUT_MS; waitedMs += REVOKE_POLL_MS) {
    const stored = new UserPasswords(passwordsDir, () => users);
    const isStored = users.some(({ id }) => stored.hashesOf(id).includes(hash));
    if (isStored) replaceFile(join(passwordsDir, REVOKED_FILE), hash);
    else if (!stored.ended.some((ended) => ended.hash === hash)) return testPassword(settings, password);
    await sleep(REVOKE_POLL_MS);
  }
  throw new Error('The agent has not revoked the password yet.');
}

async function acceptingUsers(
  settings: AgentSettings,
  users: readonly ListedUser[],
  password: string,
): Promise<string[]> {
  const { local: host, hasServer, hasSentinel, serverPort, sentinelPort } = settings;
  const tls = tlsOptions(settings);
  const accepted = new Set<string>();
  for (const port of [...(hasServer ? [serverPort] : []), ...(hasSentinel ? [sentinelPort] : [])]) {
    const accepts = async (user: string, tried: string) => {
      const outcome = await ask(
        { host, port, tls },
        [TEST_AUTH, user, tried],
        CONNECTION_TEST_TIMEOUT_MS,
        AGENT_LIMITS,
      );
      if (outcome.kind === 'reply') return true;
      if (outcome.kind === 'denied' && outcome.message.startsWith('WRONGPASS')) return false;
      throw new Error(`The login on port ${port} could not be tested: ${describe(outcome)}.`);
    };
    const part = port === sentinelPort ? 'sentinel' : 'server';
    for (const { name, parts } of users)
      if (parts.includes(part) && (await accepts(name, password))) accepted.add(name);
    if (await accepts('agent', derivedPassword(password, 'agent'))) accepted.add('agent');
  }
  return [...accepted];
}
