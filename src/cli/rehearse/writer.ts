import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from '../../redis/connection.js';
import { MasterWatch } from '../../redis/master-watch.js';
import { longestGap } from '../../redis/outages.js';
import { describe, type Failure, isList } from '../../redis/outcome.js';
import { ReconnectingConnection } from '../../redis/reconnecting-connection.js';
import type { RehearsalEndpoints } from './endpoints.js';
import { type ClientLogin, COMMAND_TIMEOUT_MS, discoveryOf, type RehearsalView } from './view.js';

export interface WriterOptions extends ClientLogin {
  /** The number of concurrent clients. @default 4 */
  readonly writers?: number;
  /**
   * The writes per second of each client, or 0 for no limit.
   * @default 100 - with four clients, this measures outages to within about 3 ms and causes negligible load
   */
  readonly perSecond?: number;
  /** Whether to follow each write with `WAIT 1` and record whether a replica confirmed it. @default false */
  readonly confirm?: boolean;
  /**
   * How long a client waits for a connection or a reply before it looks up the master again, in milliseconds.
   * @default 1000
   */
  readonly timeoutMs?: number;
  /** The prefix of the keys that are written. @default rehearsal: */
  readonly keys?: string;
}

/** A write that a server acknowledged. */
export interface Ack {
  readonly key: string;
  /** The time of the acknowledgement, from `performance.now()`. */
  readonly at: number;
  /** The pod that acknowledged the write. */
  readonly server: string;
  /** Whether `WAIT` confirmed that a replica received the write. */
  readonly confirmed: boolean;
}

export interface WriterReport {
  readonly acknowledged: number;
  /** The number of acknowledged writes that are missing from the master. */
  readonly lost: number;
  /** The number of writes that `WAIT` confirmed. */
  readonly confirmed: number;
  readonly lostConfirmed: number;
  /** The longest time without an acknowledged write, in milliseconds. */
  readonly gapMs: number;
  readonly lostWrites: readonly Ack[];
}

let rounds = 0;

/** A group of Sentinel-aware clients that continuously write unique keys, to measure write downtime and lost writes. */
export class Writer {
  /** All acknowledged writes, in chronological order. */
  readonly acks: Ack[] = [];
  /** The most recent write error, for failure messages. */
  lastError = 'none';
  private readonly startedAt = performance.now();
  private stoppedAt?: number;
  private readonly prefix: string;
  private readonly watch: MasterWatch;
  private readonly clients: readonly ReconnectingConnection[];
  private readonly running: Promise<unknown>[];
  private stopWatching = () => {};

  /** Creates the clients, which start writing immediately. */
  constructor(
    private readonly endpoints: RehearsalEndpoints,
    private readonly view: RehearsalView,
    private readonly options: WriterOptions = {},
  ) {
    const { writers = 4, timeoutMs = 1000, keys = 'rehearsal:' } = options;
    this.prefix = `${keys}${process.pid}:${rounds++}`;
    const discovery = discoveryOf(endpoints, timeoutMs, options);
    this.watch = new MasterWatch(discovery);
    this.clients = Array.from({ length: writers }, (_, first) =>
      ReconnectingConnection.toMaster(discovery, this.watch, { first }),
    );
    const ended = new Promise<undefined>((resolve) => {
      this.stopWatching = () => resolve(undefined);
    });
    this.running = this.clients.map((client, index) => this.write(client, index, ended));
  }

  /** The longest time without an acknowledged write between `from` and `to`, in milliseconds. */
  gapMs(from = this.startedAt, to = this.stoppedAt ?? performance.now()): number {
    return longestGap(
      this.acks.map(({ at }) => at),
      { from, to },
    ).ms;
  }

  /** Stops writing, waits for writes in flight, and closes the connections. */
  async stop(): Promise<void> {
    this.stoppedAt ??= performance.now();
    this.stopWatching();
    await Promise.all(this.running);
    for (const client of this.clients) client.close();
    this.watch.close();
  }

  /** Stops writing and reads all acknowledged keys from the master to count lost writes. */
  async report(): Promise<WriterReport> {
    await this.stop();
    const lostWrites = await this.readBack();
    return {
      acknowledged: this.acks.length,
      lost: lostWrites.length,
      confirmed: this.acks.filter(({ confirmed }) => confirmed).length,
      lostConfirmed: lostWrites.filter(({ confirmed }) => confirmed).length,
      gapMs: Math.round(this.gapMs()),
      lostWrites,
    };
  }

  private async write(client: ReconnectingConnection, index: number, ended: Promise<undefined>): Promise<void> {
    const { perSecond = 100 } = this.options;
    const period = perSecond > 0 ? 1000 / perSecond : 0;
    for (let count = 0; this.stoppedAt === undefined; count++) {
      const connection = await Promise.race([client.connected(), ended]);
      if (!connection) return;
      const failure = await this.writeOnce(connection, `${this.prefix}:${index}:${count}`);
      if (failure) {
        this.lastError = describe(failure);
        // Drop the connection with its pending commands, so that the client looks up the master again.
        client.disconnect(this.lastError, connection);
      }
      const due = this.startedAt + (count + 1) * period - performance.now();
      await sleep(Math.min(Math.max(due, 0), period));
    }
  }

  /** Writes one key. Returns the failure, or undefined if the write was acknowledged. */
  private async writeOnce(connection: Connection, key: string): Promise<Failure | undefined> {
    const { confirm = false, timeoutMs = 1000 } = this.options;
    const set = connection.send(['SET', key, key], timeoutMs);
    const wait = confirm ? connection.send(['WAIT', '1', String(timeoutMs / 2)], timeoutMs) : undefined;
    const outcome = await set;
    if (outcome.kind !== 'reply') return outcome;
    const replicas = await wait;
    const confirmed = replicas?.kind === 'reply' && Number(replicas.reply) > 0;
    const { host } = connection.endpoint;
    this.acks.push({ key, at: performance.now(), server: this.endpoints.podAt(host) ?? host, confirmed });
    return undefined;
  }

  private async readBack(): Promise<Ack[]> {
    const master = await this.view.master(COMMAND_TIMEOUT_MS);
    if (!master) throw new Error('the writes cannot be read back, because there is no single master');
    const lost: Ack[] = [];
    for (let start = 0; start < this.acks.length; start += 1000) {
      const acks = this.acks.slice(start, start + 1000);
      const values = await this.view.redis(master, 'MGET', ...acks.map(({ key }) => key));
      lost.push(...acks.filter(({ key }, index) => !isList(values) || values[index] !== key));
    }
    return lost;
  }
}
