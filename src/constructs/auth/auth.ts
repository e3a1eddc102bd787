import type { Duration } from 'cdk8s';
import { BACKUP_USER, INTERNAL_USERS, VERIFICATION_USER } from '../../redis/internal-users.js';
import type { SecretKey } from '../kube/pod-set.js';
import { type NamedSecret, type NameOrResource, nameOf } from '../kube/reference.js';

/**
 * The password of the Sentinels, if it differs from the servers' password.
 *
 * @example
 * Auth.fromSecret('cache-auth', { sentinels: SentinelAuth.fromSecret('cache-sentinel-auth') });
 */
export class SentinelAuth {
  /**
   * Runs the Sentinels without a password, for clients that cannot send one, such as Harbor's jobservice. Those
   * clients can only look up servers and subscribe to events.
   */
  static none(): SentinelAuth {
    return new SentinelAuth(undefined);
  }

  /** Reads the Sentinels' password from an existing Secret. */
  static fromSecret(secret: NameOrResource, props: SecretKeyOptions = {}): SentinelAuth {
    return new SentinelAuth({ name: nameOf(secret), key: props.key ?? 'password' });
  }

  private constructor(
    /**
     * The Secret key with the Sentinels' password. Undefined if they have no password.
     * @internal
     */
    readonly secret: NamedSecret | undefined,
  ) {}

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}

/** Options for reading a password from a Secret. */
export interface SecretKeyOptions {
  /**
   * The key in the Secret that holds the password.
   * @default password
   */
  readonly key?: string;
}

/** Options that all `Auth` methods with a password accept. */
export interface AuthOptions {
  /**
   * A separate password for the Sentinels, or `none` for no Sentinel password.
   * @default - the Sentinels use the servers' password
   */
  readonly sentinels?: SentinelAuth;
  /**
   * ACL users for applications, each with its own password, keys and commands.
   * @default - all applications log in as the `default` user, which has all data commands and no administrative ones
   */
  readonly users?: readonly ApplicationUser[];
  /**
   * The state of the Redis `default` user if `users` is set. With `open`, clients can log in as that user with the
   * topology's password. With `used`, the client settings and `bind()` without a `user` also keep that login. `closed` disables the user, and closes its connections.
   * @default - disabled. If you add the first users to a running topology, two minutes after its last connection
   */
  readonly defaultUser?: DefaultUser;
}

/** Options for a password in an existing Secret. */
export interface SecretAuthOptions extends SecretKeyOptions, AuthOptions {}

/** A SecretStore or ClusterSecretStore of External Secrets Operator. */
export interface SecretStoreReference {
  /** The name of the SecretStore or ClusterSecretStore. */
  readonly name: string;
  /** The kind of secret store: namespaced or cluster-wide. @default SecretStore */
  readonly kind?: 'SecretStore' | 'ClusterSecretStore';
}

/** Options for a password that External Secrets Operator provides. */
export interface ExternalSecretOptions extends AuthOptions {
  /** The External Secrets Operator store that holds the password. */
  readonly store: SecretStoreReference;
  /** The name of the password's entry in the secret store. */
  readonly remoteKey: string;
  /**
   * The property that holds the password, if the entry in the secret store has several.
   * @default - the whole entry
   */
  readonly property?: string;
  /**
   * The interval at which External Secrets Operator reads the password again, in whole seconds.
   * @default Duration.hours(1)
   */
  readonly refreshInterval?: Duration;
}

/** Options for a password that a Job generates in the cluster. */
export interface GeneratedSecretOptions extends AuthOptions {
  /**
   * The length of the generated password, from 22 to 512 characters. Each character holds 6 random bits.
   * @default 43
   */
  readonly length?: number;
  /**
   * The image of the Job that generates the password. It must contain Node.js 26 or newer.
   * @default - the agents' image
   */
  readonly image?: string;
}

/** The source of the password, as plain data. */
export type AuthSource =
  | { readonly kind: 'none' }
  | { readonly kind: 'secret'; readonly name?: string; readonly key: string }
  | ({ readonly kind: 'external' } & Omit<ExternalSecretOptions, keyof AuthOptions>)
  | ({ readonly kind: 'generated' } & Omit<GeneratedSecretOptions, keyof AuthOptions>)
  | { readonly kind: 'literal'; readonly password: string };

/**
 * The source of the password with which applications log in to servers and Sentinels.
 *
 * A password is never generated at synth time, because it would change with every synth and end up in version control.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', auth: Auth.fromSecret('cache-auth', { users: [{ name: 'shop' }] }) });
 */
