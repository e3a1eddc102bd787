import { pickPolicy } from '../../src/contract/policy.js';
import type { Note } from '../model/environment.js';
import { Random } from '../model/random.js';
import { drawSetting, type Setting, type SettingOptions } from '../model/setting.js';
import { World } from '../model/world.js';
import { FAULT_EFFECTS } from '../random/effects.js';
import { drawFaults } from '../random/faults.js';
import { findHealthProblem } from '../random/health.js';
import { FaultSchedule } from '../random/schedule.js';
import { Victims } from '../random/victims.js';
import { actionOf, parseAction, type TimedAction } from './actions.js';
import { findFault, type NamedFault } from './catalogue.js';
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

export type ScheduleProps = SettingOptions & Pick<ScenarioRunProps, 'seed' | 'acts' | 'listener'>;

/** How long before the first fault the clients start writing at the full rate, in milliseconds. */
const FULL_RATE_LEAD_MS = 1000;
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
function settingOf(shape: Shape, seed: number, load: Load): Setting {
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

/** The result of one fault with one seed. Durations are in milliseconds. */
export interface FaultResult {
  readonly seed: number;
  /** The longest write outage, as seen by the clients outside the pods. Infinity if writes never resumed. */
  readonly gap: number;
  readonly acknowledged: number;
  readonly lost: number;
  readonly lostConfirmed: number;
  /** The number of writes that got an error after the fault began. */
  readonly refused: number;
  /** The time from the end of the fault until the topology was healthy. Infinity if it did not recover in time. */
  readonly healthy: number;
}

/** The earliest time at which the fault is injected, in milliseconds. */
const EARLIEST_FAULT_MS = 10_000;
/**
 * The maximum random delay of a fault, in milliseconds. The delay makes each seed inject the fault at a different point
 * in the cycles of the servers' and Sentinels' timers.
 */
const FAULT_JITTER_MS = 2000;
const POLL_INTERVAL_MS = 250;
/**
 * How long to wait for recovery after the fault has ended, in milliseconds. It is longer than the 120 s that the agents
 * may wait for a missing master (`whenAbandonedAfter`).
 */
const RECOVERY_TIMEOUT_MS = 180_000;
/** How long the topology must stay healthy to count as recovered, in milliseconds. */
const STABLE_FOR_MS = 1000;
/**
 * The longest time to wait for a fault to end, in milliseconds. It matters for faults that last until an event such as
 * a failover.
 */
const MAX_DURATION_MS = 120_000;

function injectionTime(seed: number): number {
  return EARLIEST_FAULT_MS + Math.round(new Random(seed, 'moment').between(0, FAULT_JITTER_MS));
}

export interface Measurement {
  readonly shape: Shape;
  /** The fault's name in the catalogue. */
  readonly fault: string;
  readonly load: Load;
}

export function measure(
  { shape, fault: name, load }: Measurement,
  seed: number,
  listener?: (at: number, note: Note) => void,
): FaultResult {
  const fault = findFault(name) as NamedFault;
  const at = injectionTime(seed);
  const scenario = ScenarioRun.of({ shape, seed, load, acts: [{ at, act: actionOf(fault) }], listener });
  const { world, target } = scenario;
  scenario.runTo(at);
  const refusedBefore = world.ledger.refused;
  let healthySince: number | undefined;
  for (;;) {
    scenario.runTo(scenario.now + POLL_INTERVAL_MS);
    const { now } = scenario;
    const over = target.overAt === Number.POSITIVE_INFINITY ? undefined : target.overAt;
    if (over === undefined && now - at < MAX_DURATION_MS) continue;
    const isHealthy = over !== undefined && scenario.healthProblem === '' && world.ledger.lastAcknowledgedAt > over;
    healthySince = isHealthy ? (healthySince ?? now) : undefined;
    if (healthySince !== undefined && now - healthySince >= STABLE_FOR_MS) break;
    if (now - Math.min(over ?? at, at + MAX_DURATION_MS) >= RECOVERY_TIMEOUT_MS) break;
  }
  const losses = lossesOf(world) ?? { acknowledged: 0, confirmed: 0 };
  return {
    seed,
    gap: longestGap(scenario, at),
    acknowledged: world.ledger.acknowledged,
    lost: losses.acknowledged,
    lostConfirmed: losses.confirmed,
    refused: world.ledger.refused - refusedBefore,
    healthy: healthySince === undefined ? Number.POSITIVE_INFINITY : Math.max(0, healthySince - target.overAt),
  };
}

/**
 * Returns the longest time without an acknowledged write, in milliseconds. Only clients outside the pods count.
 * @param at The time of the fault. Gaps that end earlier are ignored.
 */
function longestGap({ world, now }: ScenarioRun, at: number): number {
  let longest = 0;
  let before = at;
  for (const time of world.ledger.acknowledgedTimes) {
    if (time > at) longest = Math.max(longest, time - before);
    before = time;
  }
  // Writes may still be in flight when the run ends, so only a much longer final gap means that they never resumed.
  return now - before > STABLE_FOR_MS + longest ? Number.POSITIVE_INFINITY : longest;
}

export interface Losses {
  /** The number of acknowledged writes that the current master lacks. */
  readonly acknowledged: number;
  /** The number of writes that were lost although replicas had confirmed them. */
  readonly confirmed: number;
}

/**
 * Counts the acknowledged writes that the newest master lacks, including losses that the guarantees allow. Returns
 * undefined if there is no master.
 */
export function lossesOf(world: World): Losses | undefined {
  const master = world.newestMaster();
  if (master === undefined) return undefined;
  const { acknowledged, confirmed } = world.ledger.missing(master.dataset);
  return { acknowledged: acknowledged.length, confirmed: confirmed.length };
}
