import { alignRow, type TableOptions } from '../../src/contract/table.js';
import type { Differences } from '../model/agent.js';
import type { Invariant, InvariantViolation, Note } from '../model/environment.js';
import { Branch, type Dataset } from '../model/history.js';
import type { SimulatedPod } from '../model/pod.js';
import { describeSetting, drawSetting, type Setting, type SettingOptions } from '../model/setting.js';
import { World } from '../model/world.js';
import { FAULT_EFFECTS } from './effects.js';
import { describeFault, drawFaults, FAULTS_END, type Fault, type FaultKind, losesNothing } from './faults.js';
import { findHealthProblem, findOutdatedCredentials, findStaleVotes } from './health.js';
import { FaultSchedule } from './schedule.js';
import { watchProgress } from './sick-checks.js';

/** The minimum simulated duration of a run, in milliseconds. */
const MIN_DURATION_MS = 60_000;
/** The deadline for writes to succeed again, in milliseconds from the start of the recovery period. */
const MASTER_WITHIN_MS = 45_000;
/** The deadline for the topology to be healthy, in milliseconds from the start of the recovery period. */
const HEALTHY_WITHIN_MS = 75_000;
/**
 * How long after recovery all processes must be using the new password or certificate, in milliseconds. By then, the
 * Sentinels must also have cleared their stale "master down" votes.
 *
 * The time is long because Sentinels restart one at a time, each after the others have been healthy for a while.
 */
const CHANGED_WITHIN_MS = 600_000;
/**
 * The deadline for a simulated migration to promote the topology after the faults. It is long because the migration may
 * have to load the data again, which takes two full syncs in a row: to server 0, and from there to the others.
 */
const PROMOTED_WITHIN_MS = 120_000;
/** How long a dense or sick run continues after its faults: at least, and at most if it is not required to recover. */
const SHORT_AFTERMATH_MS = { min: 1000, max: 10_000 };
const POLL_INTERVAL_MS = 500;
const NO_DATA: Dataset = { branch: new Branch(0), count: 0 };

export interface SeedOutcome {
  readonly setting: Setting;
  readonly violations: readonly InvariantViolation[];
  readonly virtualMs: number;
  readonly faults: ReadonlyMap<FaultKind, number>;
  readonly failovers: number;
  readonly acknowledged: number;
  readonly confirmed: number;
  readonly lost: number;
  /** The number of reads that were checked for staleness. */
  readonly reads: number;
  readonly mustRecover: boolean;
  /** The time from the end of the faults until a write was acknowledged again, in milliseconds. */
  readonly masterAfterMs?: number;
  readonly healthyAfterMs?: number;
}

export interface SeedOptions extends SettingOptions {
  /** Restricts the schedule to these kinds of faults. */
  readonly kinds?: readonly FaultKind[];
  /** Replaces the seed's fault schedule. */
  readonly faults?: readonly Fault[];
  readonly setting?: Setting;
  readonly differences?: Differences;
  readonly listener?: (at: number, note: Note) => void;
}

/**
 * Simulates one seed. The run first injects the faults while it checks the safety invariants. A period without faults
 * follows, in which the topology must recover. If pods are still lost then, they return, and it must recover again.
 */
export function runSeed(seed: number, options: SeedOptions = {}): SeedOutcome {
  const setting = options.setting ?? drawSetting(seed, options);
  const faults = options.faults ?? drawFaults(setting, options.kinds);
  const world = new World(setting, options.differences, options.listener);
  const schedule = new FaultSchedule(world, faults, FAULT_EFFECTS);
  world.begin();
  if (setting.isSick) prepareSickRun(schedule, faults);
  const faultsEnd = endsEarly(setting) ? (faults.at(-1)?.at ?? 0) : FAULTS_END;
  let recovery = recover(world, schedule, faultsEnd);
  if (schedule.victims.lost.size > 0) {
    checkLoss(world, schedule, faults);
    schedule.returnLostPods();
    recovery = recover(world, schedule, faultsEnd);
  }
  const lost = checkLoss(world, schedule, faults);
  const { checks, ledger } = world;
  if (setting.isSick && faults.length === 1 && checks.failovers > 1)
    world.violated('an unnecessary failover', `one fault moved the master ${checks.failovers} times`);
  return {
    setting,
    violations: world.violations,
    virtualMs: world.events.now,
    faults: schedule.counts,
    failovers: checks.failovers,
    acknowledged: ledger.acknowledged,
    confirmed: ledger.confirmed,
    lost,
    reads: ledger.reads,
    mustRecover: recovery.mustRecover,
    masterAfterMs: recovery.masterAfterMs,
    healthyAfterMs: recovery.healthyAfterMs,
  };
}

