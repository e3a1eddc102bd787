import { type ClientOutcome, clientTable } from '../clients/record.js';
import { type Figure, markdownTable, median, tableOf } from '../cluster/support/figures.js';
import type { Outcome } from './outcome.js';
import { dayOf, daysOf, faultTable, filled, grouped, groups, seriesOf, sumOf, total } from './report.js';

/** The overview page of the measurements. */
const INDEX = 'docs/measurements.md';
/** The page with the client libraries' recovery times. */
const CLIENTS = 'docs/measurements/clients.md';
/** Holds one page for each profile, the page of client libraries, and nothing else. */
export const FOLDER = 'docs/measurements';

/** A trial with more simultaneous failures than the guarantees cover. The histories of these trials were not kept. */
export interface Beyond {
  readonly profile: string;
  readonly engine: string;
  readonly fault: string;
  /** The number of simultaneous failures. */
  readonly failures: number;
  readonly lostConfirmed: number;
  /** The latest date on which the trial can have run. */
  readonly by: string;
}

/** What was measured, as `bench/records` keeps it. */
export interface Measurements {
  readonly outcomes: readonly Outcome[];
  readonly figures: readonly Figure[];
  readonly beyond: readonly Beyond[];
  /** The results of the client libraries. */
  readonly clients: readonly ClientOutcome[];
}

/**
 * Returns the text of every page that shows measurements, by path.
 * @param read returns a page's current text
 */
export function pagesOf(
  { outcomes, figures, beyond, clients }: Measurements,
  read: (page: string) => string,
): ReadonlyMap<string, string> {
  const profiles = [...groups(outcomes, ({ topology }) => topology.profile)];
  const index = filled(read(INDEX), 'faults', [overview(outcomes), ...beyondTable(beyond)].join('\n'));
  return new Map([
    ['README.md', filled(filled(read('README.md'), 'faults', inShort(outcomes, beyond)), 'times', times(outcomes))],
    [CLIENTS, filled(read(CLIENTS), 'clients', clientTable(clients))],
    [INDEX, filled(index, 'cluster', tableOf(figures))],
    ...profiles.map(([profile, own]) => [`${FOLDER}/${profile}.md`, pageOf(profile, own)] as const),
  ]);
}

const DAY_MS = 24 * 60 * 60 * 1000;

/** The rows of the README's table, by the name of the fault in the catalogue. */
const README_FAULTS: Readonly<Record<string, string>> = {
  'pod of the master deleted': "The master's pod is deleted",
  'rolling restart': 'Rolling restart',
  'master killed': 'The master crashes',
  'master hangs': 'The master hangs',
  'node of the master crashes': "The master's node is lost",
};

/**
 * The README's table of write outages. It includes the trials of both engines, but only from the most recent day in the
 * record and the day before it. Earlier trials ran older code, and a run of several hours can cross midnight.
 */
function times(outcomes: readonly Outcome[]): string {
  const allDays = [...new Set(outcomes.map(dayOf))].sort();
  const days = allDays.filter((day) => Date.parse(allDays.at(-1) ?? day) - Date.parse(day) <= DAY_MS);
  const recent = outcomes.filter((trial) => days.includes(dayOf(trial)));
  const seconds = (ms: number) => `${(ms / 1000).toFixed(2)} s`;
  const cells = (fault: string, profile: string) => {
    const outages = recent
      .filter((trial) => trial.fault === fault && trial.topology.profile === profile)
      .map(({ writeOutage }) => writeOutage);
    if (outages.length === 0) return ['not measured', '0'];
    return [`${seconds(median(outages))} (${seconds(Math.max(...outages))})`, `${outages.length}`];
  };
  const rows = Object.entries(README_FAULTS).map(([fault, label]) => [
    label,
    ...cells(fault, 'default'),
    ...cells(fault, 'strict'),
  ]);
  const table = markdownTable(['Event', '`default` profile', 'Trials', '`strict` profile', 'Trials'], rows);
  return [...table, '', `These trials ran on ${days.join(' and ')}.`].join('\n');
}

