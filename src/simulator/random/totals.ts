import type { Invariant } from '../model/environment.js';
import { type FaultKind, KINDS } from './faults.js';
import type { SeedOutcome } from './run.js';

export interface SeedFailure {
  readonly seed: number;
  readonly invariant: Invariant;
  readonly what: string;
}

export interface Totals {
  schedules: number;
  virtualMs: number;
  faults: Partial<Record<FaultKind, number>>;
  failovers: number;
  acknowledged: number;
  confirmed: number;
  lost: number;
  reads: number;
  /** The number of runs that were required to recover, and the number that did. */
  mustRecover: number;
  recovered: number;
  /** The longest time from the end of the faults until writes resumed, among the runs within the guarantees. */
  masterAfterMs: number;
  healthyAfterMs: number;
  failures: SeedFailure[];
}

export function newTotals(): Totals {
  return {
    schedules: 0,
    virtualMs: 0,
    faults: {},
    failovers: 0,
    acknowledged: 0,
    confirmed: 0,
    lost: 0,
    reads: 0,
    mustRecover: 0,
    recovered: 0,
    masterAfterMs: 0,
    healthyAfterMs: 0,
    failures: [],
  };
}

export function addOutcome(totals: Totals, outcome: SeedOutcome): void {
  totals.schedules++;
  totals.virtualMs += outcome.virtualMs;
  totals.failovers += outcome.failovers;
  totals.acknowledged += outcome.acknowledged;
  totals.confirmed += outcome.confirmed;
  totals.lost += outcome.lost;
  for (const [kind, count] of outcome.faults) totals.faults[kind] = (totals.faults[kind] ?? 0) + count;
  totals.reads += outcome.reads;
  if (outcome.healthyAfterMs !== undefined) totals.recovered++;
  if (outcome.mustRecover) {
    totals.mustRecover++;
    totals.masterAfterMs = Math.max(totals.masterAfterMs, outcome.masterAfterMs ?? 0);
    totals.healthyAfterMs = Math.max(totals.healthyAfterMs, outcome.healthyAfterMs ?? 0);
  }
  const { seed } = outcome.setting;
  for (const { invariant, what } of outcome.violations) totals.failures.push({ seed, invariant, what });
}

export function summary(totals: Totals, tookMs: number): string {
  const faults = KINDS.filter((kind) => totals.faults[kind]).map((kind) => `${kind} ${totals.faults[kind]}`);
  const virtualSeconds = totals.virtualMs / 1000;
  return [
    `${totals.schedules} schedules, ${(virtualSeconds / 3600).toFixed(1)} virtual hours in ${(tookMs / 1000).toFixed(1)} s`,
    `${Math.round(virtualSeconds / (tookMs / 1000))} virtual seconds per second`,
    `faults: ${faults.join(', ') || 'none'}`,
    `${totals.failovers} failovers, ${totals.acknowledged} writes acknowledged, ${totals.confirmed} confirmed, ${totals.lost} lost`,
    `${totals.reads} reads`,
    `${totals.recovered} runs ended healthy, ${totals.mustRecover} had to`,
    `slowest recovery: ${(totals.masterAfterMs / 1000).toFixed(1)} s to an acknowledged write and ${(totals.healthyAfterMs / 1000).toFixed(1)} s to full health`,
    `${totals.failures.length} violations`,
  ].join('; ');
}
