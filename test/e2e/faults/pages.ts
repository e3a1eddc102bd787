import { type ClientOutcome, clientTable } from '../clients/record.js';
import { type Figure, markdownTable, tableOf } from '../cluster/support/figures.js';
import type { Outcome } from './outcome.js';
import { daysOf, faultTable, filled, grouped, groups, seriesOf, sumOf, total } from './report.js';

/** The overview page of the measurements. */
const INDEX = 'docs/evidence.md';
/** The page with the figures of the cluster tests. */
const BENCHMARKS = 'bench/records/benchmarks.md';
/** The page with the client libraries' recovery times. */
const CLIENTS = 'bench/records/clients.md';
/** Holds one page for each profile, and nothing else. */
export const FOLDER = 'bench/records/faults';

/** What was measured, as `bench/records` keeps it. */
export interface Measurements {
  readonly outcomes: readonly Outcome[];
  readonly figures: readonly Figure[];
  /** The results of the client libraries. */
  readonly clients: readonly ClientOutcome[];
}

/**
 * Reads the files in `bench/records`.
 * @param read returns the text of a file, by its path in the repository
 */
export function readMeasurements(read: (path: string) => string): Measurements {
  const record = (file: string) => read(`bench/records/${file}`);
  return {
    outcomes: JSON.parse(record('report.json')),
    figures: JSON.parse(record('figures.json')),
    clients: JSON.parse(record('clients.json')),
  };
}

/**
 * Returns the text of every page that shows measurements, by path.
 * @param read returns a page's current text
 */
export function pagesOf(
  { outcomes, figures, clients }: Measurements,
  read: (page: string) => string,
): ReadonlyMap<string, string> {
  const profiles = [...groups(outcomes, ({ topology }) => topology.profile)];
  return new Map([
    ['README.md', filled(read('README.md'), 'faults', evidenceSentence(outcomes))],
    [CLIENTS, filled(read(CLIENTS), 'clients', clientTable(clients))],
    [INDEX, filled(filled(read(INDEX), 'faults', overview(outcomes)), 'ordinary', ordinaryTable(outcomes))],
    [BENCHMARKS, filled(read(BENCHMARKS), 'cluster', tableOf(figures))],
    ...profiles.map(([profile, own]) => [`${FOLDER}/${profile}.md`, pageOf(profile, own)] as const),
  ]);
}

/** Returns the README's summary. It starts with the acknowledged writes, because most applications never send `WAIT`. */
function evidenceSentence(outcomes: readonly Outcome[]): string {
  const count = (runs: readonly Outcome[], field: 'lost' | 'acknowledged' | 'lostConfirmed' | 'confirmed') =>
    grouped(sumOf(runs, (run) => run[field]));
  const losses = [...groups(outcomes, ({ topology }) => topology.profile)].map(
    ([profile, runs]) => `\`${profile}\` lost ${count(runs, 'lost')} of ${count(runs, 'acknowledged')}`,
  );
  return [
    `In [${outcomes.length} fault trials](${INDEX}) on Kubernetes, **${count(outcomes, 'lostConfirmed')} of the ${count(outcomes, 'confirmed')} writes that a replica had confirmed were lost**.`,
    `Of all acknowledged writes, ${new Intl.ListFormat('en').format(losses)}.`,
  ].join(' ');
}

/** The faults that every topology meets sooner or later: their names in the records, and their titles. */
const ORDINARY_FAULTS = {
  'pod of the master deleted': "The master's pod is deleted",
  'rolling restart': 'A rolling restart',
  'node of the master drained': "The master's node is drained",
  'master killed': 'The master crashes',
  'master hangs': 'The master hangs',
  'node of the master crashes': "The master's node crashes",
};

/** Returns a table with the range of write outages for each ordinary fault and profile. */
function ordinaryTable(outcomes: readonly Outcome[]): string {
  const profiles = [...groups(outcomes, ({ topology }) => topology.profile)];
  const rangeOf = (runs: readonly Outcome[]) => {
    const seconds = runs.map(({ writeOutage }) => writeOutage / 1000).sort((a, b) => a - b);
    return [...new Set([seconds.at(0)?.toFixed(1), seconds.at(-1)?.toFixed(1)])].join(' to ');
  };
  const rows = Object.entries(ORDINARY_FAULTS).map(([name, title]) => [
    title,
    ...profiles.map(([, runs]) => rangeOf(runs.filter(({ fault }) => fault === name))),
  ]);
  return markdownTable(['fault', ...profiles.map(([profile]) => `\`${profile}\``)], rows).join('\n');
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
  return markdownTable(HEAD, [...series.values()].map(overviewRow)).join('\n');
}

function overviewRow(runs: readonly Outcome[]): string[] {
  const [{ topology }, title] = [runs[0] as Outcome, seriesOf(runs[0] as Outcome)];
  const all = (holds: (run: Outcome) => boolean) => runs.filter(holds).length;
  return [
    topology.profile,
    title,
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
    `# Records: the fault suite with ${profile}`,
    '',
    '`npm run docs` generates this page from `bench/records/report.json`.',
    '[How it is tested](../../../docs/evidence.md#the-fault-suite) explains the method, the columns and the slow trials.',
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
