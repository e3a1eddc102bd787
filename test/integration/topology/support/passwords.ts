import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { Auth } from '../../../../src/constructs/auth/auth.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { ask } from '../../../../src/redis/connection.js';
import { healthyRehearsal } from './rehearsed.js';

export const OLD = String.raw`it's "old" # a\nb \\ $HOME`;
export const NEW = String.raw` "new" >it's\' #b\\n → `;

export const startWithOld = (props: RedisSentinelProps = {}, testContext = {}) =>
  healthyRehearsal({ ...props, auth: Auth.literal(OLD), allowInsecureAuth: true }, testContext);

/** Counts the servers and Sentinels that accept a password. */
export async function accepting({ endpoints }: Rehearsal, password: string): Promise<number> {
  const targets = [
    ...endpoints.servers.map((pod) => ({ host: endpoints.addressOf(pod), port: endpoints.redisPort })),
    ...endpoints.sentinels.map((pod) => ({ host: endpoints.addressOf(pod), port: endpoints.sentinelPort })),
  ];
  const outcomes = await Promise.all(targets.map((endpoint) => ask({ ...endpoint, password }, ['PING'])));
  return outcomes.filter(({ kind }) => kind === 'reply').length;
}

/** Replaces the pods in reverse order, like a StatefulSet, and waits for a healthy topology after each. */
export async function roll(rehearsal: Rehearsal, pods = rehearsal.servers): Promise<void> {
  for (const pod of [...pods].reverse()) {
    await rehearsal.replacePod(pod);
    await rehearsal.healthy();
  }
}
