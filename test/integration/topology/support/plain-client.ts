import { setTimeout as sleep } from 'node:timers/promises';
import { Connection } from '../../../../src/redis/connection.js';
import type { Outcome } from '../../../../src/redis/outcome.js';

const PORT = 6379;
/** The delay before reconnecting, in milliseconds. */
const RETRY_MS = 5;

export interface PlainClientProps {
  /**
   * How long to wait for a reply before reconnecting, in milliseconds.
   * @default 5000
   */
  readonly patienceMs?: number;
  /** @default 6379 */
  readonly port?: number;
}

/** A client without Sentinel support. It writes to one address, and reconnects when the connection fails. */
export class PlainClient {
  /** The time of each acknowledged write, from `performance.now()`. */
  readonly acks: number[] = [];
  /** The distinct errors, except for refused or closed connections. */
  readonly errors = new Set<string>();
  connections = 0;
  private stopped = false;
  private readonly done: Promise<void>;

  constructor(
    private readonly host: string,
    private readonly password: string | undefined,
    private readonly props: PlainClientProps = {},
  ) {
    this.done = this.run();
  }

  /** Stops writing, and returns the longest gap between acknowledgements in milliseconds. */
  async stop(): Promise<number> {
    this.stopped = true;
    await this.done;
    return this.longestGap();
  }

  /** Returns the longest gap between acknowledgements, in milliseconds. */
  longestGap(since = 0): number {
    const acks = this.acks.filter((at) => at >= since);
    return Math.max(0, ...acks.map((at, index) => at - (acks[index - 1] ?? at)));
  }

  private async run(): Promise<void> {
    const { patienceMs: timeoutMs = 5000, port = PORT } = this.props;
    while (!this.stopped) {
      const connection = Connection.open({ host: this.host, port, password: this.password });
      this.connections++;
      while (!this.stopped && this.note(await connection.send(['INCR', 'plain'], timeoutMs)));
      connection.close();
      await sleep(RETRY_MS);
    }
  }

  /** Records an outcome, and returns whether the connection is still usable. */
  private note(outcome: Outcome): boolean {
    if (outcome.kind === 'reply') this.acks.push(performance.now());
    else if (outcome.kind !== 'refused') this.errors.add(('message' in outcome && outcome.message) || outcome.kind);
    return outcome.kind === 'reply' || outcome.kind === 'error';
  }
}
