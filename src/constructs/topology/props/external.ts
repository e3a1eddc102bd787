import { ExternalRedis, type ExternalRedisProps, type ExternalSentinelProps } from '../../mover/external-redis.js';
import { type EntriesOf, mapping, ways } from '../../schema/mappings.js';
import { entry, required } from '../../schema/value-kind.js';
import { flag, listOf, text } from '../../schema/values.js';
import { fault, type Violation } from '../violation.js';
import { secretRules } from './secret.js';

/** The props about data that come, or go. */
export interface ExternalProps {
  /**
   * Where the first data come from. The topology follows it, while applications go on there, until the cut
   * (`cdk8s-redis-sentinel cutover`); from then on it follows the topology, so that there is a way back, until the prop is
   * removed. A topology that has data of its own is left alone.
   * @default - none: the topology begins empty
   */
  readonly origin?: ExternalRedis;
  /**
   * Where the data go: the same in the other direction. It must be empty.
   * @default - none: they stay
   */
  readonly successor?: ExternalRedis;
}

export interface ExternalSettings {
  /** Absent: there is none. */
  readonly origin?: ExternalRedis;
  /** Absent: there is none. */
  readonly successor?: ExternalRedis;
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
  origin: entry(
    EXTERNAL,
    'where the first data come from, until the topology takes its place',
    'none: it begins empty',
  ),
  successor: entry(EXTERNAL, 'where the data go, until it takes the place of the topology', 'none: they stay'),
};

export function resolveExternal({ origin, successor }: ExternalProps): ExternalSettings {
  return { origin, successor };
}

const ADDRESS = /^(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?)(:\d{1,5})?$/;

export function* externalRules({ origin, successor }: ExternalSettings): Generator<Violation> {
  if (origin) yield* placeRules(origin, 'origin');
  if (successor) yield* placeRules(successor, 'successor');
  if (origin && successor) {
    yield {
      path: ['successor'],
      message:
        "'successor' must not be given together with 'origin', since data come or go: remove 'origin' once the topology has taken its place",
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
