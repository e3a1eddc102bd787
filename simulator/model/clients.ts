import { KEY_COUNT } from './history.js';
import type { WriteReply } from './ledger.js';
import { COMMANDS } from './network.js';
import type { Process } from './process.js';
import { Random } from './random.js';
import type { RelayedRequest, RelayWorld, SimulatedRelay } from './relay.js';
import type { Sentinel } from './sentinel.js';
import type { SentinelWorld } from './sentinel-state.js';
import type { ServerWorld, SimulatedServer } from './server.js';
import { handleWrite } from './server-commands.js';

const REPLY_TIMEOUT_MS = 1000;
const WAIT_TIMEOUT_MS = 500;
const DISCOVERY_RETRY_MS = 100;
const SENTINEL_TIMEOUT_MS = 300;

/** The factor by which clients write less often while no fault is active. */
const QUIET_FACTOR = 4;

/**
 * A simulated client. It asks a Sentinel for the master, verifies the role, and sends one numbered write at a time.
 *
 * Simplified: it has one connection instead of a pool, and gives up on an unresponsive master after one second.
 */
export class SimulatedWriter {
  private server?: SimulatedServer;
  /** The gateway through which the client is connected, in the durable profile. */
  private relayed?: { readonly relay: SimulatedRelay; readonly send: (request: RelayedRequest) => void };
  private life = 0;
  /**
   * The server's `CLIENT KILL` counter, copied when this client connected. If the counter has increased since, the
   * server has closed this connection.
   */
  private clients = 0;
  private since = 0;
  private attempt = 0;
  private next = 0;
  /** The time at which the pending write was sent. Undefined if no write is pending. */
  private openSince?: number = undefined;
  private isWatched = false;
  private readonly random: Random;
  stopped = false;

  constructor(
    private readonly world: RelayWorld & ServerWorld & SentinelWorld,
    readonly host: number,
    index: number,
    /**
     * The only Sentinel that this client asks, like a client on an isolated node. If undefined, the client tries each
     * Sentinel in turn.
     */
    private readonly only?: Sentinel,
    /** The fraction of writes that are followed by `WAIT`. */
    private readonly waitShare = world.setting.waitShare,
  ) {
    this.random = new Random(world.setting.seed, `writer-${index}-${host}`);
    this.attempt = index;
    for (const peer of [...world.servers, ...world.relays])
      peer.watch({ host, closed: (process) => this.closed(process) });
  }

  get writesTo(): SimulatedServer | undefined {
    return this.server;
  }

  begin(): void {
    this.world.events.after(this.random.between(0, 200), () => this.find());
  }

  private later(ms: number, run: () => void): void {
    this.world.events.after(ms, () => {
      if (!this.stopped) run();
    });
  }

  private retryDiscovery(attempt: number, ms: number): void {
    this.later(ms, () => {
      if (this.attempt === attempt && this.server === undefined) this.find();
    });
  }

  private find(): void {
    if (this.stopped) return;
    const { network, sentinels } = this.world;
    const attempt = ++this.attempt;
    const sentinel = this.only ?? (sentinels[attempt % sentinels.length] as Sentinel);
    this.retryDiscovery(attempt, SENTINEL_TIMEOUT_MS);
    network.connectTo(this.host, sentinel, () => {
      if (this.attempt !== attempt || !sentinel.responsive) return;
      const server = sentinel.master.target as SimulatedServer;
      const relay = this.world.relays[server.ordinal];
      if (relay) {
        this.connectThrough(relay, attempt);
        return;
      }
      network.connectTo(this.host, server, () =>
        server.receive(
          () => {
            if (server.role !== 'master' || server.loading) return;
            const { life, clients } = server;
            const onConnected = () => {
              if (this.attempt !== attempt || this.server !== undefined) return;
              this.server = server;
              this.life = life;
              this.clients = clients;
              this.since = this.world.events.now;
              this.write();
            };
            server.send(this.host, onConnected, this.world.events.now);
          },
          () => this.retryDiscovery(attempt, DISCOVERY_RETRY_MS / 2),
        ),
      );
    });
  }

