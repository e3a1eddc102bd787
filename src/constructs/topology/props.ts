import { Engine } from '../../contract/engine/engine.js';
import { Auth } from '../auth/auth.js';
import { Persistence } from '../kube/persistence.js';
import { ExternalRedis } from '../mover/external-redis.js';
import { Network } from '../network/network.js';
import { type EntriesOf, entriesOf, mapping, reportUnknown } from '../schema/mappings.js';
import { nearest } from '../schema/nearest.js';
import { ReadContext } from '../schema/read-context.js';
import { describeValue, isMapping, type PropClass, type ValueKind } from '../schema/value-kind.js';
import type { Violation } from '../schema/violation.js';
import { Maxmemory } from '../server/memory-budget.js';
import { Profile } from '../server/profile.js';
import { Tls } from '../tls/tls.js';
import { Drill } from '../verification/verification-options.js';
import { type AccessProps, accessKeys } from './props/access.js';
import { type AuthProps, authKeys } from './props/auth.js';
import { type BackupProps, backupKeys } from './props/backup.js';
import { type EngineProps, engineKeys } from './props/engine.js';
import { type ExternalProps, externalKeys } from './props/external.js';
import { type FailoverProps, failoverKeys } from './props/failover.js';
import { type MemberProps, memberKeys } from './props/members.js';
import { type MetricsProps, metricsKeys } from './props/metrics.js';
import { type NamingProps, namingKeys } from './props/naming.js';
import { type NetworkProps, networkKeys } from './props/network.js';
import { type PersistenceProps, persistenceKeys } from './props/persistence.js';
import { type PodProps, podKeys } from './props/pods.js';
import { type ProfileProps, profileKeys } from './props/profile.js';
import { type RedisProps, redisKeys } from './props/redis.js';
import { type ResourceProps, resourceKeys } from './props/resources.js';
import { type SafetyProps, safetyKeys } from './props/safety.js';
import { type StandbyProps, standbyKeys } from './props/standby.js';
import { type TlsProps, tlsKeys } from './props/tls.js';
import { type VerificationProps, verificationKeys } from './props/verification.js';
import { Sentinels } from './sentinels.js';

/** The props of `RedisSentinel`. They have the same names as the keys of a topology file. */
export interface RedisSentinelProps
  extends NamingProps,
    EngineProps,
    MemberProps,
    ProfileProps,
    ResourceProps,
    RedisProps,
    PersistenceProps,
    SafetyProps,
    FailoverProps,
    AuthProps,
    TlsProps,
    NetworkProps,
    MetricsProps,
    AccessProps,
    ExternalProps,
    StandbyProps,
    BackupProps,
    PodProps,
    VerificationProps {}

/** The props of a topology, with the name filled in. */
export type NamedProps = RedisSentinelProps & { readonly name: string };

/** The props that a topology file can set: all except the `podTemplate` function. */
export type TopologyFileProps = Omit<RedisSentinelProps, 'podTemplate'>;

const entries: EntriesOf<TopologyFileProps> = {
  ...namingKeys,
  ...engineKeys,
  ...memberKeys,
  ...profileKeys,
  ...resourceKeys,
  ...redisKeys,
  ...persistenceKeys,
  ...safetyKeys,
  ...failoverKeys,
  ...authKeys,
  ...tlsKeys,
  ...networkKeys,
  ...metricsKeys,
  ...accessKeys,
  ...externalKeys,
  ...standbyKeys,
  ...backupKeys,
  ...podKeys,
  ...verificationKeys,
};

/** The schema of a topology file. It reads the file's keys into props, and produces the JSON Schema. */
export const topologyKeys = mapping<TopologyFileProps>(entries, 'memory: 1Gi');

