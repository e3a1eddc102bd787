import type { Size } from 'cdk8s';

/** Sentinels in pods of their own. */
export interface SeparateSentinelsProps {
  /** The number of Sentinels. It must be odd and at least 3. */
  readonly count: number;
  /**
   * The size of each Sentinel's volume, which holds one small state file. No volume is created without persistence.
   * @default Size.mebibytes(100)
   */
  readonly size?: Size;
  /**
   * The StorageClass of the Sentinels' volumes.
   * @default - the cluster's default StorageClass
   */
  readonly storageClass?: string;
}

/** Where the Sentinels run. */
export class Sentinels {
  /**
   * One in each server's pod. Every majority of Sentinels then sits with at least one replica, so whoever can elect
   * can also promote. The number of servers must be odd.
   */
  static withServers(): Sentinels {
    return new Sentinels(undefined);
  }

  /** Pods of their own, for an even number of servers or more zones than servers. */
  static separate(props: SeparateSentinelsProps): Sentinels {
    return new Sentinels(props);
  }

  private constructor(
    /** Absent when the Sentinels run in the servers' pods. */
    readonly separate: SeparateSentinelsProps | undefined,
  ) {}
}
