import { describe, isList } from '../../../src/redis/outcome.js';
import type { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import { COMMAND_TIMEOUT_MS, now, sleep } from './client.js';
import { type ReadEntry, registerOf } from './history.js';
import { outcomeOf } from './writer.js';

/** Reads the writers' registers at a fixed rate, one request at a time, and logs each result. */
export class Reader {
  private stopped = false;
  private readonly keys: readonly string[];

  /**
   * @param run - The key prefix of the writers.
   * @param rate - The maximum number of reads per second.
   * @param watched - The number of writers whose registers are read, starting at writer 0.
   */
  constructor(
    private readonly number: number,
    private readonly connection: ReconnectingConnection,
    run: string,
    private readonly rate: number,
    watched: number,
    private readonly log: (entry: ReadEntry) => void,
  ) {
    this.keys = Array.from({ length: watched }, (_, writer) => registerOf(run, writer));
  }

  stop(): void {
    this.stopped = true;
  }

  async run(): Promise<void> {
    const interval = 1000 / this.rate;
    let due = now();
    while (!this.stopped) {
      this.log(await this.read());
      due = Math.max(due + interval, now());
      await sleep(due - now());
    }
  }

  private async read(): Promise<ReadEntry> {
    const connection = this.connection.current;
    const invoked = now();
    const entry = { kind: 'read', reader: this.number, invoked } as const;
    if (!connection) return { ...entry, completed: invoked, outcome: 'error', error: 'not connected' };
    const master = connection.remoteAddress;
    const outcome = await connection.send(['MGET', ...this.keys], COMMAND_TIMEOUT_MS);
    const completed = now();
    if (outcome.kind !== 'reply') {
      return { ...entry, completed, outcome: outcomeOf(outcome), master, error: describe(outcome) };
    }
    const values = isList(outcome.reply) ? outcome.reply.map((value) => (value === null ? null : String(value))) : [];
    return { ...entry, completed, outcome: 'ok', master, values };
  }
}
