import type { Size } from 'cdk8s';
import type { ClaimRetention } from './objects.js';

/** Options for the append-only file (AOF). */
export interface AppendOnlyOptions {
  /**
   * The fsync policy of the append-only file. With `everysec`, a power failure loses up to one second of writes, and a
   * process crash loses none. `always` syncs before each reply, so the latency of the disk limits write throughput.
   * In the durable profile, the master's relay usually runs that fsync.
   * @default - `always` with the durable profile, and `everysec` with the async profile
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/
   */
  readonly fsync?: 'always' | 'everysec';
}

/** Options for each server's volume. Use `cdkrs resize` to change them on a running topology. */
export interface VolumeOptions {
  /**
   * The size of each server's volume. It must be at least twice `memory`, because rewriting the append-only file needs
   * room for the old and the new file. Use `cdkrs resize` to change the size later.
   * @default Size.gibibytes(8) - or four times `memory` if that is larger
   */
  readonly size?: Size;
  /**
   * The StorageClass of the servers' volumes.
   * @default - the cluster's default StorageClass
   */
  readonly storageClass?: string;
}

/** Options for scheduled RDB snapshots. */
export interface SnapshotOptions {
  /**
   * The snapshot schedule, as Redis `save` rules: a number of seconds and a minimum number of changes. Without
   * `appendOnly`, writes since the last snapshot are lost if all servers restart at once.
   * @default ['3600 1', '300 100', '60 10000']
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/#snapshotting
   */
  readonly save?: readonly string[];
}

/** Metadata of the servers' PVCs. Use `cdkrs resize` to change it on a running topology. */
export interface ClaimOptions {
  /** Additional labels for the PVCs. @default - none */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Additional annotations for the PVCs.
   * @default - none
   */
  readonly annotations?: Readonly<Record<string, string>>;
}

/** Options for the servers' volumes and the files on them. */
export interface PersistenceOptions extends VolumeOptions {
  /**
   * Logs every write to an append-only file (AOF).
   * @default - enabled, unless only `snapshots` is set
   */
  readonly appendOnly?: AppendOnlyOptions;
  /**
   * Saves RDB snapshots on a schedule, with or without the append-only file.
   * @default - no scheduled snapshots
   */
  readonly snapshots?: SnapshotOptions;
  /**
   * Labels and annotations of the PVCs. Kubernetes rejects later changes to them; use `cdkrs resize`.
   * @default - none
   */
  readonly claim?: ClaimOptions;
  /** Whether PVCs are deleted when the topology is deleted or scaled down. @default - the PVCs are kept */
  readonly retention?: ClaimRetention;
}

/**
 * The storage of the servers' data: an append-only file (AOF), RDB snapshots, both, or nothing.
 *
 * The StatefulSet creates one PVC for each server, so you can choose a `storageClass` but cannot pass an existing
 * claim.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', persistence: Persistence.appendOnly({ size: Size.gibibytes(20) }) });
 */
export class Persistence {
  /**
   * No volumes. A restarted server does a full sync from the master, and all data is lost if all servers restart at
   * once. The `durable` profile requires volumes.
   */
  static none(): Persistence {
    return new Persistence({}, false);
  }

  /**
   * Logs every write to an append-only file, on one volume per server.
   * @param props Storage options.
   */
  static appendOnly({ fsync, ...volume }: AppendOnlyOptions & VolumeOptions = {}): Persistence {
    return new Persistence({ ...volume, appendOnly: { fsync } }, true);
  }

  /** Uses an append-only file, snapshots or both. If neither is set, it uses an append-only file. */
  static of(props: PersistenceOptions): Persistence {
    const { appendOnly = props.snapshots ? undefined : {} } = props;
    return new Persistence({ ...props, appendOnly }, true);
  }

  private constructor(
    /** @internal */
    readonly props: PersistenceOptions,
    /**
     * Whether the servers have volumes.
     * @internal
     */
    readonly hasVolumes: boolean,
  ) {}

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}
