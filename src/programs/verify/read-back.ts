import { DRILL_STEPS_MS } from '../../contract/verification-limits.js';
import { Connection } from '../../redis/connection.js';
import { type Discovery, findMaster } from '../../redis/find-master.js';
import { describe, isList, type Reply } from '../../redis/outcome.js';
import { retry } from '../runtime/retry.js';
import type { ProgramSettings } from './job-settings.js';

/** The number of keys per command, small enough to finish within the timeout on a busy node. */
const KEYS_PER_BATCH = 500;

const COMMAND_TIMEOUT_MS = 1000;

/**
 * Reads keys from the current master. A missing key maps to null.
 * @throws Error if no master replies in time
 */
export async function readBack(
  settings: ProgramSettings,
  keys: readonly string[],
): Promise<Map<string, string | null>> {
  const found = new Map<string, string | null>();
  await inBatches(settings, keys, 'MGET', (chunk, reply) => {
    const values = isList(reply) ? reply : [];
    for (const [i, key] of chunk.entries()) found.set(key, typeof values[i] === 'string' ? values[i] : null);
  });
  return found;
}

/**
 * Deletes keys on the current master.
 * @throws Error if no master replies in time
 */
export function deleteKeys(settings: ProgramSettings, keys: readonly string[]): Promise<void> {
  return inBatches(settings, keys, 'UNLINK', () => {});
}

/**
 * Runs an idempotent command for batches of keys. After a failure, finds the master again and repeats the batch until
 * the deadline.
 */
async function inBatches(
  settings: ProgramSettings,
  keys: readonly string[],
  command: string,
  take: (chunk: readonly string[], reply: Reply) => void,
): Promise<void> {
  const deadline = performance.now() + DRILL_STEPS_MS.readBack;
  let connection: Connection | undefined;
  let turn = 0;
  const send = async (chunk: readonly string[]): Promise<Reply> => {
    const master = connection ?? (await findMaster(discoveryOf(settings), turn++));
    if (!(master instanceof Connection)) throw new Error(describe(master));
    const outcome = await master.send([command, ...chunk], COMMAND_TIMEOUT_MS);
    connection = outcome.kind === 'reply' ? master : undefined;
    if (outcome.kind === 'reply') return outcome.reply;
    master.close();
    throw new Error(describe(outcome));
  };
  try {
    for (let from = 0; from < keys.length; from += KEYS_PER_BATCH) {
      const chunk = keys.slice(from, from + KEYS_PER_BATCH);
      take(chunk, await retry(() => send(chunk), { delayMs: 50, timeoutMs: deadline - performance.now() }));
    }
  } finally {
    connection?.close();
  }
}

function discoveryOf({ masterName, sentinels, user, password, sentinelPassword, tls }: ProgramSettings): Discovery {
  const connectTimeoutMs = COMMAND_TIMEOUT_MS;
  return {
    masterName,
    sentinels: () =>
      sentinels.map((sentinel) => ({ ...sentinel, user, password: sentinelPassword, tls, connectTimeoutMs })),
    server: (host, port) => ({ host, port, user, password, tls, connectTimeoutMs }),
  };
}
