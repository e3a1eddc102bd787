// Computes a drill's measurements and verdict from the recorded writes. These functions do no I/O.
import type { DrillMeasurements } from '../../contract/verification.js';
import { longestGap } from '../../redis/outages.js';
import type { DrillSettings } from './job-settings.js';
import type { DrillAck, DrillHistory } from './load.js';

/** The events of a failover drill. Times are from `performance.now()`, in milliseconds. */
export interface DrillTimeline {
  readonly from: string;
  /** The new master. Undefined if the master did not change. */
  readonly to?: string;
  /** The time at which the drill's clients started writing. */
  readonly began: number;
  /** The time at which the switchover began. Undefined if the drill only observes a failover. */
  readonly orderedAt?: number;
  readonly pausedMs?: number;
  /** The time at which the topology was healthy again. Undefined if it did not recover in time. */
  readonly healthyAt?: number;
  /** The time at which the drill's clients stopped writing. */
  readonly ended: number;
}

/** The longest allowed time from the last acknowledged write to the end of a drill. A longer gap fails the drill. */
const OPEN_OUTAGE_MS = 2000;

export function measure(
  timeline: DrillTimeline,
  history: DrillHistory,
  found: ReadonlyMap<string, string | null>,
  writers: number,
): DrillMeasurements {
  const { acks } = history;
  const lost = lostOf(acks, found);
  // The start and the end of the load also delimit a gap.
  const outage = longestGap(
    acks.map(({ at }) => at),
    { from: timeline.began, to: timeline.ended },
  );
  const { from, to = null, pausedMs = null, healthyAt } = timeline;
  return {
    from,
    to,
    outageMs: Math.round(outage.ms),
    healthyMs: healthyAt === undefined ? null : Math.round(healthyAt - (timeline.orderedAt ?? outage.from)),
    pausedMs: pausedMs === null ? null : Math.round(pausedMs),
    writers,
    acknowledged: acks.length,
    lost: lost.length,
    confirmed: acks.filter(({ confirmed }) => confirmed).length,
    lostConfirmed: lost.filter(({ confirmed }) => confirmed).length,
    refused: history.refused,
    unanswered: history.unanswered,
  };
}

export interface DrillFailure {
  readonly found: string;
  readonly fix: string;
}

/**
 * Returns the reasons why the drill has failed, or an empty list. A drill fails if it lost a write that must survive a
 * failover, if writes have not resumed, or if the topology did not recover in time.
 */
export function evaluateDrill(
  timeline: DrillTimeline,
  { acks }: DrillHistory,
  found: ReadonlyMap<string, string | null>,
  drill: DrillSettings,
): DrillFailure[] {
  const problems: DrillFailure[] = [];
  const lost = lostOf(acks, found);
  const lostConfirmed = lost.filter(({ confirmed }) => confirmed);
  // A crash may lose unconfirmed writes, except in the durable profile. A switchover must lose none.
  if (lostConfirmed.length > 0 || ((drill.mode === 'switchover' || drill.isLossless) && lost.length > 0)) {
    problems.push({
      found: `${lost.length} acknowledged writes lost, ${lostConfirmed.length} of them confirmed by WAIT`,
      fix: 'check the logs of the Sentinels and agents for a split brain, or for a FAILOVER that did not pause writes. If memory is full, evicted keys also count as lost',
    });
  }
  const silentMs = timeline.ended - acks.reduce((last, { at }) => Math.max(last, at), timeline.began);
  if (silentMs > OPEN_OUTAGE_MS) {
    const fix =
      "send a SET to the master to see why writes fail. If the failover was only slow, raise the drill's 'limit'";
    problems.push({ found: `no write acknowledged in the last ${seconds(silentMs)}`, fix });
  } else if (timeline.to !== undefined && timeline.healthyAt === undefined) {
    const fix =
      "run cdk8s-redis-sentinel status to find the cause. If the recovery was only slow, raise the drill's 'limit'";
    problems.push({ found: `the topology did not recover within ${drill.limitSeconds} s`, fix });
  }
  return problems;
}

export function describe(figures: DrillMeasurements): string {
  const { from, to, outageMs, healthyMs, acknowledged, lost, confirmed, lostConfirmed } = figures;
  return [
    to === null ? `${from} is still master` : `from ${from} to ${to}`,
    `no write acknowledged for ${outageMs} ms`,
    ...(healthyMs === null ? [] : [`healthy after ${seconds(healthyMs)}`]),
    `${acknowledged} writes acknowledged, ${lost} lost`,
    `${confirmed} confirmed by WAIT, ${lostConfirmed} of them lost`,
  ].join(', ');
}

function lostOf(acks: readonly DrillAck[], found: ReadonlyMap<string, string | null>): DrillAck[] {
  return acks.filter(({ key, value }) => found.get(key) !== value);
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
