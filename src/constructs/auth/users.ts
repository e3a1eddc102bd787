import { BACKUP_USER, INTERNAL_USERS } from '../../redis/internal-users.js';
import type { SecretKey } from '../kube/pod-set.js';

/**
 * An ACL user for an application, and its permissions.
 * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/
 */
export interface ApplicationUser {
  /** The user name that the application logs in with. */
  readonly name: string;
  /**
   * The key patterns that the user may read and write, such as `shop:*`. The prefix `%R~` makes a pattern read-only.
   * Applications must not write the key `redis-sentinel:agent:mark`, which controls failovers. The pattern `*`
   * therefore gives no write access to that key, and validation rejects any other writable pattern that matches it.
   * @default ['*']
   */
  readonly keys?: readonly string[];
  /**
   * The Pub/Sub channel patterns that the user may access. Applications must not publish on the channels that Sentinels
   * and agents use. The pattern `*` therefore does not allow publishing on those channels, and validation rejects any
   * other pattern that matches one of them.
   * @default ['*']
   */
  readonly channels?: readonly string[];
  /**
   * ACL rules for commands and categories, applied in order. Commands that no rule allows are denied. Clients need INFO
   * and ROLE to check a server's role.
   * @default ['+@all', '-@admin', '-@dangerous', '-function', '-script|debug', '+info', '+role']
   */
  readonly commands?: readonly string[];
  /**
   * The Secret that holds the user's password.
   * @default - the topology's Secret, with the user's name as the key
   */
  readonly secret?: UserSecret;
}

/** The Secret with a user's password. Also accepts a cdk8s-plus `ISecret`. */
export interface UserSecret {
  /** The name of the Secret that holds the user's password. @default - the topology's Secret */
  readonly name?: string;
  /**
   * The key in the Secret that holds the user's password.
   * @default - `password` if the Secret's `name` is set, otherwise the user's name
   */
  readonly key?: string;
}

/**
 * The state of the Redis `default` user if there are ACL users. `closed` disables it. `open` enables it. `used` enables
 * it, and makes the topology's components log in with it. To add users to a running topology, roll out `used`, then
 * `open`, then `closed`.
 * @useDeclaredType
 */
export type DefaultUser = (typeof DEFAULT_USERS)[number];
export const DEFAULT_USERS = ['closed', 'open', 'used'] as const;

/** The ACL user of the verification Job. */
export const VERIFICATION_USER = 'verification';

/** The names that application users may not have. */
export const RESERVED_USERS: readonly string[] = ['default', ...INTERNAL_USERS, BACKUP_USER, VERIFICATION_USER];

/** An ACL user whose password is stored in a Secret instead of being derived from the topology's password. */
export interface ListedUser {
  readonly name: string;
  readonly secret: SecretKey;
}
