// The state and the only message of the failover protocol. Read docs/protocol.md first: the comments in this folder
// refer to its rules by number. Nothing in this folder reads a clock.

import type { Membership } from './membership.js';
import type { Position } from './position.js';

/** A call to elect a master. A ballot with a higher epoch supersedes all earlier ballots and terms. */
export interface Ballot {
  readonly epoch: number;
  /** The random ID of the agent process that opened the ballot. Only that process may choose the master, and only once. */
  readonly coordinator: string;
  /** Whether the winner accepts writes. If false, the winner becomes the head of a standby or of an import. */
  readonly isWritable: boolean;
  /** The numbers of servers that the winner may be configured with. There are several during scaling. */
  readonly sizes: readonly number[];
  /** The servers that the election is meant to replace. They are chosen only if no other server can be. */
  readonly suspects?: readonly number[];
}

/** The coordinator's choice of a master. */
export interface Choice {
  /** The ordinal of the chosen server. */
  readonly master: number;
  /** The position that the server reported. The choice is void if the server no longer has that data. */
  readonly position: Position;
  /** Whether an operator made the choice, and so accepted a possible loss of data. */
  readonly isForced?: boolean;
}

/** An epoch that has a master. */
export interface Term {
  readonly epoch: number;
  /**
   * The coordinator of the term's ballot. It tells two terms with the same epoch apart, which lost volumes can cause.
   * Undefined if the agent has learned of the term from the Sentinels.
   */
  readonly id?: string;
  /** The master's ordinal. Undefined on a new volume, until its server has joined a master. */
  readonly master?: number;
  readonly isWritable: boolean;
  /** The master's replication offset at its promotion. A replica below this offset may lack writes of earlier terms. */
  readonly startOffset: number;
  /** The random ID that all terms since a topology's first start share. Epochs of different lineages are unrelated. */
  readonly lineage?: string;
  /** The last epoch whose master an operator has chosen, or whose head was elected without the last master's data. */
  readonly forcedIn?: number;
  /** Identifies the earliest term since which no election has lost a write. Undefined if that is this term. */
  readonly origin?: string;
  /** The data of earlier epochs that the master started with, newest first (see ancestry.ts). */
  readonly ancestry?: readonly DataExtent[];
}

/** The part of one epoch's writes that a server has. */
export interface DataExtent {
  readonly epoch: number;
  /** The replication offset. It is an estimate if the server had restarted, and undefined if its files show none. */
  readonly offset?: number;
  /** The first characters of the replication ID, if it is known. */
  readonly stream?: string;
  /** The offset in the last stamp of the server's AOF, and the number of bytes after that stamp. */
  readonly mark?: readonly [offset: number, bytes: number];
  /** Whether the server had kept running since it received the data. */
  readonly isLive?: boolean;
  /** Whether the server was the epoch's master, and has lost nothing. */
  readonly isWhole?: boolean;
}

/** The state that an agent keeps on its volume. The agent acts on a new record only once the record is on disk. */
export interface EpochRecord {
  /** The highest ballot that the agent has promised. Its server takes no further part in any lower epoch. */
  readonly promised: Ballot;
  /** The last term that the server has joined. The server has confirmed no write of a later epoch. */
  readonly term: Term;
  /** The server process that joined `term`, with its replication ID and its position at that time. */
  readonly joinedWith?: { readonly run: string; readonly replicationId: string; readonly position: Position };
  readonly membership: Membership;
}

/**
 * The message that each agent sends to all others whenever its content changes. A report may arrive arbitrarily late or
 * never.
 */
export interface Report {
  readonly ordinal: number;
  /** The number of servers in this pod's configuration. */
  readonly size: number;
  /** The highest ballot that the agent has seen. */
  readonly ballot: Ballot;
  /** The promise: the server's final position. Set only once `ballot` is on disk and the server is sealed. */
  readonly position?: Position;
  /** The choice for `ballot`, if the agent has seen it. */
  readonly choice?: Choice;
  readonly term: Term;
  readonly membership: Membership;
  /** Whether the server is the master of `term`, and accepts that term's replicas. */
  readonly isLeading: boolean;
  /** Whether the server has been elected, and is about to become master. */
  readonly isPreparing: boolean;
  /** Whether the server has all the data that the master of `term` started with. */
  readonly hasCaughtUp: boolean;
}

/** The role that an agent gives its own server. */
export type Role =
  /**
   * Neither replicates nor confirms. A master is sealed by pausing its writes and disconnecting its replicas. With
   * `staysMaster`, it keeps its clients until there is a new master to send them to.
   */
  | { readonly kind: 'sealed'; readonly epoch: number; readonly staysMaster: boolean }
  /** Accepts the replicas of this epoch. */
  | { readonly kind: 'leader'; readonly epoch: number; readonly isWritable: boolean }
  /**
   * Replicates from the server with the ordinal `master`, with a login that is valid only in this epoch.
   * With `isHeld`, the login is invalid, so that the server's attempts cost the master nothing.
   * With `skipsRejected`, the server skips a replicated command that fails, instead of exiting.
   */
  | {
      readonly kind: 'follower';
      readonly epoch: number;
      readonly master: number;
      readonly isHeld?: true;
      readonly skipsRejected?: true;
    };

/** The coordinator of a ballot that no agent has opened. No choice is ever made for such a ballot. */
export const NO_COORDINATOR = '';

export const NO_BALLOT: Ballot = { epoch: 0, coordinator: NO_COORDINATOR, isWritable: true, sizes: [] };

/**
 * Returns the lowest epoch that an agent rejects as forged. A promise is never undone, so a forged epoch just below a fixed
 * limit would stop all elections. This limit rises faster than elections can use epochs, and has 15 digits for millennia.
 * @param time in ms since 1970
 */
export function epochLimit(time: number): number {
  return 9e14 + Math.floor(time);
}

export function isSameBallot(one: Ballot, other: Ballot): boolean {
  return one.epoch === other.epoch && one.coordinator === other.coordinator;
}
