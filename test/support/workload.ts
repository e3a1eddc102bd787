import { setTimeout as sleep } from 'node:timers/promises';
import { Connection } from '../../src/redis/connection.js';
import type { Endpoint } from '../../src/redis/endpoint.js';
import { describe } from '../../src/redis/outcome.js';
import { ArgumentSource, COMMANDS, FIELD_TTL_COMMANDS, type Generator } from './workload-commands.js';

export interface WorkloadOptions {
  readonly seed: number;
  /** Also sets TTLs on hash fields. Source and target must both support them. @default false */
  readonly fieldTtls?: boolean;
  /** The name of a command that is never sent. */
  readonly omits?: string;
  /** @default 2000 */
  readonly commandsPerSecond?: number;
}

const DATABASES = 3;
const BATCH = 40;
const TIMEOUT_MS = 20_000;

/**
 * Sends a seeded random sequence of writes of all command families to a master. Keys get TTLs of 1 to 5 seconds, which
 * are extended, removed and used as sources. Commands that the master does not know are skipped.
 */
export class Workload {
  /** How often each command has succeeded. */
  readonly succeeded = new Map<string, number>();
  private readonly draw: ArgumentSource;
  private readonly generators: readonly Generator[];
  private isStopped = false;

  constructor(
    private readonly master: Endpoint,
    private readonly options: WorkloadOptions,
  ) {
    this.draw = new ArgumentSource(options.seed);
    this.generators = options.fieldTtls ? [...COMMANDS, ...FIELD_TTL_COMMANDS] : COMMANDS;
  }

  /**
   * Writes until the time has passed or `stop()` is called. It can be called again to continue the sequence.
   * @throws Error - if the connection fails or the master refuses writes
   */
  async run(durationMs: number): Promise<void> {
    const connection = Connection.open({ ...this.master, connectTimeoutMs: TIMEOUT_MS });
    const end = performance.now() + durationMs;
    this.isStopped = false;
    try {
      while (!this.isStopped && performance.now() < end) {
        const pause = sleep((1000 * BATCH) / (this.options.commandsPerSecond ?? 2000));
        await Promise.all([pause, ...this.nextBatch().map((command) => this.send(connection, command))]);
      }
    } finally {
      connection.close();
    }
  }

  stop(): void {
    this.isStopped = true;
  }

  private nextBatch(): string[][] {
    const { draw } = this;
    const commands = Array.from({ length: BATCH }, () => {
      draw.nextCommand();
      return draw.pick(this.generators)(draw).split(' ');
    });
    // These commands exist in every engine, so the transaction is never aborted.
    const transaction = ['MULTI', `INCR ${draw.key('counter')}`, `RPUSH ${draw.key('list')} ${draw.value()}`, 'EXEC'];
    const script = ['EVAL', "redis.call('SET', KEYS[1], redis.call('INCR', KEYS[2]), 'PX', 3000)", '2'];
    return [
      ['SELECT', String(draw.integer(0, DATABASES - 1))],
      ...commands.filter(([name]) => name !== this.options.omits),
      ...transaction.map((line) => line.split(' ')),
      [...script, draw.key('string'), draw.key('counter')],
    ];
  }

  private async send(connection: Connection, command: readonly string[]): Promise<void> {
    const outcome = await connection.send(command, TIMEOUT_MS);
    const name = command[0] as string;
    if (outcome.kind === 'reply') this.succeeded.set(name, (this.succeeded.get(name) ?? 0) + 1);
    // Random commands often meet a missing key or an unknown option.
    else if (outcome.kind !== 'error' || /^(READONLY|NOREPLICAS|OOM)/.test(outcome.message)) {
      throw new Error(`${command.join(' ').slice(0, 100)} failed: ${describe(outcome)}`);
    }
  }
}
