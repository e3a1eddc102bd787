import { setTimeout as sleep } from 'node:timers/promises';
import { DRILL_RATE, DRILL_STEPS_MS, DRILL_WRITES } from '../../contract/verification-limits.js';
import { Connection } from '../../redis/connection.js';
import { describe, isList, type Reply } from '../../redis/outcome.js';
import { type Discovery, findMaster } from '../../redis/sentinel.js';
import { retry } from '../runtime/retry.js';
import { isIoredisReplyError } from './application.js';
import type { TestKeys } from './check.js';
import { messageOf } from './finding.js';
import type { DrillSettings, ProgramSettings } from './job-settings.js';
import { ReconnectingApplicationConnection } from './reconnecting-application.js';

export interface DrillAck {
  readonly key: string;
  readonly value: string;
  /** The time at which the reply arrived, by `performance.now()`. */
  readonly at: number;
  /** Whether `WAIT` confirmed that the required number of replicas received the write. */
  readonly confirmed: boolean;
}

export interface DrillHistory {
  readonly acks: readonly DrillAck[];
  readonly refused: number;
  readonly unanswered: number;
}

/** The timeout of the `WAIT` command. The value must be lower than the connection's command timeout. */
const WAIT_TIMEOUT_MS = 500;

/** The TTL of the drill's keys, so that they disappear even if the Job is killed. */
const EXPIRY_SECONDS = 1800;

/**
 * The clients that write during a failover drill. Each has its own connection and writes unique keys at a limited rate.
 */
export class DrillLoad implements DrillHistory {
  readonly acks: DrillAck[] = [];
  refused = 0;
  unanswered = 0;
  private readonly connections: ReconnectingApplicationConnection[];
  private readonly acknowledgedWriters = new Set<number>();
  private running: Promise<unknown> = Promise.resolve();
  private stopped = false;
  private refusal = '';

  constructor(
    private readonly settings: ProgramSettings,
    private readonly drill: DrillSettings,
    private readonly keys: TestKeys,
  ) {
    this.connections = Array.from({ length: drill.writers }, () => new ReconnectingApplicationConnection(settings));
  }

  start(): void {
    this.running = Promise.all(this.connections.map((connection, writer) => this.write(connection, writer)));
  }

  /** Whether each of the drill's clients has had a write acknowledged. */
  get flowing(): boolean {
    return this.acknowledgedWriters.size === this.drill.writers;
  }

  /** The last error reply or connection error, for messages. */
  get lastError(): string {
    return this.refusal || (this.connections.find(({ open }) => !open)?.lastError ?? 'none');
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.running;
    for (const connection of this.connections) connection.close();
  }

  private async write(connection: ReconnectingApplicationConnection, writer: number): Promise<void> {
    const { writers, limitSeconds } = this.drill;
    const interval = Math.max(1000 / DRILL_RATE, (1000 * writers * limitSeconds) / DRILL_WRITES);
    let due = performance.now();
    for (let count = 0; !this.stopped; count++) {
      if (connection.open) await this.writeOnce(connection, writer, String(count));
      else this.refused++;
      // Do not send a burst of writes to catch up after an outage.
      due = Math.max(due + interval, performance.now());
      await sleep(Math.max(0, due - performance.now()));
    }
  }

  private async writeOnce({ redis }: ReconnectingApplicationConnection, writer: number, value: string): Promise<void> {
    const key = this.keys.toWrite(`drill:${writer}:${value}`);
    const replicas = Math.max(1, this.settings.minReplicas);
    // Send both commands together. After a reconnect between them, `WAIT` would count the replicas of another master.
    const set = redis.set(key, value, 'EX', EXPIRY_SECONDS);
    const wait = redis.wait(replicas, WAIT_TIMEOUT_MS).catch(() => 0);
    try {
      await set;
      const at = performance.now();
      this.acknowledgedWriters.add(writer);
      this.acks.push({ key, value, at, confirmed: (await wait) >= replicas });
    } catch (error) {
      await wait;
      // A rejected write was not applied, but a write without a reply may have been.
      if (isIoredisReplyError(error)) {
        this.refused++;
        this.refusal = messageOf(error);
      } else this.unanswered++;
    }
  }
}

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

function discoveryOf({ masterName, sentinels, user, password, tls }: ProgramSettings): Discovery {
  const connectTimeoutMs = COMMAND_TIMEOUT_MS;
  return {
    masterName,
    sentinels: () => sentinels.map((sentinel) => ({ ...sentinel, user, password, tls, connectTimeoutMs })),
    server: (host, port) => ({ host, port, user, password, tls, connectTimeoutMs }),
  };
}
