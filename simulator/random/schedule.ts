import { FaultInjector, type ProcessKind } from '../model/fault-injector.js';
import { detailsOf } from '../model/random.js';
import { MAX_MOUNT_DELAY_MS } from '../model/secrets.js';
import type { World } from '../model/world.js';
import { type Fault, type FaultKind, isChange, type SecretChange } from './faults.js';
import { findOutdatedCredentials } from './health.js';
import { Victims } from './victims.js';

/**
 * How long before a fault the clients start to write at their full rate. They keep that rate until `LOAD_AFTER_MS`
 * after the fault.
 */
const LOAD_BEFORE_MS = 500;
const LOAD_AFTER_MS = 3000;
/** The minimum and maximum delay from a migration's `promote` order to a fault that should hit the promotion. */
const INTO_PROMOTION_MS = [3, 600] as const;

/** Injects the faults of a random schedule, and reports the affected pods to the invariant checks. */
export class FaultSchedule extends FaultInjector {
  readonly counts = new Map<FaultKind, number>();
  readonly victims: Victims;
  /** The time at which the latest fault was injected. */
  lastFaultAt = 0;
  /** The part of the last master that a full outage has taken, if an operator may then have to choose the next master. */
  lostInOutage?: 'pod' | 'volume';
  /** The actions that end the faults without a duration. */
  private readonly permanentFaultEnds: (() => void)[] = [];

  constructor(
    world: World,
    faults: readonly Fault[],
    private readonly effects: FaultEffects,
  ) {
    super(world, false);
    this.victims = new Victims(world);
    for (const fault of faults) {
      if (this.delayUntilPromotion(fault)) continue;
      world.events.at(fault.at - LOAD_BEFORE_MS, () => this.raiseLoad());
      world.events.at(fault.at, () => this.inject(fault));
    }
  }

  override after(ms: number, run: () => void): void {
    if (ms === Number.POSITIVE_INFINITY) this.permanentFaultEnds.push(run);
    else super.after(ms, run);
  }

  /** Brings back the pods that a fault without a duration has stopped or isolated. */
  returnLostPods(): void {
    this.world.note(() => ['FAULT', 'the lost pods return']);
    this.victims.lost.clear();
    if (this.lostInOutage === 'pod') this.lostInOutage = undefined;
    for (const end of this.permanentFaultEnds.splice(0)) this.after(0, end);
  }

  /**
   * Marks a pod as affected by a fault for `ms` milliseconds. The invariant checks then accept a failover away from
   * this pod's server.
   */
  disturb(host: number, ms: number): void {
    const { checks } = this.world;
    checks.disturbed(host);
    this.after(ms, () => checks.undisturbed(host));
  }

  /** Stops a process for `ms`. Several stalls of one process may overlap. */
  stall(part: ProcessKind, host: number, ms: number): void {
    const resume = this.stop(part, host);
    if (resume) this.after(ms, resume);
  }

  /**
   * In a run with a simulated migration, postpones half of the faults until the first `promote` order. Otherwise, a
   * fault would rarely occur during the promotion, which is very short. Returns whether this fault was postponed.
   */
  private delayUntilPromotion(fault: Fault): boolean {
    const { feeder } = this.world;
    const random = detailsOf(fault.chance, 'promotion');
    if (!feeder || !random.chance(0.5)) return false;
    let isPending = true;
    feeder.onPromote.push(() => {
      if (!isPending) return;
      isPending = false;
      this.raiseLoad();
      this.after(random.scaled(...INTO_PROMOTION_MS), () => this.inject(fault));
    });
    return true;
  }

  private raiseLoad(): void {
    const { world } = this;
    world.isQuiet = false;
    const lowerLoad = () => {
      const until = this.scheduledUntil + LOAD_AFTER_MS;
      if (this.now >= until) world.isQuiet = true;
      else world.events.at(until, lowerLoad);
    };
    world.events.after(LOAD_BEFORE_MS + LOAD_AFTER_MS, lowerLoad);
  }

  private inject(fault: Fault): void {
    const { kind, lasts } = fault;
    if (isChange(kind)) {
      this.changeCredentials(fault);
      return;
    }
    const host = this.victims.of(fault);
    if (host === undefined) return;
    const duration = lasts === Number.POSITIVE_INFINITY ? 'permanently' : `for ${lasts} ms`;
    this.record(kind, `${kind} ${duration}: ${this.pod(host).name}`);
    this.effects[kind](this, host, fault);
  }

  /**
   * Changes the password or certificate. Does nothing while an earlier change is still rolling out, because the runbook
   * allows only one change at a time.
   */
  private changeCredentials({ kind, lasts, chance }: Fault): void {
    const { secrets } = this.world;
    if (findOutdatedCredentials(this.world, this.victims.lost) !== '') return;
    this.record(kind, kind);
    this.after(lasts + MAX_MOUNT_DELAY_MS, () => {});
    if (kind === 'change-password') {
      const { password } = secrets;
      secrets.changePassword();
      // Sometimes the change is reverted while it is in progress.
      if (chance < 0.15) this.after(lasts, () => secrets.changePassword(password));
    } else if (kind === 'renew-certificate') secrets.renewCertificate();
    else {
      secrets.expireCertificate();
      this.after(lasts, () => secrets.renewCertificate());
    }
  }

  private record(kind: FaultKind, description: string): void {
    this.lastFaultAt = this.now;
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    this.scheduledUntil = Math.max(this.scheduledUntil, this.now);
    this.world.note(() => ['FAULT', description]);
  }
}

export type FaultEffect = (schedule: FaultSchedule, host: number, fault: Fault) => void;

export type FaultEffects = Readonly<Record<Exclude<FaultKind, SecretChange>, FaultEffect>>;
