/**
 * The protocol between two topologies that name each other in `standbyOf`. Each of them is a site.
 *
 * At most one site is active. The other site is read-only, and replicates through its own bridge pod. The two bridges
 * are the only pods that connect across sites. `writer.ts` defines which site is active.
 */
import type { LogEvent } from './log.js';
import type { DataSummary } from './replacement.js';
import { movedTo, type WriterClaim, type WriterRecord } from './writer.js';

/** A point in a replication stream. */
export interface SitePosition {
  readonly replicationId: string;
  readonly offset: number;
  /** The replication ID before the last failover or promotion, and the offset at which that ID ended. */
  readonly previous?: Omit<SitePosition, 'previous'>;
}

/**
 * The last timestamp (heartbeat) that was written to one replication stream. `stream` is a prefix of the replication
 * ID, and `second` is the time in seconds since 1970.
 */
export type SiteHeartbeat = readonly [stream: string, second: number];

/** The time of the newest heartbeat, or 0 if there is none. */
export function lastSecond(heartbeats: readonly SiteHeartbeat[]): number {
  return heartbeats.at(-1)?.[1] ?? 0;
}

/**
 * The Redis function library that stores a site's heartbeats (timestamps that measure the standby's lag). A library is
 * replicated and persisted like a key, but is not in the keyspace.
 */
export const HEARTBEAT_LIBRARY = 'redis_sentinel_heartbeat';

/** The first line of the code of `HEARTBEAT_LIBRARY`. */
export const HEARTBEAT_HEADER = `#!lua name=${HEARTBEAT_LIBRARY}\n`;

export const SITE_STATUS_VERSION = 1;

/** The read-only command with which a client asks a bridge pod for its {@link SiteStatus}. The reply is JSON. */
export const SITE_COMMAND = 'SITE';

/**
 * The command that returns a site's `WriterClaim` as JSON. It needs no login, so that a site learns of the other site's
 * promotion even after that site has changed its password.
 */
export const CLAIM_COMMAND = 'CLAIM';

/** The state of a site, as observed by its bridge, the pod that connects it to the other site. */
export interface SiteStatus {
  readonly version: typeof SITE_STATUS_VERSION;
  /** The ID of the site's data set. */
  readonly id: string;
  readonly record: WriterRecord;
  /** The number of servers that reply. */
  readonly servers: number;
  readonly hasMaster: boolean;
  /** Whether all servers and agents reply, and their state matches `record.role`. */
  readonly isSettled: boolean;
  /** Whether an in-place restore is running, or was interrupted. */
  readonly isRestoring?: boolean;
  /** Whether every replica's replication link is up. */
  readonly isLinked: boolean;
  /** The highest number of keys on any of the site's servers. */
  readonly keys: number;
  /**
   * The replication position of the site's newest write. Undefined while an active site has no master, and after the
   * servers have restarted.
   */
  readonly position?: SitePosition;
  /** The position that all servers have reached. */
  readonly commonPosition?: SitePosition;
  /** The heartbeats (replicated timestamps) in the site's newest data, oldest first. Empty if no server reports any. */
  readonly heartbeats: readonly SiteHeartbeat[];
  /**
   * The engine, modules, memory and databases that a standby needs for this site's data. Undefined if no server
   * replies.
   */
  readonly needs?: {
    readonly engine: { readonly name: string; readonly family: 'redis' | 'valkey'; readonly version: string };
    readonly modules: readonly string[];
    readonly usedMemory: number;
    readonly databases: number;
  };
}

export function claimOf({ id, record: { role, term, pair }, keys }: SiteStatus): WriterClaim {
  return { id, record: { role, term, pair }, hasData: keys > 0 };
}

export const BRIDGE_STATES = [
  'starting',
  'active',
  'following',
  'syncing',
  'disconnected',
  'no-active-site',
  'blocked',
  'split-brain',
] as const;

