import { objectNames } from '../../../contract/names.js';
import {
  Auth,
  type AuthOptions,
  type ExternalSecretOptions,
  type GeneratedSecretOptions,
  type SecretKeyOptions,
  SentinelAuth,
} from '../../auth/auth.js';
import { listedUsers, secretsOf } from '../../auth/password.js';
import { NODE_IMAGE } from '../../kube/images.js';
import { type NameOrResource, nameOf } from '../../kube/reference.js';
import { alternatives, type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { reference } from '../../schema/props-check.js';
import { duration, seconds } from '../../schema/quantities.js';
import { choice, count, flag, required, text } from '../../schema/value-kind.js';
import { isWithin, objectNameRules, secretRules, type Violation, violation } from '../../schema/violation.js';
import { tlsSecretOf } from '../../tls/tls.js';
import type { BackupSettings } from './backup.js';
import { nodeImageRules } from './engine.js';
import type { NamingSettings } from './naming.js';
import type { NetworkSettings } from './network.js';
import type { TlsSettings } from './tls.js';
import { userKeys, userRules } from './users.js';

/** The props for authentication. */
export interface AuthProps {
  /**
   * The source of the applications' password. `none` is allowed only if `network` restricts the clients, or with `allowInsecureAuth`.
   * @default - a Job generates the password, in the Secret `<name>-auth`
   * @example
   * Auth.fromSecret(secret, { key: 'password', users: [{ name: 'shop' }] })
   */
  readonly auth?: Auth;
  /**
   * An existing Secret with the passwords of the topology's own components, in the keys `password` and `verification`.
   * No application may read it. If no Job may create Secrets in the namespace, set this, and name a Secret in `auth`.
   * @default - the Secret `<name>-internal-auth`, which a Job generates unless `standbyOf` is set
   */
  readonly internalSecret?: NameOrResource;
  /**
   * Allows two insecure settings: a literal password, and no password while `network` allows all clients. Use this
   * option only for development and tests.
   * @default false
   */
  readonly allowInsecureAuth?: boolean;
}

export type AuthSettings = Required<Pick<AuthProps, 'auth'>> &
  Pick<AuthProps, 'allowInsecureAuth'> & { readonly internalSecret?: string };

interface SecretFields extends SecretKeyOptions {
  /** The name of the Secret. @default - `<name>-auth` */
  readonly name?: string;
}

interface SentinelSecretFields extends SecretKeyOptions {
  /** The name of the Secret. */
  readonly name: string;
}

type ExternalSecretFields = Omit<ExternalSecretOptions, keyof AuthOptions>;
type GeneratedFields = Omit<GeneratedSecretOptions, keyof AuthOptions>;

/** The YAML form of `SentinelAuth`, as written in a topology file. */
interface SentinelAuthFields {
  /** Reads the Sentinels' password from an existing Secret. */
  readonly secret?: SentinelSecretFields;
}

/** The YAML form of `Auth`, as written in a topology file. */
interface AuthFields extends AuthOptions {
  /** Reads the password from an existing Secret. */
  readonly secret?: SecretFields;
  /** Creates an ExternalSecret, from which External Secrets Operator creates the Secret `<name>-redis-sentinel-auth`. */
  readonly externalSecret?: ExternalSecretFields;
  /** Runs a Job that creates the Secret `<name>-auth` with random passwords, and adds those of new users. */
  readonly generated?: GeneratedFields;
  /** The password in plain text. It appears in the manifests, so it requires `allowInsecureAuth`. */
  readonly literal?: string;
}

const externalSecret = mapping<ExternalSecretFields>(
  {
    store: required(
      mapping<ExternalSecretOptions['store']>(
        { name: required(text('vault')), kind: choice('SecretStore', 'ClusterSecretStore') },
        'store: { name: vault }',
      ),
    ),
    remoteKey: required(text('redis/cache')),
    property: text('password'),
    refreshInterval: duration('1h'),
  },
  'externalSecret: { store: { name: vault }, remoteKey: redis/cache }',
);

const sentinelAuth = alternatives<SentinelAuthFields, object, SentinelAuth>(
  {
    secret: mapping<SentinelSecretFields>(
      { name: required(text('sentinel-auth')), key: text('password') },
      'secret: { name: sentinel-auth }',
    ),
  },
  {},
  ({ secret }) => SentinelAuth.fromSecret(secret?.name ?? '', { key: secret?.key }),
);

const passwordSource = alternatives<Omit<AuthFields, keyof AuthOptions>, AuthOptions, Auth>(
  {
    secret: mapping<SecretFields>({ name: text('cache-auth'), key: text('password') }, 'secret: { name: cache-auth }'),
    externalSecret,
    generated: mapping<GeneratedFields>({ length: count(43), image: text(NODE_IMAGE) }, 'generated: {}'),
    literal: text('a password, only for development'),
  },
  { sentinels: either({ none: SentinelAuth.none() }, sentinelAuth), ...userKeys },
  ({ secret, externalSecret, generated, literal }, common) => {
    if (secret) return Auth.fromSecret(secret.name, { key: secret.key, ...common });
    if (externalSecret) return Auth.externalSecret({ ...externalSecret, ...common });
    if (generated) return Auth.generated({ ...generated, ...common });
    return Auth.literal(literal ?? '', common);
  },
);

export const authKeys: EntriesOf<AuthProps> = {
  auth: either({ none: Auth.none() }, passwordSource),
  internalSecret: reference('cache-internal-auth'),
  allowInsecureAuth: flag(),
};

export function resolveAuth({ auth, internalSecret, allowInsecureAuth }: AuthProps): AuthSettings {
  return { auth: auth ?? Auth.generated(), internalSecret: nameOf(internalSecret), allowInsecureAuth };
}

/** Validates the authentication settings. Error messages never include a password. */
export function* authRules(
  settings: AuthSettings & NamingSettings & NetworkSettings & TlsSettings & BackupSettings,
): Generator<Violation> {
  const { source, sentinels } = settings.auth;
  yield* unauthenticatedAccessRules(settings);
  yield* internalSecretRules(settings);
  yield* secretNameCollisionRules(settings);
  yield* userRules(settings.auth, settings.name, settings.tls && tlsSecretOf(settings.name, settings.tls).keys.ca);
  if (sentinels?.secret) yield* secretRules(sentinels.secret, ['auth', 'sentinels', 'secret']);
  switch (source.kind) {
    case 'none':
      return;
    case 'literal':
      if (!settings.allowInsecureAuth) {
        yield {
          path: ['auth', 'literal'],
          message:
            "'auth' must not be a literal password. Use a Secret, an ExternalSecret or a generated password, or set 'allowInsecureAuth: true' for development. A literal password would be readable in the manifests.",
        };
      }
      if (!/^[^\p{Cc}]{1,512}$/u.test(source.password)) {
        yield {
          path: ['auth', 'literal'],
          message:
            "'auth.literal' must be 1 to 512 characters without line breaks or other control characters. Choose another password. The configuration files cannot contain such characters.",
        };
      }
      return;
    case 'secret':
      yield* secretRules(source, ['auth', 'secret']);
      return;
    case 'external':
      yield* externalRules(source);
      return;
    case 'generated':
      yield* generatedRules(source);
  }
}

/** Rejects servers without a password on an open network, unless `allowInsecureAuth` is set. */
function* unauthenticatedAccessRules({
  auth,
  allowInsecureAuth,
  network,
}: AuthSettings & NetworkSettings): Generator<Violation> {
  if (allowInsecureAuth || network.isClosed || auth.source.kind !== 'none') return;
  yield {
    path: ['auth'],
    message: `'auth' must not be 'none' while 'network' is '${network.mode === 'none' ? 'none' : 'open'}'. Set a password, restrict access with 'network: { clients: {} }', or set 'allowInsecureAuth: true'. Otherwise, any client that reaches the servers could read and delete all data.`,
  };
}

function* internalSecretRules({
  auth,
  internalSecret,
  name,
  backup,
}: AuthSettings & NamingSettings & BackupSettings): Generator<Violation> {
  if (internalSecret !== undefined) yield* objectNameRules(['internalSecret'], internalSecret, 'a Secret');
  const names = objectNames(name);
  const internal = internalSecret ?? names.internalSecret;
  const ofApplications = [
    ...Object.values(secretsOf(name, auth)),
    ...listedUsers(name, auth).map(({ secret }) => secret),
  ];
  if (ofApplications.some((secret) => secret?.name === internal)) {
    yield {
      path: [internalSecret === undefined ? 'auth' : 'internalSecret'],
      message: `The Secret '${internal}' must not hold both the internal password and an application's password. Use two Secrets. With the internal password, an application would be the administrator.`,
    };
  }
  if (backup && !backup.passwordSecret && ofApplications.some((secret) => secret?.name === names.backupSecret)) {
    const message = `The Secret '${names.backupSecret}' must not hold both the password of the backups and an application's password. Use two Secrets.`;
    yield { path: ['auth'], message };
  }
}

/** Rejects a name such as `shop-internal`, whose Secret `shop-internal-auth` is also a Secret of the topology `shop`. */
function* secretNameCollisionRules({ name, auth: { source } }: AuthSettings & NamingSettings): Generator<Violation> {
  const isNamedByUser = source.kind === 'secret' && source.name !== undefined;
  if (isNamedByUser || source.kind === 'none' || source.kind === 'external') return;
  const { secret } = objectNames(name);
  const { internalSecret, backupSecret, externalSecret } = objectNames('');
  const suffix = [internalSecret, backupSecret, externalSecret].find((each) => secret.endsWith(each));
  if (suffix === undefined) return;
  yield {
    path: ['name'],
    message: `'name' must not be '${name}' unless 'auth' names a Secret, because '${secret}' is also a Secret of a topology '${secret.slice(0, -suffix.length)}'. Choose another name. If this topology is already deployed, keep its password with auth: Auth.fromSecret('${secret}'), or 'auth: { secret: { name: ${secret} } }' in a topology file.`,
  };
}

function* externalRules({ store, remoteKey, refreshInterval }: ExternalSecretFields): Generator<Violation> {
  const path = ['auth', 'externalSecret'];
  yield* objectNameRules([...path, 'store', 'name'], store.name, 'a SecretStore or ClusterSecretStore', 'store.name');
  if (remoteKey === '') {
    yield violation(
      [...path, 'remoteKey'],
      "'remoteKey' must not be empty",
      '',
      'Set it to the name of the entry in the secret store.',
    );
  }
  if (refreshInterval !== undefined && !Number.isInteger(seconds(refreshInterval))) {
    yield {
      path: [...path, 'refreshInterval'],
      message: `'refreshInterval' must be whole seconds, got ${seconds(refreshInterval)} s. Round it, or remove it to use 1h.`,
    };
  }
}

function* generatedRules({ length = 43, image }: GeneratedFields): Generator<Violation> {
  if (!isWithin(length, 22, 512)) {
    yield violation(
      ['auth', 'generated', 'length'],
      "'length' must be a whole number from 22 to 512",
      length,
      'Remove it to use the default of 43. Fewer than 22 characters provide less than 128 bits of entropy.',
    );
  }
  yield* nodeImageRules(['auth', 'generated', 'image'], image);
}
