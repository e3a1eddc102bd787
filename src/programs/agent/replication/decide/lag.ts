// The measure of replication progress. A replica's lag is the age of the oldest write that it lacks, as for Kafka's
// in-sync replicas. The `lag` field of INFO cannot serve: it is the age of the last acknowledgement, and a replica that
// receives nothing still acknowledges every second.

import type { MemberAddress, ObservedState, PodConfig, ServerInfo } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf } from '../../state/reports.js';
import { ACK_INTERVAL_MS, infoAt, localServer, runningInfo } from '../../state/views.js';

/** The lag up to which a replica counts as in sync if `maxLag` is not set. This is the default of Redis. */
const DEFAULT_MAX_LAG_MS = 10_000;
/** A replica with this much lag has missed a whole regular poll. The agent then reads that replica's offset directly. */
const SUSPECT_LAG_MS = 750;
const SUSPECT_NEEDS = { own: 250, servers: 250 };
/** Above this number of samples, the older ones are thinned out. It covers 2.5 s of the fastest sustained polling. */
const MAX_SAMPLES = 128;

/** The master's replication offset, and a time by which the master had reached it. */
interface OffsetSample {
  readonly offset: number;
  readonly at: number;
}

/** The progress of another server of the topology. Times are in milliseconds on the agent's clock. */
export interface ReplicaProgress {
  readonly ordinal: number;
  readonly address: MemberAddress;
  /** The highest offset that the replica has acknowledged or reported. */
  readonly offset: number;
  /** The age of the oldest write that the replica lacks, or 0. It can be too low by one polling interval. */
  readonly lagMs: number;
  /** The replica has every write from before this time. */
  readonly caughtUpAt: number;
  /** Whether the replica is connected, and has finished its full sync. */
  readonly isOnline: boolean;
  /** Whether the server counts the replica towards `min-replicas-to-write`, which takes only a recent acknowledgement. */
  readonly isAcknowledging: boolean;
  /** Whether the replica has replied since the oldest write that it lacks. If so, it is slow instead of silent. */
  readonly isSlow: boolean;
  /** Whether the replica is online, and its lag has exceeded `maxLag` and not yet fallen to three quarters of that. */
  readonly isLagging: boolean;
}

export interface LagMemory {
  /** The replication ID to which all offsets belong. */
  readonly replicationId?: string;
  /** The master's offsets that some replica has not reached, oldest first. */
  readonly samples: readonly OffsetSample[];
  /** The other servers, most advanced first. Empty unless the local server is a master or a head with replicas. */
  readonly replicas: readonly ReplicaProgress[];
}

export const NO_LAG: LagMemory = { samples: [], replicas: [] };

/** Measures each replica's lag. While the replicas keep up, this needs no request besides the regular INFO. */
export function measureLag(observed: ObservedState, memory: LagMemory): Step<LagMemory> {
  const { plan, agents, now } = observed;
  const info = runningInfo(observed);
  if (!info || (info.role !== 'master' && info.replicas.length === 0)) return idle(NO_LAG, 'not master');
  const { replicationId, offset } = info;
  const before = memory.replicationId === replicationId ? memory : NO_LAG;
  // A busy server executes INFO long after the request, so only the time of the reply is certainly after the write.
  const repliedAt = localServer(observed)?.answeredAt ?? now;
  const sample = { offset, at: repliedAt };
  const samples = before.samples.at(-1)?.offset === offset ? before.samples : [...before.samples, sample];

  const replicas: ReplicaProgress[] = [];
  for (const ordinal of new Set([...plan.servers.keys(), ...agents.keys()])) {
    const previous = before.replicas.find((one) => one.ordinal === ordinal);
    if (ordinal !== plan.ordinal) replicas.push(progressOf(observed, info, ordinal, samples, previous));
  }
  replicas.sort((a, b) => b.offset - a.offset);

  const next = { replicationId, replicas, samples: prune(samples, replicas.at(-1)?.offset ?? offset) };
  const isSuspect = replicas.some(({ isAcknowledging, lagMs }) => isAcknowledging && lagMs >= SUSPECT_LAG_MS);
  return isSuspect
    ? idle(next, 'a replica may be falling behind', SUSPECT_NEEDS)
    : idle(next, 'no replica is falling behind');
}

function progressOf(
  observed: ObservedState,
  master: ServerInfo,
  ordinal: number,
  samples: readonly OffsetSample[],
  before: ReplicaProgress | undefined,
): ReplicaProgress {
  const address = addressOf(observed, ordinal) as MemberAddress;
  const measuredAt = infoAt(observed);
  const limit = lagLimit(observed.plan);
  // A replica that has reconnected is listed twice until its old connection times out.
  const links = master.replicas.filter((one) => one.online && one.address === address);
  let offset = before?.offset ?? 0;
  let repliedAt = -Infinity;
  for (const link of links) {
    offset = Math.max(offset, link.offset);
    // The offset of a new connection is 0 until its first acknowledgement.
    if (link.offset > 0) repliedAt = Math.max(repliedAt, measuredAt - link.lagMs - ACK_INTERVAL_MS);
  }
  const polled = observed.servers.get(address);
  if (polled?.info?.linkUp && polled.info.replicationId === master.replicationId) {
    offset = Math.max(offset, polled.info.offset);
    repliedAt = Math.max(repliedAt, polled.infoAt);
  }
  offset = Math.min(offset, master.offset);

  const missing = samples.findIndex((one) => one.offset > offset);
  const lacksSince = samples[missing]?.at ?? Infinity;
  const lagMs = Math.max(0, measuredAt - lacksSince);
  const reachedAt = missing < 0 ? measuredAt : (samples[missing - 1]?.at ?? -Infinity);
  return {
    ordinal,
    address,
    offset,
    lagMs,
    caughtUpAt: Math.max(reachedAt, before?.caughtUpAt ?? -Infinity),
    isOnline: links.length > 0,
    isAcknowledging: links.some((link) => link.lagMs <= limit),
    isSlow: repliedAt > lacksSince,
    isLagging: links.length > 0 && lagMs > (before?.isLagging ? 0.75 * limit : limit),
  };
}

/** Drops the samples up to `reached`. If too many remain, drops the one whose loss changes a lag by the smallest ratio. */
function prune(samples: readonly OffsetSample[], reached: number): readonly OffsetSample[] {
  const kept = samples.filter(({ offset }) => offset > reached);
  if (kept.length <= MAX_SAMPLES) return kept;
  const ageOf = (index: number) => (kept.at(-1) as OffsetSample).at - (kept[index] as OffsetSample).at + 1;
  const errorWithout = (index: number) => ageOf(index - 1) / ageOf(index + 1);
  let dropped = 1;
  for (let index = 2; index < kept.length - 1; index++) {
    if (errorWithout(index) < errorWithout(dropped)) dropped = index;
  }
  return kept.toSpliced(dropped, 1);
}

/** Returns the lag up to which a replica counts as in sync, in milliseconds. */
export function lagLimit({ maxLag }: Pick<PodConfig, 'maxLag'>): number {
  return maxLag || DEFAULT_MAX_LAG_MS;
}

/**
 * Returns the slowest of the `minReplicas` most advanced replicas. Its lag bounds the loss in a failover. Undefined if
 * writes need no replica, or if so few replicas acknowledge that the server itself refuses writes.
 */
export function quorumReplica({ replicas }: LagMemory, { minReplicas }: PodConfig): ReplicaProgress | undefined {
  return replicas.filter(({ isAcknowledging }) => isAcknowledging)[minReplicas - 1];
}
