// The relay's view of its surroundings. The gateway implements it with sockets, and the simulator with its models.

import type { CloseReason, RelayAccess } from '../../../contract/relay.js';
import type { ListedReplica } from '../../../redis/info.js';
import type { Failure } from '../../../redis/outcome.js';

/** The timeout of one `WAIT` or `WAITAOF`. After each timeout, the replicas are counted again. */
export const RELAY_WAIT_MS = 50;

/** The size of a server's append-only files once they have all of its writes so far. */
export interface FileSize {
  readonly bytes: number;
  /** A server does not count the base file that it has created at its first start. */
  readonly includesBase: boolean;
  /** Whether the server may be writing its first file after a sync, whose name is not yet in the manifest. */
  readonly mayBeUnlisted: boolean;
}

/** The bytes that an fsync must cover. `appended` means that the server has reported them to be in its listed files. */
export type FileExtent = FileSize | 'appended';

/** A server's `INFO`. */
export interface ReplicationView {
  readonly role: 'master' | 'replica';
  readonly replicationId: string;
  readonly offset: number;
  /** The replication ID from before the promotion, and how many bytes of that stream the server had. */
  readonly previous?: { readonly replicationId: string; readonly offset: number };
  /** A value that changes with every write to the append-only file. Undefined if it is unknown, as during a rewrite. */
  readonly fileVersion?: string;
  /** Undefined if it is unknown, or the file is off. */
  readonly fileSize?: FileSize;
  readonly linkUp: boolean;
  readonly replicas: readonly Omit<ListedReplica, 'lagMs'>[];
}

/** A server's state after a wait. All fields describe the same moment. */
export interface WaitResult extends ReplicationView {
  /** The reply to `WAITAOF` for the link's last `publish()`. Without it, no write is confirmed. */
  readonly fsynced?: { readonly locally: boolean; readonly replicas: number };
}

export type WaitCommand = 'WAIT' | 'WAITAOF';

/** A pipelined connection to the pod's server. It never reconnects. Callbacks run later, in the order of the calls. */
export interface RelayLink {
  readonly isClosed: boolean;
  /** @param withFile whether to read `fileVersion` and `fileSize` too */
  info(done: (view: ReplicationView | Failure) => void, withFile: boolean): void;
  /** Adds a command that changes no data to the replication stream. A write pause blocks it. */
  publish(done: (failure?: Failure) => void): void;
  /**
   * Waits up to `RELAY_WAIT_MS` until that many replicas have the link's last `publish()`.
   * @param expectsFsync whether `WAITAOF` is likely to follow a `WAIT`. It affects only speed.
   */
  wait(
    command: WaitCommand,
    replicas: number,
    done: (result: WaitResult | Failure) => void,
    expectsFsync: boolean,
  ): void;
  close(): void;
}

/** @param ms the duration of the fsync */
export type FlushCallback = (isOnDisk: boolean, ms: number) => void;

/** The append-only file of the pod's server. */
export interface RelayFile {
  /** Fsyncs the file. That fails if the file did not yet reach this extent, or if any fsync since `reset()` has failed. */
  flush(extent: FileExtent | undefined, done: FlushCallback): void;
  /** Called at the end of a tenure. */
  reset(): void;
}

/** A connection on which the pod's server reports the keys that it changes. It never reconnects. */
export interface KeyWatch {
  /**
   * Calls `done` later, once the changes before all replies that have arrived so far have been reported. The first call
   * reports all keys as changed.
   */
  sync(done: (isComplete: boolean) => void): void;
  close(): void;
}

/** A connection to the gateway of another pod. */
export interface Witness {
  /** Calls `done` later, with that gateway's `RelayHost.term()` from some moment after this call. Undefined after a failure. */
  ask(done: (term?: string) => void): void;
  close(): void;
}

/** A client's connection, paired with a connection to the server. */
export interface RelaySession {
  /** Starts the forwarding of commands that touch data. */
  start(): void;
  /** Replaces the held replies with an error, if all belong to reads. Returns whether no reply is held any longer. */
  refuseReads(error: string): boolean;
  /** Stops or resumes the forwarding of requests. */
  suspend(isSuspended: boolean): void;
  /** Closes the connection after the released replies. Returns false if it was already closed. */
  close(): boolean;
}

/**
 * The relay's two ports. The `master` port admits clients only if the pod's server is a master.
 * The `read` port also admits them if the server is a replica that is connected to its master.
 */
export type RelayPort = 'master' | 'read';

/** A client whose first command for data waits to be forwarded. */
export interface NewClient {
  readonly port: RelayPort;
  /** Returns undefined if the client has disconnected. */
  admit(): RelaySession | undefined;
  /** Closes the connection, after replying with `error` if that is given. */
  refuse(error?: string): void;
}

/**
 * The state of a peer's server. The view of a master proves that a majority has all its data on disk. A master without
 * that proof is `unconfirmed`. A peer is `down` if it refuses the connection or the command.
 */
export type PeerReply = ReplicationView | 'unconfirmed' | 'down' | 'silent';

export interface RelayHost {
  /** Returns the monotonic time in milliseconds. */
  now(): number;
  after(ms: number, run: () => void): void;
  /** Calls `run` after the input of this turn of the event loop has been read. */
  defer(run: () => void): void;
  /** Returns the current settings. Throws if the agent has not written them yet. */
  access(): RelayAccess;
  connect(): RelayLink;
  /** Sends `INFO` through a peer's relay. */
  askPeer(peer: string, done: (reply: PeerReply) => void): void;
  readonly file: RelayFile;
  /** Makes the replicas report their fsynced offsets. It affects only speed. */
  requestAcks(access: RelayAccess): void;
  /** Returns the term that the pod's agent is in, or undefined if the agent may have promised a later ballot. */
  term(): string | undefined;
  /** Whether `KeyWatch.sync` can keep its promise with this server. If not, every read needs a confirmation. */
  readonly reportsKeysInOrder: boolean;
  /** @param changed gets undefined if any key may have changed */
  watchKeys(access: RelayAccess, changed: (keys?: readonly string[]) => void): KeyWatch;
  connectWitness(peer: string): Witness;
  /** How long the witnesses' replies are valid for later reads, in milliseconds. 0 allows no stale read. */
  readonly maxStaleMs: number;
  readonly report: {
    /** Counts replies that were released without a confirmation. */
    readClean(replies: number): void;
    confirmed(seconds: number): void;
    closed(reason: CloseReason, connections: number, cause: string): void;
  };
}
