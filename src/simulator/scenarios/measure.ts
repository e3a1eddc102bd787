import type { Note } from '../model/environment.js';
import { Random } from '../model/random.js';
import type { World } from '../model/world.js';
import { actionOf } from './actions.js';
import { findFault, type NamedFault } from './catalogue.js';
import { type Load, ScenarioRun } from './scenario-run.js';
import type { Shape } from './shape.js';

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

export function injectionTime(seed: number): number {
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
