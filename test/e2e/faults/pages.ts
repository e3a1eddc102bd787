import { type ClientOutcome, clientTable } from '../clients/record.js';
import { type Figure, markdownTable, median, tableOf } from '../cluster/support/figures.js';
import type { Outcome } from './outcome.js';
import { daysOf, faultTable, filled, grouped, groups, seriesOf, sumOf, total } from './report.js';

/** The overview page of the measurements. */
const INDEX = 'docs/evidence.md';
/** The page with the figures of the cluster tests. */
const BENCHMARKS = 'docs/records/benchmarks.md';
/** The page with the client libraries' recovery times. */
const CLIENTS = 'docs/records/clients.md';
/** Holds one page for each profile, and nothing else. */
export const FOLDER = 'docs/records/faults';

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
  const readme = filled(read('README.md'), 'faults', evidenceSentence(outcomes));
  return new Map([
    ['README.md', filled(readme, 'times', outageTable(outcomes))],
    [CLIENTS, filled(read(CLIENTS), 'clients', clientTable(clients))],
    [INDEX, filled(read(INDEX), 'faults', overview(outcomes))],
    [BENCHMARKS, filled(read(BENCHMARKS), 'cluster', tableOf(figures))],
    ...profiles.map(([profile, own]) => [`${FOLDER}/${profile}.md`, pageOf(profile, own)] as const),
  ]);
}

/** The rows of the README's table, by the name of the fault in the catalogue. */
const README_FAULTS: Readonly<Record<string, string>> = {
  'pod of the master deleted': "The master's pod is deleted",
  'rolling restart': 'Rolling restart',
  'master killed': 'The master crashes',
  'master hangs': 'The master hangs',
  'node of the master crashes': "The master's node is lost",
};

/** Returns the README's table of write outages, which combines the trials of both engines. */
function outageTable(outcomes: readonly Outcome[]): string {
  const profiles = ['default', 'strict', 'durable'];
  const outages = (fault: string, profile: string) =>
    outcomes
      .filter((trial) => trial.fault === fault && trial.topology.profile === profile)
      .map(({ writeOutage }) => writeOutage);
  const rows = Object.entries(README_FAULTS).map(([fault, label]) => [
    label,
    ...profiles.map((profile) => outageCell(outages(fault, profile))),
  ]);
  return markdownTable(['Write outage', ...profiles.map((profile) => `\`${profile}\``)], rows).join('\n');
}

function outageCell(outages: readonly number[]): string {
  if (outages.length === 0) return 'not measured';
  const seconds = (ms: number) => `${(ms / 1000).toFixed(2)} s`;
  const spread = outages.length === 1 ? 'one trial' : `worst of ${outages.length}: ${seconds(Math.max(...outages))}`;
  return `**${seconds(median(outages))}**<br>${spread}`;
}

function evidenceSentence(outcomes: readonly Outcome[]): string {
  const lost = grouped(sumOf(outcomes, ({ lostConfirmed }) => lostConfirmed));
  const confirmed = grouped(sumOf(outcomes, ({ confirmed }) => confirmed));
  return `In [${outcomes.length} recorded fault trials](${INDEX}) on Kubernetes, **${lost} of ${confirmed} writes that a replica had confirmed were lost**.`;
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
    `# Records: the fault suite with ${profile}`,
    '',
    '`npm run docs` generates this page from `bench/records/report.json`.',
    '[How it is tested](../../evidence.md#the-fault-suite) explains the method, the columns and the missed goals.',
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
