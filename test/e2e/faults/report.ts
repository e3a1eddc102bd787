import { markdownTable, median } from '../cluster/support/figures.js';
import type { Outcome } from './outcome.js';

/** The name of a generated section of a page, between `<!-- NAME:begin -->` and `<!-- NAME:end -->`. */
export type Part =
  'relay' | 'ordinary' | 'slow' | 'faults' | 'comparison' | 'ordinary-days' | 'cluster' | 'clients' | 'power-loss';

const HEAD = [
  'fault',
  'runs',
  'median write outage, ms',
  'longest, ms',
  'clients idle, ms',
  'goal, ms',
  'median read outage, ms',
  'acknowledged',
  'lost',
  'lost confirmed',
  'split brain, ms',
  'stale reads',
  'recovery, s',
  'guarantees met',
  'date',
];

/** Returns a Markdown report with one table per profile and series. */
export function table(outcomes: readonly Outcome[]): string {
  const topologies = groups(outcomes, (outcome) => `${outcome.topology.profile}, ${seriesOf(outcome)}`);
  const parts = [...topologies].flatMap(([topology, own]) => [`**${topology}**`, '', ...faultTable(own), '']);
  return [...parts, total(outcomes), ''].join('\n');
}

/** Returns a table with one row per fault. */
export function faultTable(outcomes: readonly Outcome[]): string[] {
  return markdownTable(HEAD, [...groups(outcomes, ({ fault }) => fault)].map(row));
}

/** Returns the title of a trial's series: its engine, security settings and load. */
export function seriesOf({ topology, pause, secured }: Outcome): string {
  const security = secured ? ['TLS and users'] : [];
  const load = pause === undefined ? [] : [`writers that pause ${pause} ms`];
  return [`${topology.engine} ${topology.version}`, ...security, ...load].join(', ');
}

/** Returns a trial's date, from the base-36 timestamp in the name of its history file. */
function dayOf({ history }: Outcome): string {
  const time = Number.parseInt(/-([0-9a-z]{8})\.jsonl$/.exec(history)?.[1] ?? '', 36);
  return Number.isNaN(time) ? '' : new Date(time).toISOString().slice(0, 10);
}

/** Returns the date or date range of these trials. */
export function daysOf(outcomes: readonly Outcome[]): string {
  const days = outcomes.map(dayOf).sort();
  return [...new Set([days.at(0), days.at(-1)])].join(' to ');
}

/** Replaces a generated section of a page. */
export function filled(text: string, part: Part, figures: string): string {
  const [begin, end] = [`<!-- ${part}:begin -->`, `<!-- ${part}:end -->`];
  const from = text.indexOf(begin);
  const to = text.indexOf(end);
  if (from < 0 || to < from) throw new Error(`the text must have a line ${begin} and, after it, a line ${end}`);
  return `${text.slice(0, from + begin.length)}\n\n${figures.trimEnd()}\n\n${text.slice(to)}`;
}

function row([fault, runs]: [string, Outcome[]]): string[] {
  const all = (value: (outcome: Outcome) => number) => runs.map(value);
  const sum = (value: (outcome: Outcome) => number) => String(all(value).reduce((a, b) => a + b, 0));
  const goal = runs[0]?.promises.goal ?? runs[0]?.promises.outage ?? 0;
  const longest = runs.reduce((max, run) => (run.writeOutage > max.writeOutage ? run : max));
  const writeMedian = median(all((run) => run.writeOutage));
  const healthy = runs.map((run) => (run.healthyAfter ? run.healthyAfter.healed / 1000 : Number.POSITIVE_INFINITY));
  const kept = runs.filter((run) => run.broken.length === 0).length;
  return [
    fault,
    String(runs.length),
    writeMedian.toFixed(0),
    String(longest.writeOutage),
    String(longest.clientsIdle),
    `${goal}${writeMedian > goal ? ' (missed)' : ''}`,
    median(all((run) => run.readOutage)).toFixed(0),
    sum((run) => run.acknowledged),
    sum((run) => run.lost),
    sum((run) => run.lostConfirmed),
    sum((run) => run.twoMasters.ms),
    sum((run) => run.staleReads),
    Number.isFinite(median(healthy)) ? median(healthy).toFixed(0) : 'never',
    kept === runs.length ? 'all' : `in ${kept} of ${runs.length}`,
    daysOf(runs),
  ];
}

export function total(outcomes: readonly Outcome[]): string {
  const sum = (value: (outcome: Outcome) => number) => grouped(sumOf(outcomes, value));
  const broken = outcomes.filter((outcome) => outcome.broken.length > 0).length;
  const commits = [...new Set(outcomes.map(({ commit }) => commit))];
  const tested = commits.length === 0 ? '' : ` of commit ${commits.join(' and ')}`;
  return (
    `${outcomes.length} trials${tested}: ${sum((o) => o.acknowledged)} writes acknowledged, ${sum((o) => o.confirmed)} of them ` +
    `confirmed by WAIT; ${sum((o) => o.lost)} lost, ${sum((o) => o.lostConfirmed)} of them confirmed. ` +
    `Trials that violated a guarantee: ${broken}.`
  );
}

export function sumOf(outcomes: readonly Outcome[], value: (outcome: Outcome) => number): number {
  return outcomes.reduce((sum, outcome) => sum + value(outcome), 0);
}

/** Formats a number with thousands separators. */
export function grouped(count: number): string {
  return count.toLocaleString('en');
}

export function groups<T>(items: readonly T[], key: (item: T) => string): Map<string, T[]> {
  const found = new Map<string, T[]>();
  for (const item of items) found.set(key(item), [...(found.get(key(item)) ?? []), item]);
  return found;
}
