import { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Connection } from './connection.js';
import type { Endpoint } from './endpoint.js';
import { describe, type Failure, type Outcome } from './outcome.js';
import { type Discovery, findMaster, reportedAddress, type SentinelSender } from './sentinel.js';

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

const RESUBSCRIBE_DELAY_MS = 200;
/**
 * The interval and timeout of the pings on each Sentinel subscription. Pings are needed because a node that dies does
 * not close its connections.
 */
const PING_INTERVAL_MS = 1000;

/**
 * Subscribes to all Sentinels, and emits `change` when a Sentinel reports a different master than it did before. All
 * clients of a program share one instance. Reports from different Sentinels are not compared with each other, because
 * some Sentinels still report the old master for a second after a failover.
 */
export class MasterWatch extends EventEmitter<{ change: [host: string] }> {
  private readonly connections = new Map<number, Connection>();
  private readonly queryConnections = new Map<number, Connection>();
  /** The master that each Sentinel last reported. */
  private readonly reported = new Map<number, string>();
  private readonly pinging: NodeJS.Timeout;
  private closed = false;

  constructor(private readonly discovery: Discovery) {
    super();
    this.setMaxListeners(0);
    for (const index of discovery.sentinels().keys()) this.subscribe(index);
    this.pinging = setInterval(() => this.ping(), PING_INTERVAL_MS);
  }

  /**
   * Queries a Sentinel over a persistent connection that all clients share. A new connection for each query would need
   * a TLS handshake, which would take CPU away from a running failover.
   */
  readonly ask: SentinelSender = async (index, command, timeoutMs) => {
    const sentinel = this.discovery.sentinels()[index];
    if (this.closed || !sentinel) return { kind: 'refused', message: 'the connections to the Sentinels are closed' };
    let connection = this.queryConnections.get(index);
    if (!connection || connection.state === 'closed') {
      connection = Connection.open({ ...sentinel, connectTimeoutMs: timeoutMs });
      this.queryConnections.set(index, connection);
    }
    const outcome = await connection.send(command, timeoutMs);
    if (outcome.kind === 'silent') connection.close();
    return outcome;
  };

  close(): void {
    this.closed = true;
    clearInterval(this.pinging);
    for (const connection of [...this.connections.values(), ...this.queryConnections.values()]) connection.close();
  }

  private subscribe(index: number): void {
    const sentinel = this.discovery.sentinels()[index];
    if (this.closed || !sentinel) return;
    const { masterName } = this.discovery;
    const connection = Connection.open(sentinel, {
      onPush: ([, , text]) => {
        const [name, , , host] = String(text).split(' ');
        if (name === masterName && host) this.recordMaster(index, host);
      },
    });
    this.connections.set(index, connection);
    // The query detects a failover from before the subscription. Both commands are sent in one packet, so no failover
    // can happen between them.
    void connection.send(['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName]).then((outcome) => {
      const address = outcome.kind === 'reply' ? reportedAddress(outcome.reply) : undefined;
      if (address) this.recordMaster(index, address.host);
    });
    void connection.send(['SUBSCRIBE', '+switch-master']);
    void connection.closed.then(() => setTimeout(() => this.subscribe(index), RESUBSCRIBE_DELAY_MS).unref());
  }

  private recordMaster(index: number, host: string): void {
    const before = this.reported.get(index);
    this.reported.set(index, host);
    if (before !== undefined && before !== host) this.emit('change', host);
  }

  private ping(): void {
    for (const connection of this.connections.values()) {
      void connection.send(['PING'], PING_INTERVAL_MS).then(({ kind }) => {
        if (kind === 'silent') connection.close();
      });
    }
  }
}
