import { randomUUID } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { CliLogin } from '../../../contract/cli-login.js';
import { RELAY_READ_PORT } from '../../../contract/ports.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { ADMIN_USER, derivedPassword, internalLogin } from '../../../redis/internal-users.js';
import { TLS_FILES } from '../../runtime/tls-files.js';
import { remove, writePrivate } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { tlsOptions } from '../health/connections.js';
import { enabledUsers, isInternal, listedUsers } from '../secrets/accounts.js';
import { internalPassword, readSecret } from '../secrets/passwords.js';
import { ownName } from '../secrets/tls-store.js';
import { internalEndpointOf } from '../tls/endpoints.js';

const PASSWORD_FILE_PREFIX = 'cli-password.';
/**
 * The age at which a leftover password file is deleted. A redis-cli session deletes its file when it starts, so an old
 * file belongs to a session that never started.
 */
const ABANDONED_FILE_AGE_MS = 60_000;

type Target = 'redis' | 'sentinel';

/**
 * Prepares a redis-cli session in this pod's server or Sentinel container. Those containers do not mount the Secrets,
 * so the password goes into a file in the pod's memory volume. The password never leaves the pod.
 * @param args `redis` or `sentinel`, and optionally a user
 * @throws Error if the pod does not run the requested process, or the user does not exist
 */
export function prepareCliLogin(settings: AgentSettings, [part, requestedUser]: readonly string[]): CliLogin {
  if (part !== 'redis' && part !== 'sentinel') throw new Error('usage: agent.cjs cli-login redis|sentinel [USER]');
  if (!(part === 'redis' ? settings.hasServer : settings.hasSentinel)) {
    throw new Error(`Pod ${settings.podName} runs no ${part === 'redis' ? 'server' : 'Sentinel'}.`);
  }
  const user = requestedUser ?? ADMIN_USER;
  const password = passwordOf(settings, part, user);
  for (const { path, modifiedAt } of filesIn(settings.runDir, new RegExp(`^${PASSWORD_FILE_PREFIX}`))) {
    if (Date.now() - modifiedAt > ABANDONED_FILE_AGE_MS) remove(path);
  }
  const passwordFile = join(settings.runDir, `${PASSWORD_FILE_PREFIX}${randomUUID()}`);
  writePrivate(passwordFile, `${password ?? ''}\n`);
  const options = [...connectionOptions(settings, part), ...(user === 'default' ? [] : ['--user', user])];
  return { user, passwordFile, options };
}

/** Returns a user's password, or undefined if the user needs none. */
function passwordOf(settings: AgentSettings, target: Target, user: string): string | undefined {
  const part = target === 'redis' ? 'server' : 'sentinel';
  const enabled = enabledUsers(settings, part);
  if (!enabled.includes(user)) throw new Error(`User '${user}' cannot log in. Use one of: ${enabled.join(', ')}.`);
  if (isInternal(user)) return derivedPassword(internalPassword(settings), user);
  const listed = listedUsers(settings).find(({ name, parts }) => name === user && parts.includes(part));
  if (!listed) return undefined;
  const { value, fault } = readSecret(listed.file);
  if (value === undefined) throw new Error(`The password of user '${user}' is not available: ${fault}.`);
  return value;
}

/** Returns the address and login with which a subcommand reaches its pod's server or Sentinel. */
export function localEndpoint(settings: AgentSettings, part: Target, user: 'agent' | 'diagnostics'): Endpoint {
  const port = part === 'redis' ? settings.serverPort : settings.sentinelPort;
  const login = internalLogin(user, internalPassword(settings));
  return { host: settings.local, port, tls: tlsOptions(settings), ...login };
}

function connectionOptions(settings: AgentSettings, part: Target): string[] {
  // The relay's read port serves a master and a replica, and holds a master's replies.
  const isRelayed = part === 'redis' && settings.gatewayPort !== undefined;
  const ownPort =
    internalEndpointOf(settings, part)?.plain ?? (part === 'redis' ? settings.serverPort : settings.sentinelPort);
  const address = ['-h', settings.local, '-p', String(isRelayed ? RELAY_READ_PORT : ownPort)];
  // While TLS is being turned on or off, these ports accept plain text.
  if (!settings.tls || settings.tls.transition) return address;
  const [newest] = filesIn(settings.runDir, /^tls\.[0-9a-f]+$/).sort((a, b) => b.modifiedAt - a.modifiedAt);
  if (!newest) throw new Error('The pod has no valid certificate yet. Run status to see why.');
  const file = (name: keyof typeof TLS_FILES) => join(newest.path, TLS_FILES[name]);
  // Since Redis 8.12, redis-cli checks the certificate's name against `--sni`, or else against the loopback address.
  const tls = [
    '--tls',
    '--sni',
    ownName(settings),
    '--cacert',
    file('ca'),
    '--cert',
    file('cert'),
    '--key',
    file('key'),
  ];
  return [...address, ...tls];
}

function filesIn(folder: string, pattern: RegExp) {
  return readdirSync(folder)
    .filter((name) => pattern.test(name))
    .map((name) => join(folder, name))
    .map((path) => ({ path, modifiedAt: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }));
}
