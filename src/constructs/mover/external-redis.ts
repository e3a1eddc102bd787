import type { NamedSecret, SecretKeyProps, SecretName } from '../auth/auth.js';
import type { TlsSecretKeys } from '../kube/tls-volume.js';

/** The credentials and TLS settings for an external Redis. */
export interface ExternalRedisProps {
  /**
   * The Secret with the password, and its key.
   * @default - there is no password
   */
  readonly password?: { readonly secret: SecretName } & SecretKeyProps;
  /** The ACL user to log in as. It needs all permissions. @default - the `default` user */
  readonly user?: string;
  /** Connects with TLS. @default - no TLS */
  readonly tls?: ExternalTlsProps;
}

/** Sentinels that know where it is. */
export interface ExternalSentinelProps extends ExternalRedisProps {
  /** The master name that the external Sentinels use. @default mymaster */
  readonly masterName?: string;
  /** Whether they want the servers' password too. @default true */
  readonly sentinelPassword?: boolean;
}

/** What is trusted there, and what is shown. */
export interface ExternalTlsProps {
  /** The Secret with the certificates. */
  readonly secret: SecretName;
  /** In the Secret. @default - `ca.crt`, and no certificate of one's own */
  readonly keys?: Partial<TlsSecretKeys>;
}

/** A Redis or Valkey that is none of this topology: where its data come from, or where they go. */
export class ExternalRedis {
  /**
   * A server, or a Service that leads to one; the master is found through it.
   * @param address as `host` or `host:port`
   */
  static server(address: string, props: ExternalRedisProps = {}): ExternalRedis {
    return new ExternalRedis([], address, props);
  }

  /** A master that is found through Sentinels. @param addresses One or more Sentinels, as `host` or `host:port`. */
  static sentinels(addresses: readonly string[], props: ExternalSentinelProps = {}): ExternalRedis {
    return new ExternalRedis(addresses, undefined, props);
  }

  /** Name under which the Sentinels know the master. */
  readonly masterName: string;
  /** Absent: there is none. */
  readonly password?: NamedSecret;
  /** Absent: the default user. */
  readonly user?: string;
  /** Whether the Sentinels want the password too. */
  readonly sentinelPassword: boolean;
  /** Absent: there is no TLS. */
  readonly tls?: { readonly name: string; readonly keys: Partial<TlsSecretKeys> & Pick<TlsSecretKeys, 'ca'> };

  private constructor(
    /** Empty where there are none. */
    readonly sentinels: readonly string[],
    /** Absent where there are Sentinels. */
    readonly server: string | undefined,
    { password, user, tls, masterName = 'mymaster', sentinelPassword = true }: ExternalSentinelProps,
  ) {
    this.masterName = masterName;
    this.sentinelPassword = sentinelPassword;
    this.user = user;
    this.password = password && { name: nameOf(password.secret), key: password.key ?? 'password' };
    this.tls = tls && { name: nameOf(tls.secret), keys: { ca: 'ca.crt', ...tls.keys } };
  }
}

function nameOf(secret: SecretName): string {
  return typeof secret === 'string' ? secret : secret.name;
}
