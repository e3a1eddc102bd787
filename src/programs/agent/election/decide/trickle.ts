import { hasSickDisk, hasSlowDisk } from '../../health/decide/disk-health.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf, recentReport } from '../../state/reports.js';
import { freshInfo, isOpaque, isSilent, runningInfo } from '../../state/views.js';

/**
 * The replication rate below which a link counts as broken: 128 kbit/s. Lag does not show that, because a bulk load causes
 * lag too. However, a link that is only overloaded still carries megabytes per second.
 */
export const MIN_LINK_BYTES_PER_SECOND = 16_000;
/** A reply that takes this long has waited for the link, so the offset in it is outdated. */
const LATE_REPLY_MS = 1000;
const WATCH_NEEDS = { own: 250, servers: 500 };

/** A period in which the replica has been behind, and has received almost nothing. */
export interface Trickle {
  readonly epoch: number;
  readonly since: number;
  /** The offset that the replica had received at the time `since`. */
  readonly fromOffset: number;
  /** The first offset that the master has reported in this period. */
  readonly masterOffset?: number;
  readonly suspectsMaster?: true;
}

const NO_TRICKLE = idle(undefined, 'the replica keeps up, or the master is not at fault');
const ASK_MASTER = idle(undefined, "the master's agent does not report", { servers: 1000 });

/**
 * Reports the master as suspect if its writes arrive so slowly that its writers could wait indefinitely. The first matching
 * row applies.
 *
 * | Condition | Result |
 * |---|---|
 * | The replica is within `maxLag` (half of it in `durable`), or its own server or disk is slow | No suspicion |
 * | In `durable`, the master's disk is slow. In other profiles, the master is stopping | No suspicion |
 * | The replica receives 16 kB per second, or receives the writes that it lacked within `maxLag` | Start the measurement again |
 * | Otherwise, after `downAfter` in `durable` and twice that in other profiles | Report the master as suspect |
 */
export function decideTrickle(
  observed: ObservedState,
  before: Trickle | undefined,
  own: AgentReport | undefined,
): Step<Trickle | undefined> {
  const { plan, now } = observed;
  const info = runningInfo(observed);
  if (!info?.linkUp || !own || !isWell(own) || plan.minReplicas === 0) return NO_TRICKLE;
  const { epoch, master, isWritable } = own.term;
  const report = recentReport(observed, master);
  if (!isWritable || own.ballot.epoch > epoch || (report && !isReplaceable(observed, report))) return NO_TRICKLE;
  const address = addressOf(observed, master);
  const seen = observed.servers.get(address ?? '');
  const isBehind = report ? isReportedBehind(own) : isSilent(seen, now);
  // The lag on a slow link rises and falls, so only a prompt reply from the master ends a measurement.
  const isUndecided = before?.epoch === epoch && before.masterOffset === undefined && !isOpaque(seen);
  // Without the master's reports, its late replies are the only sign of a slow link.
  if (!isBehind && !isUndecided) return report ? NO_TRICKLE : ASK_MASTER;

  const received = info.receivedOffset ?? info.offset;
  const isSame = before?.epoch === epoch && !hasProgressed(observed, before, received);
  const period = isSame ? before : { epoch, since: now, fromOffset: received };
  const { masterOffset = freshInfo(seen, Math.max(period.since, now - LATE_REPLY_MS))?.offset } = period;
  const trickle = { ...period, masterOffset };
  if (trickle.suspectsMaster || now - trickle.since < timeoutMs(observed))
    return idle(trickle, 'the replica lags', WATCH_NEEDS);
  return {
    ...idle<Trickle>({ ...trickle, suspectsMaster: true }, "the master's link is too slow", WATCH_NEEDS),
    log: [event('master-suspected', { master: address, epoch, reason: 'slow-link' })],
  };
}

/** Whether neither the server nor its disk explains the lag. Other decisions handle those faults. */
function isWell(report: AgentReport): boolean {
  return report.server === 'running' && !hasSickDisk(report) && !hasSlowDisk(report);
}

function isReplaceable({ plan }: ObservedState, master: AgentReport): boolean {
  return plan.holdsReplies ? isWell(master) : master.server === 'running' && master.canServe;
}

function isReportedBehind({ ordinal, replication }: AgentReport): boolean {
  return Boolean(replication?.delaysReplies || replication?.lagging.includes(ordinal));
}

function hasProgressed(observed: ObservedState, trickle: Trickle, received: number): boolean {
  const { since, fromOffset, masterOffset = Infinity } = trickle;
  const elapsedMs = observed.now - since;
  if (received >= masterOffset && elapsedMs <= observed.plan.maxLag) return true;
  return received - fromOffset >= (MIN_LINK_BYTES_PER_SECOND * Math.max(elapsedMs, timeoutMs(observed))) / 1000;
}

/** Except in `durable`, a failover loses the backlog, so the link gets more time. */
function timeoutMs({ plan }: ObservedState): number {
  return plan.holdsReplies ? plan.downAfter : 2 * plan.downAfter;
}
