import { connect, createServer, type Server, type Socket } from 'node:net';
import { listenHostOf } from '../config/agent-settings.js';
import { type AgentEvent, errorEvent } from '../state/events.js';

/** The address and ports on which the server or Sentinel listens inside the pod, behind `DualModeListener`. */
export interface InternalEndpoint {
  readonly host: string;
  readonly plain: number;
  readonly tls: number;
}

export interface DualModeListenerProps {
  readonly of: 'redis' | 'sentinel';
  readonly port: number;
  /** The value of the `bind` directive. Only the first address is used, and `*` means all addresses. */
  readonly bind: string;
  readonly inside: InternalEndpoint;
  /**
   * How long the agent may stall before all connections are closed, in milliseconds. After a longer stall, another
   * master may have been elected.
   */
  readonly staleMs: number;
  /** Called when the agent has stalled for longer than `staleMs`, before any more data is forwarded. */
  stalled(): void;
  /** Whether the listener may open, because the server or Sentinel is ready for clients. */
  mayOpen(): boolean;
  log(event: AgentEvent): void;
  /**
   * Overrides for individual limits.
   * @default - see LIMITS
   */
  readonly limits?: Partial<ListenerLimits>;
}

export interface ListenerLimits {
  /**
   * The maximum number of concurrent connections. At the default, idle connections use 11 MiB of the agent's 48 MiB
   * heap.
   */
  readonly connections: number;
  /**
   * How long a client may take to send its first byte, in milliseconds. In the Redis protocol, the client always sends
   * before the server does.
   */
  readonly firstByteMs: number;
  /** The maximum number of bytes buffered across all connections. The connection that exceeds it is closed. */
  readonly bufferedBytes: number;
  /** How long a client may take to read remaining data after the engine has closed the connection, in milliseconds. */
  readonly lingerMs: number;
  /** The interval between attempts to open the listener, in milliseconds. */
  readonly retryMs: number;
}

const LIMITS: ListenerLimits = {
  connections: 2000,
  firstByteMs: 10_000,
  bufferedBytes: 24 * 1024 * 1024,
  lingerMs: 10_000,
  retryMs: 50,
};

/** The first byte of a TLS handshake. No RESP command starts with it. */
const TLS_HANDSHAKE = 0x16;
/**
 * The TCP keepalive delay for client connections, equal to Redis's default `tcp-keepalive`. The engine's own keepalive
 * covers only its loopback connection to the agent.
 */
const KEEP_ALIVE_MS = 300_000;
/** The agent checks this many times per `staleMs` whether its own process has stalled. */
const STALL_CHECKS = 4;
/** The listen backlog, equal to Redis's default `tcp-backlog`. */
const BACKLOG = 511;

/**
 * A listener that accepts both plaintext and TLS on one port while TLS is being turned on or off. It forwards each
 * connection to the engine (the server or the Sentinel), which has one loopback port for plaintext and one for TLS. The
 * first byte of a connection selects the port. Nothing is decrypted.
 *
 * Other members use this port to assess the engine's health, so the listener must behave like the engine:
 * - It listens only while the engine does. If the engine stops, the listener closes its port first and its connections
 *   second, so that a client that reconnects is refused.
 * - If the engine hangs, connections are accepted and get no reply.
 * - After a long stall of the agent, all connections are closed, because buffered writes may be meant for a former
 *   master. The port opens again once clients may use the server.
 *
 * The connections do not survive a restart of the agent.
 */
export class DualModeListener {
  private server?: Server;
  private readonly limits: ListenerLimits;
  private readonly pairs = new Set<ConnectionPair>();
  private bufferedBytes = 0;
  private timer?: NodeJS.Timeout;
  private probing?: Promise<boolean>;
  private ended = false;
  private fault?: string;
  /** When the agent last checked whether its own process had stalled. */
  private ranAt = performance.now();
  private readonly heartbeat: NodeJS.Timeout;