function prepareSickRun(schedule: FaultSchedule, [first]: readonly Fault[]): void {
  const { world } = schedule;
  // A new topology has no data, so its first syncs are over before the first fault.
  world.growth = 0.05;
  world.events.at(first?.at ?? 0, () => {
    world.growth = 1;
    if (!world.setting.timerScales) watchProgress(schedule);
  });
}

/** Whether the run ends soon after its recovery. */
function endsEarly({ isDense = false, isSick = false }: Setting): boolean {
  return isDense || isSick;
}

/** Runs the simulation until the topology has recovered or a deadline has passed, and checks the recovery. */
function recover(world: World, schedule: FaultSchedule, faultsEnd: number): RecoveryTracker {
  const { events } = world;
  const recovery = new RecoveryTracker(world, schedule, faultsEnd);
  const run = () => events.runUntil(events.now + POLL_INTERVAL_MS);
  while (!recovery.over) run();
  if (!recovery.mustRecover) return recovery;
  const isLate = recovery.masterAfterMs === undefined || recovery.masterAfterMs > MASTER_WITHIN_MS;
  if (isLate && recovery.canWrite)
    world.violated('no master after the faults', recovery.healthProblem || 'no write was acknowledged');
  else if (recovery.healthyAfterMs === undefined)
    world.violated('not healthy after the faults', recovery.healthProblem);
  if (recovery.healthProblem !== '') return recovery;
  const since = events.now;
  const { lost } = schedule.victims;
  const left = () => findOutdatedCredentials(world, lost) || findStaleVotes(world, lost);
  while (left() !== '' && events.now - since < CHANGED_WITHIN_MS) run();
  const [outdated, staleVotes] = [findOutdatedCredentials(world, lost), findStaleVotes(world, lost)];
  if (outdated !== '') world.violated('an old password or certificate is in use', outdated);
  if (staleVotes !== '') world.violated('stale votes still count', staleVotes);
  return recovery;
}

/** Tracks the recovery after the faults, and decides when the run is over. */
class RecoveryTracker {
  masterAfterMs?: number;
  healthyAfterMs?: number;
  healthProblem = '';
  private lastSince = 0;

  constructor(
    private readonly world: World,
    private readonly schedule: FaultSchedule,
    private readonly faultsEnd: number,
  ) {}

  /**
   * The start of the recovery period: the end of the faults, the last container start, or the promotion after a
   * simulated migration, whichever is latest.
   */
  private get since(): number {
    const { lastContainerAt, receivingChecks } = this.world;
    return Math.max(this.schedule.scheduledUntil, lastContainerAt, receivingChecks?.promotedAt ?? 0);
  }

  get over(): boolean {
    const { world, since } = this;
    const { now } = world.events;
    const passed = now - since;
    if (since !== this.lastSince) {
      this.lastSince = since;
      this.masterAfterMs = undefined;
      this.healthyAfterMs = undefined;
    }
    if (passed < 0) return false;
    if (this.masterAfterMs === undefined && world.ledger.lastAcknowledgedAt > since) {
      this.masterAfterMs = world.ledger.lastAcknowledgedAt - since;
    }
    this.healthProblem = findHealthProblem(world, this.schedule.victims);
    if (this.healthProblem === '') this.healthyAfterMs ??= passed;
    else this.healthyAfterMs = undefined;
    if (now < this.faultsEnd) return false;
    if (world.receivingChecks?.isPromoted === false) return passed >= PROMOTED_WITHIN_MS;
    const isShort = endsEarly(world.setting);
    if (passed >= (isShort && !this.mustRecover ? SHORT_AFTERMATH_MS.max : HEALTHY_WITHIN_MS)) return true;
    const isLongEnough = isShort ? passed >= SHORT_AFTERMATH_MS.min : now >= MIN_DURATION_MS;
    return isLongEnough && this.healthProblem === '' && (this.masterAfterMs !== undefined || !this.canWrite);
  }

  /** Whether enough servers remain to accept writes. */
  get canWrite(): boolean {
    const { servers, engine } = this.world;
    const left = servers.filter(({ host }) => !this.schedule.victims.lost.has(host)).length;
    return left > engine.minReplicas;
  }

  /** Whether the guarantees require this run to recover. */
  get mustRecover(): boolean {
    const { setting, pods } = this.world;
    const { lost } = this.schedule.victims;
    // A newly loaded topology needs all servers to begin its promotion, but not to finish it.
    const isActive = pods.some(({ host, volume }) => !lost.has(host) && volume.incarnation?.phase === 'active');
    if (setting.receives && lost.size > 0 && !isActive) return false;
    if (setting.timerScales || this.schedule.lostInOutage) return false;
    // After unlimited faults, the only proof of the newest data may be on a pod or a volume that is gone for good.
    return setting.severity !== 'beyond' || (lost.size === 0 && !this.schedule.victims.hasLostData);
  }
}

