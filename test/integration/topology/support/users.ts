import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { type ApplicationUser, Auth } from '../../../../src/constructs/auth/auth.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { Drill } from '../../../../src/constructs/verification/verification-options.js';
import { ask } from '../../../../src/redis/connection.js';
import { derivedPassword, type InternalUser } from '../../../../src/redis/internal-users.js';
import type { Outcome } from '../../../../src/redis/outcome.js';
import { type AgentContext, healthyRehearsal } from './rehearsed.js';

/** The internal password. */
export const TOPOLOGY = String.raw`topology's "own" # \a $HOME →`;
export const SHOP = String.raw`shop's "own" >b ~* +@all \n`;
const DEFAULT = 'the default user’s own';
const VERIFICATION = 'verification’s own';

export const USERS: readonly ApplicationUser[] = [
  { name: 'shop', keys: ['shop:*'], channels: ['shop:*'] },
  { name: 'report', keys: ['%R~shop:*'], commands: ['+@read', '-@dangerous', '+ping', '+role'] },
];

export const SECRET = {
  password: DEFAULT,
  internal: TOPOLOGY,
  shop: SHOP,
  report: 'report’s own',
  verification: VERIFICATION,
};

/** Starts a topology with ACL users, whose verification includes a switchover drill. */
export const startWithUsers = (props: RedisSentinelProps = {}, testContext: AgentContext = {}) =>
  healthyRehearsal(
    { auth: Auth.fromSecret(undefined, { users: USERS }), verification: { drill: Drill.switchover() }, ...props },
    { secret: SECRET, ...testContext },
  );

export type UserName = InternalUser | 'shop' | 'report' | 'verification' | 'default' | 'nobody';

/** Returns a user's credentials. `nobody` has none. */
export function loginOf(who: UserName): { user?: string; password?: string } {
  if (who === 'nobody') return {};
  if (who === 'default') return { password: DEFAULT };
  if (who === 'shop' || who === 'report' || who === 'verification') return { user: who, password: SECRET[who] };
  return { user: who, password: derivedPassword(TOPOLOGY, who) };
}

/** Sends one command to a pod's server or Sentinel with these credentials. */
export function sendAs(
  { endpoints }: Rehearsal,
  part: 'server' | 'sentinel',
  pod: string,
  login: { user?: string; password?: string },
  command: readonly string[],
): Promise<Outcome> {
  const port = part === 'server' ? endpoints.redisPort : endpoints.sentinelPort;
  return ask({ host: endpoints.addressOf(pod), port, ...login }, command);
}

/** Counts the servers and Sentinels that accept these credentials. */
export async function admitting(rehearsal: Rehearsal, login: { user?: string; password?: string }): Promise<number> {
  const all = [
    ...rehearsal.servers.map((pod) => sendAs(rehearsal, 'server', pod, login, ['PING'])),
    ...rehearsal.sentinels.map((pod) => sendAs(rehearsal, 'sentinel', pod, login, ['PING'])),
  ];
  return (await Promise.all(all)).filter(({ kind }) => kind === 'reply').length;
}
