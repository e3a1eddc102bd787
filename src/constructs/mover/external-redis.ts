import type { SecretKeyOptions } from '../auth/auth.js';
import type { TlsKeys, TlsSecretKeys } from '../kube/pod-template.js';
import { type NamedSecret, type NameOrResource, nameOf } from '../kube/reference.js';

/** The credentials and TLS settings for an external Redis. */
export interface ExternalRedisOptions {
  /**
   * The Secret that holds the password of the external Redis. It must be in the topology's namespace.
   * @default - there is no password
   */
  readonly password?: { readonly secret: NameOrResource } & SecretKeyOptions;
  /**
   * The ACL user to log in as. The user needs all permissions. For another topology, use `cli:admin` with that topology's
   * internal password.
   * @default - the `default` user
   */
  readonly user?: string;
  /** Connects with TLS. @default - no TLS */
  readonly tls?: ExternalTlsOptions;
}

/** The settings for an external Redis that is found through its Sentinels. */
export interface ExternalSentinelOptions extends ExternalRedisOptions {
  /** The master name that the external Sentinels use. @default mymaster */
  readonly masterName?: string;
  /**
   * The Secret that holds the external Sentinels' own password. `true` means that they accept the login of the external
   * servers, and `false` that they require no password.
   * @default true
   */
  readonly sentinelPassword?: boolean | ({ readonly secret: NameOrResource } & SecretKeyOptions);
  /**
   * The ACL user to log in to the external Sentinels as. The user needs all permissions.
   * @default - `user`, or the `default` user if the Sentinels have their own password
   */
  readonly sentinelUser?: string;
}

/** The certificates for connecting to an external Redis. */
export interface ExternalTlsOptions {
  /** The Secret that holds the CA certificates and any client certificate. */
  readonly secret: NameOrResource;
  /** The keys in the Secret. @default - `ca.crt`, and no client certificate */
  readonly keys?: TlsKeys;
}

/**
 * A Redis or Valkey outside the topology: the source or the target of a migration.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', {
 *   name: 'cache',
 *   migrateFrom: ExternalRedis.server('redis-master.legacy:6379', { password: { secret: 'legacy-auth' } }),
 * });
 */
export class ExternalRedis {
  /**
   * Connects to one address: the master, one of its replicas, or a Service in front of them.
   * @param address The address, as `host` or `host:port`.
   */
  static server(address: string, props: ExternalRedisOptions = {}): ExternalRedis {
    return new ExternalRedis([], address, props);
  }

  /**
   * Finds the master through its Sentinels.
   * @param addresses One or more Sentinels, as `host` or `host:port`.
   */
  static sentinels(addresses: readonly string[], props: ExternalSentinelOptions = {}): ExternalRedis {
    return new ExternalRedis(addresses, undefined, props);
  }

  /** @internal */
  readonly masterName: string;
  /** @internal */
  readonly password?: NamedSecret;
  /** @internal */
  readonly user?: string;
  /** @internal */
  readonly sentinelPassword: boolean | NamedSecret;
  /** @internal */
  readonly sentinelUser?: string;
  /** @internal */
  readonly tls?: { readonly name: string; readonly keys: Partial<TlsSecretKeys> & Pick<TlsSecretKeys, 'ca'> };

  private constructor(
    /** @internal */
    readonly sentinels: readonly string[],
    /** @internal */
    readonly server: string | undefined,
    { password, user, tls, masterName = 'mymaster', sentinelPassword = true, sentinelUser }: ExternalSentinelOptions,
  ) {
    this.masterName = masterName;
    this.sentinelPassword = typeof sentinelPassword === 'boolean' ? sentinelPassword : namedSecret(sentinelPassword);
    this.sentinelUser = sentinelUser;
    this.user = user;
    this.password = password && namedSecret(password);
    this.tls = tls && { name: nameOf(tls.secret), keys: { ca: 'ca.crt', ...tls.keys } };
  }

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}

function namedSecret({ secret, key = 'password' }: NonNullable<ExternalRedisOptions['password']>): NamedSecret {
  return { name: nameOf(secret), key };
}

/** A password in a Secret. */
export interface PasswordReference extends SecretKeyOptions {
  /** The name of the Secret, in the topology's namespace. */
  readonly name: string;
}

/** A Secret with TLS certificates. */
export interface CertificateReference {
  /** The name of the Secret that holds the certificates. */
  readonly name: string;
  /** The keys in the Secret that hold the TLS files. @default { ca: 'ca.crt' } */
  readonly keys?: CertificateKeys;
}

/** The names of the TLS files in a Secret. */
export interface CertificateKeys {
  /** The key in the Secret that holds the trusted CA certificates. @default ca.crt */
  readonly ca?: string;
  /** The key in the Secret that holds the client certificate. @default - no client certificate */
  readonly certificate?: string;
  /** The key in the Secret that holds the client certificate's private key. @default - no client certificate */
  readonly key?: string;
}
