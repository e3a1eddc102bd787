import { type ClientOutcome, clientTable } from '../clients/record.js';
import { type Figure, markdownTable, tableOf } from '../cluster/support/figures.js';
import { type PowerLossLine, powerLossTables } from '../power-loss/record.js';
import type { Outcome } from './outcome.js';
import { daysOf, faultTable, filled, grouped, groups, seriesOf, sumOf, total } from './report.js';

/** The overview page of the measurements. */
const INDEX = 'docs/evidence.md';
/** The page with the figures of the cluster tests. */
const BENCHMARKS = 'bench/records/benchmarks.md';
/** The page with the client libraries' recovery times. */
const CLIENTS = 'bench/records/clients.md';
/** The page with the results of the power cuts. */
const DURABILITY = 'bench/records/durability.md';
/** Holds one page for each profile, and nothing else. */
export const FOLDER = 'bench/records/faults';

/** What was measured, as `bench/records` keeps it. */
export interface Measurements {
  readonly outcomes: readonly Outcome[];
  readonly figures: readonly Figure[];
  /** The results of the client libraries. */
  readonly clients: readonly ClientOutcome[];
  readonly powerLoss: readonly PowerLossLine[];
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
    powerLoss: record('power-cuts.jsonl')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line)),
  };
}

/**
 * Returns the text of every page that shows measurements, by path.
 * @param read returns a page's current text
 */
export function pagesOf(
  { outcomes, figures, clients, powerLoss }: Measurements,
  read: (page: string) => string,
): ReadonlyMap<string, string> {
  const profiles = [...groups(outcomes, ({ topology }) => topology.profile)];
  return new Map([
    ['README.md', filled(read('README.md'), 'faults', evidenceSentence(outcomes))],
    [CLIENTS, filled(read(CLIENTS), 'clients', clientTable(clients))],
    [INDEX, indexOf(read(INDEX), outcomes)],
    [BENCHMARKS, filled(read(BENCHMARKS), 'cluster', tableOf(figures))],
    [DURABILITY, filled(read(DURABILITY), 'power-loss', powerLossTables(powerLoss))],
    ...profiles.map(([profile, own]) => [`${FOLDER}/${profile}.md`, pageOf(profile, own)] as const),
  ]);
}

function indexOf(page: string, outcomes: readonly Outcome[]): string {
  const withOverview = filled(page, 'faults', `${overview(outcomes)}\n\n${violations(outcomes)}`);
  const withOrdinary = filled(withOverview, 'ordinary', outageTable(ORDINARY_FAULTS, outcomes));
  return filled(withOrdinary, 'slow', outageTable(SLOW_FAULTS, outcomes));
}

/** Returns the README's summary. It counts acknowledged writes, because most applications never send `WAIT`. */
function evidenceSentence(outcomes: readonly Outcome[]): string {
  const [first, ...others] = [...groups(outcomes, ({ topology }) => topology.profile)].map(
    ([profile, runs]) => `\`${profile}\` lost ${countOf(runs, 'lost')} of ${countOf(runs, 'acknowledged')}`,
  );
  const sentence = `In [${outcomes.length} fault trials](${INDEX}) on Kubernetes, **${first} acknowledged writes**.`;
  return others.length === 0 ? sentence : `${sentence} ${new Intl.ListFormat('en').format(others)}.`;
}

function countOf(runs: readonly Outcome[], field: 'acknowledged' | 'lost' | 'lostConfirmed'): string {
  return grouped(sumOf(runs, (run) => run[field]));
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

/** The faults with the longest write outages. */
const SLOW_FAULTS = {
  'last master lost as it loads after a stop of all': 'All pods crash, and the last master is then lost',
  'all pods deleted at once': 'All pods are deleted at once',
  'all pods deleted and the volume of the master lost': "The same, and the master's volume is lost",
  'master killed while its only replica synchronises':
    'The master is killed while one replica syncs and the other is suspended for 12 s',
};

/**
 * Returns a table with the range of write outages for each fault and profile.
 * @param titles the faults' titles, by their names in the records
 */
function outageTable(titles: Readonly<Record<string, string>>, outcomes: readonly Outcome[]): string {
  const profiles = [...groups(outcomes, ({ topology }) => topology.profile)];
  const rangeOf = (runs: readonly Outcome[]) => {
    const seconds = runs.map(({ writeOutage }) => writeOutage / 1000).sort((a, b) => a - b);
    return [...new Set([seconds.at(0)?.toFixed(1), seconds.at(-1)?.toFixed(1)])].join(' to ');
  };
  const rows = Object.entries(titles).map(([name, title]) => [
    title,
    ...profiles.map(([, runs]) => rangeOf(runs.filter(({ fault }) => fault === name))),
  ]);
  return markdownTable(['fault', ...profiles.map(([profile]) => `\`${profile}\``)], rows).join('\n');
}

const HEAD = [
  'profile',
  'series',
  'runs',
  'date',
  'acknowledged',
  'lost',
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

/** Names each guarantee that a trial has violated. */
function violations(outcomes: readonly Outcome[]): string {
  const items = outcomes.flatMap((outcome) =>
    outcome.broken.map(
      (what) => `- \`${outcome.topology.profile}\` on ${seriesOf(outcome)}, in the fault "${outcome.fault}": ${what}.`,
    ),
  );
  return items.length === 0
    ? 'No trial violated a guarantee.'
    : ['These guarantees were violated:', '', ...items].join('\n');
}

function overviewRow(runs: readonly Outcome[]): string[] {
  const [{ topology }, title] = [runs[0] as Outcome, seriesOf(runs[0] as Outcome)];
  const all = (holds: (run: Outcome) => boolean) => runs.filter(holds).length;
  return [
    topology.profile,
    title,
    `${runs.length}`,
    daysOf(runs),
    countOf(runs, 'acknowledged'),
    countOf(runs, 'lost'),
    countOf(runs, 'lostConfirmed'),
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
