import type { MemberAddress } from '../../src/programs/agent/state/observed-state.js';
import type { Disk } from './disk.js';
import type { SimulationEnvironment } from './environment.js';
import type { ScheduledEvent } from './events.js';
import type { Branch, Dataset } from './history.js';
import { type Channel, COMMANDS, REPLICATION } from './network.js';
import type { ListeningPort } from './packet-filter.js';
import { Process } from './process.js';
import type { SimulatedVolume } from './volume.js';

export interface QueuedMessage {
  readonly to: number;
  readonly run: () => void;
  readonly since: number;
  readonly channel: Channel;
  readonly listener: ListeningPort;
  readonly bytes: number;
}

/** The role and data of a simulated server, on which its persistence, pauses and replication operate. */
export abstract class ServerState extends Process {
  abstract readonly world: SimulationEnvironment;
  abstract readonly ordinal: number;
  abstract readonly address: MemberAddress;
  abstract readonly disk: Disk;
  protected abstract readonly outbox: { send(message: QueuedMessage): void };
  readonly port = 'server';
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

  override send(to: number, run: () => void, since = -1, bytes = 0): void {
    this.outbox.send({ to, run, since, channel: COMMANDS, listener: this, bytes });
  }

  /**
   * Sends a message to another server over a replication connection.
   * @param since the time at which that connection was opened
   * @param listener the master's end of that connection
   */
  replicate(to: ServerState, handle: () => void, since: number, bytes = 0, listener: ServerState = this): void {
    const run = () => to.receive(handle, undefined, undefined, REPLICATION);
    this.outbox.send({ to: to.host, run, since, channel: REPLICATION, listener, bytes });
  }
}
