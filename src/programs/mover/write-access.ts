import { isList } from '../../redis/outcome.js';
import { unlessWithheld } from './refusal.js';
import type { Server } from './side.js';

/** Whoever writes on a side that is closed to all others. */
export const OWN_USER = 'cdk8s-redis-sentinel';
/** What the others were allowed is kept as a user that is off, until they are allowed it again. */
const KEPT = `${OWN_USER}:`;

interface User {
  readonly name: string;
  /** As ACL SETUSER takes them. */
  readonly rules: readonly string[];
}

async function usersOf(server: Server): Promise<User[]> {
  // A managed service that lets nobody see its users was never closed.
  const lines = await server.ask('ACL', 'LIST').catch(unlessWithheld);
  if (!isList(lines)) return [];
  return lines.map((line) => {
    const [, name = '', ...rules] = String(line).split(' ');
    return { name, rules };
  });
}

/** Who may write and is none of ours. */
function writers(users: readonly User[]): User[] {
  return users.filter(({ name, rules }) => rules.includes('on') && !name.startsWith(OWN_USER));
}

/** Whether the server takes writes from nobody but us. It forgets that when it is started again. */
export async function isClosed(server: Server): Promise<boolean> {
  return (await usersOf(server)).some(({ name }) => name.startsWith(KEPT));
}

/** Prepares what `close()` does, so that it takes one moment. Nobody notices. */
export async function prepareClosing(server: Server, ownPassword: string): Promise<string[][]> {
  const all = await usersOf(server);
  // From Redis 6.2 on channels have rights too.
  const channels = all.some(({ rules }) => rules.some((rule) => /^(&|resetchannels|allchannels)/.test(rule)));
  const everything = ['~*', ...(channels ? ['&*'] : []), '+@all'];
  await server.ask('ACL', 'SETUSER', OWN_USER, 'reset', 'on', `>${ownPassword}`, ...everything);
  const open = writers(all);
  for (const { name, rules } of open) {
    // What is kept already is from before an earlier closing.
    if (all.some((user) => user.name === `${KEPT}${name}`)) continue;
    await server.ask('ACL', 'SETUSER', `${KEPT}${name}`, 'reset', ...rules, 'off');
  }
  return open.map(({ name, rules }) => [
    'ACL',
    'SETUSER',
    name,
    // Each selector is a set of rights by itself.
    ...(rules.some((rule) => rule.startsWith('(')) ? ['clearselectors'] : []),
    '-@write',
  ]);
}

/** Nobody but us writes from now on; what was allowed stays known. Reading goes on. */
export async function close(server: Server, ownPassword: string): Promise<void> {
  for (const command of await prepareClosing(server, ownPassword)) await server.ask(...command);
}

/** All may do again what they were allowed. */
export async function reopen(server: Server): Promise<void> {
  const kept = (await usersOf(server)).filter(({ name }) => name.startsWith(KEPT));
  // First, and with its connections: a marker that the network has held up must not arrive at an open server.
  if (kept.length > 0) await server.ask('ACL', 'DELUSER', OWN_USER);
  for (const { name, rules } of kept) {
    const allowed = rules.filter((rule) => rule !== 'off' && rule !== 'on');
    await server.ask('ACL', 'SETUSER', name.slice(KEPT.length), 'reset', 'on', ...allowed);
    await server.ask('ACL', 'DELUSER', name);
  }
}
