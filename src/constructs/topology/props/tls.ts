import type { TlsKeys } from '../../kube/pod-template.js';
import { alternatives, type EntriesOf, mapping } from '../../schema/mappings.js';
import { duration, seconds } from '../../schema/quantities.js';
import { choice, flag, required, text } from '../../schema/value-kind.js';
import { objectNameRules, secretKeyRules, secretNameRules, type Violation, violation } from '../../schema/violation.js';
import {
  type CertManagerOptions,
  TLS_CLIENTS,
  TLS_TRANSITIONS,
  Tls,
  type TlsOptions,
  type TlsSecretOptions,
} from '../../tls/tls.js';
import type { NamingSettings } from './naming.js';

/** The TLS props of a topology. */
export interface TlsProps {
  /**
   * Encrypts all connections to and between the servers and Sentinels with TLS.
   * @default - no encryption
   * @example
   * Tls.certManager({ issuer: { name: 'internal-ca' } })
   */
  readonly tls?: Tls;
  /**
   * Allows passwords and data to leave the cluster unencrypted: through a LoadBalancer or NodePort Service,
   * `access.external`, `standbyOf`, or a migration with a host outside the cluster. Set it only if that network is private or encrypted, such as a VPN.
   * @default false
   */
  readonly allowPlainText?: boolean;
}

export type TlsSettings = TlsProps;

interface TlsSecretFields extends Pick<TlsSecretOptions, 'keys'> {
  /** The name of the Secret that holds the certificate. @default - `<name>-tls` */
  readonly name?: string;
}

type IssuedProps = Omit<CertManagerOptions, keyof TlsOptions>;

/** The keys that represent the class `Tls` in a topology file. */
interface TlsFields extends TlsOptions {
  /** Reads the certificate from an existing Secret. */
  readonly secret?: TlsSecretFields;
  /** Creates a Certificate, from which cert-manager creates and renews a Secret. */
  readonly certManager?: IssuedProps;
}

const secret = mapping<TlsSecretFields>(
  {
    name: text('cache-tls'),
    keys: mapping<TlsKeys>(
      { certificate: text('tls.crt'), key: text('tls.key'), ca: text('ca.crt') },
      '{ ca: ca.crt }',
    ),
  },
  '{ name: cache-tls }',
);

const issuer = mapping<CertManagerOptions['issuer']>(
  { name: required(text('ca')), kind: choice('Issuer', 'ClusterIssuer') },
  '{ name: ca }',
);

const certManager = mapping<IssuedProps>(
  {
    issuer: required(issuer),
    secretName: text('cache-tls'),
    duration: duration('2160h'),
    renewBefore: duration('720h'),
  },
  '{ issuer: { name: ca } }',
);

export const tlsKeys: EntriesOf<TlsProps> = {
  tls: alternatives<Omit<TlsFields, keyof TlsOptions>, TlsOptions, Tls>(
    { secret, certManager },
    { clients: choice(...TLS_CLIENTS), transition: choice(...TLS_TRANSITIONS) },
    ({ secret, certManager }, common) =>
      certManager
        ? Tls.certManager({ ...certManager, ...common })
        : Tls.fromSecret(secret?.name, { keys: secret?.keys, ...common }),
  ),
  allowPlainText: flag(),
};

/** The shortest certificate lifetime that cert-manager accepts. */
const MIN_DURATION_S = 3600;
const MIN_RENEWAL_S = 300;

export function* tlsRules({ tls, namespace }: TlsSettings & NamingSettings): Generator<Violation> {
  if (!tls) return;
  const { source } = tls;
  if (source.kind === 'secret') {
    yield* secretNameRules(['tls', 'secret', 'name'], source.name);
    for (const [field, key] of Object.entries(tls.keys)) {
      yield* secretKeyRules(['tls', 'secret', 'keys', field], key, 'tls.crt, tls.key and ca.crt');
    }
    return;
  }
  const path = ['tls', 'certManager'];
  yield* objectNameRules([...path, 'issuer', 'name'], source.issuer.name, 'an Issuer or ClusterIssuer', 'issuer.name');
  yield* secretNameRules([...path, 'secretName'], source.secretName);
  if (namespace === undefined) {
    yield {
      path,
      message:
        "'namespace' must be set if 'tls.certManager' is used. Set it, or provide your own certificate with 'tls: { secret: { name: … } }'. The certificate contains the fully qualified names of the Services.",
    };
  }
  yield* timeRules(source, path);
}

function* timeRules({ duration, renewBefore }: IssuedProps, path: string[]): Generator<Violation> {
  const lifetime = duration === undefined ? undefined : seconds(duration);
  const before = renewBefore === undefined ? undefined : seconds(renewBefore);
  if (lifetime !== undefined && (!Number.isInteger(lifetime) || lifetime < MIN_DURATION_S)) {
    yield violation(
      [...path, 'duration'],
      "'duration' must be whole seconds and at least 1h",
      `${lifetime} s`,
      'Remove it to use 90 days. The minimum is set by cert-manager.',
    );
  }
  if (before === undefined) return;
  if (!Number.isInteger(before) || before < MIN_RENEWAL_S || (lifetime !== undefined && before >= lifetime)) {
    yield violation(
      [...path, 'renewBefore'],
      "'renewBefore' must be whole seconds, at least 5m and less than 'duration'",
      `${before} s`,
      "Remove it to use a third of 'duration'. These limits are set by cert-manager.",
    );
  }
}