function inShort(outcomes: readonly Outcome[], beyond: readonly Beyond[]): string {
  const lost = sumOf(outcomes, ({ lostConfirmed }) => lostConfirmed);
  const confirmed = grouped(sumOf(outcomes, ({ confirmed }) => confirmed));
  return [
    `[Measurements](${INDEX}) records ${outcomes.length + beyond.length} fault trials on the test cluster.`,
    `In ${outcomes.length} of those trials, replicas confirmed ${confirmed} writes, of which ${grouped(lost)} were lost.`,
    ...(beyond.length === 0 ? [] : [beyondInShort(beyond)]),
  ].join('\n');
}

function beyondInShort(beyond: readonly Beyond[]): string {
  const failures = Math.min(...beyond.map((trial) => trial.failures));
  const lost = grouped(beyond.reduce((sum, { lostConfirmed }) => sum + lostConfirmed, 0));
  return `The other ${beyond.length} had ${failures} failures at once, which no guarantee covers, and lost ${lost} confirmed writes.`;
}

/** Returns the table of the trials that exceed the guarantees, if there are any. */
function beyondTable(beyond: readonly Beyond[]): string[] {
  if (beyond.length === 0) return [];
  const rows = beyond.map(({ profile, engine, fault, failures, lostConfirmed, by }) => [
    ...[profile, engine, fault, `${failures}`, grouped(lostConfirmed), `by ${by}`],
  ]);
  const head = ['profile', 'engine', 'fault', 'failures at once', 'lost confirmed', 'date'];
  return ['', 'No guarantee covers the trials below, so the totals exclude them:', '', ...markdownTable(head, rows)];
}

const HEAD = [
  'profile',
  'series',
  'runs',
  'runs in random order',
  'date',
  'confirmed',
  'lost confirmed',
  'split brain',
  'recovery',
  'guarantees met',
];

/** Returns a table with one row per profile and series. */
function overview(outcomes: readonly Outcome[]): string {
  const series = groups(outcomes, (outcome) => `${outcome.topology.profile}, ${seriesOf(outcome)}`);
  return [...markdownTable(HEAD, [...series.values()].map(overviewRow)), '', total(outcomes)].join('\n');
}

function overviewRow(runs: readonly Outcome[]): string[] {
  const [{ topology }, title] = [runs[0] as Outcome, seriesOf(runs[0] as Outcome)];
  const page = `${FOLDER.replace(/^docs\//, '')}/${topology.profile}.md`;
  const all = (holds: (run: Outcome) => boolean) => runs.filter(holds).length;
  return [
    `[${topology.profile}](${page})`,
    `[${title}](${page}#${anchorOf(title)})`,
    `${runs.length}`,
    `${all(({ order }) => order !== undefined)}`,
    daysOf(runs),
    grouped(sumOf(runs, ({ confirmed }) => confirmed)),
    `${sumOf(runs, ({ lostConfirmed }) => lostConfirmed)}`,
    share(
      all(({ twoMasters }) => twoMasters.writes > 0),
      runs,
    ),
    share(
      all(({ healthyAfter }) => healthyAfter !== undefined),
      runs,
    ),
    share(
      all(({ broken }) => broken.length === 0),
      runs,
    ),
  ];
}

function share(count: number, of: readonly Outcome[]): string {
  if (count === 0) return 'never';
  return count === of.length ? 'always' : `in ${count} of ${of.length}`;
}

function pageOf(profile: string, outcomes: readonly Outcome[]): string {
  const series = [...groups(outcomes, seriesOf)];
  return [
    `# Measurements: ${profile}`,
    '',
    '`npm run docs` generates this page from `bench/records/report.json`.',
    '[Measurements](../measurements.md) explains the method, the columns and the missed goals.',
    '',
    `**Contents**: ${series.map(([title]) => `[${title}](#${anchorOf(title)})`).join(' · ')}`,
    '',
    ...series.flatMap(([title, own]) => [`## ${title}`, '', ...faultTable(own), '', total(own), '']),
  ].join('\n');
}

/** Returns the anchor of a Markdown heading. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w\- ]/g, '')
    .replaceAll(' ', '-');
}
