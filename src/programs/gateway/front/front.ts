import { once } from 'node:events';
import { connect, createServer, type NetConnectOpts, type Server, type Socket } from 'node:net';
import type { TlsListenerOptions } from '../net/certificate.js';
import { TlsTerminator } from '../net/tls-terminator.js';
import { type AddressMapper, ReplyRewriter, rewriteAddresses } from './reply-rewriter.js';

export interface FrontOptions {
  readonly port: number;
  /**
   * The address to listen on.
   * @default - all addresses
   */
  readonly host?: string;
  /** The socket of the Sentinel in this pod. It needs no TLS, which would double the memory of each client. */
  readonly sentinel: NetConnectOpts;
  /**
   * Returns the function that rewrites the addresses for a new connection. If this call throws, the connection is
   * closed.
   */
  readonly addressMap: (isTls: boolean) => AddressMapper;
  /** The maximum number of client connections. Further connections are closed at once. */
  readonly maxConnections: number;
  /** Called for each client that a limit closes. */
  readonly onLimit?: (reason: LimitReason) => void;
  /**
   * The TLS settings for client connections.
   * @default - plain text only
   */
  readonly tls?: TlsListenerOptions;
  /**
   * How long a new connection may take to send its first byte or to finish its TLS handshake, in ms. After that, it is
   * closed.
   * @default 10000
   */
  readonly greetingTimeoutMs?: number;
}

/** The reason why the proxy in front of Sentinel closed a client's connection. */
export type DropReason = LimitReason | 'error';
export type LimitReason = 'connection-limit' | 'buffer-limit';

const GREETING_TIMEOUT_MS = 10_000;
const FULL_BACKLOG_RETRY_MS = 50;
/** Sentinel's default `tcp-backlog`. */
const MIN_BACKLOG = 511;
/**
 * The TCP keepalive time for client connections, equal to Sentinel's `tcp-keepalive`. The proxy must detect dead
 * clients itself, because Sentinel's keepalive packets only reach the proxy.
 */
const KEEP_ALIVE_MS = 300_000;
/**
 * The limit for the buffers of all connections together. The largest reply, `CLIENT LIST` with 10,000 clients, has
 * about 3 MiB.
 */
const MAX_BUFFERED_BYTES = 8 * 1024 * 1024;
/** The first byte of a TLS handshake. No Redis command starts with it. */
const TLS_HANDSHAKE = 0x16;

interface Session {
  readonly client: Socket;
  readonly sentinel: Socket;
  readonly rewriter: ReplyRewriter;
  /** The last measured size of this session's buffers, in bytes. */
  bufferedBytes: number;
}

/**
 * A proxy for one Sentinel that rewrites the addresses in its replies and events. Requests pass unchanged, so Sentinel
 * still authenticates each client, and the proxy needs no password.
 *
 * The proxy applies no backpressure, because Sentinel's traffic is small: data only piles up if a peer stops reading.
 * When the proxy reaches its memory limit, it closes the connections with the largest buffers.
 */
export class Front {
  readonly dropped: Record<DropReason, number> = { 'connection-limit': 0, 'buffer-limit': 0, error: 0 };
  private readonly server: Server;
  private readonly terminator?: TlsTerminator;
  private readonly sessions = new Set<Session>();
  private bufferedBytes = 0;

  constructor(private readonly options: FrontOptions) {
    const socketOptions = { allowHalfOpen: true, noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS };
    this.server = createServer(socketOptions, (client) => this.accept(client));
    this.server.maxConnections = options.maxConnections;
    this.server.on('drop', () => this.countLimit('connection-limit'));
    this.terminator =
      options.tls &&
      new TlsTerminator(options.tls, this.greetingTimeoutMs, (client) =>
        this.connect(
          client.on('error', () => client.destroy()),
          true,
        ),
      );
  }

  get connections(): number {
    return this.sessions.size;
  }

  async listen(): Promise<void> {
    const { port, host, maxConnections } = this.options;
    // After a failover, all clients ask for the master at once.
    await once(this.server.listen({ port, host, backlog: Math.max(maxConnections, MIN_BACKLOG) }), 'listening');
    // A failed accept(), for example with EMFILE, must not stop the program.
    this.server.on('error', () => this.dropped.error++);
  }

