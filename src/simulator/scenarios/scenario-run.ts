import { pickPolicy } from '../../contract/policy.js';
import type { Note } from '../model/environment.js';
import { Random } from '../model/random.js';
import { drawSetting, type Setting, type SettingOptions } from '../model/setting.js';
import { World } from '../model/world.js';
import { FAULT_EFFECTS } from '../random/effects.js';
import { drawFaults } from '../random/faults.js';
import { findHealthProblem } from '../random/health.js';
import { FaultSchedule } from '../random/schedule.js';
import { Victims } from '../random/victims.js';
import { parseAction, type TimedAction } from './actions.js';
import { FaultTarget } from './fault-target.js';
import { type Placement, placementOf } from './placement.js';
import type { Shape } from './shape.js';

type Listener = (at: number, note: Note) => void;

export interface ScenarioRunProps {
  readonly shape: Shape;
  readonly seed: number;
  readonly load: Load;
  readonly acts: readonly TimedAction[];
  /**
   * The time at which the clients raise their write rate from 25 % to 100 %, in milliseconds.
   * @default - 1 s before the first entry of `acts`
   */
  readonly fullRateAt?: number;
  readonly listener?: Listener;
}

export interface ScheduleProps extends SettingOptions {
  readonly seed: number;
  readonly acts: readonly TimedAction[];
  readonly listener?: Listener;
}

/** How long before the first fault the clients start writing at the full rate, in milliseconds. */
export const FULL_RATE_LEAD_MS = 1000;
/** How long before a fault its `prepare` step runs, in milliseconds. */
const PREPARE_LEAD_MS = 2000;

interface Step {
  readonly at: number;
  readonly run: () => void;
}

/**
 * A scenario in progress: a simulated topology, and the timed faults and repairs (`acts`) to apply to it.
 *
 * The same topology, seed and `acts` always give the same events, whether the caller advances the time in small or
 * large steps. To ensure this, faults and repairs are applied only between simulated events.
 */
export class ScenarioRun {
  readonly target: FaultTarget;
  private readonly victims: Victims;
  private readonly steps: Step[];
  private next = 0;

  static of({ shape, seed, load, acts, fullRateAt, listener }: ScenarioRunProps): ScenarioRun {
    const world = new World(settingOf(shape, seed, load), {}, listener);
    // A scenario shows the effect of only the faults that the user chose.
    world.stallsGateways = false;
    return new ScenarioRun(
      world,
      shape.places,
      acts,
      fullRateAt ?? Math.min(...acts.map(({ at }) => at)) - FULL_RATE_LEAD_MS,
    );
  }

  /** Creates a scenario that replays a seed of `npm run simulate`, with its parameters and fault schedule. */
  static ofSchedule({ seed, acts, listener, ...options }: ScheduleProps): ScenarioRun {
    const setting = drawSetting(seed, options);
    const world = new World(setting, {}, listener);
    new FaultSchedule(world, drawFaults(setting), FAULT_EFFECTS);
    return new ScenarioRun(
      world,
      placementOf(setting.servers, setting.separateSentinels),
      acts,
      Number.POSITIVE_INFINITY,
    );
  }

  private constructor(
    readonly world: World,
    readonly places: Placement,
    acts: readonly TimedAction[],
    fullRateAt: number,
  ) {
    this.target = new FaultTarget(world, places);
    this.victims = new Victims(world);
    const { target } = this;
    const raiseLoad = () => {
      world.isQuiet = false;
    };
    this.steps = acts
      .flatMap(({ at, act }): Step[] => {
        const { prepare, inject } = parseAction(act);
        const injection = { at, run: () => inject(target) };
        return prepare
          ? [{ at: Math.max(0, at - PREPARE_LEAD_MS), run: () => prepare(target) }, injection]
          : [injection];
      })
      .concat({ at: Math.max(0, fullRateAt), run: raiseLoad })
      .sort((one, other) => one.at - other.at);
    world.begin();
  }

  get now(): number {
    return this.world.events.now;
  }

  /** Advances the simulation to `time`, and applies the faults and repairs that are due. */
  runTo(time: number): void {
    for (let step = this.steps[this.next]; step !== undefined && step.at <= time; step = this.steps[++this.next]) {
      this.world.events.runUntil(step.at);
      step.run();
    }
    this.world.events.runUntil(time);
  }

  /** The reason why the topology is unhealthy, or an empty string. */
  get healthProblem(): string {
    return findHealthProblem(this.world, this.victims);
  }
}

/** The clients' write load. */
export interface Load {
  /** The total number of writes per second. */
  readonly rate: number;
  /** Whether every write is followed by `WAIT`. Otherwise, half of them are. */
  readonly confirmed: boolean;
}

const WRITERS = 4;

/**
 * Returns the simulation parameters for a topology and a write load. The seed determines the network, disk and process
 * timings, within the normal range of a small cluster.
 */
export function settingOf(shape: Shape, seed: number, load: Load): Setting {
  const random = new Random(seed, 'conditions');
  const { servers, separateSentinels } = shape;
  return {
    seed,
    profile: shape.profile,
    // A scenario may inject any number of faults. It measures their effects instead of checking the guarantees.
    severity: 'beyond',
    servers,
    separateSentinels,
    engine: { ...shape, backlogBytes: 64 * 2 ** 20 },
    policy: pickPolicy(shape),
    latency: {
      typical: random.between(0.1, 0.6),
      late: random.between(5, 40),
      lateShare: random.between(0, 0.001),
    },
    queryMs: 0,
    // These ranges were observed on the cluster, for servers with no data and with 4 MB.
    copyMs: random.between(5, 60),
    loadMs: random.between(1, 50),
    rewriteMs: random.between(20, 60),
    fsyncMs: random.between(0.3, 3),
    launchMs: random.between(20, 120),
    writers: WRITERS,
    writeEveryMs: (1000 * WRITERS) / load.rate,
    waitShare: load.confirmed ? 1 : 0.5,
  };
}
