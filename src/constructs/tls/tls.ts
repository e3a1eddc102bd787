import { ApiObject, type Duration } from 'cdk8s';
import type { Construct } from 'constructs';
import { objectNames } from '../../contract/names.js';
import { metadata, type PartProps } from '../kube/objects.js';
import type { TlsKeys, TlsSecret, TlsSecretKeys } from '../kube/pod-template.js';
import { type NameOrResource, nameOf } from '../kube/reference.js';

/**
 * Whether clients must present a certificate (`tls-auth-clients`).
 * @useDeclaredType
 */
export type TlsClients = (typeof TLS_CLIENTS)[number];

export const TLS_CLIENTS = ['none', 'optional', 'required'] as const;

/**
 * A stage of enabling or disabling TLS on a running topology. All stages accept TLS and plain text on the same ports.
 * With `accept`, all connections use plain text. With `internal`, the topology's own components use TLS. With `prefer`,
 * the settings for applications use TLS too.
 * @useDeclaredType
 */
export type TlsTransition = (typeof TLS_TRANSITIONS)[number];

export const TLS_TRANSITIONS = ['accept', 'internal', 'prefer'] as const;

/** Options that all `Tls` methods accept. */
export interface TlsOptions {
  /**
   * Whether clients must present a certificate from a trusted CA (mutual TLS).
   * @default none
   */
  readonly clients?: TlsClients;
  /**
   * A temporary stage for enabling or disabling TLS on a running topology. To enable TLS, roll out `accept`,
   * `internal` and `prefer`, and then remove this setting. To disable TLS, reverse the order. The `durable` profile
   * needs no `internal`. All stages also accept plain-text connections.
   * @default - only TLS connections are accepted
   */
  readonly transition?: TlsTransition;
}

/** Options for a certificate in an existing Secret. */
export interface TlsSecretOptions extends TlsOptions {
  /**
   * The keys in the Secret that hold the TLS files.
   * @default { certificate: 'tls.crt', key: 'tls.key', ca: 'ca.crt' }
   */
  readonly keys?: TlsKeys;
}

/** An Issuer or ClusterIssuer of cert-manager. */
export interface IssuerReference {
  /** The name of the Issuer or ClusterIssuer. */
  readonly name: string;
  /** The kind of issuer: namespaced or cluster-wide. @default Issuer */
  readonly kind?: 'Issuer' | 'ClusterIssuer';
}

/** Options for a certificate that cert-manager issues. */
export interface CertManagerOptions extends TlsOptions {
  /**
   * The cert-manager issuer that signs the certificate. It must write `ca.crt` to the Secret, so ACME issuers do not
   * work.
   */
  readonly issuer: IssuerReference;
  /**
   * The name of the Certificate and of its Secret. cert-manager overwrites an existing Secret of that name.
   * @default - `<name>-redis-sentinel-tls`
   */
  readonly secretName?: string;
  /** The lifetime of the certificate. @default - cert-manager's default of 90 days */
  readonly duration?: Duration;
  /**
   * The time before expiry at which the certificate is renewed.
   * @default - cert-manager's default, a third of `duration`
   */
  readonly renewBefore?: Duration;
}

/** The source of the certificate, as plain data. */
export type TlsSource =
  | { readonly kind: 'secret'; readonly name?: string }
  | ({ readonly kind: 'cert-manager' } & Omit<CertManagerOptions, keyof TlsOptions>);

/**
 * The source of the TLS certificate.
 *
 * TLS applies to all connections: clients, replication, Sentinels, agents and exporters. The ports do not change.
 * Sentinels return the DNS names of the servers instead of IP addresses, so that clients can verify the certificate.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', tls: Tls.certManager({ issuer: { name: 'internal-ca' } }) });
 */
