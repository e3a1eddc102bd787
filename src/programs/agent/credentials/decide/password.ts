import { type AgentEvent, event } from '../../state/events.js';
import type { PasswordProcess } from '../../state/observed-state.js';
import type { BaseStep } from '../../state/orders.js';

/**
 * A phase of a password rotation. In `accept`, a process accepts both passwords and authenticates with the old one. In
 * `use`, it still accepts both, but authenticates with the new one.
 */
export type PasswordStepName = 'accept' | 'use';

/** The result of a survey, in which the agent tries to log in to all servers and Sentinels with one password. */
export interface PasswordSurvey {
  readonly password: string;
  readonly askedAt: number;
  /** The peers that rejected the password. */
  readonly rejectedBy: readonly string[];
  /** The peers that did not reply. */
  readonly unanswered: readonly string[];
  /** Whether the master accepts the tested password and rejects the password that this pod uses. */
  readonly masterAcceptsOnlyNew: boolean;
  /** Whether the local Sentinel considers a peer down. */
  readonly seesDown: boolean;
}

export interface PasswordObservation {
  readonly now: number;
  readonly ordinal: number;
  /** The processes that this pod runs. */
  readonly parts: readonly PasswordProcess[];
  /** The Sentinels' down-after, in milliseconds. */
  readonly downAfter: number;
  /** The password in the mounted Secret, or the reason why it cannot be used. */
  readonly secret: { readonly value?: string; readonly fault?: string };
  /**
   * The password that the pod authenticates with. During a rotation, `accepted` is a second password that is also
   * valid.
   */
  readonly used: string;
  readonly accepted?: string;
  /** The rotation step that the pod's server and Sentinel have each applied since the passwords last changed. */
  readonly appliedSteps: ReadonlyMap<PasswordProcess, PasswordStepName>;
  /** The result of the latest attempt to log in to all servers and Sentinels. */
  readonly survey?: PasswordSurvey;
}

export interface PasswordMemory {
  /** The rotation step that is being applied. Undefined after the agent restarts. */
  readonly step?: PasswordStepName;
  /** Whether the completion of the rotation step has been logged. */
  readonly isLogged: boolean;
  /** The last logged reason why the Secret cannot be used. */
  readonly ignored?: string;
  /**
   * The number of consecutive checks in which all peers have accepted the new password. A pod with a higher ordinal
   * waits for more checks before it uses the password, so that the pods switch one at a time.
   */
  readonly turn: number;
  readonly unansweredSince?: number;
  /** Whether all peers accept the password in use, so that the agent can stop testing it. */
  readonly settled: boolean;
  /** The peers that rejected the password when it was last tested. */
  readonly rejectedBy: readonly string[];
  /**
   * The start of the current period in which the local Sentinel considers a peer down although all peers accept the
   * password.
   */
  readonly seesDownSince?: number;
  readonly polls: number;
  /** The start time of the last survey that was evaluated. A survey tries a password on all servers and Sentinels. */
  readonly surveyedAt: number;
}

export type PasswordOrder =
  /** Saves both passwords, so that any process that starts in this pod later is configured with them. */
  | { readonly do: 'activate'; readonly used: string; readonly accepted: string }
  | { readonly do: 'apply-step'; readonly part: PasswordProcess; readonly step: PasswordStepName }
  /** Tries the password on all servers and Sentinels. */
  | { readonly do: 'survey'; readonly password: string }
  /** Makes the local Sentinel open new connections and authenticate again. */
  | { readonly do: 'reconnect-sentinel' };

export type PasswordStep = BaseStep<PasswordMemory, PasswordOrder> & {
  /** Whether no rotation is in progress. */
  readonly isStable?: boolean;
};

/**
 * How much longer than `down-after-milliseconds` a password rotation waits for a peer that does not reply. By then the
 * Sentinels consider that peer down.
 */
const SILENT_PEER_GRACE_MS = 10_000;
/** The interval at which the mounted Secrets are read, and a running rotation can advance. */
export const SECRET_POLL_MS = 1000;
const POLLS_PER_TURN = 2;
const SURVEY_EVERY_POLLS = 10;
const FIRST_SURVEY_POLL = 5;
/**
 * How long the local Sentinel may consider a reachable peer down before the agent resets the Sentinel's connections.
 * While pods start, it is normal for a Sentinel to be wrong about a peer for a second or two.
 */
const RECONNECT_AFTER_MS = 5000;

export function newPasswordMemory(): PasswordMemory {
  return { isLogged: false, turn: 0, settled: false, rejectedBy: [], polls: 0, surveyedAt: -Infinity };
}