  constructor(private readonly props: DualModeListenerProps) {
    this.limits = { ...LIMITS, ...props.limits };
    this.heartbeat = setInterval(() => this.closeIfStalled(), props.staleMs / STALL_CHECKS);
  }

  /** Opens the listener as soon as the server or Sentinel is listening and may accept clients. */
  start(): void {
    void this.tryToOpen();
  }

  get of(): DualModeListenerProps['of'] {
    return this.props.of;
  }

  get isOpen(): boolean {
    return this.server?.listening === true;
  }

  get status() {
    return { open: this.isOpen, connections: this.pairs.size };
  }

  end(): void {
    this.ended = true;
    clearTimeout(this.timer);
    clearInterval(this.heartbeat);
    this.close();
  }

  /**
   * Closes all connections if the agent's process has stalled, and returns true in that case. Both the timer and the
   * handler for incoming data call this method, because either can run first after a stall.
   */
  private closeIfStalled(): boolean {
    const now = performance.now();
    const isStale = now - this.ranAt > this.props.staleMs;
    this.ranAt = now;
    if (!isStale) return false;
    this.props.stalled();
    if (this.server) {
      this.close();
      void this.tryToOpen();
    }
    return true;
  }

  private async tryToOpen(): Promise<void> {
    if (this.ended || this.server) return;
    if (this.props.mayOpen() && (await this.engineListens())) await this.open();
    if (!this.server && !this.ended) this.timer = setTimeout(() => this.tryToOpen(), this.limits.retryMs);
  }

  private open(): Promise<void> {
    const { port, bind } = this.props;
    const options = { allowHalfOpen: true, noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS };
    const server = createServer(options, (outer) => this.admit(outer));
    server.maxConnections = this.limits.connections;
    this.server = server;
    return new Promise((resolve) => {
      server.on('error', (error) => {
        this.logError(error.message);
        // A failed accept, for example for lack of file descriptors, leaves the listener usable.
        if (server.listening) return;
        if (this.server === server) this.server = undefined;
        resolve();
      });
      server.listen({ port, backlog: BACKLOG, host: listenHostOf(bind) }, () => {
        this.fault = undefined;
        resolve();
      });
    });
  }

  private logError(fault: string): void {
    if (fault !== this.fault) this.props.log(errorEvent(`${this.props.of} listener: ${fault}`));
    this.fault = fault;
  }

  /** Closes the listener before the connections, so that a client that reconnects is refused. */
  private close(): void {
    const { server } = this;
    this.server = undefined;
    if (server?.listening) server.close();
    else server?.once('listening', () => server.close());
    for (const pair of this.pairs) pair.destroy();
  }

  private admit(outer: Socket): void {
    const { inside } = this.props;
    const pair = new ConnectionPair(outer, inside, this.limits, {
      ended: () => this.pairs.delete(pair),
      engineEnded: () => this.checkEngine(),
      closeIfStalled: () => this.closeIfStalled(),
      addBuffered: (bytes) => {
        this.bufferedBytes += bytes;
      },
      isFull: () => this.bufferedBytes > this.limits.bufferedBytes,
    });
    this.pairs.add(pair);
  }

  /** Closes the listener if the engine is no longer listening. Called when the engine closes a connection. */
  private async checkEngine(): Promise<void> {
    if ((await this.engineListens()) || !this.server) return;
    this.close();
    await this.tryToOpen();
  }

  /**
   * Probes the engine's plaintext port, which opens and closes together with its TLS port. Concurrent callers share one
   * probe.
   */
  private engineListens(): Promise<boolean> {
    this.probing ??= listens(this.props.inside).finally(() => {
      this.probing = undefined;
    });
    return this.probing;
  }
}

/**
 * Whether the server or Sentinel listens on its plaintext port. Only a refused or reset connection returns false,
 * because a timeout can also mean a full backlog.
 */
