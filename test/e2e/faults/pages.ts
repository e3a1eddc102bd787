import { type ClientOutcome, clientTable } from '../clients/record.js';
import { type Figure, markdownTable, median, tableOf } from '../cluster/support/figures.js';
import type { Trial } from '../durability/record.js';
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
  /** The trials with unmodified client libraries that never call `WAIT`. */
  readonly durability: readonly Trial[];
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
    beyond: JSON.parse(record('beyond.json')),
    clients: JSON.parse(record('clients.json')),
    durability: record('durability.jsonl')
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line)),
  };
}

/**
 * Returns the text of every page that shows measurements, by path.
 * @param read returns a page's current text
 */
export function pagesOf(
  { outcomes, figures, beyond, clients, durability }: Measurements,
  read: (page: string) => string,
): ReadonlyMap<string, string> {
  const profiles = [...groups(outcomes, ({ topology }) => topology.profile)];
  const index = filled(read(INDEX), 'faults', [overview(outcomes), ...beyondTable(beyond)].join('\n'));
  const readme = filled(read('README.md'), 'faults', evidenceSentence(outcomes, beyond));
  return new Map([
    ['README.md', filled(readme, 'times', outageTable(outcomes, durability))],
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
 * record and the day before it. Earlier trials ran older code, and a run of several hours can cross midnight. If the
 * fault suite did not run `durable` on those days, that column shows the durability trials.
 */
function outageTable(outcomes: readonly Outcome[], durability: readonly Trial[]): string {
  const allDays = [...new Set(outcomes.map(dayOf))].sort();
  const days = allDays.filter((day) => Date.parse(allDays.at(-1) ?? day) - Date.parse(day) <= DAY_MS);
  const recent = outcomes.filter((trial) => days.includes(dayOf(trial)));
  const hasDurable = recent.some(({ topology }) => topology.profile === 'durable');
  const outages = (fault: string, profile: string) =>
    recent
      .filter((trial) => trial.fault === fault && trial.topology.profile === profile)
      .map(({ writeOutage }) => writeOutage);
  const rows = Object.entries(README_FAULTS).map(([fault, label]) => [
    label,
    outageCell(outages(fault, 'default')),
    outageCell(outages(fault, 'strict')),
    outageCell(hasDurable ? outages(fault, 'durable') : durableOutages(durability, fault)),
  ]);
  const source = hasDurable
    ? `These trials ran on ${days.join(' and ')}.`
    : `\`default\` and \`strict\` ran on ${days.join(' and ')}. \`durable\` ran [separately](docs/durability-evidence.md#results), with other clients.`;
  return [...markdownTable(['Write outage', '`default`', '`strict`', '`durable`'], rows), '', source].join('\n');
}

/** Returns the outage of each `durable` trial without TLS: the longest among the client libraries inside the cluster. */
function durableOutages(trials: readonly Trial[], fault: string): number[] {
  return trials
    .filter((trial) => trial.fault === fault && trial.profile === 'durable' && !trial.tls)
    .map(({ clients = [] }) => clients.filter(({ client }) => client.includes('redis') && !client.endsWith(' outside')))
    .filter((clients) => clients.length > 0)
    .map((clients) => Math.max(...clients.map(({ outageMs }) => outageMs)));
}

function outageCell(outages: readonly number[]): string {
  if (outages.length === 0) return 'not measured';
  const seconds = (ms: number) => `${(ms / 1000).toFixed(2)} s`;
  const spread = outages.length === 1 ? 'one trial' : `worst of ${outages.length}: ${seconds(Math.max(...outages))}`;
  return `**${seconds(median(outages))}**<br>${spread}`;
}

function evidenceSentence(outcomes: readonly Outcome[], beyond: readonly Beyond[]): string {
  const lost = grouped(sumOf(outcomes, ({ lostConfirmed }) => lostConfirmed));
  const confirmed = grouped(sumOf(outcomes, ({ confirmed }) => confirmed));
  const result = `In [${outcomes.length} recorded fault trials](${INDEX}) on Kubernetes, **${lost} of ${confirmed} writes that a replica had confirmed were lost**`;
  const lostBeyond = beyond.reduce((sum, { lostConfirmed }) => sum + lostConfirmed, 0);
  if (lostBeyond === 0) return `${result}.`;
  return `${result};\nseparate trials with more failures at once than their profile tolerates lost ${grouped(lostBeyond)}.`;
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
