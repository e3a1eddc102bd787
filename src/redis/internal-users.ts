import { createHmac } from 'node:crypto';

/**
 * The ACL users that the topology's own processes log in as if `users` is set. Each has only the permissions that it
 * needs.
 */
export const INTERNAL_USERS = ['agent', 'replication', 'sentinel', 'exporter', 'mover', 'gateway'] as const;
export type InternalUser = (typeof INTERNAL_USERS)[number];

/** The user that takes backups. Its password has a Secret of its own, and is not derived from the topology's. */
export const BACKUP_USER = 'backup';

/**
 * Derives an internal user's password from the topology's password, which is itself never sent. One user's password
 * reveals nothing about the others. The result has 256 bits and needs no quoting.
 */
export function derivedPassword(password: string, user: InternalUser): string {
  return createHmac('sha256', password).update(`redis-sentinel user ${user}`).digest('base64url');
}
