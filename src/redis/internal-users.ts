import { createHmac } from 'node:crypto';

/** The user with all permissions, as which `cdkrs cli` logs in. No application's user can have a colon in its name. */
export const ADMIN_USER = 'cli:admin';

/**
 * The ACL users that the topology's own processes log in as. Each user has only the permissions that its process needs.
 * Their passwords are derived from the topology's internal password, which no application holds.
 */
export const INTERNAL_USERS = [
  'agent',
  'replication',
  'sentinel',
  'exporter',
  'mover',
  'gateway',
  'diagnostics',
  ADMIN_USER,
] as const;
export type InternalUser = (typeof INTERNAL_USERS)[number];

/**
 * The user that takes backups. Its password is stored in a separate Secret, and is not derived from the internal
 * password.
 */
export const BACKUP_USER = 'backup';

/** The user of the verification Job. It has its own password, so that the Job does not hold the internal one. */
export const VERIFICATION_USER = 'verification';

/**
 * Derives an internal user's password from the internal password. The result has 256 bits and needs no quoting. It
 * reveals neither the internal password nor that of another user.
 */
export function derivedPassword(password: string, user: InternalUser): string {
  return createHmac('sha256', password).update(`redis-sentinel user ${user}`).digest('base64url');
}

/** Returns the user name and password of an internal user. */
export function internalLogin(user: InternalUser, internalPassword: string): { user: string; password: string } {
  return { user, password: derivedPassword(internalPassword, user) };
}

/** The names of all ACL users that a mover creates start with this prefix. */
export const USER_PREFIX = 'cdk8s-redis-sentinel:';

/**
 * The spelling of `AUTH` in the logins that `verify` and `revoke` expect to fail. `ACL LOG` keeps a separate entry for
 * each spelling, so `diagnose` can ignore these logins and still report those of an application.
 */
export const TEST_AUTH = 'aUTH';
