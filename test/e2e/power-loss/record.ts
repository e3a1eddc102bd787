import { markdownTable, median } from '../cluster/support/figures.js';
import { grouped, groups } from '../faults/report.js';
import type { Cut, OutageResult } from './outages.js';
import type { RunResult } from './run.js';

interface Conditions {
  readonly profile: string;
  readonly engine: string;
  readonly version: string;
  readonly commit: string;
}

type CutLine = Conditions & Cut;
type FaultRunLine = Conditions & RunResult & { readonly passed: boolean };
type OutageRunLine = Conditions & OutageResult & { readonly passed: boolean };

/** A line that `main.ts` prints: one power cut, or the result of a run. */
export type PowerLossLine = CutLine | FaultRunLine | OutageRunLine;

const RECOVERY = 'Recovery, median / maximum';

/** Returns a table of the runs with random faults, a table of the power cuts of all pods, and a list of the failed runs. */
export function powerLossTables(lines: readonly PowerLossLine[]): string {
  const runs = lines.filter((line) => 'faults' in line);
  const cuts = lines.filter((line) => 'during' in line);
  const failures = lines.flatMap((line) => ('passed' in line && !line.passed ? describeFailure(line) : []));
  return [
    markdownTable(
      ['Run with random faults', 'Faults (overlapping)', 'Lost writes', 'Audits', 'Linearizable', RECOVERY, 'Result'],
      runs.map(runRow),
    ),
    markdownTable(
      ['Power cuts of all pods', 'Cuts', 'Lost writes', RECOVERY],
      [...groups(cuts, titleOf)].map(([title, own]) => cutRow(title, own)),
    ),
    failures.length > 0 ? ['These runs failed:', '', ...failures] : ['No run failed.'],
  ]
    .map((part) => part.join('\n'))
    .join('\n\n');
}

function titleOf({ profile, engine, version, commit }: Conditions): string {
  return `\`${profile}\`, ${engine} ${version}, \`${commit}\``;
}

function runRow(run: FaultRunLine): string[] {
  return [
    titleOf(run),
    `${sum(Object.values(run.faults))} (${run.overlapping})`,
    run.lost === undefined ? 'not checked' : lostOf(run.lost, run.acknowledged ?? 0),
    `${run.audits}`,
    run.linearizable ?? 'not checked',
    recoveryOf(run.recoveryMs),
    run.passed ? 'passed' : '**failed**',
  ];
}

function cutRow(title: string, cuts: readonly CutLine[]): string[] {
  const total = (field: 'lost' | 'acknowledged') => sum(cuts.map((cut) => cut[field]));
  const recovery = recoveryOf(cuts.map(({ recoveryMs }) => recoveryMs));
  return [title, `${cuts.length}`, lostOf(total('lost'), total('acknowledged')), recovery];
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}

function lostOf(lost: number, acknowledged: number): string {
  return `${grouped(lost)} of ${grouped(acknowledged)}`;
}

function recoveryOf(times: readonly number[]): string {
  if (times.length === 0) return 'none';
  return [median(times), Math.max(...times)].map((ms) => `${(ms / 1000).toFixed(2)} s`).join(' / ');
}

function describeFailure(run: FaultRunLine | OutageRunLine): string {
  const firstLine = run.error?.split('\n')[0]?.replace(/:$/, '');
  return `- ${titleOf(run)}: ${firstLine ?? (run.lost ? 'writes were lost' : 'the history was not proven linearizable')}.`;
}
