import { ExternalRedis, type ExternalRedisProps, type ExternalSentinelProps } from '../../mover/external-redis.js';
import { type EntriesOf, mapping, ways } from '../../schema/mappings.js';
import { entry, required } from '../../schema/value-kind.js';
import { flag, listOf, text } from '../../schema/values.js';
import { fault, type Violation } from '../violation.js';
import { secretRules } from './secret.js';

/** The props that migrate data into or out of a topology. */
export interface ExternalProps {
  /**
   * The Redis or Valkey to migrate from. A new topology replicates from it and is read-only until you run `cdkrs cutover`.
   * After the cutover, writes are copied back to the source until you remove this prop, so that you can roll back. A topology
   * that has ever accepted writes is never overwritten.
   * @default - the topology starts empty
   */
  readonly migrateFrom?: ExternalRedis;
  /**
   * An empty Redis or Valkey to migrate to. The topology's data is copied there, and `cdkrs cutover` moves the writes.
   * @default - no migration
   */
  readonly migrateTo?: ExternalRedis;
}

export interface ExternalSettings {
  /** The source of a migration into this topology, if there is one. */
  readonly migrateFrom?: ExternalRedis;
  /** The target of a migration out of this topology, if there is one. */
  readonly migrateTo?: ExternalRedis;
}

interface SecretFields {
  readonly name: string;
  readonly key?: string;
}

interface TlsFields {
  readonly name: string;
  readonly keys?: { readonly ca?: string; readonly certificate?: string; readonly key?: string };
}

interface SentinelFields {
  readonly hosts: readonly string[];
  readonly masterName?: string;
  readonly password?: boolean;
}

interface ExternalWays {
  readonly server?: string;
  readonly sentinels?: SentinelFields;
}

interface BesidesFields {
  readonly password?: SecretFields;
  readonly user?: string;
  readonly tls?: TlsFields;
}

const EXTERNAL = ways<ExternalWays, BesidesFields, ExternalRedis>(
  {
    server: entry(text('redis-master.shop:6379'), 'a server, or a Service that leads to one'),
    sentinels: entry(
      mapping<SentinelFields>(
        {
          hosts: required(listOf(text('redis.shop:26379')), 'one or more of them, or a Service in front of them'),
          masterName: entry(text('mymaster'), 'under which they know the master', 'mymaster'),
          password: entry(flag(), "whether they want the servers' password too", 'true'),
        },
        'sentinels: { hosts: [redis.shop:26379] }',
      ),
      'Sentinels that know the master',
    ),
  },
  {
    password: entry(
      mapping<SecretFields>(
        {
          name: required(text('redis'), 'of the Secret, in the namespace of the topology'),
          key: entry(text('redis-password'), 'in the Secret', 'password'),
        },
        'password: { name: redis, key: redis-password }',
      ),
      'where its password is',
      'none',
    ),
    user: entry(text('default'), 'whom to log in as; it needs all rights', 'the default user'),
    tls: entry(
      mapping<TlsFields>(
        {
          name: required(text('redis-tls'), 'of the Secret with the certificates'),
          keys: entry(
            mapping<NonNullable<TlsFields['keys']>>(
              {
                ca: entry(text('ca.crt'), 'the authorities that are trusted', 'ca.crt'),
                certificate: entry(text('tls.crt'), 'what is shown there, where that is asked for', 'none'),
                key: entry(text('tls.key'), 'its private key', 'none'),
              },
              'keys: { ca: ca.crt }',
            ),
            'in the Secret',
            'ca.crt',
          ),
        },
        'tls: { name: redis-tls }',
      ),
      'where it speaks TLS',
      'none',
    ),
  },
  ({ server, sentinels }, { password, user, tls }) => {
    const props: ExternalRedisProps = {
      password: password && { secret: password.name, key: password.key },
      user,
      tls: tls && { secret: tls.name, keys: tls.keys },
    };
    if (!sentinels) return ExternalRedis.server(server ?? '', props);
    const further: ExternalSentinelProps = {
      ...props,
      masterName: sentinels.masterName,
      sentinelPassword: sentinels.password,
    };
    return ExternalRedis.sentinels(sentinels.hosts, further);
  },
);

export const externalKeys: EntriesOf<ExternalProps> = {
  migrateFrom: entry(EXTERNAL, 'the Redis or Valkey to migrate from', 'none: the topology starts empty'),
  migrateTo: entry(EXTERNAL, 'an empty Redis or Valkey to migrate to', 'none'),
};

export function resolveExternal({ migrateFrom, migrateTo }: ExternalProps): ExternalSettings {
  return { migrateFrom, migrateTo };
}

const ADDRESS = /^(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?)(:\d{1,5})?$/;

export function* externalRules({ migrateFrom, migrateTo }: ExternalSettings): Generator<Violation> {
  if (migrateFrom) yield* placeRules(migrateFrom, 'migrateFrom');
  if (migrateTo) yield* placeRules(migrateTo, 'migrateTo');
  if (migrateFrom && migrateTo) {
    yield {
      path: ['migrateTo'],
      message:
        "'migrateTo' must not be given together with 'migrateFrom', because a topology has one migration at a time: remove 'migrateFrom' after its cutover",
    };
  }
}

function* placeRules(place: ExternalRedis, prop: string): Generator<Violation> {
  const isServer = place.server !== undefined;
  const addresses = place.server === undefined ? place.sentinels : [place.server];
  const path = isServer ? [prop, 'server'] : [prop, 'sentinels', 'hosts'];
  if (addresses.length === 0) {
    yield fault(
      path,
      `'${path.join('.')}' must name one Sentinel at least`,
      'none',
      'give the Service in front of them, as redis.shop:26379',
    );
  }
  for (const [index, address] of addresses.entries()) {
    if (ADDRESS.test(address)) continue;
    yield fault(
      isServer ? path : [...path, index],
      `'${path.join('.')}' must be a host, with or without its port`,
      address,
      'write it as redis.shop:6379',
    );
  }
  if (place.password) yield* secretRules(place.password, [prop, 'password']);
}
