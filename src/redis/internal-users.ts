import { createHmac } from 'node:crypto';

/**
 * The ACL users that the topology's own processes log in as if the `users` prop is set. Each user has only the
 * permissions that its process needs.
 */
export const INTERNAL_USERS = [
  'agent',
  'replication',
  'sentinel',
  'exporter',
  'mover',
  'gateway',
  'diagnostics',
] as const;
export type InternalUser = (typeof INTERNAL_USERS)[number];

/**
 * The user that takes backups. Its password is stored in a separate Secret, and is not derived from the topology's
 * password.
 */
export const BACKUP_USER = 'backup';

/**
 * Derives an internal user's password from the topology's password. The result has 256 bits and needs no quoting. It
 * reveals neither the topology's password nor that of another user.
 */
export function derivedPassword(password: string, user: InternalUser): string {
  return createHmac('sha256', password).update(`redis-sentinel user ${user}`).digest('base64url');
}

/** The names of all ACL users that a mover creates start with this prefix. */
export const USER_PREFIX = 'cdk8s-redis-sentinel:';

/**
 * The spelling of `AUTH` in the logins that `verify` and `revoke` expect to fail. `ACL LOG` keeps a separate entry for
 * each spelling, so `diagnose` can ignore these logins and still report those of an application.
 */
export const TEST_AUTH = 'aUTH';