/**
 * The state of replication between two sites. The less obvious values are:
 *
 * - `following`: the standby receives the writes of the active site.
 * - `syncing`: the standby is connecting, or a full sync is running.
 * - `disconnected`: the standby cannot reach the other site.
 * - `blocked`: replicating would delete data that only this site has, so a person must decide.
 */
export type BridgeState = (typeof BRIDGE_STATES)[number];

/**
 * The replication lag above which a standby is reported as unhealthy. The lag is normally below 2 s, and a failover on
 * the active site adds a few seconds.
 */
export const MAX_HEALTHY_LAG_SECONDS = 60;

/** The status of a bridge, the pod that connects a site to the other site. */
export interface BridgeStatus {
  readonly version: typeof SITE_STATUS_VERSION;
  readonly state: BridgeState;
  /** A human-readable summary. */
  readonly text: string;
  /** The status of the bridge's own site. Undefined if no agent replies. */
  readonly site?: SiteStatus;
  /** The status of the other site. Undefined if that site cannot be reached. */
  readonly peer?: SiteStatus;
  /** Whether the other site refuses this site's password or certificate. */
  readonly isLoginRefused?: boolean;
  /**
   * The replication lag: the oldest write that this site lacks is at most this many seconds old. Undefined if the site
   * has never been in sync.
   */
  readonly lagSeconds?: number;
}

/** A user's request to change the role of a site. */
export type SiteRequest =
  | { readonly command: 'promote' | 'force-promote' | 'demote' }
  | { readonly command: 'follow'; readonly skipDump?: boolean };

/** A command for a bridge. The CLI passes it as JSON to the program in the bridge's pod. */
export type BridgeCommand = SiteRequest | { readonly command: 'status' };

/** An event in a bridge's log, or in the output of a bridge command. A command's last event is `done` or `failed`. */
export type BridgeEvent = LogEvent &
  (
    | { readonly event: 'state' | 'full-sync' | 'heartbeat-failed' | 'accepted' | 'progress' | 'done' | 'failed' }
    | { readonly event: 'status'; readonly status: BridgeStatus }
  );

/** Summarizes a site's data for the rule against replacing data with nothing. */
export function dataOfSite(name: string, { keys, servers, hasMaster }: SiteStatus): DataSummary {
  return { name, keys: servers > 0 ? keys : undefined, lastWrite: hasMaster ? 'now' : undefined };
}

/** Whether a server at `position` has every write that a server at the position `other` has. */
export function includesPosition(position: SitePosition | undefined, other: SitePosition | undefined): boolean {
  const reaches = (end?: SitePosition) =>
    end !== undefined && end.replicationId === other?.replicationId && end.offset >= other.offset;
  return reaches(position) || reaches(position?.previous);
}

/**
 * Checks whether a read-only site can be promoted without losing writes or causing split brain. Returns the reason if
 * it cannot, and otherwise undefined.
 */
export function whyNotPromotable(site: SiteStatus, peer: SiteStatus): string | undefined {
  const [role, peerRole] = [site.record.role, peer.record.role];
  if (peerRole === 'active' || !peer.isSettled) return 'A server of the other site may still accept writes.';
  const external = movedTo(site.record) ?? movedTo(peer.record);
  if (external) return `A cutover has moved the writes to ${external}.`;
  if (!site.isSettled) return 'Not all servers and Sentinels of this site are ready.';
  if (peerRole === 'demoted') {
    return includesPosition(site.commonPosition, peer.position)
      ? undefined
      : 'This site lacks the last writes of the other site.';
  }
  if (site.keys === 0 && peer.keys === 0) return undefined;
  if (role !== 'demoted' || peerRole !== 'standby' || site.keys === 0) {
    return "It is unknown which site has the newest data. Run 'cdkrs status' on both.";
  }
  const isDraining = site.commonPosition !== undefined && !includesPosition(site.commonPosition, site.position);
  return isDraining ? 'Some servers of this site still lack the latest writes.' : undefined;
}
