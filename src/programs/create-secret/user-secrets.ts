import { setTimeout as sleep } from 'node:timers/promises';
import { parseAgentStatus } from '../../contract/agent-status.js';
import type { SecretSource, UserSecretsPlan } from '../../contract/users.js';
import { fetchText } from '../runtime/http.js';
import type { SecretApi } from './api.js';

/** How long the Job waits for the passwords and the agents. A kubelet needs up to two minutes to deliver a new user. */
const WAIT_MS = 180_000;
const POLL_MS = 1000;
const AGENT_TIMEOUT_MS = 2000;

/**
 * Gives each user a Secret with only its password and the CA. A new Secret is created once all pods accept the user,
 * because the pods of bound applications wait for it. If the topology stays unreachable, it is created anyway.
 * @throws Error if a password or the CA is missing. The Secrets then exist without it.
 */
export async function writeUserSecrets(api: SecretApi, { users, ca, agents }: UserSecretsPlan): Promise<void> {
  const missing = new Set<string>();
  let pending = users;
  for (const deadline = Date.now() + WAIT_MS; ; await sleep(POLL_MS)) {
    const isLate = Date.now() >= deadline;
    const sources = [...pending.map(({ password }) => password), ...(ca ? [ca] : [])];
    const names = [...new Set(sources.map(({ name }) => name))];
    const secrets = new Map(await Promise.all(names.map(async (name) => [name, await api.get(name)] as const)));
    const dataOf = ({ name, key }: SecretSource) => new Map(Object.entries(secrets.get(name)?.data ?? {})).get(key);
    const accepted = await Promise.all(agents.map(usersOf));
    for (const user of pending) {
      const own = [user.password, ...(ca ? [ca] : [])];
      const absent = own.filter((source) => dataOf(source) === undefined);
      const isAccepted = accepted.every((some) => some.includes(user.name));
      if (!isLate && (absent.length > 0 || !(isAccepted || (await api.get(user.secret))))) continue;
      await api.write(
        user.secret,
        new Map(own.flatMap((one) => (absent.includes(one) ? [] : [[one.key, dataOf(one) as string]]))),
        'replace',
      );
      for (const { name, key } of absent) missing.add(`the key '${key}' of the Secret '${name}'`);
      pending = pending.filter((other) => other !== user);
    }
    if (pending.length === 0) break;
  }
  if (missing.size > 0)
    throw new Error(`cannot find ${[...missing].join(', ')}. Add it, then delete this Job and apply it again`);
}

/** Returns the users that can log in to an agent's pod. */
async function usersOf({ host, port }: UserSecretsPlan['agents'][number]): Promise<string[]> {
  try {
    const text = await fetchText({ host, port, path: '/status', timeout: AGENT_TIMEOUT_MS, agent: false });
    const { passwords = {}, users } = parseAgentStatus(text);
    if (users && users.revision === undefined) return [];
    return Object.entries(passwords).flatMap(([name, { state }]) => (state === 'missing' ? [] : name));
  } catch {
    return [];
  }
}
