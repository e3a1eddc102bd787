import { setTimeout as sleep } from 'node:timers/promises';
import { Connection } from './connection.js';
import type { Endpoint } from './endpoint.js';
import type { MasterWatch } from './master-watch.js';
import { describe, type Failure, type Outcome } from './outcome.js';
import { type Discovery, findMaster } from './sentinel.js';

/**
 * An event that is passed to `onEvent`, together with a `detail` text.
 * - `ready`: the connection is established. `detail` is the peer's address.
 * - `close`: the connection was lost. `detail` is the reason.
 * - `error`: an attempt to connect failed. `detail` is the reason.
 */
export type ReconnectEvent = 'ready' | 'close' | 'error';

export interface ReconnectOptions {
  /**
   * The delay between attempts to connect, in milliseconds. The default is short, so that the delay hardly lengthens
   * the outages that are measured with this connection.
   * @default 20
   */
  readonly retryMs?: number;
  /**
   * Whether to reconnect when a command times out. Clients that connect through a proxy instead of the Sentinels need
   * this, because a timeout is their only sign that the proxy has disappeared.
   * @default false
   */
  readonly closeOnTimeout?: boolean;
  onEvent?(event: ReconnectEvent, detail: string): void;
}

/** A connection that reconnects until it is closed. Commands are never resent, because that would hide a lost write. */
export class ReconnectingConnection {
  /** The current connection. Undefined while reconnecting. */
  current?: Connection;
  /** The reason why the last connection was lost or the last attempt failed. */
  lastFailure = 'none';
  private ended = false;
  private waiting: ((connection: Connection | undefined) => void)[] = [];
  private cleanUp = () => {};

  /**
   * Connects to the master through the Sentinels, as an application does. Reconnects after a `READONLY` error. Also
   * reconnects when a Sentinel announces another master, because a master that hangs sends no error.
   *
   * `options.first` is the index of the Sentinel to ask first. Vary it between clients, so that they do not all wait
   * for the same dead node.
   */
  static toMaster(
    discovery: Discovery,
    watch: MasterWatch,
    options: ReconnectOptions & { readonly first?: number } = {},
  ): ReconnectingConnection {
    const { first = 0 } = options;
    const find = (attempt: number) => findMaster(discovery, first + attempt, watch.ask);
    const reconnecting = new ReconnectingConnection(find, options);
    const move = (host: string) => {
      const { current } = reconnecting;
      if (current && current.endpoint.host !== host) reconnecting.disconnect(`a Sentinel reports ${host} as master`);
    };
    watch.on('change', move);
    reconnecting.cleanUp = () => watch.off('change', move);
    return reconnecting;
  }

  static toServer(endpoint: () => Endpoint, options: ReconnectOptions = {}): ReconnectingConnection {
    return new ReconnectingConnection(async () => {
      const connection = Connection.open(endpoint());
      await connection.ready;
      return connection.state === 'ready' ? connection : connection.closed;
    }, options);
  }

  private constructor(
    private readonly find: (attempt: number) => Promise<Connection | Failure>,
    private readonly options: ReconnectOptions,
  ) {
    void this.reconnect();
  }

  async send(args: readonly string[], timeoutMs: number): Promise<Outcome> {
    const connection = this.current;
    if (!connection) return { kind: 'refused', message: `not connected: ${this.lastFailure}` };
    const outcome = await connection.send(args, timeoutMs);
    if (outcome.kind === 'error' && outcome.message.startsWith('READONLY')) {
      this.disconnect(outcome.message, connection);
    } else if (outcome.kind === 'silent' && this.options.closeOnTimeout) {
      this.disconnect(describe(outcome), connection);
    }
    return outcome;
  }

  /** Waits for a connection. Resolves with undefined after `close()`. */
  connected(): Promise<Connection | undefined> {
    if (this.current || this.ended) return Promise.resolve(this.current);
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  /** Closes a connection, and reconnects if it was the current one. */
  disconnect(why: string, connection = this.current): void {
    if (!connection) return;
    this.onLost(connection, why);
    connection.close();
  }

  close(): void {
    if (this.ended) return;
    this.ended = true;
    this.cleanUp();
    this.current?.close();
    this.current = undefined;
    this.settle(undefined);
  }

  private async reconnect(): Promise<void> {
    const { retryMs = 20, onEvent } = this.options;
    for (let attempt = 0; !this.ended; attempt++) {
      const found = await this.find(attempt);
      if (found instanceof Connection) {
        this.adopt(found);
        return;
      }
      this.lastFailure = describe(found);
      onEvent?.('error', this.lastFailure);
      await sleep(retryMs);
    }
  }

  private adopt(connection: Connection): void {
    if (this.ended) {
      connection.close();
      return;
    }
    this.current = connection;
    this.options.onEvent?.('ready', connection.remoteAddress ?? connection.endpoint.host);
    void connection.closed.then((outcome) => this.onLost(connection, describe(outcome)));
    this.settle(connection);
  }

  private onLost(connection: Connection, why: string): void {
    if (connection !== this.current) return;
    this.current = undefined;
    this.lastFailure = why;
    this.options.onEvent?.('close', why);
    void this.reconnect();
  }

  private settle(connection: Connection | undefined): void {
    for (const resolve of this.waiting.splice(0)) resolve(connection);
  }
}