function listens({ host, plain }: InternalEndpoint): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port: plain });
    const settle = (isListening: boolean) => {
      clearTimeout(timer);
      socket.destroy();
      resolve(isListening);
    };
    const timer = setTimeout(() => settle(true), 1000);
    socket.once('connect', () => settle(true));
    socket.once('error', ({ code }: NodeJS.ErrnoException) => settle(code !== 'ECONNREFUSED' && code !== 'ECONNRESET'));
  });
}

interface ConnectionPairEvents {
  ended(): void;
  /** Closes all connections if the agent's process has stalled, and returns true in that case. */
  closeIfStalled(): boolean;
  /** Called when the engine closes the connection. Resolves after a check of whether the engine is still listening. */
  engineEnded(): Promise<void>;
  /** Adds to the total of buffered bytes. A negative number subtracts from it. */
  addBuffered(bytes: number): void;
  isFull(): boolean;
}

class ConnectionPair {
  private inner?: Socket;
  private readonly timer: NodeJS.Timeout;
  private bufferedBytes = 0;
  private isDestroyed = false;
  private isClosing = false;

  constructor(
    private readonly outer: Socket,
    private readonly inside: InternalEndpoint,
    private readonly limits: ListenerLimits,
    private readonly events: ConnectionPairEvents,
  ) {
    this.timer = setTimeout(() => this.destroy(), limits.firstByteMs);
    outer.on('error', () => this.destroy());
    outer.once('close', () => this.destroy());
    // A client that closes before it has sent anything has no engine connection to wait for.
    outer.once('end', () => {
      if (!this.inner) this.destroy();
    });
    outer.once('data', (first: Buffer) => this.route(first));
  }

  destroy(): void {
    if (this.isDestroyed) return;
    this.isDestroyed = true;
    clearTimeout(this.timer);
    this.outer.destroy();
    this.inner?.destroy();
    this.events.addBuffered(-this.bufferedBytes);
    this.events.ended();
  }

  private route(first: Buffer): void {
    clearTimeout(this.timer);
    const { host, plain, tls } = this.inside;
    const { outer } = this;
    const port = first[0] === TLS_HANDSHAKE ? tls : plain;
    const inner = connect({ host, port, noDelay: true, allowHalfOpen: true });
    this.inner = inner;
    inner.on('error', () => this.onEngineClosed());
    inner.once('end', () => this.onEngineClosed());
    inner.once('close', () => this.onEngineClosed());
    this.forward(inner, first, outer);
    outer.on('data', (chunk: Buffer) => this.forward(inner, chunk, outer));
    outer.once('end', () => inner.end());
    inner.on('data', (chunk: Buffer) => this.forward(outer, chunk, inner));
  }

  /** Forwards a chunk, and pauses the sender while the receiver's buffer is full. */
  private forward(to: Socket, chunk: Buffer, from: Socket): void {
    if (this.events.closeIfStalled() || to.write(chunk)) return;
    from.pause();
    const bytes = to.writableLength;
    this.bufferedBytes += bytes;
    this.events.addBuffered(bytes);
    if (this.events.isFull()) {
      this.destroy();
      return;
    }
    to.once('drain', () => {
      if (this.isDestroyed) return;
      this.bufferedBytes -= bytes;
      this.events.addBuffered(-bytes);
      from.resume();
    });
  }

  /**
   * Closes the client's connection after the engine has closed its own. Remaining data is sent to the client first,
   * unless the engine is down.
   */
  private onEngineClosed(): void {
    if (this.isDestroyed || this.isClosing) return;
    this.isClosing = true;
    const { outer } = this;
    // If the client closed the connection first, there is no need to probe the engine.
    const checked = outer.readableEnded ? Promise.resolve() : this.events.engineEnded();
    void checked.then(() => {
      if (this.isDestroyed) return;
      const late = setTimeout(() => this.destroy(), this.limits.lingerMs);
      outer.once('close', () => clearTimeout(late));
      outer.destroySoon();
    });
  }
}
