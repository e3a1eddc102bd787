import type { Duration } from 'cdk8s';

/** The Sentinels' polling intervals. The defaults are shorter than Sentinel's built-in intervals. */
export interface PollPeriods {
  /**
   * The interval between INFO commands to each server. The reply shows Sentinel whether a replica has become the
   * master.
   * @default Duration.seconds(1)
   */
  readonly info?: Duration;
  /**
   * The interval at which a Sentinel asks the other Sentinels whether they also consider the master down.
   * @default Duration.millis(500)
   */
  readonly ask?: Duration;
  /**
   * The interval between PING commands to each server and Sentinel. The minimum is 500 ms. A shorter interval could
   * block a failover, because Sentinel promotes only replicas that replied within the last five intervals.
   * @default Duration.millis(500)
   */
  readonly ping?: Duration;
}

/** Options for detecting a failed master and replacing it. */
export interface FailoverOptions {
  /**
   * The time without a reply after which a Sentinel considers a server down.
   * @default Duration.seconds(3) - `1s` with the cache profile
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly downAfter?: Duration;
  /**
   * The timeout of a failover that the Sentinels perform without the agents, as they can in `default` and `cache`. They
   * retry after twice this time.
   * @default Duration.seconds(10)
   */
  readonly failoverTimeout?: Duration;
  /**
   * The time that a Sentinel stays in TILT mode after a stall or a clock jump. In TILT mode, a Sentinel keeps
   * monitoring, but starts no failover.
   * @default Duration.seconds(5) - or three times `downAfter` if that is shorter
   */
  readonly tiltPeriod?: Duration;
  /**
   * The number of replicas that sync with the new master at the same time, if the Sentinels fail over without the agents.
   * After an election by the agents, all replicas follow at once.
   * @default 1
   */
  readonly parallelSyncs?: number;
  /**
   * Fails over after one second instead of after `downAfter` if the master's node is lost. Except in `durable`, the master
   * then accepts writes only while its agent renews a lease, so it briefly rejects writes if the agent stalls for 0.7 s.
   * Requires a Sentinel in each server's pod and `minReplicasToWrite` of at least 1.
   * @default false - `true` with the durable profile
   */
  readonly detectNodeLoss?: boolean;
  /**
   * The intervals at which each Sentinel polls the servers and the other Sentinels.
   * @default - each interval's default
   */
  readonly pollPeriods?: PollPeriods;
}

/** `PollPeriods` with all defaults filled in. */
export type PollPeriodSettings = Required<PollPeriods>;

export interface FailoverSettings extends Required<FailoverOptions> {
  readonly pollPeriods: PollPeriodSettings;
}
