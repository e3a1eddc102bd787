// The schema of the TypeScript API. It consists of the keys of a topology file, rearranged for the factories and methods.

import { Engine, type EngineOptions } from '../../contract/engine/engine.js';
import type { BindOptions } from '../access/client-access.js';
import type { SidecarOptions } from '../access/sidecar.js';
import { Auth, SentinelAuth } from '../auth/auth.js';
import { Persistence } from '../kube/persistence.js';
import { ExternalRedis } from '../mover/external-redis.js';
import { Network } from '../network/network.js';
import { type AnyEntries, correctPathOf, entriesOf, entryAt, flagOr, mapping } from '../schema/mappings.js';
import { nearest } from '../schema/nearest.js';
import { madeBy, propViolations, reference } from '../schema/props-check.js';
import { size } from '../schema/quantities.js';
import { choice, count, flag, type PropClass, required, text, type ValueKind } from '../schema/value-kind.js';
import type { Violation } from '../schema/violation.js';
import { Maxmemory } from '../server/memory-budget.js';
import { Profile } from '../server/profile.js';
import { Tls } from '../tls/tls.js';
import { Drill } from '../verification/verification-options.js';
import { type RedisSentinelProps, topologyKeys } from './props.js';
import { Sentinels } from './sentinels.js';

/** Returns the schema of a key of a topology file, such as `tls.clients`. */
function key<T = unknown>(path: string): ValueKind<T> {
  const kind = entryAt(topologyKeys.entries, path.split('.'));
  if (!kind) throw new Error(`A topology file has no key '${path}'.`);
  return kind as ValueKind<T>;
}

/** Returns the nested keys of a key. Its alternatives are left out, because each has a factory of its own. */
function keysOf(path: string, ...omitted: string[]): AnyEntries {
  const kind = key(path);
  const skipped = [...omitted, ...('alternatives' in kind ? (kind.alternatives as string[]) : [])];
  return Object.fromEntries(Object.entries(entriesOf(kind)).filter(([name]) => !skipped.includes(name)));
}

function options(...parts: AnyEntries[]): ValueKind<unknown> {
  const entries = Object.assign({}, ...parts);
  return mapping(entries, `{ ${Object.keys(entries)[0]}: … }`);
}

function instance(path: string, propClass: PropClass): ValueKind<unknown> {
  return { ...key(path), propClass };
}

const secret = reference('my-secret');

const sentinelAuth = madeBy('SentinelAuth', SentinelAuth, "SentinelAuth.fromSecret('sentinel-auth')", {
  none: {},
  fromSecret: { secret: required(secret), options: options(keysOf('auth.sentinels.secret', 'name')) },
});
const authOptions = { ...keysOf('auth'), sentinels: instance('auth.sentinels', sentinelAuth) };
const auth = madeBy('Auth', Auth, "Auth.fromSecret('cache-auth')", {
  none: {},
  fromSecret: { secret, options: options(keysOf('auth.secret', 'name'), authOptions) },
  externalSecret: { options: required(options(keysOf('auth.externalSecret'), authOptions)) },
  generated: { options: options(keysOf('auth.generated'), authOptions) },
  literal: { password: required(key('auth.literal')), options: options(authOptions) },
});

const tls = madeBy('Tls', Tls, "Tls.fromSecret('cache-tls')", {
  fromSecret: { secret, options: options(keysOf('tls'), keysOf('tls.secret', 'name')) },
  certManager: { options: required(options(keysOf('tls.certManager'), keysOf('tls'))) },
});

const network = madeBy('Network', Network, 'Network.clients()', {
  none: {},
  open: { options: options(keysOf('network', 'clients', 'from')) },
  clients: { options: options(keysOf('network.clients'), keysOf('network', 'clients')) },
});

const persistence = madeBy('Persistence', Persistence, 'Persistence.appendOnly()', {
  none: {},
  appendOnly: {
    options: options(keysOf('persistence', 'appendOnly', 'snapshots'), keysOf('persistence.appendOnly')),
  },
  of: { options: required(options(keysOf('persistence'))) },
});

