// The one judge of a master that has not exited. It does not ask why writes fail to arrive: a sick disk, a bad link and a
// hung process, alone or together, all show in the bytes that a replica receives.

import { isStallShared } from '../../health/decide/disk-health.js';
import { isMajority, majority } from '../../protocol/membership.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState, ServerInfo } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf, recentReport, recentReports } from '../../state/reports.js';
import {
  freshInfo,
  isOpaque,
  isSilent,
  localServer,
  REPLY_MAX_AGE_MS,
  receivesFromMaster,
  runningInfo,
} from '../../state/views.js';

/**
 * The replication rate below which a master makes no progress: 128 kbit/s. Lag does not show that, because a bulk load
 * causes lag too. However, a link that is only overloaded still carries megabytes per second.
 */
export const MIN_LINK_BYTES_PER_SECOND = 16_000;
/** A reply that takes this long has waited for the link or the disk, so it is no evidence of progress. */
const LATE_REPLY_MS = 1000;
const WATCH_NEEDS = { own: 250, servers: 250 };

/** A period in which the local server has waited for its master's writes, and has received almost nothing. */
export interface Wait {
  readonly epoch: number;
  readonly since: number;
  /** The length of the period in milliseconds, up to the time `countedAt`. It excludes the local server's busy time. */
  readonly waitedMs: number;
  readonly countedAt: number;
  /** The offset that the replica had received at the time `since`. */
  readonly fromOffset: number;
  /** The first offset that the master has promptly reported in this period. */
  readonly masterOffset?: number;
  readonly suspectsMaster?: true;
}

const NO_SUSPICION = idle(undefined, 'the master makes progress, or this pod cannot judge that');

/**
 * Judges the master by what its replica receives, instead of by the master's own report. The replica *waits* while it
 * receives nothing. If lag slows the master's writers, it also waits while it lags. The first matching row applies.
 *
 * | Condition | Result |
 * |---|---|
 * | The replica does not wait, or loads data | No suspicion |
 * | This agent reaches no majority of the agents | No suspicion: the fault may be this pod's |
 * | The master runs a script that may still finish, or hangs while most disks are stalled | No suspicion |
 * | Not `durable`: the master's pod is stopping | No suspicion: a failover would lose writes that the planned stop keeps |
 * | Nothing arrives, but the master replies, and has no newer writes, sends a full sync, or rejects the replica while its agent is reachable | No suspicion: another master would not help |
 * | The replica receives 16 kB per second, or receives the writes that it lacked within `maxLag` | End the measurement |
 * | The replica's own server is busy | Do not count that time |
 * | Otherwise, after `downAfter`. Except in `durable`, twice that if some writes arrive | Report the master as suspect |
 */
export function decideSuspicion(
  observed: ObservedState,
  before: Wait | undefined,
  own: AgentReport | undefined,
): Step<Wait | undefined> {
  const { plan } = observed;
  const info = runningInfo(observed);
  if (!own || (info ? info.role !== 'replica' || info.loading : own.server !== 'stopped')) return NO_SUSPICION;
  const { epoch, master, isWritable } = termOf(observed, own);
  if (!isWritable || master === undefined || master === plan.ordinal || own.ballot.epoch > epoch) return NO_SUSPICION;
  const earlier = before?.epoch === epoch ? before : undefined;
  const isIdle = !info || !receivesFromMaster(info);
  const isStarved = isIdle && !isExplained(observed, info, master);
  if (!isStarved && !holdsUpWriters(observed, own, master, earlier)) {
    // Without the master's reports, its late replies are the only sign of a slow link.
    if (!isIdle && recentReport(observed, master)) return NO_SUSPICION;
    return { ...NO_SUSPICION, needs: { servers: isIdle ? 500 : 1000 } };
  }
  return isExcused(observed, own, master) ? NO_SUSPICION : measure(observed, earlier, epoch, master);
}

/** Starts a measurement, or continues `earlier` until the master has made progress. */
function measure(
  observed: ObservedState,
  earlier: Wait | undefined,
  epoch: number,
  master: number,
): Step<Wait | undefined> {
  const { now } = observed;
  const info = runningInfo(observed);
  const address = addressOf(observed, master);
  const received = receivedBy(observed);
  const counted = earlier && { ...earlier, waitedMs: earlier.waitedMs + waitedSince(observed, earlier.countedAt) };
  if (counted && hasProgressed(observed, counted, received)) return { ...NO_SUSPICION, needs: WATCH_NEEDS };
  const period: Wait = counted ?? { epoch, since: now, waitedMs: 0, countedAt: now, fromOffset: received };
  const promptSince = Math.max(period.since, now - LATE_REPLY_MS);
  const reply = info?.linkUp ? freshInfo(observed.servers.get(address ?? ''), promptSince) : undefined;
  const wait: Wait = { ...period, countedAt: now, masterOffset: period.masterOffset ?? reply?.offset };
  if (wait.suspectsMaster || wait.waitedMs < timeoutMs(observed, wait, received))
    return idle(wait, "the replica waits for the master's writes", WATCH_NEEDS);
  return {
    ...idle<Wait>({ ...wait, suspectsMaster: true }, 'the master makes no progress', WATCH_NEEDS),
    log: [
      event('master-suspected', { master: address, epoch, receivedBytes: Math.max(0, received - wait.fromOffset) }),
    ],
  };
}

