import { REDIS_PORT } from '../../src/contract/ports.js';
import { GATEWAY_SILENCE_MS } from '../../src/contract/relay.js';
import {
  type PeerReply,
  RELAY_WAIT_MS,
  type RelayLink,
  type RelayPort,
  type ReplicationView,
  type WaitCommand,
  type WaitResult,
} from '../../src/programs/gateway/release/host.js';
import { Relay } from '../../src/programs/gateway/release/relay.js';
import type { Failure } from '../../src/redis/outcome.js';
import type { SimulationEnvironment } from './environment.js';
import { once } from './events.js';
import { COMMANDS } from './network.js';
import { Process } from './process.js';
import { SimulatedRelayFile } from './relay-file.js';
import { SimulatedKeyWatch, SimulatedWitness } from './relay-reads.js';
import { publish, type SimulatedServer } from './server.js';

const PUBLISH_BYTES = 45;
const DRAIN_TIMEOUT_MS = 1000;
/** The fraction of replies at which the gateway stalls for up to `MAX_STALL_MS`, while a fault is active. */
const STALL_SHARE = 0.002;
const MAX_STALL_MS = 5000;

/** Runs on the server. It calls `reply` with the function that runs on the client when the reply arrives. */
export interface RelayedRequest {
  (reply: (received: () => void) => void): void;
  /** Set for a read of only these keys. */
  readonly keys?: readonly string[];
}

/** The part of the simulation that a gateway uses. */
export interface RelayWorld extends SimulationEnvironment {
  readonly servers: readonly SimulatedServer[];
  readonly relays: readonly SimulatedRelay[];
  readonly relayConfirmations?: number;
  readonly stallsGateways: boolean;
  serverAt(address: string): SimulatedServer | undefined;
}

/**
 * The gateway of a pod in the durable profile. It runs the real `Relay`, and outlives the pod's server.
 *
 * Simplified: buffers are unlimited, and the gateway's password and certificate are always accepted.
 */
export class SimulatedRelay extends Process {
  readonly port = 'gateway';
  /** The content of the agent's term file. */
  term?: string;
  maxStaleMs = 0;
  /** The number of reads that have needed no confirmation. */
  cleanReads = 0;
  private logic!: Relay;
  /** Each function closes one connection to the server if the server has dropped it. */
  private readonly connections = new Set<() => void>();

  constructor(
    readonly world: RelayWorld,
    readonly server: SimulatedServer,
  ) {
    super(world.events, server.network, server.host);
    server.watch(this);
  }

  get name(): string {
    return `gateway-${this.server.ordinal}`;
  }

  /** Whether the agent would miss the gateway's heartbeats. */
  get isDown(): boolean {
    return !this.alive || this.events.now - (this.stoppedAt ?? Infinity) >= GATEWAY_SILENCE_MS;
  }

  start(): void {
    this.begin();
    const { world, server, life, events } = this;
    const { servers, relayConfirmations: required = world.engineOf(this.host).minReplicas, engine } = world;
    const peers = servers
      .filter((other) => other !== server && world.lists(this.host, other.host))
      .map(({ address }) => address);
    const after = (ms: number, run: () => void) => events.after(ms, () => this.receive(run, undefined, life));
    this.logic = new Relay({
      now: () => events.now,
      after,
      defer: (run) => after(0, run),
      access: () => ({ peers, required, timeoutMs: engine.downAfter }),
      connect: () => new SimulatedRelayLink(this),
      askPeer: (address, done) => {
        const peer = world.serverAt(address) as SimulatedServer;
        const finish = this.onceInTime(
          (reply: PeerReply = 'silent') => this.receive(() => done(reply), undefined, life),
          engine.downAfter,
        );
        world.relays[peer.ordinal]?.connect(
          this.host,
          'read',
          () => finish('down'),
          (send) =>
            send((reply) => {
              const view = viewOf(peer);
              reply(() => finish(view));
            }),
        );
      },
      file: new SimulatedRelayFile(this, server),
      // A simulated replica reports its fsync without a second request.
      requestAcks: () => {},
      term: () => this.term,
      reportsKeysInOrder: true,
      watchKeys: (_, changed) => new SimulatedKeyWatch(this, changed),
      connectWitness: (address) =>
        new SimulatedWitness(
          this,
          world.relays[(world.serverAt(address) as SimulatedServer).ordinal] as SimulatedRelay,
        ),
      maxStaleMs: this.maxStaleMs,
      report: {
        readClean: (replies) => {
          this.cleanReads += replies;
        },
        confirmed: () => {},
        closed: (_, count, cause) =>
          count > 0 && world.note(() => [this.name, `closes ${count} connections: ${cause}`]),
      },
    });
  }

