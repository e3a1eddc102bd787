import { SLOW_DISK_MS } from '../../../../contract/conditions.js';
import { event } from '../../state/events.js';
import type { AgentReport, DiskHealth, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { recentReports } from '../../state/reports.js';
import { localServer, majority, runningInfo } from '../../state/views.js';

/** The interval between test writes while all is well. Each costs an idle agent one more pass of its main loop. */
const CALM_INTERVAL_MS = 10_000;
const ALERT_INTERVAL_MS = 1000;
/** A server that takes this long to reply may be waiting for its disk. */
const LATE_REPLY_MS = 250;
/** The master and then its peers each need this long to notice a stall, which must fit into `downAfter`. */
const STALL_MS = 500;
/** The number of test writes whose median is the disk's latency. */
const SAMPLES = 5;
/** A lower latency is reported as 0, so that the report of a healthy pod does not change. */
const NOISE_MS = 8;

export interface DiskMemory {
  readonly pending?: { readonly number: number; readonly since: number };
  readonly finishedAt?: number;
  /** The time since which a server without persistence has been writing its record. */
  readonly savingSince?: number;
  /** The durations of the last test writes in milliseconds, newest first. */
  readonly samples: readonly number[];
  /** The result for the other agents. Undefined until there is a result. */
  readonly health?: DiskHealth;
}

const NO_VOLUME = idle<DiskMemory>({ samples: [] }, 'the server has no volume');
const RECORD_UNWRITABLE = idle<DiskMemory>(
  { samples: [], health: { latencyMs: 0, hasFailed: true } },
  'the record cannot be written',
);

/**
 * Measures the data volume with a small write and an fsync. The server's replies cannot show whether the disk or the
 * process is at fault, and an idle replica does not use its disk at all.
 *
 * | Condition | Action |
 * |---|---|
 * | Any pod's disk is slow or stalled, this pod's has failed or is full, or the server replies late or has no master | Write every second |
 * | Otherwise | Write every 10 s |
 * | A write takes 500 ms | Report the disk as stalled, until a write is faster |
 * | A write fails with an I/O error | Report the disk as failed, until a write succeeds |
 */
export function decideDiskProbe(
  observed: ObservedState,
  memory: DiskMemory,
  nextNumber: () => number,
): Step<DiskMemory> {
  const { plan, now, results } = observed;
  if (!plan.persistent) return watchRecordWrites(observed, memory);
  const { pending, health = { latencyMs: 0 }, finishedAt } = memory;
  // The first test write must not delay the writes that start the pod.
  if (finishedAt === undefined) return idle({ ...memory, finishedAt: now }, 'the agent has just started');
  if (!pending) {
    const sinceMs = now - finishedAt;
    const isDue = sinceMs >= CALM_INTERVAL_MS || (sinceMs >= ALERT_INTERVAL_MS && isAlert(observed, memory));
    if (!isDue) return idle(memory, 'no test write is due');
    const number = nextNumber();
    const step = idle({ ...memory, pending: { number, since: now } }, 'testing the disk');
    // An earlier pass would end the steady state, in which the replies to routine polls cost no CPU.
    const again = isAlert(observed, memory) ? STALL_MS : undefined;
    return { ...step, orders: [{ do: 'probe-disk', number }], again };
  }
  const elapsedMs = now - pending.since;
  const isStalled = elapsedMs >= STALL_MS || undefined;
  const result = results.get(pending.number);
  if (result === undefined) {
    if (!isStalled) return { ...idle(memory, 'testing the disk'), again: STALL_MS - elapsedMs };
    return idle(health.isStalled ? memory : { ...memory, health: { ...health, isStalled } }, 'the disk is stalled');
  }
  const samples = [elapsedMs, ...memory.samples].slice(0, SAMPLES);
  const hasFailed = result === 'failed' || undefined;
  const next = { latencyMs: latencyOf(samples), isStalled, hasFailed, isFull: result === 'refused' || undefined };
  const log = hasFailed && !health.hasFailed ? [event('disk-failed')] : [];
  const isSame = JSON.stringify(next) === JSON.stringify(health);
  return { ...idle({ finishedAt: now, samples, health: isSame ? health : next }, 'the disk was tested'), log };
}

/** Without persistence, only the record needs the disk, so its writes take the place of test writes. */
function watchRecordWrites(
  { now, isSavingRecord, hasSaveFailed }: ObservedState,
  { savingSince = now }: DiskMemory,
): Step<DiskMemory> {
  if (hasSaveFailed) return RECORD_UNWRITABLE;
  if (!isSavingRecord) return NO_VOLUME;
  const health = now - savingSince >= STALL_MS ? ({ latencyMs: 0, isStalled: true } as const) : undefined;
  return { ...idle({ samples: [], savingSince, health }, 'writing the record'), again: STALL_MS };
}

/** Whether the disk needs a test write only at the long interval, and none is in progress. */
export function isDiskCalm(observed: ObservedState, memory: DiskMemory): boolean {
  return !observed.plan.persistent || !(memory.pending || isAlert(observed, memory));
}

function isAlert(observed: ObservedState, { samples, health }: DiskMemory): boolean {
  const { now, agents } = observed;
  if (samples.length === 0) return true;
  const pendingSince = localServer(observed)?.pendingSince ?? now;
  if (now - pendingSince >= LATE_REPLY_MS || health?.hasFailed || health?.isFull) return true;
  // A link that has only just gone down may belong to an election, whose writes must not wait behind a test write.
  if ((runningInfo(observed)?.linkDownMs ?? 0) > ALERT_INTERVAL_MS) return true;
  for (const { report } of agents.values()) if (report.disk?.isStalled || hasSlowDisk(report)) return true;
  // The reported latency is rounded, so it can count as slow although no sample does.
  return Math.max(health?.latencyMs ?? 0, ...samples) >= SLOW_DISK_MS;
}

/** Returns the median. Missing samples count as fast, so a few slow writes during a pod's start do not count. */
function latencyOf(samples: readonly number[]): number {
  const median = samples.toSorted((one, other) => other - one)[SAMPLES >> 1] ?? 0;
  return median < NOISE_MS ? 0 : Number(median.toPrecision(1));
}

export function hasSlowDisk({ disk }: AgentReport): boolean {
  return disk !== undefined && disk.latencyMs >= SLOW_DISK_MS;
}

/** Whether the agent may be unable to write a promise or a term in time. */
export function hasSickDisk({ disk }: AgentReport): boolean {
  return Boolean(disk?.hasFailed || disk?.isStalled);
}

/**
 * Whether the master's disk and other disks are stalled, and the remaining servers are no majority. No
 * successor could then do better. An unreachable pod counts as healthy, because it may be taking part in an election.
 */
export function isStallShared(observed: ObservedState, own: AgentReport | undefined): boolean {
  const stalled = [own, ...recentReports(observed)].filter((report) => report?.disk?.isStalled);
  const { length } = observed.plan.servers;
  return (
    stalled.length > 1 && stalled.some((report) => report?.isLeading) && length - stalled.length < majority(length)
  );
}
