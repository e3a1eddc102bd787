import { markdownTable, median } from '../../test/e2e/cluster/support/figures.js';
import { filled, grouped } from '../../test/e2e/faults/report.js';
import { FAULTS } from './faults.js';
import { type ComparisonTrial, sum, type TrialConditions, type TrialFigures } from './record.js';

type Trials = readonly ComparisonTrial[];
type Field = Exclude<keyof TrialFigures, 'error'>;

export const PROFILES = ['async', 'durable', 'cache'];
const NOT_RUN = 'not run';
/** The systems in the README, with their titles. More columns would not fit a narrow screen. */
const SUMMARY_COLUMNS = { 'plain async': 'Plain Sentinel', async: '`async`', durable: '`durable`' };

const COSTS: readonly { title: string; part: string; field: Field; digits?: number; isDetail?: boolean }[] = [
  { title: '`SET` per second', part: 'throughput', field: 'setsPerSecond' },
  { title: '`GET` per second', part: 'throughput', field: 'getsPerSecond' },
  { title: '`SET` p99, ms', part: 'throughput', field: 'setP99Ms', digits: 1, isDetail: true },
  { title: '`GET` p99, ms', part: 'throughput', field: 'getP99Ms', digits: 1, isDetail: true },
  { title: 'Idle CPU, millicores', part: 'idle', field: 'millicores' },
  { title: "The agents' share, millicores", part: 'idle', field: 'agentMillicores', digits: 1, isDetail: true },
  { title: 'Private memory, MiB', part: 'idle', field: 'privateMiB' },
  { title: 'Resident memory, MiB', part: 'idle', field: 'residentMiB', isDetail: true },
];

/** Returns the text of the pages that show the record, by path. */
export function comparisonPages(trials: Trials, read: (page: string) => string): Map<string, string> {
  const sections = { 'README.md': summary(trials), 'docs/comparison.md': fullTables(trials) };
  return new Map(Object.entries(sections).map(([page, text]) => [page, filled(read(page), 'comparison', text)]));
}

/** Returns the README's table of medians and losses, below the conditions of the trials. */
export function summary(trials: Trials): string {
  const systems = Object.keys(SUMMARY_COLUMNS);
  const faults = Object.entries(FAULTS).map(([part, fault]) => [
    fault.title,
    ...systems.map((system) => faultCell(cellOf(trials, part, system))),
  ]);
  const costs = COSTS.filter(({ isDetail }) => !isDetail).map(({ title, part, field }) => [
    title,
    ...systems.map((system) => medianOf(cellOf(trials, part, system), field, rounded(0))),
  ]);
  const table = markdownTable(['Fault or cost', ...Object.values(SUMMARY_COLUMNS)], [...faults, ...costs]);
  return [conditionsOf(trials), '', ...table].join('\n');
}

/** Returns the conditions of the trials, every figure with its range, and the failed trials. */
export function fullTables(trials: Trials): string {
  const failures = trials
    .filter(({ error }) => error)
    .map(({ part, system, error }) => `- Failed: ${titleOf(system)}, ${part}: ${error}`);
  return [[conditionsOf(trials)], faultTable(trials), costTable(trials), failures]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

export function conditionsOf(trials: readonly TrialConditions[]): string {
  const all = (field: 'date' | 'platform') => [...new Set(trials.map((trial) => trial[field]))].join(' and ');
  return `Measured on ${all('date')} with ${all('platform')}.`;
}

function faultTable(trials: Trials): string[] {
  const rows = Object.entries(FAULTS).flatMap(([part, { title }]) =>
    systemsIn(trials.filter((trial) => trial.part === part)).map((system, index) => {
      const cell = cellOf(trials, part, system);
      const outages = [rangeOf(cell, 'outageMs', seconds), rangeOf(cell, 'slowestClientMs', seconds)];
      return [
        index === 0 ? title : '',
        titleOf(system),
        ...outages,
        lossOf(cell),
        cell.every(({ lost }) => lost === 0) ? '' : cell.map(({ lost }) => lost ?? 'unknown').join(', '),
      ];
    }),
  );
  const head = ['Fault', 'System', 'Outage, s', 'Slowest client, s', 'Lost writes', 'Lost in each trial'];
  return rows.length > 0 ? markdownTable(head, rows) : [];
}

function costTable(trials: Trials): string[] {
  const costs = COSTS.filter((cost) => trials.some(({ part }) => part === cost.part));
  const rows = systemsIn(trials).map((system) => [
    titleOf(system),
    ...costs.map(({ part, field, digits = 0 }) => rangeOf(cellOf(trials, part, system), field, rounded(digits))),
  ]);
  return costs.length > 0 ? markdownTable(['System', ...costs.map(({ title }) => title)], rows) : [];
}

function faultCell(cell: Trials): string {
  if (cell.length === 0) return NOT_RUN;
  const lost = sum(valuesOf(cell, 'lost'));
  const failed = cell.filter(({ error }) => error).length;
  return [
    medianOf(cell, 'outageMs', (ms) => `${seconds(ms)} s`),
    ...(lost > 0 ? [`**${grouped(lost)} lost**`] : []),
    ...(failed > 0 ? [`**${failed} of ${cell.length} trials failed**`] : []),
  ].join('<br>');
}

/** Describes the loss among the writes that could be read back. */
function lossOf(trials: Trials): string {
  const checked = trials.filter(({ lost }) => lost !== undefined);
  return `${grouped(sum(valuesOf(checked, 'lost')))} of ${grouped(sum(valuesOf(checked, 'acknowledged')))}`;
}

function medianOf(cell: Trials, field: Field, format: (value: number) => string): string {
  const values = valuesOf(cell, field);
  if (values.length > 0) return format(median(values));
  return cell.length > 0 ? 'unknown' : NOT_RUN;
}

function rangeOf(cell: Trials, field: Field, format: (value: number) => string): string {
  const values = valuesOf(cell, field)
    .sort((a, b) => a - b)
    .map(format);
  return medianOf(cell, field, format) + (values[0] === values.at(-1) ? '' : ` (${values[0]}–${values.at(-1)})`);
}

/** Returns the systems that have trials, with each profile after its rival. */
function systemsIn(trials: Trials): string[] {
  const names = PROFILES.flatMap((profile) => [`plain ${profile}`, `baseline ${profile}`, profile]);
  return names.filter((name) => trials.some(({ system }) => system === name));
}

export function titleOf(system: string): string {
  return PROFILES.includes(system) ? `\`${system}\`` : system.replace('plain', 'Plain, as');
}

function cellOf(trials: Trials, part: string, system: string): Trials {
  return trials.filter((trial) => trial.part === part && trial.system === system);
}

function valuesOf(trials: Trials, field: Field): number[] {
  return trials.flatMap((trial) => trial[field] ?? []);
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(2);
}

function rounded(digits: number): (value: number) => string {
  return (value) => grouped(Number(value.toFixed(digits)));
}
