import type { UsersStatus } from '../../../contract/agent-status.js';
import { FIELD_TTL_COMMANDS } from '../../../contract/engine/unsafe-commands.js';
import type { UserEntry } from '../../../contract/users.js';
import { USER_PREFIX } from '../../../redis/internal-users.js';
import { describe, type Reply } from '../../../redis/outcome.js';
import type { AgentContext } from '../agent-context.js';
import { commonAclRules } from '../clients/relay-access.js';
import type { Link } from '../connections/link.js';
import { LATE_COMMANDS, NO_DATA_ACCESS } from '../secrets/accounts.js';
import type { PasswordProcess } from '../state/observed-state.js';
import { closeConnections } from './user-connections.js';

export type AppliedUsers = Pick<UsersStatus, 'rejected' | 'isFenced'>;

/** The commands in our own rules that a server may lack. */
const OPTIONAL_COMMANDS = [...Object.keys(FIELD_TTL_COMMANDS), ...LATE_COMMANDS];

/** The commands that keep sending data to a connection after its user has lost the permission for them. */
const FEEDS = [['MONITOR'], ['SYNC'], ['PSYNC', '?', '-1'], ['CLIENT', 'TRACKING', 'ON']];

const REJECTION = /^ERR (Error in ACL SETUSER|Unmatched parenthesis)/;

/**
 * Gives the pod's server or Sentinel the current users and passwords, and closes the connections that have lost theirs.
 * Each user changes atomically. The default user's rules are never reset, because a loading server depends on them.
 * @throws Error if a command fails for another reason than a user's rules. All steps are safe to repeat.
 */
export async function applyUsers(context: AgentContext, part: PasswordProcess, link: Link): Promise<AppliedUsers> {
  const { accounts, knownUsers, userPasswords } = context;
  const { users } = knownUsers.list;
  const ended = userPasswords.ended.filter((one) => one.part === part || !hasProcess(context, one.part));
  const removed = knownUsers.names.filter((name) => !users.some((user) => user.name === name));
  const commands = [...removed.flatMap(removal), ...accounts.userCommands(part)];
  await Promise.all(commands.map((command) => send(link, command)));
  const closing = ended.filter((one) => one.part === part && !removed.includes(one.name));
  await closeConnections(context, part, closing, (command) => send(link, command));
  userPasswords.closed(ended);
  return part === 'server' ? applyRules(context, link) : { rejected: [] };
}

function hasProcess({ plan }: AgentContext, part: PasswordProcess): boolean {
  return part === 'server' ? plan.hasServer : plan.hasSentinel;
}

/** Some versions run a deleted user's blocked command as the default user, so the connections are closed first. */
function removal(name: string): string[][] {
  return [
    ['ACL', 'SETUSER', name, 'reset'],
    ['CLIENT', 'KILL', 'USER', name],
    ['ACL', 'DELUSER', name],
  ];
}

async function applyRules(context: AgentContext, link: Link): Promise<AppliedUsers> {
  const { accounts, knownUsers } = context;
  const { list, version } = knownUsers.shared;
  if (list.users.length === 0 && accounts.lateDefaultRules.length === 0) return { rejected: [] };
  const [names, specs] = (await Promise.all([
    send(link, ['ACL', 'USERS']),
    send(link, ['COMMAND', 'INFO', ...OPTIONAL_COMMANDS]),
  ])) as [string[], Reply[]];
  const unknown = OPTIONAL_COMMANDS.filter((_, index) => !specs[index]);
  const isKnown = (rule: string) => !(/^[+-]/.test(rule) && unknown.includes(rule.slice(1)));
  await send(link, ['ACL', 'SETUSER', 'default', ...accounts.lateDefaultRules.filter(isKnown)]);
  // A migration has removed the users' write permissions, and later restores those that it has saved.
  if (list.users.length > 0 && names.some((name) => name.startsWith(USER_PREFIX)))
    return { rejected: [], isFenced: true };

  const setRules = async (name: string, rules: string): Promise<string | undefined> => {
    const words = [...rules.split(' ').filter(isKnown), ...commonAclRules(context.settings)];
    const [before, outcome, after] = await Promise.all([
      allowedFeeds(link, name),
      link.request(['ACL', 'SETUSER', name, 'reset', ...accounts.passwordRulesOf('server', name), ...words]),
      allowedFeeds(link, name),
    ]);
    if (outcome.kind === 'error' && REJECTION.test(outcome.message)) return outcome.message.replace(/^ERR /, '');
    if (outcome.kind !== 'reply') throw new Error(describe(outcome));
    if (before.some((was, index) => was && !after[index])) await send(link, ['CLIENT', 'KILL', 'USER', name]);
    return undefined;
  };
  const setUser = async ({ name, rules }: UserEntry) => {
    const error = await setRules(name, rules);
    if (error === undefined) knownUsers.accept(name, rules, version);
    else await setRules(name, knownUsers.acceptedRulesOf(name) ?? NO_DATA_ACCESS);
    return error === undefined ? [] : { user: name, error };
  };
  return { rejected: (await Promise.all(list.users.map(setUser))).flat() };
}

/** Returns for each of `FEEDS` whether the user may send it. */
function allowedFeeds(link: Link, name: string): Promise<boolean[]> {
  return Promise.all(FEEDS.map(async (feed) => (await link.replyTo(['ACL', 'DRYRUN', name, ...feed])) === 'OK'));
}

async function send(link: Link, command: readonly string[]): Promise<Reply> {
  const outcome = await link.request(command);
  if (outcome.kind !== 'reply') throw new Error(describe(outcome));
  return outcome.reply;
}
