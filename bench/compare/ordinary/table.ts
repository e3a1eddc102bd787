import { markdownTable } from '../../../test/e2e/cluster/support/figures.js';
import { filled, groups } from '../../../test/e2e/faults/report.js';
import type { TrialConditions } from '../record.js';
import { plainRivalOf } from '../systems.js';
import { conditionsOf, titleOf } from '../tables.js';
import type { WorkloadFigures } from './trials.js';
import { WORKLOADS } from './workloads.js';

/** A line of the record. Its `part` is the name of a workload. */
export type WorkloadTrial = WorkloadFigures & TrialConditions;

type Trials = readonly WorkloadTrial[];

/** The profiles that must never be worse than plain Sentinel. */
export const JUDGED_PROFILES = ['durable', 'async', 'cache'];
const SYSTEMS = JUDGED_PROFILES.flatMap((name) => [`plain ${name}`, `baseline ${name}`, name]);
/** How much longer than plain Sentinel's a pause may be. */
const TOLERATED_PAUSE_MS = 1000;

/** The ways in which a profile was worse than plain Sentinel in one workload. */
export interface Difference {
  readonly workload: string;
  readonly profile: string;
  /** The errors, restarts and changes of master that plain Sentinel did not have, and failed trials. */
  readonly counts: readonly string[];
  readonly pauses: readonly string[];
}

/** Compares the worst trial of each judged profile with the worst trial of plain Sentinel. */
export function differencesIn(trials: Trials): Difference[] {
  return Object.keys(WORKLOADS).flatMap((workload) =>
    JUDGED_PROFILES.flatMap((profile) => {
      const ours = worstOf(trials, workload, profile);
      const plain = worstOf(trials, workload, plainRivalOf(profile));
      if (!ours || !plain) return [];
      // The durable profile may be slower, and may refuse commands while it has no majority.
      const mayWait = profile === 'durable';
      const accepted = [...plain.errors, ...(mayWait ? ['NOREPLICAS'] : [])];
      const counts = [
        ...ours.errors.filter((kind) => !accepted.includes(kind)).map((kind) => `\`${kind}\``),
        ...(ours.restarts > plain.restarts ? ['more restarts'] : []),
        ...(ours.masterChanges > plain.masterChanges ? ['more changes of master'] : []),
        ...(ours.failed > 0 ? ['a failed trial'] : []),
      ];
      const pauses = (['read', 'write'] as const).flatMap((kind) => {
        const longerMs = ours[`${kind}PauseMs`] - plain[`${kind}PauseMs`];
        return longerMs > TOLERATED_PAUSE_MS && !mayWait ? `${kind}s pause for ${seconds(longerMs)} s longer` : [];
      });
      return counts.length + pauses.length > 0 ? { workload, profile, counts, pauses } : [];
    }),
  );
}

/** Returns why a difference is accepted, or undefined if any part of it is not. */
export function reasonFor({ workload, counts, pauses }: Difference): string | undefined {
  const { pattern, reason } = WORKLOADS[workload]?.acceptedDifference ?? {};
  return [...counts, ...pauses].every((part) => pattern?.test(part)) ? reason : undefined;
}

/** Returns the text of the pages that show the record, by path. */
export function workloadPages(trials: Trials, read: (page: string) => string): Map<string, string> {
  const sections = {
    'bench/records/ordinary-days.md': workloadTables(trials),
    'docs/comparison.md': verdictOf(trials),
  };
  return new Map(Object.entries(sections).map(([page, text]) => [page, filled(read(page), 'ordinary-days', text)]));
}

/** Returns the conditions of the trials, and the worst figures of each workload and system. */
export function workloadTables(trials: Trials): string {
  if (trials.length === 0) return 'No workload has been run.';
  const systems = SYSTEMS.filter((name) => trials.some(({ system }) => system === name));
  const rows = Object.entries(WORKLOADS).map(([name, { title }]) => [
    `\`${name}\`: ${title}`,
    ...systems.map((system) => cellOf(worstOf(trials, name, system))),
  ]);
  const table = markdownTable(['Workload', ...systems.map(titleOf)], rows).join('\n');
  return [conditionsOf(trials), table].join('\n\n');
}

/** Returns the results that are worse than those of plain Sentinel, with their reasons. */
export function verdictOf(trials: Trials): string {
  // Profiles with the same difference share a row.
  const same = groups(differencesIn(trials), ({ workload, counts, pauses }) => [workload, ...counts, ...pauses].join());
  const rows = [...same.values()].map((differences) => {
    const first = differences[0] as Difference;
    return [
      WORKLOADS[first.workload]?.title ?? first.workload,
      differences.map(({ profile }) => `\`${profile}\``).join(', '),
      [...first.counts, ...first.pauses].join(', '),
      reasonFor(first) ?? '**This difference is not intended.**',
    ];
  });
  const table = markdownTable(['Workload', 'Profile', 'Difference', 'Reason'], rows);
  return rows.length > 0
    ? ['These results are worse than those of plain Sentinel:', '', ...table].join('\n')
    : 'In these trials, `durable`, `async` and `cache` were never worse than plain Sentinel.';
}

function worstOf(trials: Trials, workload: string, name: string) {
  const cell = trials.filter(({ part, system }) => part === workload && system === name);
  if (cell.length === 0) return undefined;
  const max = (field: Exclude<keyof WorkloadFigures, 'errors' | 'error' | 'keys'>) =>
    Math.max(...cell.map((trial) => trial[field]));
  return {
    count: cell.length,
    failed: cell.filter(({ error }) => error).length,
    readPauseMs: max('readPauseMs'),
    writePauseMs: max('writePauseMs'),
    errors: [...new Set(cell.flatMap(({ errors }) => errors))].sort(),
    restarts: max('restarts'),
    oomKills: max('oomKills'),
    masterChanges: max('masterChanges'),
    keys: Math.min(...cell.map(({ keys }) => keys ?? Infinity)),
  };
}

function cellOf(worst: ReturnType<typeof worstOf>): string {
  if (!worst) return 'not run';
  const counted = (label: string, count: number) => (count > 0 ? [`${label}: ${count}`] : []);
  return [
    `${seconds(worst.readPauseMs)} / ${seconds(worst.writePauseMs)} (${worst.count})`,
    ...worst.errors.map((kind) => `\`${kind}\``),
    ...(worst.keys < Infinity ? [`keys left: ${worst.keys.toLocaleString('en-US')}`] : []),
    ...counted('restarts', worst.restarts),
    ...counted('OOM kills', worst.oomKills),
    ...counted('new masters', worst.masterChanges),
    ...counted('failed trials', worst.failed),
  ].join('<br>');
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(1);
}
