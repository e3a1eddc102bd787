import { quantile } from '../../simulator/scenarios/job.js';
import type { Measured, Medians } from '../../simulator/scenarios/measured.js';
import type { Shape } from '../../simulator/scenarios/shape.js';

type Profile = Shape['profile'];

/** One run of the fault tests, as recorded in bench/records/report.json. Only the fields used here are declared. */
export interface MeasuredRun {
  readonly topology: { readonly profile: string };
  /** Whether the run used TLS and ACL users. Such runs are excluded from the medians. */
  readonly secured?: boolean;
  readonly fault: string;
  readonly writeOutage: number;
  readonly clientsIdle: number;
  readonly lost: number;
  readonly lostConfirmed: number;
  readonly healthyAfter?: { readonly healed: number };
}

/** Summarizes the measured runs by fault and profile. */
export function extract(runs: readonly MeasuredRun[]): Medians {
  const faults = new Map<string, Map<Profile, MeasuredRun[]>>();
  for (const run of runs) {
    if (run.secured) continue;
    const profiles = faults.get(run.fault) ?? new Map<Profile, MeasuredRun[]>();
    faults.set(run.fault, profiles);
    const profile = run.topology.profile as Profile;
    profiles.set(profile, [...(profiles.get(profile) ?? []), run]);
  }
  return Object.fromEntries(
    [...faults].map(([fault, profiles]) => [
      fault,
      Object.fromEntries([...profiles].map(([profile, own]) => [profile, together(own)])),
    ]),
  );
}

function together(runs: readonly MeasuredRun[]): Measured {
  const gaps = runs.map(({ writeOutage }) => writeOutage).sort((one, other) => one - other);
  const recoveries = runs.flatMap(({ healthyAfter }) => healthyAfter?.healed ?? []).sort((one, other) => one - other);
  return {
    runs: runs.length,
    gap: median(gaps),
    ofTopology: median(
      runs.map(({ writeOutage, clientsIdle }) => writeOutage - clientsIdle).sort((one, other) => one - other),
    ),
    maxGap: gaps.at(-1) as number,
    lost: Math.round(median(runs.map(({ lost }) => lost).sort((one, other) => one - other))),
    lostConfirmed: runs.reduce((sum, { lostConfirmed }) => sum + lostConfirmed, 0),
    healthy: recoveries.length > 0 ? quantile(recoveries, 0.5) : 0,
  };
}

function median(ordered: readonly number[]): number {
  const middle = ordered.length / 2;
  const [low, high] = [ordered[Math.ceil(middle) - 1] as number, ordered[Math.floor(middle)] as number];
  return Math.round((low + high) / 2);
}