/** Checks that the writes which the profile protects still exist. Returns the number of lost acknowledged writes. */
function checkLoss(world: World, schedule: FaultSchedule, faults: readonly Fault[]): number {
  const { setting, checks, ledger } = world;
  const { severity, policy } = setting;
  const master = world.newestMaster(schedule.victims.lost);
  // A sealed master serves no client. While the topology waits, some server must still be able to supply every write.
  if (policy.isDurable && master?.admittedEpoch === undefined) {
    const [fewest] = copiesOf(world)
      .map((dataset) => ledger.missing(dataset))
      .sort((one, other) => one.confirmed.length - other.confirmed.length);
    checks.lost(fewest?.confirmed ?? []);
    return fewest?.acknowledged.length ?? 0;
  }
  if (!master) return 0;
  const missing = ledger.missing(master.dataset);
  if (policy.isDurable) checks.lost(missing.confirmed);
  // Without persistence, severity `beyond` can stop every server that holds the data.
  const keepsData = world.engine.fsync !== 'none' || severity !== 'beyond';
  if (keepsData && losesNothing(setting, faults)) checks.lost(missing.acknowledged, 'a planned stop lost a write');
  // Only `durable` keeps the latest writes through a full outage.
  const isOutageLossy = !policy.isDurable && schedule.counts.has('stop-all');
  if (severity !== 'beyond' && !isOutageLossy) world.receivingChecks?.checkLoad(master);
  return missing.acknowledged.length;
}

/**
 * Returns each server's data: from its memory if it is running, and otherwise from its volume. A server that has
 * started without loading its append-only file has both copies, until it overwrites that file.
 */
function copiesOf({ servers, pods }: World): Dataset[] {
  return servers.flatMap((server) => {
    const { aof, damaged } = (pods[server.host] as SimulatedPod).volume;
    const onVolume = (!damaged && aof?.written) || NO_DATA;
    if (!server.alive || server.loading) return [onVolume];
    return server.file.isSkipped ? [server.dataset, onVolume] : [server.dataset];
  });
}

/**
 * Reduces a failing schedule to fewer and shorter faults that still violate the invariant. It tries removing half of
 * the faults, then a quarter, and so on down to single faults (Zeller's ddmin). It then repeatedly halves the duration
 * of each remaining fault.
 */
export function shrink(seed: number, invariant: Invariant, options: SeedOptions = {}): readonly Fault[] {
  const setting = options.setting ?? drawSetting(seed, options);
  const violates = (faults: readonly Fault[]) =>
    runSeed(seed, { ...options, setting, faults }).violations.some((violation) => violation.invariant === invariant);
  let faults: readonly Fault[] = options.faults ?? drawFaults(setting, options.kinds);
  if (!violates(faults)) throw new Error(`seed ${seed} does not violate '${invariant}'`);
  for (let size = Math.ceil(faults.length / 2); faults.length > 0;) {
    const found = withoutSome(faults, size, violates);
    if (found) {
      faults = found;
      size = Math.min(size, faults.length);
    } else if (size <= 1) break;
    else size = Math.ceil(size / 2);
  }
  for (let index = 0; index < faults.length; index++) {
    for (;;) {
      const fault = faults[index] as Fault;
      if (fault.lasts < 100 || fault.lasts === Number.POSITIVE_INFINITY) break;
      const shorter = faults.with(index, { ...fault, lasts: Math.round(fault.lasts / 2) });
      if (!violates(shorter)) break;
      faults = shorter;
    }
  }
  return faults;
}

function withoutSome(faults: readonly Fault[], size: number, violates: (faults: readonly Fault[]) => boolean) {
  for (let from = 0; from < faults.length; from += size) {
    const rest = faults.filter((_, index) => index < from || index >= from + size);
    if (violates(rest)) return rest;
  }
  return undefined;
}

const COLUMNS: TableOptions = { widths: [8, 15], isRightAligned: (column) => column === 0 };

/** Formats one timeline entry: time in seconds, source and message. */
export function line(at: number, [who, what]: Note): string {
  return alignRow([(at / 1000).toFixed(3), who, what], COLUMNS);
}

/** Returns the report for one run: its setting, faults, timeline and violations. */
export function explanation(outcome: SeedOutcome, faults: readonly Fault[], lines: readonly string[]): string[] {
  const { setting, violations } = outcome;
  return [
    `seed ${setting.seed}: ${describeSetting(setting)}`,
    ...faults.map((fault) => `  ${describeFault(fault)}`),
    ...lines,
    ...(violations.length === 0
      ? ['no violation']
      : violations.map(({ invariant, what }) => `VIOLATED: ${invariant}: ${what}`)),
  ];
}