const version = key<string>('engine.redis');
const engineOptions = mapping<EngineOptions>(
  {
    kind: required(choice('redis', 'valkey')),
    version: required(version),
    image: key('engine.image'),
    digest: key('engine.digest'),
  },
  `{ kind: 'redis', version: ${version.example} }`,
);
const engine = madeBy('Engine', Engine, 'Engine.valkey()', {
  redis: { version },
  valkey: { version },
  of: { options: required(engineOptions) },
});

const password = { secret: required(secret), ...keysOf('migrateFrom.password', 'name') };
const externalOptions = {
  ...keysOf('migrateFrom'),
  password: options(password),
  tls: options({ secret: required(secret) }, keysOf('migrateFrom.tls', 'name')),
};
const externalRedis = madeBy('ExternalRedis', ExternalRedis, "ExternalRedis.server('redis-master:6379')", {
  server: { address: required(key('migrateFrom.server')), options: options(externalOptions) },
  sentinels: {
    addresses: key('migrateFrom.sentinels.hosts'),
    options: options(externalOptions, {
      masterName: key('migrateFrom.sentinels.masterName'),
      sentinelPassword: flagOr(password, "{ secret: 'sentinel-auth' }"),
      sentinelUser: key('migrateFrom.sentinels.user'),
    }),
  },
});

const maxmemory = madeBy('Maxmemory', Maxmemory, 'Maxmemory.percent(70)', {
  percent: { share: required(count(70)) },
  of: { size: required(size('700Mi')) },
});

const sentinels = madeBy('Sentinels', Sentinels, 'Sentinels.separate({ count: 3 })', {
  withServers: {},
  separate: { options: required(key('sentinels.separate')) },
});

const drill = madeBy('Drill', Drill, 'Drill.switchover()', {
  switchover: { options: key('verification.drill.switchover') },
  observe: { options: key('verification.drill.observe') },
});

const podTemplate: PropClass = { example: '(spec) => spec', isInstance: (value) => typeof value === 'function' };

const propKeys: AnyEntries = {
  ...topologyKeys.entries,
  auth: instance('auth', { ...auth, isSensitive: true }),
  engine: instance('engine', engine),
  maxmemory: instance('maxmemory', maxmemory),
  migrateFrom: instance('migrateFrom', externalRedis),
  migrateTo: instance('migrateTo', externalRedis),
  network: instance('network', network),
  persistence: instance('persistence', persistence),
  podTemplate: instance('pod', podTemplate),
  profile: instance('profile', madeBy('Profile', Profile, 'Profile.DURABLE', {})),
  sentinels: instance('sentinels', sentinels),
  tls: instance('tls', tls),
  verification: flagOr(
    { ...keysOf('verification'), drill: instance('verification.drill', drill) as ValueKind<Drill> },
    '{ ttl: … }',
  ),
};

/**
 * Returns the unknown props and options, and those of a wrong type.
 * @param allowsOwnProps whether a subclass may pass on props of its own. Misspellings are still errors.
 */
export function typeViolations(props: RedisSentinelProps, allowsOwnProps = false): Violation[] {
  const known = Object.keys(propKeys);
  const ours = allowsOwnProps
    ? Object.fromEntries(Object.entries(props).filter(([name]) => nearest(name, known)))
    : props;
  return propViolations(options(propKeys), ours, { elsewhere: nestedPropHint });
}

/** Returns a hint for a top-level prop that is an option of another prop, such as `users`. */
function nestedPropHint(path: readonly (string | number)[]): string | undefined {
  const place = path.length === 1 ? correctPathOf(topologyKeys.entries, path.map(String)) : undefined;
  return place && `It is an option of '${place.slice(0, -1).join('.')}'.`;
}

export const bindOptions = mapping<BindOptions>(
  {
    container: text('app'),
    prefix: text('CACHE'),
    user: text('shop'),
    passwordInEnvironment: flag(),
    secret,
    caSecret: secret,
    sidecar: flagOr<SidecarOptions>(
      {
        port: count(6379),
        readPort: count(6380),
        memory: size('64Mi'),
        resources: key('resources.proxy'),
        certificate: secret,
        caSecret: secret,
      },
      '{ port: 6379 }',
    ),
  },
  '{ sidecar: true }',
);