export class Tls {
  /**
   * Reads the certificate from an existing Secret in the topology's namespace. The Secret also needs the key `ca.crt`,
   * which a `TlsSecret` of cdk8s-plus does not have.
   * @param secret The Secret or its name. The default is `<name>-tls`.
   */
  static fromSecret(secret?: NameOrResource, props: TlsSecretOptions = {}): Tls {
    return new Tls({ kind: 'secret', name: nameOf(secret) }, props, props.keys);
  }

  /**
   * Creates a cert-manager `Certificate` for all DNS names of the topology. The certificate is stored in the Secret
   * `<name>-redis-sentinel-tls` and renewed automatically.
   * @param props Certificate options.
   */
  static certManager({ clients, transition, ...props }: CertManagerOptions): Tls {
    return new Tls({ kind: 'cert-manager', ...props }, { clients, transition });
  }

  /** @internal */
  readonly keys: TlsSecretKeys;
  /** @internal */
  readonly clients: TlsClients;
  /**
   * The current stage of enabling or disabling TLS. Undefined if only TLS connections are accepted.
   * @internal
   */
  readonly transition?: TlsTransition;

  private constructor(
    /** @internal */
    readonly source: TlsSource,
    { clients = 'none', transition }: TlsOptions,
    keys: TlsKeys = {},
  ) {
    this.clients = clients;
    this.transition = transition;
    const { certificate = 'tls.crt', key = 'tls.key', ca = 'ca.crt' } = keys;
    this.keys = { certificate, key, ca };
  }

  /**
   * Whether the topology's own components connect with TLS.
   * @internal
   */
  get isInUse(): boolean {
    return this.transition !== 'accept';
  }

  /**
   * Whether applications get the TLS settings. They follow one stage after the components, because a client can verify
   * a server's certificate only once every Sentinel announces host names.
   * @internal
   */
  get isUsedByClients(): boolean {
    return this.isInUse && this.transition !== 'internal';
  }

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}

export interface CertificateProps extends PartProps {
  readonly tls: Tls;
  /** The DNS names that the certificate must include. */
  readonly dnsNames: readonly string[];
  /** The IP addresses that clients connect to. @default - none */
  readonly ipAddresses?: readonly string[];
}

/** Adds the cert-manager Certificate of a topology, unless the certificate is in an existing Secret. */
export function addCertificate(scope: Construct, props: CertificateProps): void {
  const { source } = props.tls;
  if (source.kind !== 'cert-manager') return;
  const { name } = tlsSecretOf(props.topology, props.tls);
  new ApiObject(scope, 'Certificate', {
    apiVersion: 'cert-manager.io/v1',
    kind: 'Certificate',
    metadata: metadata(props, name),
    spec: certificateSpec(source, name, props),
  });
}

export function tlsSecretOf(topology: string, tls: Tls): TlsSecret {
  const { source, keys } = tls;
  const names = objectNames(topology);
  return {
    name: source.kind === 'secret' ? (source.name ?? names.tls) : (source.secretName ?? names.certificate),
    keys,
  };
}

/**
 * Returns the spec of the one Certificate that all pods share. The pods also use it as their client certificate, for
 * replication and between Sentinels. The certificate omits the Services' IP addresses, which the cluster assigns. A
 * client that connects by IP address must therefore specify the host name to verify.
 * @see https://cert-manager.io/docs/reference/api-docs/#cert-manager.io/v1.CertificateSpec
 */
function certificateSpec(
  { issuer, duration, renewBefore }: Extract<TlsSource, { kind: 'cert-manager' }>,
  secretName: string,
  { dnsNames, ipAddresses }: CertificateProps,
): object {
  return {
    secretName,
    dnsNames,
    ipAddresses,
    duration: duration && `${duration.toSeconds()}s`,
    renewBefore: renewBefore && `${renewBefore.toSeconds()}s`,
    privateKey: { algorithm: 'ECDSA', size: 256, rotationPolicy: 'Always' },
    usages: ['digital signature', 'server auth', 'client auth'],
    issuerRef: { group: 'cert-manager.io', kind: issuer.kind ?? 'Issuer', name: issuer.name },
  };
}
