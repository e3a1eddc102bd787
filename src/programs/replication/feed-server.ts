import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type TlsOptions } from 'node:tls';
import { limitConnections } from '../runtime/connection-limit.js';
import { CommandFramer, type Frame } from './framer.js';
import { ReplicaLink } from './replica-link.js';

export interface FeedServerOptions {
  /** The TCP port, or 0 for any free port. */
  readonly port: number;
  /**
   * The address to listen on.
   * @default - all interfaces
   */
  readonly host?: string;
  /**
   * The replication password. If it is a function, it is called for each login.
   * @default - no password is required
   */
  readonly password?: string | (() => string | undefined);
  /**
   * The TLS settings of the port.
   * @default - no TLS
   */
  readonly tls?: Pick<TlsOptions, 'cert' | 'key' | 'ca' | 'requestCert'>;
  /**
   * Handlers for additional commands, by command name. A client must have logged in, and must send one such command at
   * a time.
   * @default - none
   */
  readonly queries?: Readonly<Record<string, () => Promise<string>>>;
  /**
   * Handlers for commands that need no login, by command name. Each returns one line, and the connection then closes.
   * @default - none
   */
  readonly publicQueries?: Readonly<Record<string, () => string>>;
}

const HANDSHAKE_TIMEOUT_MS = 10_000;
const MAX_HANDSHAKE_BYTES = 16 * 1024;
const MAX_CONNECTIONS = 64;

export function newReplicationId(): string {
  return randomBytes(20).toString('hex');
}

/**
 * A server that poses as a master, so that a real server can replicate from this program. It performs the replication
 * handshake, and `accept()` returns the resulting link.
 */
export class FeedServer {
  private readonly server: Server;
  private readonly sockets = new Set<Socket>();
  /**
   * The remote address and port of each connection that has logged in. Addresses are stored instead of sockets, because
   * only the address links a TLS socket to its underlying TCP socket.
   */
  private readonly loggedIn = new Set<string>();
  private readonly events = new EventEmitter();
  /** The newest replica that has sent PSYNC and has not been accepted yet. */
  private waiting?: ReplicaLink;

  static async listen(options: FeedServerOptions): Promise<FeedServer> {
    const feed = new FeedServer(options);
    await once(feed.server.listen(options.port, options.host), 'listening');
    return feed;
  }

  private constructor(private readonly options: FeedServerOptions) {
    const serve = (socket: Socket) => this.serve(socket);
    const { tls } = options;
    this.server = tls
      ? createTlsServer({ ...tls, handshakeTimeout: HANDSHAKE_TIMEOUT_MS }, serve)
      : createServer(serve);
    limitConnections(this.server, MAX_CONNECTIONS, (socket) => this.loggedIn.has(remoteOf(socket)));
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  /** Waits for a replica that has logged in and sent PSYNC. */
  async accept(signal?: AbortSignal): Promise<ReplicaLink> {
    while (!this.waiting) await once(this.events, 'replica', { signal });
    const link = this.waiting;
    this.waiting = undefined;
    return link;
  }

  close(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private serve(socket: Socket): void {
    const framer = new CommandFramer();
    const remote = remoteOf(socket);
    let isLoggedIn = this.password === undefined;
    let link: ReplicaLink | undefined;
    const handshakeTimer = setTimeout(() => link ?? socket.destroy(), HANDSHAKE_TIMEOUT_MS).unref();
    let handledBytes = 0;
    const handle = ({ name, args }: Frame) => {
      const [, first = '', second = ''] = args.map(String);
      const query = this.options.queries?.[name];
      const publicQuery = this.options.publicQueries?.[name];
      if (link) {
        if (name === 'REPLCONF' && first.toUpperCase() === 'ACK') link.onAcknowledged(Number(second));
      } else if (name === 'AUTH') {
        isLoggedIn = this.accepts(String(args.at(-1)));
        socket.write(isLoggedIn ? '+OK\r\n' : '-WRONGPASS invalid replication password\r\n');
      } else if (publicQuery) socket.end(`+${publicQuery()}\r\n`);
      else if (!isLoggedIn) socket.write('-NOAUTH Authentication required.\r\n');
      else if (name === 'PSYNC') link = this.enqueue(socket, first, Number(second));
      else if (query) {
        // A client that keeps polling stays connected.
        handshakeTimer.refresh();
        void this.replyToQuery(socket, query).then(() => {
          handledBytes = socket.bytesRead;
        });
      } else if (name === 'PING') socket.write('+PONG\r\n');
      else socket.write(name === 'REPLCONF' ? '+OK\r\n' : '-ERR this server only feeds replicas\r\n');
    };
    this.sockets.add(socket);
    socket.setNoDelay(true).setKeepAlive(true, HANDSHAKE_TIMEOUT_MS);
    socket.on('timeout', () => socket.destroy());
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      clearTimeout(handshakeTimer);
      this.sockets.delete(socket);
      this.loggedIn.delete(remote);
      if (this.waiting === link) this.waiting = undefined;
    });
    socket.on('data', (chunk: Buffer) => {
      try {
        if (!link && socket.bytesRead - handledBytes > MAX_HANDSHAKE_BYTES) socket.destroy();
        else for (const frame of framer.push(chunk)) handle(frame);
        if (isLoggedIn) this.loggedIn.add(remote);
      } catch {
        // The peer does not speak the protocol.
        socket.destroy();
      }
    });
  }

  private async replyToQuery(socket: Socket, query: () => Promise<string>): Promise<void> {
    const bulk = (text: string) => `$${Buffer.byteLength(text)}\r\n${text}\r\n`;
    socket.write(await query().then(bulk, ({ message }: Error) => `-ERR ${message.replace(/\s+/g, ' ')}\r\n`));
  }

  /**
   * Creates the link for a replica that has sent PSYNC, and offers it to `accept()`.
   * @param nextOffset the offset from PSYNC: the first byte that the replica lacks, counted from 1
   */
  private enqueue(socket: Socket, replicationId: string, nextOffset: number): ReplicaLink {
    this.waiting?.close();
    const link = new ReplicaLink(socket, nextOffset > 0 ? { replicationId, offset: nextOffset - 1 } : undefined);
    this.waiting = link;
    this.events.emit('replica');
    return link;
  }

  private get password(): string | undefined {
    const { password } = this.options;
    return typeof password === 'function' ? password() : password;
  }

  private accepts(offered: string): boolean {
    const { password } = this;
    const digest = (text: string) => createHash('sha256').update(text).digest();
    return password === undefined || timingSafeEqual(digest(offered), digest(password));
  }
}

function remoteOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`;
}
