import type { LostWrite } from '../../support/load/checker.js';
import type { FaultEvaluation } from '../../support/load/evaluate.js';
import type { SplitBrain } from '../../support/load/masters.js';
import type { Guarantees } from './fault.js';

/** The trial's parameters that the limits depend on. */
export interface Measure {
  /** The number of writers, including the pinned one. */
  readonly writers: number;
  /** `min-replicas-max-lag` in milliseconds, or 0 if writes require no replica. */
  readonly maxLag: number;
  /**
   * The factor for the limits on outage and recovery time on a slow cluster.
   * @default 1
   */
  readonly slack?: number;
}

/**
 * How long an isolated master can accept writes beyond max-lag, in milliseconds. It counts lag in whole seconds, and
 * checks once a second (`refreshGoodSlavesCount` in replication.c of Redis and Valkey). 1,281 ms has been observed.
 */
const LAG_GRANULARITY = 2000;
/** How long a resumed master may take to execute its pending writes, in milliseconds. */
const RESUMPTION = 50;

/** Returns a message for each violated guarantee. */
export function brokenGuarantees(found: FaultEvaluation, promises: Guarantees, measure: Measure): string[] {
  const broken: string[] = [];
  const { lost, lostConfirmed, twoMasters, healthyAfter } = found;
  const staleReads = [...found.staleReads, ...(promises.staleReads === 'never' ? found.pinnedStaleReads : [])];
  const { slack = 1 } = measure;
  if (found.acknowledged === 0) broken.push('no write was acknowledged: the run proves nothing');
  if (promises.lost !== 'none' && promises.lostConfirmed === 'none' && found.confirmed === 0) {
    broken.push('no write was confirmed by a replica: the run proves nothing about those');
  }
  if (promises.lostConfirmed === 'none' && lostConfirmed.length > 0) {
    broken.push(`${lostConfirmed.length} confirmed writes lost: ${some(lostConfirmed)}`);
  }
  broken.push(...lostTooMuch(lost, promises, measure));
  for (const [what, { ms }] of [['write', found.writeOutage] as const, ['read', found.readOutage] as const]) {
    if (ms > promises.outage * slack) {
      broken.push(`${Math.round(ms)} ms without an answered ${what}, at most ${promises.outage * slack} promised`);
    }
  }
  broken.push(...tooManyMasters(twoMasters, promises, measure));
  const masters = [...new Set(found.reigns.map(({ server }) => server))];
  if (promises.master === 'stays' && masters.length > 1) {
    broken.push(`the master had no fault, and was replaced: ${masters.join(', ')} were master`);
  }
  if (promises.twoMasters !== 'while-cut-off' && staleReads.length > 0) {
    const oldest = Math.max(...staleReads.map(({ ms }) => ms));
    broken.push(`${staleReads.length} stale reads from the master, the oldest by ${Math.round(oldest)} ms`);
  }
  if (promises.clingingClients === 'disconnected' && found.clingingDisconnected === false) {
    broken.push('a client that clings to the old master was never disconnected');
  }
  if (!healthyAfter) broken.push('the topology was not healthy again');
  else if (healthyAfter.healed > promises.healthy * 1000 * slack) {
    const max = promises.healthy * 1000 * slack;
    broken.push(`healthy again after ${Math.round(healthyAfter.healed)} ms, at most ${max} promised`);
  }
  return broken;
}

function tooManyMasters({ ms, writes }: SplitBrain, { twoMasters }: Guarantees, measure: Measure): string[] {
  const allowed = {
    never: { ms: 0, writes: 0 },
    'at-resumption': { ms: RESUMPTION, writes: measure.writers },
    'while-cut-off': { ms: Number.POSITIVE_INFINITY, writes: Number.POSITIVE_INFINITY },
  }[twoMasters];
  if (ms <= allowed.ms && writes <= allowed.writes) return [];
  return [`two servers accepted writes for ${Math.round(ms)} ms (${writes} writes amidst the other's)`];
}

function lostTooMuch(lost: readonly LostWrite[], promises: Guarantees, { writers, maxLag }: Measure): string[] {
  switch (promises.lost) {
    case 'any':
      return [];
    case 'none':
      return lost.length > 0 ? [`${lost.length} acknowledged writes lost: ${some(lost)}`] : [];
    case 'in-flight':
      return lost.length >= writers
        ? [`${lost.length} acknowledged writes lost, at most ${writers - 1} can have been in flight: ${some(lost)}`]
        : [];
    case 'cut-off': {
      const times = lost.map((write) => write.acknowledgedAt);
      const ms = times.length > 0 ? Math.max(...times) - Math.min(...times) : 0;
      return ms > maxLag + LAG_GRANULARITY
        ? [`writes of ${Math.round(ms)} ms lost, at most those of ${maxLag + LAG_GRANULARITY} ms promised`]
        : [];
    }
  }
}

function some(lost: readonly LostWrite[]): string {
  const shown = lost.slice(0, 5).map((write) => `w${write.writer}:${write.seq} of ${write.master}`);
  return lost.length > shown.length ? `${shown.join(', ')} …` : shown.join(', ');
}
