import { join } from 'node:path';
import type { WorkloadResult } from './workload.js';

export const RECORD = join(import.meta.dirname, '../../../bench/records/durability.jsonl');

/** A trial has either a result or an error. */
export interface TrialOutcome extends Partial<WorkloadResult> {
  readonly error?: string;
}

/** One line of the record. */
export interface Trial extends TrialOutcome {
  readonly profile: string;
  readonly engine: string;
  /** The version of the engine that ran. Undefined in older records. */
  readonly version?: string;
  /** The commit under test. Undefined in older records. */
  readonly commit?: string;
  readonly tls: boolean;
  readonly fault: string;
  /** The machine's one-minute load average at the end of the trial. */
  readonly load: number;
}