/**
 * Rotates the password without downtime. The kubelets update the mounted Secret in each pod at different times, so a
 * pod goes through three steps:
 * 1. Its Secret changes. Its server and Sentinel accept both passwords, and keep using the old one.
 * 2. All peers accept the new password. The pod uses the new password, and keeps accepting the old one.
 * 3. The pod is replaced, whenever the operator chooses. The new pod has only the new password.
 *
 * Clients may use either password from step 1 until step 3. The passwords are saved before they are applied, so that a
 * process that starts in between uses them too.
 *
 * | Condition | Action |
 * |---|---|
 * | The Secret cannot be used | Log the reason and keep the current password |
 * | The Secret holds a new password | Accept both passwords, and keep using the old one |
 * | The master accepts only the new password | Use the new password at once |
 * | A peer rejects the new password | Wait |
 * | A peer does not reply | Wait, up to down-after plus 10 s |
 * | All peers accept the new password | Wait 2 s times the pod's ordinal, then use it. Keep accepting the old one |
 *
 * Pods take turns, because a Sentinel reconnects when its password changes. If a majority reconnected at once, that
 * could cause a failover.
 *
 * To find out which peers accept a password, the agent tries it on all servers and Sentinels (a survey). This function
 * runs after each survey, and once per second with `isPollDue` set.
 *
 * The agent also surveys the password in use. A Sentinel never retries a failed login, so it must be made to reconnect
 * once a peer accepts that password:
 *
 * | Survey result | Action |
 * |---|---|
 * | Some peers rejected the password, and the set of such peers changes | Reconnect the local Sentinel |
 * | All peers accept it, but the local Sentinel has considered one down for 5 s | Reconnect the local Sentinel |
 * | All peers accept it, none is considered down, and down-after plus 10 s has passed | Stop the surveys |
 */
export function decidePassword(
  observed: PasswordObservation,
  memory: PasswordMemory,
  isPollDue: boolean,
): PasswordStep {
  const { secret, used, accepted } = observed;
  if (secret.value === undefined) return ignore(memory, secret.fault ?? 'the Secret cannot be read');
  const current: PasswordMemory = memory.ignored === undefined ? memory : { ...memory, ignored: undefined };
  if (secret.value !== used && secret.value !== accepted)
    return activate(current, used, secret.value, 'a new password');
  if (secret.value === accepted) return accept(observed, current, accepted, isPollDue);
  return use(observed, current, isPollDue);
}

function ignore(memory: PasswordMemory, fault: string): PasswordStep {
  if (memory.ignored === fault) return idle(memory, 'the Secret cannot be used');
  const log = [event('password-ignored', { reason: fault }, '; the previous password stays in use')];
  return { memory: { ...memory, ignored: fault }, orders: [], log, why: 'the Secret cannot be used' };
}

function accept(
  observed: PasswordObservation,
  before: PasswordMemory,
  password: string,
  isPollDue: boolean,
): PasswordStep {
  const { orders, log, memory: applied } = applyStep(observed, before, 'accept');
  const { survey, now, ordinal, downAfter } = observed;
  if (isPollDue) orders.push({ do: 'survey', password });
  if (survey?.password !== password || survey.askedAt <= applied.surveyedAt) {
    return {
      memory: applied,
      orders,
      log,
      why: 'both passwords are accepted; checking that all members accept the new one',
    };
  }
  const surveyed: PasswordMemory = { ...applied, surveyedAt: survey.askedAt };
  if (survey.masterAcceptsOnlyNew)
    return switchPassword(observed, surveyed, password, log, 'the master accepts only the new password');
  const unansweredSince = survey.unanswered.length > 0 ? (applied.unansweredSince ?? survey.askedAt) : undefined;
  const memory: PasswordMemory = { ...surveyed, unansweredSince };
  if (survey.rejectedBy.length > 0) {
    return {
      memory: { ...memory, turn: 0 },
      orders,
      log,
      why: `the new password is not accepted yet by ${survey.rejectedBy.join(' ')}`,
    };
  }
  if (unansweredSince !== undefined && now - unansweredSince < downAfter + SILENT_PEER_GRACE_MS) {
    return { memory, orders, log, why: `no reply from ${survey.unanswered.join(' ')}` };
  }
  const turn = memory.turn + 1;
  if (turn <= POLLS_PER_TURN * ordinal)
    return { memory: { ...memory, turn }, orders, log, why: "waiting for this pod's turn" };
  return switchPassword(observed, memory, password, log, 'all members accept the new password');
}

function use(observed: PasswordObservation, before: PasswordMemory, isPollDue: boolean): PasswordStep {
  // If the Secret was reverted, the old password is still in use. The Sentinel may still need to reconnect, because a
  // pod that started in between has rejected that password.
  const isChangedBack = before.step === 'accept';
  const isUnchanged = observed.accepted === undefined || isChangedBack;
  const applied = isUnchanged ? { orders: [], log: [], memory: before } : applyStep(observed, before, 'use');
  if (applied.memory.settled || !observed.parts.includes('sentinel')) {
    if (isChangedBack) return idle(applied.memory, 'the Secret was changed back');
    return { ...applied, ...acceptedPasswords(observed) };
  }
  return reconnectSentinel(observed, applied, isPollDue);
}

