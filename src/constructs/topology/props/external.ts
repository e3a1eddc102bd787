import {
  type CertificateKeys,
  type CertificateReference,
  ExternalRedis,
  type ExternalRedisOptions,
  type ExternalSentinelOptions,
  type PasswordReference,
} from '../../mover/external-redis.js';
import { alternatives, type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { hasFormat } from '../../schema/tokens.js';
import { listOf, required, text } from '../../schema/value-kind.js';
import { secretKeyRules, secretNameRules, secretRules, type Violation, violation } from '../../schema/violation.js';

/** The props that migrate data into or out of a topology. */
export interface ExternalProps {
  /**
   * The Redis or Valkey to migrate from. A new topology replicates from this source, and is read-only until you run
   * `cdkrs cutover`. After the cutover, writes are copied back to the source until you remove this prop, so that you
   * can roll back. A topology that has ever accepted writes is never overwritten.
   * @default - the topology starts empty
   */
  readonly migrateFrom?: ExternalRedis;
  /**
   * An empty Redis or Valkey to migrate to. The topology's data is copied to this target. After `cdkrs cutover`, the
   * target accepts writes instead of the topology. Add this setting to a running topology: a new one starts read-only.
   * @default - no migration
   */
  readonly migrateTo?: ExternalRedis;
}

export type ExternalSettings = ExternalProps;

interface SentinelFields extends Pick<ExternalSentinelOptions, 'masterName'> {
  /** The addresses of one or more Sentinels, or of a Service in front of them. */
  readonly hosts: readonly string[];
  /**
   * The Secret that holds the external Sentinels' own password. `true` means that they accept the login of the external
   * servers, and `false` that they require no password.
   * @default true
   */
  readonly password?: boolean | PasswordReference;
  /**
   * The ACL user to log in to the external Sentinels as. The user needs all permissions.
   * @default - the servers' `user`, or the `default` user if the Sentinels have their own password
   */
  readonly user?: string;
}

interface CommonFields extends Pick<ExternalRedisOptions, 'user'> {
  /** The Secret that holds the password of the external Redis. @default - no password */
  readonly password?: PasswordReference;
  /** Connects to the external Redis with TLS. @default - no encryption */
  readonly tls?: CertificateReference;
}

/** The YAML form of `ExternalRedis`, as written in a topology file. */
interface ExternalRedisFields extends CommonFields {
  /** The address of a server, or of a Service in front of it, as `host` or `host:port`. */
  readonly server?: string;
  /** The Sentinels that monitor the external Redis. */
  readonly sentinels?: SentinelFields;
}

export const passwordKey = mapping<PasswordReference>(
  { name: required(text('redis')), key: text('redis-password') },
  'password: { name: redis, key: redis-password }',
);

export const tlsEntries: EntriesOf<CertificateReference> = {
  name: required(text('redis-tls')),
  keys: mapping<CertificateKeys>(
    { ca: text('ca.crt'), certificate: text('tls.crt'), key: text('tls.key') },
    'keys: { ca: ca.crt }',
  ),
};

const EXTERNAL = alternatives<Omit<ExternalRedisFields, keyof CommonFields>, CommonFields, ExternalRedis>(
  {
    server: text('redis-master.shop:6379'),
    sentinels: mapping<SentinelFields>(
      {
        hosts: required(listOf(text('redis.shop:26379'))),
        masterName: text('mymaster'),
        password: either<boolean | PasswordReference>({ true: true, false: false }, passwordKey),
        user: text('sentinel'),
      },
      'sentinels: { hosts: [redis.shop:26379] }',
    ),
  },
  {
    password: passwordKey,
    user: text('default'),
    tls: mapping<CertificateReference>(tlsEntries, 'tls: { name: redis-tls }'),
  },
  ({ server, sentinels }, { password, user, tls }) => {
    const props: ExternalRedisOptions = {
      password: password && secretOptions(password),
      user,
      tls: tls && { secret: tls.name, keys: tls.keys },
    };
    if (!sentinels) return ExternalRedis.server(server ?? '', props);
    const sentinelProps: ExternalSentinelOptions = {
      ...props,
      masterName: sentinels.masterName,
      sentinelPassword: typeof sentinels.password === 'object' ? secretOptions(sentinels.password) : sentinels.password,
      sentinelUser: sentinels.user,
    };
    return ExternalRedis.sentinels(sentinels.hosts, sentinelProps);
  },
);

function secretOptions({ name, key }: PasswordReference) {
  return { secret: name, key };
}

export const externalKeys: EntriesOf<ExternalProps> = {
  migrateFrom: EXTERNAL,
  migrateTo: EXTERNAL,
};

export const ADDRESS = /^(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?)(:\d{1,5})?$/;

/** Checks a `host` or `host:port`. The error leaves out the login of a URL, which can have a password. */
export function* addressRules(path: Violation['path'], address: string, example: string): Generator<Violation> {
  if (hasFormat(ADDRESS, address)) return;
  const prop = path.filter((step) => typeof step === 'string').join('.');
  const shown = address.replace(/^(\w+:\/\/)?.*@/s, '$1…@');
  yield violation(path, `'${prop}' must be a host with an optional port`, shown, `Write it as ${example}.`);
}

export function* externalRules({ migrateFrom, migrateTo }: ExternalSettings): Generator<Violation> {
  if (migrateFrom) yield* locationRules(migrateFrom, 'migrateFrom');
  if (migrateTo) yield* locationRules(migrateTo, 'migrateTo');
  if (migrateFrom && migrateTo) {
    yield {
      path: ['migrateTo'],
      message:
        "'migrateTo' must not be combined with 'migrateFrom'. Remove 'migrateFrom' after its cutover. A topology runs one migration at a time.",
    };
  }
}

function* locationRules(external: ExternalRedis, prop: string): Generator<Violation> {
  const isServer = external.server !== undefined;
  const addresses = external.server === undefined ? external.sentinels : [external.server];
  const path = isServer ? [prop, 'server'] : [prop, 'sentinels', 'hosts'];
  if (addresses.length === 0) {
    yield violation(
      path,
      `'${path.join('.')}' must list at least one Sentinel`,
      'none',
      "Add the address of the Sentinels' Service, such as redis.shop:26379.",
    );
  }
  for (const [index, address] of addresses.entries()) {
    yield* addressRules(isServer ? path : [...path, index], address, 'redis.shop.svc:6379');
  }
  if (external.password) yield* secretRules(external.password, [prop, 'password']);
  if (external.tls) yield* certificateRules(external.tls, prop);
  yield* sentinelLoginRules(external, prop);
}

export function* certificateRules({ name, keys = {} }: CertificateReference, prop: string): Generator<Violation> {
  yield* secretNameRules([prop, 'tls', 'name'], name);
  for (const [field, key] of Object.entries(keys)) {
    if (key !== undefined) yield* secretKeyRules([prop, 'tls', 'keys', field], key, 'the default');
  }
}

function* sentinelLoginRules(
  { password, sentinelPassword, sentinelUser }: ExternalRedis,
  prop: string,
): Generator<Violation> {
  if (typeof sentinelPassword === 'object') {
    yield* secretRules(sentinelPassword, [prop, 'sentinels', 'password']);
  } else if (sentinelUser !== undefined && !(sentinelPassword && password)) {
    yield {
      path: [prop, 'sentinels', 'user'],
      message: `'${prop}.sentinels.user' needs a password. Set '${prop}.sentinels.password' to the Secret that holds it, or remove the user.`,
    };
  }
}