  /** Handles the agent's request to drain. `done` is also called if the request times out. */
  drain(done: () => void): void {
    const finish = this.onceInTime(done, DRAIN_TIMEOUT_MS);
    this.receive(() => this.logic.drain(finish), finish);
  }

  /** Connects a client on the given host. Both callbacks run on that host. */
  connect(
    client: number,
    port: RelayPort,
    onClosed: () => void,
    onOpen: (send: (request: RelayedRequest) => void) => void,
  ): void {
    const since = this.events.now;
    const toClient = (run: () => void) => this.send(client, run, since);
    const refuse = () => toClient(onClosed);
    const admit = () => {
      const session = new SimulatedRelaySession(this, this.logic, toClient, refuse);
      const { life } = this;
      const send = (request: RelayedRequest) =>
        this.network.send(
          client,
          this.host,
          () => this.receive(() => session.forward(request), undefined, life),
          since,
          COMMANDS,
          this,
        );
      toClient(() => onOpen(send));
      return session;
    };
    this.network.connectTo(client, this, () => this.receive(() => this.logic.accept({ port, admit, refuse })));
  }

  /** Opens a connection to the pod's server. */
  dial(onClosed: () => void) {
    const { server, life } = this;
    const { life: serverLife, clients } = server;
    const isOpen = () => server.alive && server.life === serverLife && server.clients === clients;
    const check = () => !isOpen() && this.connections.delete(check) && onClosed();
    this.connections.add(check);
    if (!server.alive) this.send(this.host, () => this.closed());
    return {
      toServer: (run: () => void) => this.send(this.host, () => server.receive(() => isOpen() && run())),
      toRelay: (run: () => void) => isOpen() && server.send(this.host, () => this.receive(run, undefined, life)),
      close: () => this.connections.delete(check),
    };
  }

  /** Called when the server has exited or disconnected its clients. */
  closed(): void {
    this.receive(() => {
      for (const check of [...this.connections]) check();
    });
  }

  protected ended(): void {
    this.connections.clear();
    this.server.leaveFsyncToRelay(false);
  }

  /** Wraps `done` so that it runs once: at the first call, or without a value after the timeout. */
  private onceInTime<Value>(done: (value?: Value) => void, timeoutMs: number): (value?: Value) => void {
    const finish = once(done);
    this.events.after(timeoutMs, () => finish());
    return finish;
  }
}

class SimulatedRelaySession {
  private readonly connection;
  private readonly unread: RelayedRequest[] = [];
  private held = 0;
  private isSuspended = false;
  private serverEnded = false;
  private isClosed = false;

  constructor(
    private readonly gateway: SimulatedRelay,
    private readonly logic: Relay,
    private readonly toClient: (run: () => void) => void,
    private readonly closeClient: () => void,
  ) {
    this.connection = gateway.dial(() => {
      this.serverEnded = true;
      if (this.held === 0) this.close();
    });
  }

  forward(request: RelayedRequest): void {
    const { toServer, toRelay } = this.connection;
    const execute = () => request((received) => toRelay(() => this.check(received, request.keys)));
    if (this.isSuspended) this.unread.push(request);
    else
      this.logic.submit(
        () => this.isClosed || toServer(execute),
        () => !request.keys,
      );
  }

  /** The simulated client sends its first request only after its admission. */
  start(): void {}

  /** Simulated reads are never refused, which gives them more chances to be stale. */
  refuseReads(): boolean {
    return this.held === 0;
  }

