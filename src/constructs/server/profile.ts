import { Duration } from 'cdk8s';
import { MEMBER_REDIS_PORT, MEMBER_SENTINEL_PORT, REDIS_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { MaxmemoryPolicy } from './redis-config.js';

/** The policy for recovering when a master has lost its data, or does not return after a full outage. */
export interface Recovery {
  /** Whether a master that has lost its data stays down or starts empty, if no other server has data either. */
  readonly whenEmpty: 'stay-down' | 'start';
  /** How long a master without data waits for another server with data, before `whenEmpty` applies. */
  readonly whenEmptyAfter: Duration;
  /** How long an election after a full outage waits for the last master, which may have unreplicated writes. */
  readonly whenAbandonedAfter: Duration;
}

interface ProfileValues {
  readonly name: 'durable' | 'async' | 'cache';
  readonly downAfter: Duration;
  readonly minReplicasToWrite: number;
  readonly maxLag: Duration;
  readonly fsync: 'always' | 'everysec' | 'none';
  readonly maxmemoryPolicy: MaxmemoryPolicy;
  /**
   * Whether a proxy in each pod (the relay) delays every reply until a majority has the master's earlier writes, and only
   * a server that provably has them may become master. See docs/protocol.md.
   */
  readonly isDurable: boolean;
  readonly recovery: Recovery;
}

const WAIT_FOR_DATA = Duration.seconds(30);
/**
 * How long the servers wait for the last master after a full outage, before they promote another server. Another server
 * may lack the last writes, so the wait is longer than a typical node restart.
 */
const WAIT_FOR_MASTER = Duration.minutes(2);
const RECOVERY_DELAYS = { whenEmptyAfter: WAIT_FOR_DATA, whenAbandonedAfter: WAIT_FOR_MASTER };

/**
 * A set of defaults for the trade-off between consistency, availability and performance.
 *
 * The props `writeSafety`, `persistence` and `failover` override the profile. Validation rejects settings that would
 * break the profile's guarantee.
 *
 * @example
 * new RedisSentinel(chart, 'Pages', { profile: Profile.CACHE });
 */
export class Profile {
  /**
   * For the highest write rate with volumes, for two servers, and for separate Sentinels. A failover can lose the writes
   * that had not reached the promoted replica. Unless the Sentinels are separate, a partition loses at most 5 s of
   * writes (`maxLag` + 2 s) more than that. Slow replicas never pause the writers.
   */
  static readonly ASYNC = new Profile({
    name: 'async',
    downAfter: Duration.seconds(3),
    minReplicasToWrite: 1,
    maxLag: Duration.seconds(3),
    fsync: 'everysec',
    maxmemoryPolicy: 'noeviction',
    isDurable: false,
    recovery: { whenEmpty: 'stay-down', ...RECOVERY_DELAYS },
  });

  /**
   * The default. The application needs no `WAIT`. No acknowledged write is lost in any combination of crashes,
   * pauses, partitions and power cuts, nor if one volume is lost as well. A proxy in each pod delays every reply until a
   * majority of the servers has the data on disk. A write therefore waits for a replica's disk, and a read for
   * another pod, unless `maxReadStaleness` is set.
   */
  static readonly DURABLE = new Profile({
    name: 'durable',
    downAfter: Duration.seconds(3),
    minReplicasToWrite: 1,
    maxLag: Duration.seconds(2),
    fsync: 'always',
    maxmemoryPolicy: 'noeviction',
    isDurable: true,
    recovery: { whenEmpty: 'stay-down', ...RECOVERY_DELAYS },
  });

  /**
   * For data that can be recomputed. This profile has the fastest failover and no volumes, and evicts keys when memory
   * is full.
   */
  static readonly CACHE = new Profile({
    name: 'cache',
    downAfter: Duration.seconds(1),
    minReplicasToWrite: 0,
    maxLag: Duration.seconds(0),
    fsync: 'none',
    maxmemoryPolicy: 'allkeys-lru',
    isDurable: false,
    recovery: { whenEmpty: 'start', ...RECOVERY_DELAYS },
  });

  private constructor(
    /** @internal */
    readonly values: ProfileValues,
  ) {}

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}

/** Returns the port on which the server itself listens. Clients always use `REDIS_PORT`. */
export function serverPortOf({ profile }: { readonly profile: Profile }): number {
  return profile.values.isDurable ? MEMBER_REDIS_PORT : REDIS_PORT;
}

/** Returns the port on which Sentinel itself listens. Clients always use `SENTINEL_PORT`. */
export function sentinelPortOf({ profile }: { readonly profile: Profile }): number {
  return profile.values.isDurable ? MEMBER_SENTINEL_PORT : SENTINEL_PORT;
}
