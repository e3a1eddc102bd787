import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CACHE } from '../clients/counting.js';

const execute = promisify(execFile);
const CHECKER = join(CACHE, 'porcupine-checker');

/** One operation on a register. The empty string stands for a missing key. */
export interface Operation {
  readonly client: string;
  readonly kind: 'read' | 'write' | 'cas';
  readonly key: string;
  /** The unique value that a write or a compare-and-set stores. */
  readonly value?: string;
  readonly expected?: string;
  /** Whether the server may evict the key at any time. Its value must then never return. */
  readonly evictable?: boolean;
  /** In microseconds of the test's clock. */
  readonly start: number;
  end?: number;
  /** The value that a read or a compare-and-set found, or `OK` for a write. Undefined if the client got no reply. */
  result?: string;
}

/** `unknown` means that the checker timed out, or that the history is empty. */
export type Linearizability = 'yes' | 'no' | 'unknown';

let built: Promise<unknown> | undefined;

/** Compiles the checker once. Call it before a measurement, because the compiler takes a lot of CPU. */
export function buildChecker(): Promise<unknown> {
  built ??= execute('go', ['build', '-o', CHECKER, '.'], { cwd: join(import.meta.dirname, 'checker') });
  return built;
}

/** Checks a history with Porcupine. */
export async function checkLinearizability(history: readonly Operation[]): Promise<Linearizability> {
  await buildChecker();
  const checking = execute(CHECKER);
  checking.child.stdin?.end(JSON.stringify(history));
  const results = Object.values(JSON.parse((await checking).stdout));
  if (results.includes('Illegal')) return 'no';
  return results.length > 0 && results.every((result) => result === 'Ok') ? 'yes' : 'unknown';
}
