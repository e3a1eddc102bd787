import { describe, type Failure } from '../../../src/redis/outcome.js';
import type { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import { COMMAND_TIMEOUT_MS, now, sleep } from './client.js';
import { keyOf, type Outcome, registerOf, type WriteEntry } from './history.js';

export interface WriterOptions {
  /** The key prefix, which is unique to this load. */
  readonly run: string;
  /** The maximum number of writes per second. */
  readonly rate: number;
  /** If set, the writer pauses this many milliseconds between writes instead of using `rate`. */
  readonly pause?: number;
  /** The number of replicas to WAIT for after each write. 0 disables WAIT. */
  readonly wait: number;
  /** Also store each sequence number in the writer's register, for readers. */
  readonly register?: boolean;
}

/** The timeout argument of WAIT, in milliseconds. It is shorter than the command timeout. */
const WAIT_TIMEOUT_MS = 300;

/**
 * Writes consecutive sequence numbers to unique keys, one at a time, and logs each outcome. A write is never retried.
 */
export class Writer {
  private seq = 0;
  private stopped = false;

  constructor(
    private readonly number: number,
    private readonly connection: ReconnectingConnection,
    private readonly options: WriterOptions,
    private readonly log: (entry: WriteEntry) => void,
  ) {}

  stop(): void {
    this.stopped = true;
  }

  /** The number of writes attempted so far. */
  get operations(): number {
    return this.seq;
  }

  async run(): Promise<void> {
    const { rate, pause } = this.options;
    let due = now();
    while (!this.stopped) {
      this.log(await this.write(this.seq++));
      // After a slow write, the writer does not catch up with a burst.
      due = pause === undefined ? Math.max(due + 1000 / rate, now()) : now() + pause;
      await sleep(due - now());
    }
  }

  private async write(seq: number): Promise<WriteEntry> {
    const connection = this.connection.current;
    const invoked = now();
    const entry = { kind: 'write', writer: this.number, seq, invoked } as const;
    if (!connection) return { ...entry, completed: invoked, outcome: 'error', error: 'not connected' };
    const master = connection.remoteAddress;
    const { run, wait, register } = this.options;
    const key = keyOf(run, this.number, seq);
    const write = register ? ['MSET', key, `${seq}`, registerOf(run, this.number), `${seq}`] : ['SET', key, `${seq}`];
    // The write and WAIT are sent together. After a reconnection between them, WAIT would count the replicas of another
    // master without covering the write.
    const set = this.connection.send(write, COMMAND_TIMEOUT_MS);
    const confirmation =
      wait > 0 ? connection.send(['WAIT', `${wait}`, `${WAIT_TIMEOUT_MS}`], COMMAND_TIMEOUT_MS) : undefined;
    const outcome = await set;
    const completed = now();
    const confirmed = await confirmation;
    if (outcome.kind !== 'reply') {
      return { ...entry, completed, outcome: outcomeOf(outcome), master, error: describe(outcome) };
    }
    const waited = confirmed?.kind === 'reply' ? Number(confirmed.reply) : undefined;
    return { ...entry, completed, outcome: 'ok', master, waited };
  }
}

/** Classifies a failure. An error reply means that the write was not applied; otherwise the outcome is unknown. */
export function outcomeOf({ kind }: Failure): Outcome {
  return kind === 'error' || kind === 'busy' || kind === 'denied' ? 'error' : 'unknown';
}
