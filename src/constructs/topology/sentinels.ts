import type { Size } from 'cdk8s';

/** Options for Sentinels that run in their own pods. */
export interface SeparateSentinelsOptions {
  /** The number of Sentinels. It must be odd and at least 3. */
  readonly count: number;
  /**
   * The size of each Sentinel's volume, which holds one small state file. The Sentinels have no volumes if the servers
   * have none.
   * @default Size.mebibytes(100)
   */
  readonly size?: Size;
  /**
   * The StorageClass of the Sentinels' volumes.
   * @default - the cluster's default StorageClass
   */
  readonly storageClass?: string;
}

/**
 * The placement of the Sentinels: in the servers' pods, or in their own.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', profile: Profile.ASYNC, servers: 2, sentinels: Sentinels.separate({ count: 3 }) });
 */
export class Sentinels {
  /**
   * Runs a Sentinel in each server's pod. The number of servers must be odd. Any failure that leaves a majority of the
   * Sentinels running also leaves a server running.
   */
  static withServers(): Sentinels {
    return new Sentinels(undefined);
  }

  /**
   * Runs the Sentinels in their own StatefulSet. Use this if the number of servers is even, or if there are more zones
   * than servers. The `durable` profile does not allow separate Sentinels.
   */
  static separate(props: SeparateSentinelsOptions): Sentinels {
    return new Sentinels(props);
  }

  private constructor(
    /**
     * Undefined if the Sentinels run in the servers' pods.
     * @internal
     */
    readonly separate: SeparateSentinelsOptions | undefined,
  ) {}

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}