  private connectThrough(relay: SimulatedRelay, attempt: number): void {
    const onClosed = () => this.attempt === attempt && this.leave(this.server ? 10 : DISCOVERY_RETRY_MS / 2);
    relay.connect(this.host, 'master', onClosed, (send) => {
      if (this.attempt !== attempt) return;
      this.server = relay.server;
      this.relayed = { relay, send };
      this.write();
    });
  }

  /** Creates the next request. It calls `done` on the client if the reply arrives. */
  protected request(server: SimulatedServer, done: (answer?: WriteReply) => void): RelayedRequest {
    const { setting, ledger } = this.world;
    const write = ledger.next(this.host);
    const replicas = !this.relayed && this.random.chance(this.waitShare) ? Math.floor(setting.servers / 2) : 0;
    return (reply) =>
      handleWrite(server, server.clients, write, replicas, WAIT_TIMEOUT_MS, (answer) =>
        reply(() => {
          ledger.answered(write, answer, replicas);
          done(answer);
        }),
      );
  }

  /** A shared callback, which avoids allocating a closure for each write. */
  private readonly writeNext = () => this.write();

  private write(): void {
    const { server, life, clients, since, world } = this;
    if (server === undefined || this.stopped) return;
    const number = ++this.next;
    const request = this.request(server, (answer) => {
      if (this.next === number && this.server === server && this.life === life) this.after(answer);
    });
    const run = () => clients === server.clients && request((received) => server.send(this.host, received, since));
    if (this.relayed) this.relayed.send(request);
    else
      world.network.send(this.host, server.host, () => server.receive(run, undefined, life), since, COMMANDS, server);
    this.openSince = world.events.now;
    if (!this.isWatched) this.watch(this.openSince);
  }

  /** Enforces the reply timeout. All writes share one timer, which is cheaper than a timer for each write. */
  private watch(since: number): void {
    this.isWatched = true;
    this.world.events.at(since + REPLY_TIMEOUT_MS, () => {
      this.isWatched = false;
      const { openSince } = this;
      if (this.stopped || openSince === undefined) return;
      if (openSince > since) this.watch(openSince);
      else this.leave(0);
    });
  }

  private after(answer?: WriteReply): void {
    this.next++;
    this.openSince = undefined;
    if (answer?.kind === 'error' && answer.error !== 'NOREPLICAS') {
      this.leave(DISCOVERY_RETRY_MS);
      return;
    }
    const { writeEveryMs } = this.world.setting;
    const pause = this.world.isQuiet ? QUIET_FACTOR * writeEveryMs : writeEveryMs;
    this.world.events.after(pause * this.random.between(0.5, 1.5), this.writeNext);
  }

  private leave(pause: number): void {
    this.server = undefined;
    this.relayed = undefined;
    this.next++;
    this.openSince = undefined;
    this.retryDiscovery(this.attempt, pause);
  }

  closed(process: Process): void {
    if (this.relayed?.relay === process) this.leave(10);
    if (this.relayed || this.server !== process) return;
    const server = process as SimulatedServer;
    if (server.alive && server.life === this.life && server.clients === this.clients) return;
    this.leave(10);
  }
}

/** A client that reads one key or the master's whole dataset instead of writing. The ledger checks each result. */
export class SimulatedReader extends SimulatedWriter {
  private reads = 0;

  protected override request(server: SimulatedServer, done: () => void): RelayedRequest {
    const key = this.reads++ % (KEY_COUNT + 1);
    return readRequest(server, done, key < KEY_COUNT ? String(key) : undefined);
  }
}

/** Begins a read. `done` is called if the client gets the reply. */
export function readRequest(server: SimulatedServer, done: () => void, key?: string): RelayedRequest {
  const check = server.world.ledger.beginRead(server, key);
  const request: RelayedRequest = (reply) => {
    const { dataset, loading } = server;
    reply(() => {
      if (!loading) check(dataset);
      done();
    });
  };
  return key === undefined ? request : Object.assign(request, { keys: [key] });
}