/**
 * Resets the local Sentinel's connections when peers start to accept its password. A Sentinel never reopens a
 * connection on which authentication failed, so it would consider that peer down forever.
 *
 * To detect when peers start to accept the password, the agent tests it on all of them. The tests run for a while after
 * the pod starts and after each password change, and continue while any peer rejects the password.
 */
function reconnectSentinel(
  observed: PasswordObservation,
  applied: Pick<PasswordStep, 'orders' | 'log' | 'memory'>,
  isPollDue: boolean,
): PasswordStep {
  const orders = [...applied.orders];
  const log = [...(applied.log ?? [])];
  const { survey, used, downAfter } = observed;
  let memory = applied.memory;
  if (isPollDue) {
    memory = { ...memory, polls: memory.polls + 1 };
    // Survey rarely unless something is wrong, so that an absent peer is not polled all the time.
    const due =
      memory.rejectedBy.length > 0 ||
      memory.seesDownSince !== undefined ||
      memory.polls % SURVEY_EVERY_POLLS === FIRST_SURVEY_POLL;
    if (due) orders.push({ do: 'survey', password: used });
  }
  if (survey?.password !== used || survey.askedAt <= memory.surveyedAt)
    return { memory, orders, log, ...acceptedPasswords(observed) };
  const { rejectedBy, unanswered } = survey;
  const changed = memory.rejectedBy.length > 0 && memory.rejectedBy.join(' ') !== rejectedBy.join(' ');
  const allAccept = rejectedBy.length === 0 && unanswered.length === 0;
  const seesDownSince = allAccept && survey.seesDown ? (memory.seesDownSince ?? survey.askedAt) : undefined;
  const isStuck = seesDownSince !== undefined && survey.askedAt - seesDownSince >= RECONNECT_AFTER_MS;
  if (changed || isStuck) {
    orders.push({ do: 'reconnect-sentinel' });
    log.push(event('sentinel-reconnects', { reason: 'new-password-accepted' }));
  }
  const settled =
    allAccept && !changed && !survey.seesDown && memory.polls * SECRET_POLL_MS > downAfter + SILENT_PEER_GRACE_MS;
  const state =
    rejectedBy.length > 0
      ? { why: `refused by ${rejectedBy.join(' ')}`, isStable: false }
      : acceptedPasswords(observed);
  const polled: PasswordMemory = {
    ...memory,
    settled,
    rejectedBy,
    seesDownSince: isStuck ? undefined : seesDownSince,
    surveyedAt: survey.askedAt,
  };
  return { memory: polled, orders, log, ...state };
}

function acceptedPasswords({ accepted }: PasswordObservation): Pick<PasswordStep, 'why' | 'isStable'> {
  const isStable = accepted === undefined;
  return { isStable, why: isStable ? 'one password' : 'using the new password, and still accepting the old one' };
}

/**
 * Orders the pod's server and Sentinel to apply the password rotation step, unless they already have. Logs one event
 * when both have applied it. A process that does not reply yet keeps getting the order, because it may be starting with
 * the previous passwords.
 */
function applyStep(observed: PasswordObservation, memory: PasswordMemory, step: PasswordStepName) {
  const orders: PasswordOrder[] = [];
  const log: AgentEvent[] = [];
  for (const part of observed.parts)
    if (observed.appliedSteps.get(part) !== step) orders.push({ do: 'apply-step', part, step });
  const begun: PasswordMemory = memory.step === step ? memory : { ...memory, step, isLogged: false };
  if (orders.length > 0 || begun.isLogged) return { orders, log, memory: begun };
  const parts = observed.parts.join(',');
  log.push(
    step === 'accept' ? event('password-changed', { acceptedBy: parts }) : event('password-used', { by: parts }),
  );
  return { orders, log, memory: { ...begun, isLogged: true } };
}

function switchPassword(
  observed: PasswordObservation,
  memory: PasswordMemory,
  used: string,
  log: readonly AgentEvent[],
  why: string,
): PasswordStep {
  const step = activate(memory, used, observed.used, why);
  return { ...step, log };
}

/** Starts the next rotation step, in which the pod logs in with `used` and also accepts `accepted`. */
function activate({ surveyedAt }: PasswordMemory, used: string, accepted: string, why: string): PasswordStep {
  return {
    memory: { ...newPasswordMemory(), surveyedAt },
    orders: [{ do: 'activate', used, accepted }],
    why,
  };
}

function idle(memory: PasswordMemory, why: string): PasswordStep {
  return { memory, orders: [], why };
}
