import type { PasswordStatus } from '../../../../contract/agent-status.js';
import type { OutcomeKind } from '../../../../redis/outcome.js';
import { nextDue } from '../../common/periodic.js';
import type { AgentEvent } from '../../state/events.js';
import type { PasswordProcess, PodConfig } from '../../state/observed-state.js';
import {
  newPasswordMemory,
  type PasswordObservation,
  type PasswordOrder,
  type PasswordStepName,
  type PasswordSurvey,
  decidePassword as realDecide,
  SECRET_POLL_MS,
} from '../decide/password.js';

/** The interval at which the agent checks for a new password. The kubelet itself takes about a minute to update a Secret. */
const SECRET_CHECK_INTERVAL_MS = 3000;
/**
 * The maximum number of times that `decidePassword` runs in a row. It may run more than once, because one rotation step
 * can lead directly to the next, such as from `accept` to `use`.
 */
const MAX_STEPS = 4;

/** The result of trying to log in to one server or Sentinel with a password. */
export interface PasswordReply {
  /** The peer's name, for messages. */
  readonly who: string;
  readonly kind: OutcomeKind;
  /** Whether the peer is the master that the nearest Sentinel reports. */
  readonly isMaster: boolean;
}

/** The interface through which the password rotation uses its environment: a real pod or the simulator. */
export interface PasswordHost {
  readonly plan: Pick<PodConfig, 'ordinal' | 'downAfter'>;
  /** The processes in this pod that accept or use this password. */
  readonly parts: readonly PasswordProcess[];
  /** The content of the mounted Secret. */
  readonly secret: PasswordObservation['secret'];
  readonly active: Pick<PasswordObservation, 'used' | 'accepted'>;
  /** The agent's clock, in milliseconds. */
  now(): number;
  /** Saves the passwords and starts to use them. Returns false if they could not be saved. */
  activate(used: string, accepted: string): boolean;
  /** Applies a rotation step to the pod's server or Sentinel. */
  apply(part: PasswordProcess, step: PasswordStepName, done: (isApplied: boolean) => void): void;
  reconnectSentinel(): void;
  /** Tries the password on all servers and Sentinels, each on a separate connection. */
  askAll(password: string, done: (replies: readonly PasswordReply[]) => void): void;
  askMaster(password: string, done: (kind: OutcomeKind) => void): void;
  askSeesPeerDown(done: (seesDown: boolean) => void): void;
  log(event: AgentEvent): void;
}

/** Runs `decidePassword` periodically, and executes the resulting steps of the password rotation. */
export class PasswordDriver {
  status: PasswordStatus = { state: 'rotating', text: 'not checked yet' };
  private memory = newPasswordMemory();
  private readonly applied = new Map<PasswordProcess, PasswordStepName>();
  private readonly applying = new Set<PasswordProcess>();
  private survey?: PasswordSurvey;
  private surveying = false;
  private checkedAt = Number.NEGATIVE_INFINITY;
  /** Counts the password changes, so that replies from before a change are discarded. */
  private generation = 0;

  /** @param decide a replacement for `decidePassword`, for tests */
  constructor(
    private readonly host: PasswordHost,
    private readonly decide = realDecide,
  ) {}

  /** Runs `decidePassword` if it is due, and returns the time of the next run. */
  tick(now: number): number {
    if (now >= this.due) {
      this.checkedAt = now;
      this.run(true);
    }
    return this.due;
  }

  private get due(): number {
    return nextDue(this.checkedAt, this.status.state === 'stable' ? SECRET_CHECK_INTERVAL_MS : SECRET_POLL_MS);
  }

  private run(isPollDue: boolean): void {
    const { host, applied: appliedSteps, survey } = this;
    const { plan, parts, secret } = host;
    const { ordinal, downAfter } = plan;
    let isPoll = isPollDue;
    for (let step = 0; step < MAX_STEPS; step++) {
      const { used, accepted } = host.active;
      const observed = { now: host.now(), ordinal, parts, downAfter, secret, used, accepted, appliedSteps, survey };
      const { memory, orders, log = [], why, isStable } = this.decide(observed, this.memory, isPoll);
      const before = this.memory;
      this.memory = memory;
      this.status = { state: isStable ? 'stable' : 'rotating', text: why };
      for (const event of log) host.log(event);
      const activation = orders.find((order) => order.do === 'activate');
      if (!activation) {
        for (const order of orders) this.execute(order);
        return;
      }
      if (!host.activate(activation.used, activation.accepted)) {
        this.memory = before;
        return;
      }
      this.generation++;
      appliedSteps.clear();
      isPoll = false;
    }
  }

  private execute(order: PasswordOrder): void {
    if (order.do === 'apply-step') this.apply(order.part, order.step);
    else if (order.do === 'reconnect-sentinel') this.host.reconnectSentinel();
    else if (order.do === 'survey') this.startSurvey(order.password);
  }

  private apply(part: PasswordProcess, step: PasswordStepName): void {
    if (this.applying.has(part)) return;
    this.applying.add(part);
    const { generation } = this;
    this.host.apply(part, step, (isApplied) => {
      this.applying.delete(part);
      if (!isApplied || generation !== this.generation) return;
      this.applied.set(part, step);
      this.run(false);
    });
  }

  private startSurvey(password: string): void {
    if (this.surveying) return;
    this.surveying = true;
    const { host, generation } = this;
    const askedAt = host.now();
    host.askAll(password, (replies) => {
      const peersWith = (...kinds: OutcomeKind[]) =>
        replies.filter(({ kind }) => kinds.includes(kind)).map(({ who }) => who);
      const end = (found: Pick<PasswordSurvey, 'masterAcceptsOnlyNew' | 'seesDown'>) => {
        this.surveying = false;
        if (generation !== this.generation) return;
        const unanswered = peersWith('silent', 'refused', 'untrusted');
        this.survey = { password, askedAt, rejectedBy: peersWith('denied'), unanswered, ...found };
        this.run(false);
      };
      const { used } = host.active;
      if (password === used) host.askSeesPeerDown((seesDown) => end({ masterAcceptsOnlyNew: false, seesDown }));
      else if (replies.some(({ isMaster, kind }) => isMaster && kind === 'reply')) {
        host.askMaster(used, (kind) => end({ masterAcceptsOnlyNew: kind === 'denied', seesDown: false }));
      } else end({ masterAcceptsOnlyNew: false, seesDown: false });
    });
  }
}