/** The top-level keys, grouped by subject in the order of the reference documentation. */
export const GROUPS = [
  { title: 'Names', keys: namingKeys },
  { title: 'Servers and Sentinels', keys: memberKeys },
  { title: 'Engine and images', keys: engineKeys },
  { title: 'Memory and CPU', keys: resourceKeys },
  { title: 'Redis', keys: redisKeys },
  { title: 'Profile', keys: profileKeys },
  { title: 'Persistence', keys: persistenceKeys },
  { title: 'Write safety', keys: safetyKeys },
  { title: 'Failover', keys: failoverKeys },
  { title: 'Password', keys: authKeys },
  { title: 'TLS', keys: tlsKeys },
  { title: 'Network', keys: networkKeys },
  { title: 'Metrics', keys: metricsKeys },
  { title: 'Access', keys: accessKeys },
  { title: 'Migration', keys: externalKeys },
  { title: 'Standby', keys: standbyKeys },
  { title: 'Backups', keys: backupKeys },
  { title: 'Pods', keys: podKeys },
  { title: 'Verification', keys: verificationKeys },
] as const;

const EXTERNAL_REDIS = classOf(ExternalRedis, "ExternalRedis.server('redis-master:6379')");

/** The props whose values are instances of this library's classes. */
const CLASSES: Readonly<Record<string, PropClass>> = {
  auth: classOf(Auth, "Auth.fromSecret('cache-auth')"),
  engine: classOf(Engine, 'Engine.valkey()'),
  maxmemory: classOf(Maxmemory, 'Maxmemory.percent(70)'),
  migrateFrom: EXTERNAL_REDIS,
  migrateTo: EXTERNAL_REDIS,
  network: classOf(Network, 'Network.clients()'),
  persistence: classOf(Persistence, 'Persistence.appendOnly()'),
  profile: classOf(Profile, 'Profile.DURABLE'),
  sentinels: classOf(Sentinels, 'Sentinels.separate({ count: 3 })'),
  tls: classOf(Tls, "Tls.fromSecret('cache-tls')"),
  'verification.drill': classOf(Drill, 'Drill.switchover()'),
};

/**
 * Checks the types of props, which no compiler does for plain JavaScript. It uses the schema of a topology file, whose
 * values differ from props only if the prop is an instance of a class.
 */
export function typeViolations(props: RedisSentinelProps): Violation[] {
  const context = ReadContext.begin();
  // A subclass may pass on props of its own, so an unknown prop at the top level is an error only if it is a misspelling.
  const known = Object.keys(topologyKeys.entries);
  check(topologyKeys, Object.fromEntries(Object.entries(props).filter(([key]) => nearest(key, known))), context);
  return context.errors.map(({ path, message }) => ({ path, message: `'${path.join('.')}' ${message}` }));
}

function check(kind: ValueKind<unknown>, value: unknown, at: ReadContext): void {
  const prop = at.path.join('.');
  const propClass = kind.propClass ?? CLASSES[prop];
  if (value === undefined) {
    if (kind.required) at.error('is required');
  } else if (propClass) {
    if (propClass.isInstance(value)) return;
    // The value is not shown for `auth`, because it could be a password.
    at.error(
      `must be a value such as ${propClass.example}, got ${prop === 'auth' ? typeof value : describeValue(value)}`,
    );
  } else if ('entries' in kind && !('isList' in kind) && isMapping(value)) {
    const entries = entriesOf(kind);
    for (const [key, entry] of Object.entries(entries)) check(entry, value[key], at.at(key));
    const unknown = Object.keys(value).filter((key) => !Object.hasOwn(entries, key) && value[key] !== undefined);
    for (const key of unknown) reportUnknown(at.at(key), key, Object.keys(entries));
  } else if (!isCollection(kind, value)) {
    // Some props accept a resource, a `Cpu` or a `Cron` of cdk8s instead of a string.
    kind.read(
      isMapping(value) && !isFreeForm(kind) ? (value.name ?? value.amount ?? value.expressionString ?? value) : value,
      at,
    );
  }
}

/** Whether the value is a list or a Kubernetes type, as expected. The validation rules check its content. */
function isCollection(kind: ValueKind<unknown>, value: unknown): boolean {
  const { type, title } = kind.schema();
  return type === 'array' ? Array.isArray(value) : title !== undefined && isMapping(value);
}

/** Whether the value is a mapping with arbitrary keys, such as labels. */
function isFreeForm(kind: ValueKind<unknown>): boolean {
  return kind.schema().type === 'object';
}

function classOf({ prototype }: { readonly prototype: object }, example: string): PropClass {
  return { example, isInstance: (value) => Object.prototype.isPrototypeOf.call(prototype, value as object) };
}
