import type { Size } from 'cdk8s';
import type { ClaimRetention } from '../kube/objects.js';

/** An append-only file: every write is logged on a volume. */
export interface AppendOnlyProps {
  /**
   * The fsync policy of the append-only file. With `everysec`, a power failure loses up to one second of writes, and a
   * process crash loses none. `always` syncs before each reply and gives about a quarter of the write throughput.
   * @default everysec - `always` with the strict profile
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/
   */
  readonly fsync?: 'always' | 'everysec';
}

/** The volume of each server. Kubernetes refuses to change either later; the command `resize` finds the way. */
export interface VolumeProps {
  /**
   * The size of each server's volume. It must be at least twice `memory`, because rewriting the append-only file needs
   * room for the old and the new file. Use the `resize` command to change it later.
   * @default Size.gibibytes(8) - or three times `memory` if that is larger
   */
  readonly size?: Size;
  /**
   * The StorageClass of the servers' volumes.
   * @default - the cluster's default StorageClass
   */
  readonly storageClass?: string;
}

/** Snapshots: the whole data, written from time to time. */
export interface SnapshotProps {
  /**
   * The snapshot schedule, as Redis `save` rules: a number of seconds and a minimum number of changes. Without
   * `appendOnly`, writes since the last snapshot are lost if all servers restart at once.
   * @default ['3600 1', '300 100', '60 10000']
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/#snapshotting
   */
  readonly save?: readonly string[];
}

/** Of the claims that are made for the servers. Kubernetes refuses to change them later; the command `resize` finds the way. */
export interface ClaimProps {
  /** Additional labels for the PVCs. @default - none */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Additional annotations for the PVCs.
   * @default - none
   */
  readonly annotations?: Readonly<Record<string, string>>;
}

/** What is kept on volumes, and how. */
export interface PersistenceProps extends VolumeProps {
  /**
   * Logs every write to an append-only file (AOF).
   * @default - enabled, unless only `snapshots` is set
   */
  readonly appendOnly?: AppendOnlyProps;
  /**
   * Saves RDB snapshots on a schedule, with or without the append-only file.
   * @default - no scheduled snapshots
   */
  readonly snapshots?: SnapshotProps;
  /**
   * Labels and annotations of the PVCs. Kubernetes rejects later changes to them; use the `resize` command.
   * @default - none
   */
  readonly claim?: ClaimProps;
  /** Whether PVCs are deleted when the topology is deleted or scaled down. @default - the PVCs are kept */
  readonly retention?: ClaimRetention;
}

/** Whether, and how, the servers keep their data on a volume. */
export class Persistence {
  /** No volume: a server that restarts is empty, and copies the data from the master. Not with the strict profile. */
  static none(): Persistence {
    return new Persistence({}, false);
  }

  /** An append-only file with an RDB preamble, on a volume of each server's own. */
  static appendOnly({ fsync, ...volume }: AppendOnlyProps & VolumeProps = {}): Persistence {
    return new Persistence({ ...volume, appendOnly: { fsync } }, true);
  }

  /** An append-only file, snapshots, or both; an append-only file where neither is asked for. */
  static of(props: PersistenceProps): Persistence {
    const { appendOnly = props.snapshots ? undefined : {} } = props;
    return new Persistence({ ...props, appendOnly }, true);
  }

  private constructor(
    /** The options that were passed to the factory method. */
    readonly props: PersistenceProps,
    /** Whether anything is kept. */
    readonly isKept: boolean,
  ) {}
}