  suspend(isSuspended: boolean): void {
    this.isSuspended = isSuspended;
    for (const request of this.unread.splice(0)) this.forward(request);
  }

  close(): boolean {
    if (this.isClosed) return false;
    this.isClosed = true;
    this.connection.close();
    this.logic.ended(this);
    this.closeClient();
    return true;
  }

  private check(received: () => void, keys?: readonly string[]): void {
    const release = () => {
      if (!this.isClosed) this.toClient(received);
      if (--this.held === 0 && this.serverEnded) this.close();
    };
    const hold = () => this.logic.hold(this, release);
    this.held++;
    if (!keys || !this.logic.check(this, keys, (verdict) => (verdict === 'hold' ? hold() : release()))) hold();
    const { random, isQuiet, stallsGateways } = this.gateway.world;
    if (stallsGateways && !isQuiet && random.chance(STALL_SHARE)) this.gateway.occupy(random.between(0, MAX_STALL_MS));
  }
}

class SimulatedRelayLink implements RelayLink {
  isClosed = false;
  private readonly server: SimulatedServer;
  private readonly connection;
  private readonly failure: Failure;
  private readonly pending: ((failure: Failure) => void)[] = [];
  /** The commands that the server has not finished. Only the first one runs. */
  private readonly commands: (() => void)[] = [];
  private publishedOffset = 0;

  constructor(private readonly gateway: SimulatedRelay) {
    this.server = gateway.server;
    this.failure = {
      kind: 'refused',
      message: 'no connection to the server',
      ...(!this.server.alive && { isNotListening: true }),
    };
    this.connection = gateway.dial(() => this.close());
  }

  close(): void {
    const { gateway } = this;
    this.isClosed = true;
    this.connection.close();
    for (const fail of this.pending.splice(0))
      gateway.send(gateway.host, () => gateway.receive(() => fail(this.failure)));
  }

  info(done: (view: ReplicationView | Failure) => void, withFile: boolean): void {
    this.send<ReplicationView>(done, (reply) =>
      reply({ ...viewOf(this.server), ...(!withFile && { fileVersion: undefined }) }),
    );
  }

  publish(done: (failure?: Failure) => void): void {
    const { server } = this;
    const run = (reply: (result: undefined) => void): void => {
      if (server.isPaused) server.pauses.hold(() => run(reply), server.clients);
      else
        publish(server, PUBLISH_BYTES, () => {
          this.publishedOffset = server.offset;
          reply(undefined);
        });
    };
    this.send(done, run);
  }

  wait(command: WaitCommand, replicas: number, done: (result: WaitResult | Failure) => void): void {
    const { server } = this;
    this.send<WaitResult>(done, (reply) =>
      // A simulated replica reports both offsets together, so any other wait is rare, and times out.
      server.feed.wait(this.publishedOffset, command === 'WAIT' ? replicas : Infinity, RELAY_WAIT_MS, () => {
        const fsynced = {
          locally: server.file.reportsFsync,
          replicas: server.feed.fsyncedBy(this.publishedOffset),
        };
        reply(viewOf(server, fsynced));
      }),
    );
  }

  private send<Result>(done: (result: Result | Failure) => void, run: (reply: (result: Result) => void) => void): void {
    const { commands, pending, connection } = this;
    const reply = (result: Result) => {
      connection.toRelay(() => pending.shift() && done(result));
      commands.shift();
      commands[0]?.();
    };
    pending.push(done);
    if (commands.push(() => run(reply)) === 1) connection.toServer(() => commands[0]?.());
  }
}

function viewOf(
  { role, branch, offset, previous, link, feed, file, count }: SimulatedServer,
  fsynced?: WaitResult['fsynced'],
): WaitResult {
  return {
    role,
    replicationId: String(branch.id),
    offset,
    previous: previous && { replicationId: String(previous.replicationId), offset: previous.offset },
    fileVersion: file.syncsBeforeSending && !file.rewriting ? String(count) : undefined,
    linkUp: link.state === 'up',
    replicas: feed.slots.map(({ replica, state, ack }) => ({
      host: replica.address,
      port: REDIS_PORT,
      state,
      offset: ack,
    })),
    fsynced,
  };
}
