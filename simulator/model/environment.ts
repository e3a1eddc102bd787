import type { AgentEvent } from '../../src/programs/agent/state/events.js';
import { EventQueue } from './events.js';
import { Branch, type Dataset } from './history.js';
import { SimulatedNetwork } from './network.js';
import { Random } from './random.js';
import type { Setting, SimulatedEngineSettings } from './setting.js';

export type Invariant =
  | 'a confirmed write is lost'
  | 'a replaced master returned without an election'
  | 'a healthy majority makes no progress'
  | 'a read is stale'
  | 'an empty server became master'
  | 'the Sentinels disagree in one epoch'
  | 'an unnecessary failover'
  | 'a healthy server was killed'
  | 'a password was sent to a non-member'
  | 'no master after the faults'
  | 'not healthy after the faults'
  | 'a planned stop lost a write'
  | 'two Sentinels were restarted at once'
  | 'an old password or certificate is in use'
  | 'stale votes still count'
  | 'a server was writable before the promotion'
  | 'a promoted topology was loaded'
  | 'loaded data is lost';

export interface InvariantViolation {
  readonly invariant: Invariant;
  readonly at: number;
  readonly what: string;
}

/** The event of a simulated server that the charts mark. */
interface ModelEvent {
  readonly name: 'became-master';
}

/** One log entry: its source, its message, and the structured event if there is one. */
export type Note = readonly [who: string, what: string, event?: AgentEvent | ModelEvent];

/** The basis of a simulation that all its parts share: time, network, randomness, settings and the log. */
export class SimulationEnvironment {
  readonly events = new EventQueue();
  readonly network: SimulatedNetwork;
  readonly random: Random;
  /** Whether no fault is active. If so, clients write less often to speed up the simulation. */
  isQuiet = true;
  /**
   * The multiplier for the durations of full syncs, loading and rewrites. A higher value simulates a larger dataset.
   */
  growth = 1;
  private branches = 0;
  /** The settings of the pods that were created with another number of servers, by host. */
  protected readonly rescaled = new Map<number, Setting>();
  readonly violations: InvariantViolation[] = [];

  constructor(
    readonly setting: Setting,
    readonly engine: SimulatedEngineSettings,
    private readonly listener?: (at: number, note: Note) => void,
  ) {
    const { seed, latency } = setting;
    this.random = new Random(seed, 'world');
    this.network = new SimulatedNetwork(this.events, new Random(seed, 'network'), latency, this.clientHost + 1);
  }

  /** The index of the network host on which the clients run, outside the topology's pods. */
  get clientHost(): number {
    return this.setting.servers + this.setting.separateSentinels;
  }

  /** Returns the engines' settings in one pod. Pods differ while the number of servers changes. */
  engineOf(host: number): SimulatedEngineSettings {
    return this.rescaled.get(host)?.engine ?? this.engine;
  }

  /** Whether the configuration of the pod on `host` lists the pod on `other`. */
  lists(host: number, other: number): boolean {
    return other < (this.rescaled.get(host) ?? this.setting).servers || other >= this.setting.servers;
  }

  newRoot(): Branch {
    return new Branch(++this.branches);
  }

  newBranch(from: Dataset): Branch {
    return new Branch(++this.branches, from.branch, from.count);
  }

  copyMs(): number {
    return this.growth * this.setting.copyMs * this.random.between(0.7, 1.5);
  }

  loadMs(): number {
    return this.growth * this.setting.loadMs * this.random.between(0.7, 1.5);
  }

  rewriteMs(): number {
    return this.growth * this.setting.rewriteMs * this.random.between(0.7, 1.5);
  }

  /** Logs an entry. The function `note` creates the entry, and is called only if there is a listener. */
  note(note: () => Note): void {
    this.listener?.(this.events.now, note());
  }

  violated(invariant: Invariant, what: string): void {
    if (this.violations.some((other) => other.invariant === invariant)) return;
    this.violations.push({ invariant, at: this.events.now, what });
    this.note(() => ['VIOLATION', `${invariant}: ${what}`]);
  }
}
