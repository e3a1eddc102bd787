/**
 * The protocol between two topologies that name each other in `standbyOf`. Each of them is a site.
 *
 * At most one site is active. The other site is read-only, and replicates through its own bridge pod. The two bridges
 * are the only pods that connect across sites.
 */
import type { LogEvent } from './log.js';

export const SITE_ROLES = ['active', 'standby', 'demoted', 'fenced'] as const;

/**
 * The role of a site, which is one of two topologies that name each other in `standbyOf`.
 *
 * - `active`: the site accepts writes.
 * - `standby`: the site is read-only, and replicates from the other site.
 * - `demoted`: a planned switch has made the site read-only, and it does not replicate from the other site yet.
 * - `fenced`: the site is read-only because the other site was promoted more recently (it has a higher `term`). It may
 *   hold writes that the other site lacks.
 */
export type SiteRole = (typeof SITE_ROLES)[number];

/** A topology's role as an active or standby site. Agents keep it on their volumes; no configuration sets it. */
export interface SiteRecord {
  /**
   * The record's version, which increases with each change. Agents copy the newest record from each other. 0 means
   * that there is no record yet.
   */
  readonly version: number;
  readonly role: SiteRole;
  /** A counter that increases with each promotion of a site, and never decreases. */
  readonly term: number;
  /**
   * The ID that two sites share once one of them has replicated from the other. The `term` values of two sites are
   * compared only if the sites have the same ID.
   */
  readonly pair?: string;
  /** The ID of the other site's data set. Only data with that ID may replace this site's data. */
  readonly follows?: string;
  /**
   * A time in milliseconds since 1970. This site has every write that the active site accepted before that time. Saved
   * every 10 s.
   */
  readonly syncedAt?: number;
  /** Whether the site was promoted without proof that it had received all of the other site's writes. */
  readonly isForced?: boolean;
}

/**
 * Returns a positive number if `one` is the newer record. The term comes first, because a head that was cut off may have
 * stored versions that no other agent has seen. Those versions must not undo a later promotion.
 */
export function compareSites(one: SiteRecord, other: SiteRecord): number {
  const isActive = ({ role }: SiteRecord) => Number(role === 'active');
  return one.term - other.term || one.version - other.version || isActive(one) - isActive(other);
}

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

/** The state of a site, as observed by its bridge, the pod that connects it to the other site. */
export interface SiteStatus {
  readonly version: typeof SITE_STATUS_VERSION;
  /** The ID of the site's data set. */
  readonly id: string;
  readonly record: SiteRecord;
  /** The number of servers that reply. */
  readonly servers: number;
  readonly hasMaster: boolean;
  /** Whether all servers and agents reply, and their state matches `record.role`. */
  readonly isSettled: boolean;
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
  if (!site.isSettled) return 'Not all servers and Sentinels of this site are ready.';
  if (peerRole === 'demoted') {
    return includesPosition(site.commonPosition, peer.position)
      ? undefined
      : 'This site lacks the last writes of the other site.';
  }
  if (site.keys === 0 && peer.keys === 0) return undefined;
  if (role !== 'demoted' || peerRole !== 'standby' || site.keys === 0) {
    return "It is unknown which site has the newest data. Choose one with 'cdkrs promote --force'.";
  }
  const isDraining = site.commonPosition !== undefined && !includesPosition(site.commonPosition, site.position);
  return isDraining ? 'Some servers of this site still lack the latest writes.' : undefined;
}
