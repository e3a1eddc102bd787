import { setTimeout as sleep } from 'node:timers/promises';
import { DRILL_RATE, DRILL_WRITES } from '../../contract/verification-limits.js';
import { isIoredisReplyError, ReconnectingApplicationConnection } from './application.js';
import { messageOf } from './finding.js';
import type { DrillSettings, ProgramSettings } from './job-settings.js';
import type { TestKeys } from './keys.js';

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
      await sleep(due - performance.now());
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
