import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { ADMIN_USER } from '../../src/redis/internal-users.js';

/** Sends SENTINEL FAILOVER in any profile. Only `durable` permits that command by default. */
export async function forceSentinelFailover({ view, endpoints }: Pick<Rehearsal, 'view' | 'endpoints'>, pod: string) {
  await view.sentinel(pod, 'ACL', 'SETUSER', ADMIN_USER, '+sentinel|failover');
  return view.sentinel(pod, 'SENTINEL', 'FAILOVER', endpoints.masterName);
}
