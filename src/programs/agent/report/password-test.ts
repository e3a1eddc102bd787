import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { CONNECTION_TEST_TIMEOUT_MS, type PasswordTest } from '../../../contract/connection-test.js';
import { ask } from '../../../redis/connection.js';
import { derivedPassword } from '../../../redis/internal-users.js';
import { describe } from '../../../redis/outcome.js';
import { listedUsers } from '../auth/accounts.js';
import { Passwords, readSecret } from '../auth/passwords.js';
import { UserPasswords } from '../auth/user-passwords.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { AGENT_LIMITS } from '../observe/link.js';
import { tlsOptions } from './connections.js';

/**
 * Tries a password for every user on this pod's server and Sentinel, each on a new connection.
 * @throws Error if a process neither accepts nor refuses a login, or if a new pod could not use a mounted Secret
 */
export async function testPassword(settings: AgentSettings, password: string): Promise<PasswordTest> {
  const { passwordFile, sentinelPassword, passwordsDir, usersDir = '' } = settings;
  if (passwordFile === undefined) throw new Error('The topology has no password.');
  const users = usersDir === '' ? [] : listedUsers(settings);
  const files = [
    passwordFile,
    ...(typeof sentinelPassword === 'object' ? [sentinelPassword.file] : []),
    ...users.map((user) => join(usersDir, user)),
  ];
  const mounted = files.map((file) => {
    const { value, fault } = readSecret(file);
    if (value === undefined) throw new Error(`A new pod could not use ${file}: ${fault}.`);
    return value;
  });
  const stored = (['passwords', 'sentinel-passwords'] as const).map((name) => Passwords.load(passwordsDir, {}, name));
  const userPasswords = new UserPasswords(passwordsDir, usersDir, users);
  return {
    acceptedFor: await acceptingUsers(settings, users, password),
    isCurrent: mounted.includes(password) || stored.some((one) => one?.used === password),
    isRotating: stored.some((one) => one?.accepted) || users.some((user) => userPasswords.hashesOf(user).length > 1),
  };
}

async function acceptingUsers(settings: AgentSettings, users: readonly string[], password: string): Promise<string[]> {
  const { local: host, hasServer, hasSentinel, redisPort, sentinelPort } = settings;
  const tls = tlsOptions(settings);
  const accepted = new Set<string>();
  for (const port of [...(hasServer ? [redisPort] : []), ...(hasSentinel ? [sentinelPort] : [])]) {
    const accepts = async (user: string, tried: string) => {
      const outcome = await ask({ host, port, tls }, ['AUTH', user, tried], CONNECTION_TEST_TIMEOUT_MS, AGENT_LIMITS);
      if (outcome.kind === 'reply') return true;
      if (outcome.kind === 'denied' && outcome.message.startsWith('WRONGPASS')) return false;
      throw new Error(`The login on port ${port} could not be tested: ${describe(outcome)}.`);
    };
    // The default user of an open Sentinel accepts every password.
    const isOpen = port === sentinelPort && (await accepts('default', randomUUID()));
    for (const user of isOpen ? users : ['default', ...users]) if (await accepts(user, password)) accepted.add(user);
    if (settings.users && (await accepts('agent', derivedPassword(password, 'agent')))) accepted.add('agent');
  }
  return [...accepted];
}
