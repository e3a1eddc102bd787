import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import type { System } from './systems.js';

const RECORD = join(import.meta.dirname, '../records/comparison.jsonl');

/** The result of one trial. Each part of the comparison sets its own fields. CPU and memory are sums over all pods. */
export interface TrialFigures {
  /** The longest time in which no client's write was acknowledged. */
  readonly outageMs?: number;
  /** The longest time between two acknowledged writes of the same client. */
  readonly slowestClientMs?: number;
  readonly acknowledged?: number;
  /** The number of acknowledged writes that the master lacks at the end. */
  readonly lost?: number;
  readonly setsPerSecond?: number;
  readonly getsPerSecond?: number;
  readonly millicores?: number;
  readonly agentMillicores?: number;
  /** The anonymous memory, which excludes the programs' files. */
  readonly privateMiB?: number;
  readonly residentMiB?: number;
  /** The reason why the system did not recover, or why the measurement failed. */
  readonly error?: string;
}

/** A line of the record. */
export interface ComparisonTrial extends TrialFigures {
  /** The name of a fault, `idle` or `throughput`. */
  readonly part: string;
  readonly system: string;
  readonly commit: string;
  /** The versions of Redis and Node.js, and the number of cores. */
  readonly platform: string;
  readonly date: string;
  readonly loadAverage: number;
}

export type ReportTrial = (system: System, rehearsal: Rehearsal, figures: TrialFigures) => void;

export function readRecord(): ComparisonTrial[] {
  return readFileSync(RECORD, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

export function writeRecord(trials: readonly ComparisonTrial[]): void {
  writeFileSync(RECORD, trials.map((trial) => `${JSON.stringify(trial)}\n`).join(''));
}

/** Adds trials to a record. They replace only their cells' trials of other commits, so a repeat cannot hide a bad trial. */
export function merged(record: readonly ComparisonTrial[], added: readonly ComparisonTrial[]): ComparisonTrial[] {
  const isOutdated = (old: ComparisonTrial) =>
    added.some(({ part, system, commit }) => part === old.part && system === old.system && commit !== old.commit);
  return [...record.filter((old) => !isOutdated(old)), ...added];
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
