import type { IncarnationRecord } from '../../src/contract/receiving.js';
import type { Repair } from '../../src/programs/agent/protocol/position.js';
import type { EpochRecord } from '../../src/programs/agent/protocol/state.js';
import type { SentinelEpochs } from '../../src/programs/agent/state/observed-state.js';
import type { VolumeFact } from '../../src/programs/agent/state/orders.js';
import type { EventQueue } from './events.js';
import { type Dataset, depthOf } from './history.js';
import type { Random } from './random.js';

export interface AppendOnlyFile {
  /** The data written to the file, which survives a process crash. */
  written: Dataset;
  /** The data flushed by fsync, which survives a power loss. */
  synced: Dataset;
  /**
   * The number of leading entries that the last AOF rewrite moved into the base file. The agent cannot read the base
   * file, so the epochs and offsets recorded in these entries are hidden from it.
   */
  base: number;
  /** Whether a power loss has discarded the end of the file. */
  isCut?: boolean;
}

/** The snapshot that a server saves when its pod is deleted, with the server's replication offset. */
export interface Snapshot extends Dataset {
  readonly offset: number;
}

/** The state that a Sentinel saves in its configuration file. */
export interface SentinelFile extends SentinelEpochs {
  readonly master: number;
}

export class SimulatedVolume {
  aof?: AppendOnlyFile;
  /** Set from a planned stop until the next start of the server. */
  snapshot?: Snapshot;
  /** Whether the append-only file is corrupt. */
  damaged = false;
  /** Set if the append-only file has lost its end, until the server is a master or in sync again. */
  repair?: Repair;
  sentinel?: SentinelFile;
  incarnation?: IncarnationRecord;
  record?: EpochRecord;
  readonly facts = new Set<VolumeFact>();
  /** The append-only file that the agent flagged as outdated. If `aof` differs, a rewrite has replaced that file. */
  private outdated?: AppendOnlyFile;

  note(fact: VolumeFact, holds: boolean): void {
    if (holds) this.facts.add(fact);
    else this.facts.delete(fact);
    if (fact === 'outdated') this.outdated = this.aof;
    if (fact === 'outdated' && !holds) this.repair = undefined;
  }

  /** Cuts off the end of the append-only file, so that only `remainder` is left. The server must be stopped. */
  tear(remainder: Dataset, repair: Repair): void {
    if (!this.aof) return;
    Object.assign(this.aof, { written: remainder, synced: remainder, isCut: true });
    this.repair = repair;
    this.snapshot = undefined;
  }

  /**
   * Whether the append-only file contains the last full sync: `outdated` if it does not yet, and `written` once it has
   * been rewritten. Undefined unless the agent has flagged the file as outdated.
   */
  get copied(): 'outdated' | 'written' | undefined {
    if (!this.facts.has('outdated')) return undefined;
    return this.outdated === this.aof ? 'outdated' : 'written';
  }

  /** Simulates a power loss, which discards everything written since the last fsync. */
  losePower(): void {
    const { aof } = this;
    if (aof === undefined) return;
    if (depthOf(aof.written) > depthOf(aof.synced)) aof.isCut = true;
    aof.written = aof.synced;
  }
}

/** The disk behind a pod's volume, which can be slow, stalled, failed or full. */
export class Disk {
  /** The extra duration of each fsync, in milliseconds. */
  slowness = 0;
  private lastFsync = 0;
  /** Whether writes fail for lack of space. */
  full = false;
  /** Whether there is room for appends, but not for another copy of the data: a rewrite, a snapshot or a full sync. */
  nearlyFull = false;
  /** Whether every request fails with EIO. */
  failed = false;
  /** The time until which the disk completes no request. */
  stalledUntil = 0;

  constructor(
    private readonly events: EventQueue,
    private readonly random: Random,
    private readonly fsyncMs: number,
  ) {}

  get isWritable(): boolean {
    return !this.full && !this.failed;
  }

  get canStoreCopy(): boolean {
    return this.isWritable && !this.nearlyFull;
  }

  /** The rest of the current stall in milliseconds, or 0. */
  get stallMs(): number {
    return Math.max(0, this.stalledUntil - this.events.now);
  }

  /** The duration of the latest fsync or of the slowest possible next one, whichever is longer, in milliseconds. */
  get longestFsync(): number {
    return Math.max(this.lastFsync, this.fsyncMs * 1.5 + this.slowness * 1.2);
  }

  /** The mean duration of an fsync that starts now, in milliseconds. */
  get typicalFsync(): number {
    return this.stallMs + this.fsyncMs + this.slowness;
  }

  /** Returns the duration of one fsync, in milliseconds. */
  fsync(): number {
    this.lastFsync = this.fsyncMs * (0.5 + this.random.next()) + this.slowness * (0.8 + 0.4 * this.random.next());
    return this.stallMs + this.lastFsync;
  }
}
