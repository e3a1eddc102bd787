import type { IncarnationRecord } from '../../src/contract/receiving.js';
import type { Repair } from '../../src/programs/agent/protocol/position.js';
import type { EpochRecord } from '../../src/programs/agent/protocol/state.js';
import type { SentinelEpochs } from '../../src/programs/agent/state/observed-state.js';
import type { VolumeFact } from '../../src/programs/agent/state/orders.js';
import { type Dataset, depthOf } from './history.js';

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
