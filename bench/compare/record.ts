import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import type { RelayTrial } from '../durable/tables.js';
import type { WorkloadTrial } from './ordinary/table.js';
import type { System } from './systems.js';

/** The records in bench/records, and the type of their lines. */
interface Records {
  readonly comparison: ComparisonTrial;
  readonly 'ordinary-days': WorkloadTrial;
  readonly relay: RelayTrial;
}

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
  /** The 99th percentile of the latency. */
  readonly setP99Ms?: number;
  readonly getP99Ms?: number;
  readonly millicores?: number;
  readonly agentMillicores?: number;
  /** The anonymous memory, which excludes the programs' files. */
  readonly privateMiB?: number;
  readonly residentMiB?: number;
  /** The reason why the system did not recover, or why the measurement failed. */
  readonly error?: string;
}

/** The subject and the circumstances of a trial. */
export interface TrialConditions {
  /** The name of a fault or a workload, `idle` or `throughput`. */
  readonly part: string;
  readonly system: string;
  readonly commit: string;
  /** The versions of Redis and Node.js, and the number of cores. */
  readonly platform: string;
  readonly date: string;
  readonly loadAverage: number;
}

export type ComparisonTrial = TrialFigures & TrialConditions;

export type ReportTrial = (system: System, rehearsal: Rehearsal, figures: TrialFigures) => void;

/** @param version the version of Redis */
export function conditionsNow(
  part: string,
  { name, commit }: Pick<System, 'name' | 'commit'>,
  version: string,
): TrialConditions {
  return {
    part,
    system: name,
    commit,
    platform: `Redis ${version}, Node.js ${process.versions.node} and ${availableParallelism()} cores`,
    date: new Date().toISOString().slice(0, 10),
    loadAverage: Number(loadavg()[0]?.toFixed(1)),
  };
}

export function readRecord<Name extends keyof Records>(name: Name): Records[Name][] {
  return readFileSync(pathOf(name), 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

export function addToRecord<Name extends keyof Records>(name: Name, added: readonly Records[Name][]): void {
  const lines = merged(readRecord(name), added).map((trial) => `${JSON.stringify(trial)}\n`);
  writeFileSync(pathOf(name), lines.join(''));
}

function pathOf(name: keyof Records): string {
  return join(import.meta.dirname, `../records/${name}.jsonl`);
}

/** Adds trials to a record. They replace only their cells' trials of other commits, so a repeat cannot hide a bad trial. */
export function merged<Trial extends TrialConditions>(record: readonly Trial[], added: readonly Trial[]): Trial[] {
  const isOutdated = (old: Trial) =>
    added.some(({ part, system, commit }) => part === old.part && system === old.system && commit !== old.commit);
  return [...record.filter((old) => !isOutdated(old)), ...added];
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
