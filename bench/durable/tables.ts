// The pages that show the record of the parts `operations` and `shapes`.
import { markdownTable, median } from '../../test/e2e/cluster/support/figures.js';
import { filled } from '../../test/e2e/faults/report.js';
import type { TrialConditions } from '../compare/record.js';

export interface RelayTrial extends TrialConditions {
  readonly figures: Readonly<Record<string, number>>;
}

/** A column's title, its target, and the target by whose figure it is divided. */
type Column = readonly [title: string, target: string, base?: string];

const OPERATIONS: readonly Column[] = [
  ['`WAITAOF`', 'waitaof'],
  ['`durable`', 'durable'],
  ['Sidecar', 'durable+sidecar'],
  ['Service', 'durable+service'],
];
const SHAPES: readonly Column[] = [
  ['Plain Sentinel, per second', 'plain'],
  ['`durable`, per second', 'durable'],
  ['`durable` / plain', 'durable', 'plain'],
  ['Forwarding only / plain', 'async+sidecar', 'plain'],
  ['`durable`: TLS / none', 'tls', 'durable'],
  ['`async`: TLS / none', 'async-tls', 'async'],
];

/** Returns the text of each page, by its path. */
export function relayPages(record: readonly RelayTrial[], read: (page: string) => string): Map<string, string> {
  const pageOf = (page: string, part: string, title: string, columns: readonly Column[]): [string, string] => {
    const trials = record.filter((trial) => trial.part === part);
    const runs = new Set(trials.map(({ date, platform }) => `on ${date} with ${platform}`));
    const text = `${tableOf(trials, title, columns)}\n\nMeasured ${[...runs].join(', and ')}.`;
    return [page, filled(read(page), 'relay', text)];
  };
  return new Map([
    pageOf('docs/durable.md', 'operations', 'Milliseconds', OPERATIONS),
    pageOf('bench/records/relay.md', 'shapes', 'Load', SHAPES),
  ]);
}

function tableOf(trials: readonly RelayTrial[], title: string, columns: readonly Column[]): string {
  const figure = (target: string, row: string) =>
    median(trials.filter(({ system }) => system === target).map(({ figures }) => figures[row] as number));
  const cell = (row: string, [, target, base]: Column) => {
    const value = figure(target, row);
    if (base) return (value / figure(base, row)).toFixed(2);
    return value < 100 ? value.toFixed(1) : Math.round(value).toLocaleString('en');
  };
  const rows = Object.keys(trials[0]?.figures ?? {}).map((row) => [row, ...columns.map((one) => cell(row, one))]);
  return markdownTable([title, ...columns.map(([name]) => name)], rows).join('\n');
}
