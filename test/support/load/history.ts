/**
 * A history records all operations of a load, one JSON object per line, so that it can be copied from the pod and
 * evaluated again. Times are milliseconds since the epoch on the load pod's clock, which is monotonic within a run.
 */

/**
 * The result of an operation.
 * - `ok`: the server acknowledged it.
 * - `error`: it was not applied, because it was never sent or got an error reply.
 * - `unknown`: it was sent and got no reply, so it may have been applied.
 */
export type Outcome = 'ok' | 'error' | 'unknown';

/**
 * One write: `SET <run>:w<writer>:<seq> <seq>`. Each write has its own key, so that every loss is detected. If there
 * are readers, an MSET also stores `seq` in the writer's register.
 */
export interface WriteEntry {
  readonly kind: 'write';
  readonly writer: number;
  readonly seq: number;
  readonly invoked: number;
  readonly completed: number;
  readonly outcome: Outcome;
  /** The IP address that the command was sent to. */
  readonly master?: string;
  /**
   * The number of replicas that confirmed the write, as returned by WAIT. Undefined if WAIT was not sent or got no
   * reply.
   */
  readonly waited?: number;
  readonly error?: string;
}

/** One read of the writers' registers. A register holds the sequence number of its writer's latest write. */
export interface ReadEntry {
  readonly kind: 'read';
  readonly reader: number;
  readonly invoked: number;
  readonly completed: number;
  readonly outcome: Outcome;
  /** The IP address that the command was sent to. */
  readonly master?: string;
  /** The register values, indexed by writer. */
  readonly values?: readonly (string | null)[];
  readonly error?: string;
}

/** An injected fault. The test adds this entry, so that a history can be evaluated on its own. */
export interface FaultEntry {
  readonly kind: 'fault';
  readonly name: string;
  readonly from: number;
  /** When the fault was removed. */
  readonly healed: number;
  /** When the topology was healthy again, or when the test stopped waiting. */
  readonly to: number;
  readonly healthy: boolean;
  /** The numbers of the writers and readers that were pinned to one server. */
  readonly pinned: readonly number[];
  /** The host names of the masters before and after the fault, keyed by address. */
  readonly servers: Readonly<Record<string, string>>;
}

/** The final value of a write's key, read after the load has stopped. Null if the key is missing. */
export interface ReadBackEntry {
  readonly kind: 'read-back';
  readonly writer: number;
  readonly seq: number;
  readonly value: string | null;
}

/** An event on a client's connection. */
export interface ConnectionEntry {
  readonly kind: 'connection';
  readonly writer: number;
  readonly at: number;
  /** The kind of event, such as `close`. */
  readonly event: string;
  readonly detail?: string;
}

export type HistoryEntry = WriteEntry | ReadEntry | ReadBackEntry | ConnectionEntry | FaultEntry;

const KINDS: readonly HistoryEntry['kind'][] = ['write', 'read-back', 'connection', 'read', 'fault'];

/** Returns the key of a write. It includes the run, so that a key from an earlier run cannot hide a lost write. */
export const keyOf = (run: string, writer: number, seq: number): string => `${run}:w${writer}:${seq}`;

export const registerOf = (run: string, writer: number): string => `${run}:w${writer}:last`;

export const formatEntry = (entry: HistoryEntry): string => `${JSON.stringify(entry)}\n`;

/** Parses a history. Throws on a truncated line or an unknown kind of entry. */
export function parseHistory(text: string): HistoryEntry[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line, index) => {
      const entry = parseLine(line, index + 1);
      if (!KINDS.includes(entry.kind)) {
        throw new Error(`history line ${index + 1}: 'kind' must be one of ${KINDS.join(', ')}, got ${line}`);
      }
      return entry;
    });
}

function parseLine(line: string, number: number): HistoryEntry {
  try {
    return JSON.parse(line) as HistoryEntry;
  } catch {
    throw new Error(`history line ${number} is not JSON (was the history copied while it was written?): ${line}`);
  }
}