export class Auth {
  /**
   * No password. Every client that can connect may read, write and delete all data. Requires either a NetworkPolicy
   * that restricts clients, or `allowInsecureAuth`.
   */
  static none(): Auth {
    return new Auth({ kind: 'none' }, { sentinels: SentinelAuth.none() });
  }

  /**
   * Reads the password from an existing Secret, which must be in the topology's namespace.
   * @param secret The Secret or its name. The default is `<name>-auth`.
   */
  static fromSecret(secret?: NameOrResource, props: SecretAuthOptions = {}): Auth {
    const name = nameOf(secret);
    return new Auth({ kind: 'secret', name, key: props.key ?? 'password' }, props);
  }

  /**
   * Creates an `ExternalSecret`, from which External Secrets Operator creates the Secret
   * `<name>-redis-sentinel-auth`.
   * @param props Password options.
   */
  static externalSecret({ sentinels, users, defaultUser, ...props }: ExternalSecretOptions): Auth {
    return new Auth({ kind: 'external', ...props }, { sentinels, users, defaultUser });
  }

  /**
   * Creates a Job that generates the Secret `<name>-auth` in the cluster, and adds the passwords of new users to it. An
   * existing password is never changed. If another application has a Secret of that name, the topology does not start.
   * @param props Password options.
   */
  static generated({ sentinels, users, defaultUser, ...props }: GeneratedSecretOptions = {}): Auth {
    return new Auth({ kind: 'generated', ...props }, { sentinels, users, defaultUser });
  }

  /**
   * Writes the password into the manifests in plain text. It requires `allowInsecureAuth`, and is for development only.
   */
  static literal(password: string, props: AuthOptions = {}): Auth {
    return new Auth({ kind: 'literal', password }, props);
  }

  /**
   * The Sentinels' own password setting. Undefined if they use the servers' password.
   * @internal
   */
  readonly sentinels?: SentinelAuth;
  /** @internal */
  readonly users?: readonly ApplicationUser[];
  /** @internal */
  readonly defaultUser?: DefaultUser;

  private constructor(
    /** @internal */
    readonly source: AuthSource,
    { sentinels, users, defaultUser }: AuthOptions,
  ) {
    this.sentinels = sentinels;
    this.users = users;
    this.defaultUser = defaultUser;
  }

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}

/**
 * An ACL user for an application, and its permissions.
 * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/
 */
export interface ApplicationUser {
  /** The user name that the application logs in with. */
  readonly name: string;
  /**
   * The key patterns that the user may read and write, such as `shop:*`. The prefix `%R~` makes a pattern read-only.
   * Required if there are several users.
   * Applications must not write the key `redis-sentinel:agent:mark`, which controls failovers. The pattern `*`
   * therefore gives no write access to that key, and validation rejects any other writable pattern that matches it.
   * @default ['*']
   */
  readonly keys?: readonly string[];
  /**
   * The Pub/Sub channel patterns that the user may access. Applications must not publish on the channels that Sentinels
   * and agents use. The pattern `*` therefore does not allow publishing on those channels, and validation rejects any
   * other pattern that matches one of them.
   * @default - the patterns in `keys` that allow both reading and writing
   */
  readonly channels?: readonly string[];
  /**
   * ACL rules for commands and categories, applied in order. Commands that no rule allows are denied. Clients need INFO
   * and ROLE to check a server's role. If `keys` or `channels` restricts the user, commands that ignore those patterns
   * (such as SCAN, KEYS, FLUSHDB and PUBSUB) are denied unless a rule names them, because they reach the other users' keys.
   * @default - with all keys, the commands of the `default` user. Otherwise, also without `@dangerous` and `FUNCTION`
   */
  readonly commands?: readonly string[];
  /**
   * The Secret that holds the user's password. Adding or removing a separate Secret replaces the pods, which mount it.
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
 * it, and it stays the login of applications that name no user.
 * @useDeclaredType
 */
export type DefaultUser = (typeof DEFAULT_USERS)[number];
export const DEFAULT_USERS = ['closed', 'open', 'used'] as const;

/** The names that application users may not have. */
export const RESERVED_USERS: readonly string[] = ['default', ...INTERNAL_USERS, BACKUP_USER, VERIFICATION_USER];

/** An ACL user whose password is stored in a Secret instead of being derived from the internal password. */
export interface ListedUser {
  readonly name: string;
  readonly secret: SecretKey;
}
