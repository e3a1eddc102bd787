import type { MemberAddress } from '../../programs/agent/decide/observed-state.js';
import type { SimulationEnvironment } from './environment.js';
import type { ScheduledEvent } from './events.js';
import type { Branch, Dataset } from './history.js';
import { REPLICATION } from './network.js';
import { Process } from './process.js';
import type { Disk, SimulatedVolume } from './volume.js';

/** The role and data of a simulated server, on which its persistence, pauses and replication operate. */
export abstract class ServerState extends Process {
  abstract readonly world: SimulationEnvironment;
  abstract readonly ordinal: number;
  abstract readonly address: MemberAddress;
  abstract readonly disk: Disk;
  role: 'master' | 'replica' = 'master';
  /** The epoch whose ACL user this server replicates with. Undefined for the login that every server accepts. */
  loginEpoch?: number;
  /** Whether the server has a replication backlog (`repl_backlog_active`). */
  hasBacklog = false;
  branch!: Branch;
  count = 0;
  /** The replication offset. */
  offset = 0;
  /** The previous replication ID, and the offset up to which it is valid (`replid2`). */
  previous?: { readonly replicationId: number; readonly offset: number };
  loading = false;
  /** Whether the server has been a master or has synced with one since it started. */
  hasSynced = false;
  /**
   * Overrides how long each full sync from this server takes, in milliseconds. A restart clears the override.
   * @default - a random duration
   */
  copyMs?: number;
  volume!: SimulatedVolume;
  /** Whether an event loop iteration is in progress. */
  isInTurn = false;
  /**
   * The number of times that the server has disconnected all clients. A client can compare it with the value at the
   * time it connected, to detect that it was disconnected.
   */
  clients = 0;

  get now(): number {
    return this.events.now;
  }

  get dataset(): Dataset {
    return { branch: this.branch, count: this.count };
  }

  later(ms: number, life: number, run: () => void): ScheduledEvent {
    return this.events.after(ms, () => {
      if (this.alive && this.life === life) run();
    });
  }

  /** Sends a message to another server over a replication connection. `since` is when that connection was opened. */
  replicate(to: ServerState, run: () => void, since: number): void {
    this.send(to.host, () => to.receive(run, undefined, undefined, REPLICATION), since, REPLICATION);
  }
}

interface Held {
  readonly run: () => void;
  readonly clients: number;
}

/** A server's write pause, caused by `CLIENT PAUSE WRITE` or a shutdown. Blocked commands run after the pause. */
export class Pause {
  /** Whether the server is paused until it exits, during a shutdown. */
  untilExit = false;
  private until = 0;
  private held: Held[] = [];
  private timer?: ScheduledEvent;

  constructor(private readonly server: ServerState) {}

  start(): void {
    this.untilExit = false;
    this.until = 0;
    this.held = [];
  }

  get isOn(): boolean {
    return this.until > this.server.now || this.untilExit;
  }

  /**
   * Blocks a command until the pause ends. The command is discarded if its client is disconnected before then.
   * @param clients The server's disconnect counter (`ServerState.clients`) when the client connected. Omit it for
   *   an agent or Sentinel, whose connection stays open.
   */
  hold(run: () => void, clients = Number.POSITIVE_INFINITY): void {
    this.held.push({ run, clients });
  }

  begin(ms: number): void {
    const { server } = this;
    this.until = Math.max(this.until, server.now + ms);
    this.timer?.cancel();
    this.timer = server.later(this.until - server.now, server.life, () => server.receive(() => this.resume()));
  }

  stop(): void {
    this.until = 0;
    this.resume();
  }

  private resume(): void {
    if (this.isOn) return;
    const { held } = this;
    this.held = [];
    for (const { run, clients } of held) if (clients >= this.server.clients) run();
  }

  end(): void {
    this.timer?.cancel();
    this.held = [];
  }
}
