// The results of the agent's subcommand `recover`, which `cdkrs recover` runs in each server's pod.

/** The text that precedes `INFO keyspace` in the log of a server that only counts the keys of a volume. */
export const KEY_COUNT_PREFIX = 'counted-keys';

/** The bytes that a `SET` command takes in addition to its key and value. Copies are compared by the size of commands. */
export const SET_OVERHEAD_BYTES = 25;

/** One server's volume. */
export interface VolumeSummary {
  /** A value that changes if the data changes, or if another pod comes or goes. */
  readonly state: string;
  /** The state of the server. The `head` receives the data of a read-only topology. */
  readonly server: 'master' | 'head' | 'running' | 'stopped';
  /** Whether the topology is meant to accept writes. It is not while it is a standby or imports data. */
  readonly isWritable: boolean;
  /** The last epoch in which the server has had a master or a head. */
  readonly epoch: number;
  /** The number of servers in the topology. */
  readonly servers: number;
  /** The server's current data. Undefined if it has none. */
  readonly data?: CopySummary;
  /** The copies of replaced or damaged data. */
  readonly kept: readonly { readonly name: string; readonly bytes: number }[];
}

/**
 * The first word in the name of a folder with data files that a sync has replaced.
 * - `uncompared`: the agent has not compared the files with the master's data yet.
 * - `covered`: the master has their writes. The agent deletes the folder after a day, or sooner to free space.
 * - `replaced`: the master may lack some of their writes. Only a user deletes the folder.
 */
export type CopyLabel = 'uncompared' | 'covered' | 'replaced';

export function hasLabel(copy: string, label: CopyLabel): boolean {
  return copy.startsWith(`${label}-`);
}

/** The data that a server would have as the master. */
export interface CopySummary {
  /** The ID that all volumes of one topology share. Undefined if the volume has lost its record. */
  readonly lineage?: string;
  /** The ID of the data set on the volume, which each restore changes. */
  readonly incarnation?: string;
  /** The epoch of the last write, or the highest possible one if the data does not show it. */
  readonly epoch: number;
  /** The last epoch in which a master was chosen by force. */
  readonly forcedIn?: number;
  /** The replication ID and offset. For files that were received, `since` is the Unix time in ms of their first sync. */
  readonly stream?: {
    readonly id: string;
    readonly offset: number;
    readonly since?: number;
    readonly bounds?: OffsetBounds;
  };
  /** The end of a standby's files, by the stamps that it has received from the active site. */
  readonly sourceMark?: CopyPosition;
  /** Whether the server has kept running since it got the data, so that `stream` is exact. */
  readonly isLive?: boolean;
  /** The offset in the last stamp of the append-only file, and the number of bytes after that stamp. For a snapshot, its offset. */
  readonly mark?: Omit<CopyPosition, 'epoch'>;
  /** The offset at which the clients' writes end. Undefined if such a write follows the last stamp. */
  readonly idleFrom?: number;
  /** The number of keys. Undefined until a server has loaded the data. */
  readonly keys?: number;
  /**
   * The time of the last change to the files, as an ISO 8601 timestamp in UTC. Undefined if they have lost their end,
   * because their repair is then the last change.
   */
  readonly lastWrite?: string;
  /** `end` if only the end of a file was lost. `inside` if the readable parts must be salvaged. */
  readonly damage?: 'end' | 'inside';
  /** The estimated size of the writes in the parts that cannot be salvaged, in bytes. Undefined if it is unknown. */
  readonly unreadableBytes?: number;
  /** Whether the damage is limited to the snapshot or the base file, so that no deletion is lost. */
  readonly hasAllCommands?: boolean;
  /** One line for each part that is missing or altered. */
  readonly findings: readonly string[];
}

/** The proven range of a replication offset that is only an estimate. */
export interface OffsetBounds {
  readonly min: number;
  /** Undefined if there is no upper bound. */
  readonly max?: number;
}

/** The end of a copy: the epoch and offset in its last stamp, and the number of bytes after that stamp. */
export interface CopyPosition {
  readonly epoch: number;
  readonly offset: number;
  readonly bytes: number;
  /** Whether some of those bytes are unreadable, and so may hide later stamps. */
  readonly hasGap?: boolean;
}

/** The clients' writes in one copy that follow the end of another. Their size includes any unreadable parts. */
export interface LaterWrites {
  readonly bytes: number;
  /** Whether the files contain the other copy's last stamp. Otherwise, `bytes` is only a lower bound. */
  readonly isExact: boolean;
}

/** The data with which a server began its term as the master, before any client could change it. */
export type ElectedData = Pick<CopySummary, 'epoch' | 'forcedIn' | 'keys' | 'stream'>;

export interface ElectionResult {
  /** The ordinal of the master. */
  readonly master: number;
  /** The master's data. Only the master's own agent reports it. */
  readonly data?: ElectedData;
}

/** The instructions for counting the keys of data files in the server's container. */
export interface KeyCountPlan extends Pick<CopySummary, 'findings'> {
  readonly command: readonly string[];
  /** The memory that the running server leaves free, in bytes. Undefined if no server holds data. */
  readonly memoryLimit?: number;
}
