import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { metadata, type PartProps } from '../kube/objects.js';
import type { TlsSecret } from '../kube/tls-volume.js';
import type { Tls, TlsSource } from './tls.js';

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

export function tlsSecretOf(topology: string, { source, keys }: Tls): TlsSecret {
  const name = source.kind === 'secret' && source.name !== undefined ? source.name : new Names(topology).tls;
  return { name, keys };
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
