import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { testedCommit } from '../../../support/commit.js';
import { resultsFolder } from './environment.js';

/** The startup times of a topology, in seconds. */
export interface StartFigure {
  readonly kind: 'start';
  readonly topology: string;
  readonly how: string;
  readonly podsReady: number;
  readonly verified: number;
  readonly limit: number;
}

/** The results of a series of faults. Times are in milliseconds. */
export interface FaultFigure {
  readonly kind: 'fault';
  readonly topology: string;
  readonly fault: string;
  readonly outages: readonly number[];
  readonly limit?: number;
  readonly acknowledged: number;
  readonly confirmed: number;
  readonly unknown: number;
  readonly lost: number;
  /** The number of lost writes for each repetition. */
  readonly lostEach: readonly number[];
  readonly lostConfirmed: number;
}

/** The longest outage in milliseconds, and the number of connections, of each client behind a sidecar proxy. */
export interface SidecarFigure {
  readonly kind: 'sidecar';
  readonly fault: string;
  readonly outages: readonly number[];
  readonly connections: readonly number[];
}

/** The results of a migration: the write pause of each cutover and the longest client outage, in milliseconds. */
export interface MoverFigure {
  readonly kind: 'mover';
  /** The migration's source. */
  readonly from: string;
  readonly paused: readonly number[];
  readonly longest: number;
  readonly acknowledged: number;
  /** The number of writes found afterwards. */
  readonly counted: number;
}

export type Figure = StartFigure | FaultFigure | SidecarFigure | MoverFigure;

const file = () => join(resultsFolder(), 'figures.jsonl');

/** Saves a result. Call it before any assertion, so that a result that misses its limit is kept too. */
export function record(figure: Figure): void {
  appendFileSync(file(), `${JSON.stringify({ ...figure, commit: testedCommit() })}\n`);
}

/** Writes all results of the run as JSON and Markdown, and returns the Markdown. */
export function summarize(): string {
  const lines = existsSync(file()) ? readFileSync(file(), 'utf8').split('\n') : [];
  const figures = lines.filter((line) => line !== '').map((line) => JSON.parse(line) as Figure);
  const table = tableOf(figures);
  writeFileSync(join(resultsFolder(), 'figures.json'), `${JSON.stringify(figures, null, 2)}\n`);
  writeFileSync(join(resultsFolder(), 'figures.md'), table);
  return table;
}

/** Returns a Markdown table for each kind of result. */
export function tableOf(figures: readonly Figure[]): string {
  return [
    ...markdownTable(
      ['topology', 'start', 'pods ready, s', 'verified, s', 'limit, s'],
      figures
        .filter((f) => f.kind === 'start')
        .map((f) => [f.topology, f.how, f.podsReady.toFixed(1), f.verified.toFixed(1), `${f.limit}`]),
    ),
    '',
    ...markdownTable(
      [
        'topology',
        'fault',
        'runs',
        'median outage, ms',
        'shortest',
        'longest',
        'limit',
        'acknowledged',
        'confirmed',
        'unknown',
        'lost',
        'lost confirmed',
      ],
      figures.filter((f) => f.kind === 'fault').map(faultRow),
    ),
    '',
    ...markdownTable(
      ['fault, with a proxy in the pod', 'outage of each client, ms', 'connections'],
      figures.filter((f) => f.kind === 'sidecar').map((f) => [f.fault, f.outages.join(', '), f.connections.join(', ')]),
    ),
    '',
    ...markdownTable(
      ['cutover and rollback', 'write pauses, ms', 'longest client outage, ms', 'acknowledged', 'read back'],
      figures
        .filter((f) => f.kind === 'mover')
        .map((f) => [f.from, f.paused.join(', '), `${f.longest}`, `${f.acknowledged}`, `${f.counted}`]),
    ),
    '',
  ].join('\n');
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}

function faultRow(f: FaultFigure): string[] {
  const outages = [median(f.outages), Math.min(...f.outages), Math.max(...f.outages)].map((ms) => ms.toFixed(0));
  const counts = [f.acknowledged, f.confirmed, f.unknown, f.lost, f.lostConfirmed].map(String);
  return [
    f.topology,
    f.fault,
    `${f.outages.length}`,
    ...outages,
    f.limit === undefined ? '-' : `${f.limit}`,
    ...counts,
  ];
}

/** Returns the lines of an aligned Markdown table. */
export function markdownTable(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const widths = head.map((title, i) => Math.max(title.length, ...rows.map((row) => row[i]?.length ?? 0)));
  const line = (cells: readonly string[]) => `| ${cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |`;
  return [line(head), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)];
}
