import { Duration } from 'cdk8s';
import { DRILL_LIMIT_SECONDS, DRILL_WRITERS } from '../../contract/verification-limits.js';

/** Options for a failover drill. */
export interface DrillOptions {
  /**
   * The drill's timeout: the topology must be healthy again within this time after the drill's first write. It must be
   * whole seconds, from 10 s to 10 min.
   * @default - `1m` for `switchover`, and `5m` for `observe`
   */
  readonly limit?: Duration;
  /**
   * The number of concurrent writers, from 1 to 8. Each writes at most 50 times per second.
   * @default 4
   */
  readonly writers?: number;
}

/**
 * A failover test under load, which the verification Job runs after its health checks have passed.
 *
 * The Job writes to its own keys during the failover, and then reports the outage and any lost writes. A drill changes
 * the master of a running topology, so all clients reconnect once.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', verification: { drill: Drill.switchover() } });
 */
export class Drill {
  /** Starts a switchover. The drill fails if any acknowledged write is lost. */
  static switchover(props: DrillOptions = {}): Drill {
    return new Drill('switchover', props);
  }

  /** Waits for a failover that you cause. A lost write fails the drill only if a replica had confirmed it. */
  static observe(props: DrillOptions = {}): Drill {
    return new Drill('observe', props);
  }

  /** @internal */
  readonly limit: Duration;
  /** @internal */
  readonly writers: number;

  private constructor(
    /** @internal */
    readonly mode: 'switchover' | 'observe',
    props: DrillOptions,
  ) {
    this.limit = props.limit ?? Duration.seconds(DRILL_LIMIT_SECONDS[mode]);
    this.writers = props.writers ?? DRILL_WRITERS.default;
  }

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}

/** Options for the verification Job. */
export interface VerificationOptions {
  /**
   * The number of randomly chosen keys to compare between the master and each replica, at most 10,000. With ACL users,
   * this lets the Job's user read all keys.
   * @default - no data is compared
   */
  readonly compareKeys?: number;
  /**
   * Tests a failover under load after the checks have passed.
   * @default - no failover is tested, and the Job changes nothing except its own test keys
   */
  readonly drill?: Drill;
  /** The image of the verification Job. It must contain Node.js 26 or newer. @default - the agents' image */
  readonly image?: string;
  /**
   * The time that the Job waits for each pod of a rolling update, and then for the topology to become ready, in whole seconds.
   * @default Duration.minutes(5)
   */
  readonly readyTimeout?: Duration;
  /**
   * The time after which Kubernetes deletes the finished Job, in whole seconds. A GitOps tool then recreates the
   * deleted Job.
   * @default - the Job and its result are kept
   */
  readonly ttl?: Duration;
}