/** Returns the term whose master the server waits for. A server that has not started cannot have joined a newer term. */
function termOf(observed: ObservedState, own: AgentReport): AgentReport['term'] {
  if (own.server !== 'stopped' || own.term.epoch === own.ballot.epoch) return own.term;
  return (recentReports(observed).find(({ term }) => term.epoch === own.ballot.epoch) ?? own).term;
}

/** Whether the master's replies show that it works, although the replica receives no writes. */
function isExplained(observed: ObservedState, replica: ServerInfo | undefined, master: number): boolean {
  const seen = observed.servers.get(addressOf(observed, master) ?? '');
  // A server that a scale-up has added is not polled yet.
  if (!seen) return true;
  const since = observed.now - REPLY_MAX_AGE_MS;
  if (isSilent(seen, observed.now) || seen.askedAt < since || seen.contact === 'refused') return false;
  const info = freshInfo(seen, since);
  if (!info) return true;
  // A master rejects its replicas once it has opened a ballot. If its reports do not arrive, that election never ends.
  const isListed = info.replicas.some(({ address }) => address === observed.plan.me);
  if (replica && !replica.linkUp && !isListed && !recentReport(observed, master)) return false;
  // A paused replica receives writes without applying them, which is not the master's fault.
  return info.role === 'master' && !(replica?.linkUp && info.offset > (replica.receivedOffset ?? replica.offset));
}

/**
 * Whether the replica lags while the master's writers must wait for it. If they need not, lag stops no client, and a
 * failover would only discard the writes that are still on their way.
 */
function holdsUpWriters(observed: ObservedState, own: AgentReport, master: number, wait: Wait | undefined): boolean {
  const { plan, now } = observed;
  if (!plan.isDurable || !runningInfo(observed)?.linkUp) return false;
  const report = recentReport(observed, master);
  const seen = observed.servers.get(addressOf(observed, master) ?? '');
  // The lag on a slow link rises and falls, so a measurement lasts until the replica has the writes that it lacked.
  if (wait && seen && !isOpaque(seen) && receivedBy(observed) < (wait.masterOffset ?? Infinity)) return true;
  if (!report) return isSilent(seen, now);
  return Boolean(own.replication?.delaysReplies || own.replication?.lagging.includes(own.ordinal));
}

function receivedBy(observed: ObservedState): number {
  const info = runningInfo(observed);
  return info?.receivedOffset ?? info?.offset ?? 0;
}

function isExcused(observed: ObservedState, own: AgentReport, master: number): boolean {
  const reachable = [own, ...recentReports(observed)].map(({ ordinal }) => ordinal);
  if (!isMajority(reachable, observed.plan.servers.length)) return true;
  // Each excuse ends: a pod stops within its grace period, a script is busy for 13 s, and a silent server is killed after 60 s.
  const { server: condition, isStopping } = recentReport(observed, master) ?? {};
  if (isStopping && condition === 'running' && !observed.plan.isDurable) return true;
  return condition === 'busy' || (condition === 'unresponsive' && isStallShared(observed, own));
}

/**
 * Returns the milliseconds since the time `since` in which the local server was able to receive writes. A server that
 * executes a slow command, or waits for its disk, neither reads from its master nor replies to its agent.
 */
function waitedSince(observed: ObservedState, since: number): number {
  const { now, server, busySince } = observed;
  const seen = localServer(observed);
  if (server.state !== 'running' || !seen) return now - since;
  if (busySince !== undefined) return 0;
  // A request shows a busy server only from the time at which the next one would be due.
  const lateMs = (askedAt: number, until: number) => Math.max(0, until - Math.max(askedAt + WATCH_NEEDS.own, since));
  const busyMs = lateMs(seen.askedAt, seen.answeredAt ?? since) + lateMs(seen.pendingSince ?? now, now);
  return Math.max(0, now - since - busyMs);
}

function hasProgressed(observed: ObservedState, wait: Wait, received: number): boolean {
  const { waitedMs, fromOffset, masterOffset = Infinity } = wait;
  if (received >= masterOffset && waitedMs <= observed.plan.maxLag) return true;
  const periodMs = Math.max(waitedMs, timeoutMs(observed, wait, received));
  return received - fromOffset >= (MIN_LINK_BYTES_PER_SECOND * periodMs) / 1000;
}

/** Except in `durable`, a failover discards the writes that are still arriving, so they get more time. */
function timeoutMs({ plan }: ObservedState, { fromOffset }: Wait, received: number): number {
  return plan.isDurable || received <= fromOffset ? plan.downAfter : 2 * plan.downAfter;
}

/** Whether this agent, and with it a majority of the servers' agents, suspects the master of its term. */
export function isSuspectedByMajority(observed: ObservedState, own: AgentReport): boolean {
  // If no server runs, the topology is starting after a full outage, and the master's pod may only be late.
  if (own.suspectedEpoch !== own.ballot.epoch || own.server !== 'running') return false;
  const agreeing = [own, ...recentReports(observed)].filter((one) => one.suspectedEpoch === own.suspectedEpoch);
  const { servers, quorum } = observed.plan;
  // A user who has raised `quorum` wants that many witnesses, as far as there are replicas.
  return agreeing.length >= Math.max(majority(servers.length), Math.min(quorum, servers.length - 1));
}
