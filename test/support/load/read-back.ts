import { describe, isList, type Reply } from '../../../src/redis/outcome.js';
import type { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import { COMMAND_TIMEOUT_MS, sleep } from './client.js';
import { keyOf, type ReadBackEntry } from './history.js';

/** The number of keys per MGET. */
const KEYS_PER_BATCH = 500;

/** The timeout of the whole read-back, in milliseconds. */
const MASTER_TIMEOUT_MS = 60_000;

/**
 * Reads the key of every attempted write from the master, logs its value, and deletes the key. Without the deletion,
 * consecutive runs would fill the servers, and evictions would look like lost writes.
 *
 * @param operations - The number of writes of each writer.
 */
export async function readBack(
  connection: ReconnectingConnection,
  run: string,
  operations: ReadonlyMap<number, number>,
  log: (entry: ReadBackEntry) => void,
): Promise<void> {
  const deadline = Date.now() + MASTER_TIMEOUT_MS;
  for (const [writer, count] of operations) {
    for (let from = 0; from < count; from += KEYS_PER_BATCH) {
      const seqs = Array.from({ length: Math.min(KEYS_PER_BATCH, count - from) }, (_, i) => from + i);
      const keys = seqs.map((seq) => keyOf(run, writer, seq));
      const reply = await withRetry(connection, ['MGET', ...keys], deadline);
      const values = isList(reply) ? reply : [];
      for (const [i, seq] of seqs.entries()) {
        const value = values[i] ?? null;
        log({ kind: 'read-back', writer, seq, value: value === null ? null : String(value) });
      }
      await withRetry(connection, ['UNLINK', ...keys], deadline);
    }
  }
}

/** Retries a command until it succeeds or the deadline passes. */
async function withRetry(
  connection: ReconnectingConnection,
  command: readonly string[],
  deadline: number,
): Promise<Reply> {
  for (;;) {
    const outcome = await connection.send(command, COMMAND_TIMEOUT_MS);
    if (outcome.kind === 'reply') return outcome.reply;
    if (Date.now() > deadline) throw new Error(`${command[0]}: ${describe(outcome)}`);
    await sleep(100);
  }
}