  close(): void {
    this.server.close();
    for (const session of this.sessions) this.end(session);
  }

  private get greetingTimeoutMs(): number {
    return this.options.greetingTimeoutMs ?? GREETING_TIMEOUT_MS;
  }

  /**
   * Handles a new client. The connection to Sentinel is not opened until the client has sent a byte, so that port scans
   * and the health checks of load balancers do not reach Sentinel.
   */
  private accept(client: Socket): void {
    const timer = setTimeout(() => client.destroy(), this.greetingTimeoutMs);
    client.on('error', () => client.destroy()).once('close', () => clearTimeout(timer));
    client.once('readable', () => {
      clearTimeout(timer);
      const greeting: Buffer | null = client.read();
      if (greeting === null) return void client.destroy();
      client.unshift(greeting);
      this.closeOnError(client, () => {
        if (this.terminator && greeting[0] === TLS_HANDSHAKE) this.terminator.accept(client);
        else if (this.options.tls?.acceptsPlainText === false) client.destroy();
        else this.connect(client, false);
      });
    });
  }

  /** Connects to Sentinel. Unlike TCP, a Unix socket refuses connections while its backlog is full, so that is retried. */
  private connect(client: Socket, isTls: boolean): void {
    if (client.destroyed) return;
    const sentinel = connect(this.options.sentinel);
    const failed = ({ code }: NodeJS.ErrnoException) => {
      if (code === 'EAGAIN') setTimeout(() => this.connect(client, isTls), FULL_BACKLOG_RETRY_MS);
      else client.destroy();
    };
    sentinel.once('error', failed).once('connect', () => {
      sentinel.off('error', failed).on('error', () => sentinel.destroy());
      if (!client.destroyed) this.closeOnError(client, () => this.forward(client, sentinel, isTls));
      if (client.destroyed) sentinel.destroy();
    });
  }

  private forward(client: Socket, sentinel: Socket, isTls: boolean): void {
    const map = this.options.addressMap(isTls);
    const rewriter = new ReplyRewriter((strings) => rewriteAddresses(strings, map));
    const session = { client, sentinel, rewriter, bufferedBytes: 0 };
    this.sessions.add(session);
    client.on('data', (chunk: Buffer) => {
      sentinel.write(chunk);
      this.limitBuffers(session);
    });
    sentinel.on('data', (chunk: Buffer) => {
      this.closeOnError(client, () => client.write(rewriter.push(chunk.toString('latin1')), 'latin1'));
      this.limitBuffers(session);
    });
    // A client that has half-closed its connection still gets its replies.
    client.once('end', () => sentinel.end());
    client.once('close', () => this.end(session));
    // The last reply, such as an error, is delivered if the kernel can take it.
    sentinel.once('close', () => {
      client.destroySoon();
      const timer = setTimeout(() => client.destroy(), this.greetingTimeoutMs).unref();
      client.once('close', () => clearTimeout(timer));
    });
    client.resume();
  }

  private countLimit(reason: LimitReason): void {
    this.dropped[reason]++;
    this.options.onLimit?.(reason);
  }

  private closeOnError(client: Socket, step: () => void): void {
    try {
      step();
    } catch {
      this.dropped.error++;
      client.destroy();
    }
  }

  private limitBuffers(changed: Session): void {
    if (this.sessions.has(changed)) this.measure(changed);
    if (this.bufferedBytes <= MAX_BUFFERED_BYTES) return;
    // Other sessions may have drained since they were last measured.
    for (const session of this.sessions) this.measure(session);
    for (const largest of [...this.sessions].sort((a, b) => b.bufferedBytes - a.bufferedBytes)) {
      if (this.bufferedBytes <= MAX_BUFFERED_BYTES) return;
      this.countLimit('buffer-limit');
      this.end(largest);
    }
  }

  private measure(session: Session): void {
    const bytes = session.client.writableLength + session.sentinel.writableLength + session.rewriter.bufferedBytes;
    this.bufferedBytes += bytes - session.bufferedBytes;
    session.bufferedBytes = bytes;
  }

  private end(session: Session): void {
    if (!this.sessions.delete(session)) return;
    this.bufferedBytes -= session.bufferedBytes;
    session.client.destroy();
    session.sentinel.destroy();
  }
}
