import { type AgentEvent, event } from '../events.js';
import type { BaseStep } from './orders.js';

/** A process in the pod that has a password. */
export type Part = 'server' | 'sentinel';

/**
 * A phase of a password rotation. In `accept`, a process accepts both passwords and authenticates with the old one. In
 * `use`, it authenticates with the new one.
 */
export type PasswordStepName = 'accept' | 'use';

/** The result of trying a password on all servers and Sentinels. */
export interface Survey {
  readonly password: string;
  readonly askedAt: number;
  /** The peers that rejected the password. */
  readonly refusers: readonly string[];
  /** The peers that did not reply. */
  readonly unanswered: readonly string[];
  /** Whether the master accepts this password and rejects the one in use. */
  readonly masterInsists: boolean;
  /** Whether the local Sentinel considers a peer down. */
  readonly seesDown: boolean;
}

/** The input of the password rotation decision. */
export interface PasswordKnown {
  readonly now: number;
  readonly ordinal: number;
  /** The processes that this pod runs. */
  readonly parts: readonly Part[];
  /** The Sentinels' down-after, in milliseconds. */
  readonly downAfter: number;
  /** The password in the mounted Secret, or the reason why it cannot be used. */
  readonly secret: { readonly value?: string; readonly fault?: string };
  /** The password that the pod authenticates with. `accepted` is the second password that it accepts. */
  readonly used: string;
  readonly accepted?: string;
  /** The phase that each process has applied since the passwords last changed. */
  readonly told: ReadonlyMap<Part, PasswordStepName>;
  /** The latest survey. */
  readonly survey?: Survey;
}

export interface PasswordMemory {
  /** The phase that is being applied. Undefined after the agent restarts. */
  readonly step?: PasswordStepName;
  /** Whether the completion of the phase has been logged. */
  readonly said: boolean;
  /** The last logged reason why the Secret cannot be used. */
  readonly ignored?: string;
  /** The number of consecutive surveys in which all peers accepted the new password. */
  readonly turn: number;
  readonly unansweredSince?: number;
  /** Whether all peers accept the password in use, so that no more surveys are needed. */
  readonly settled: boolean;
  /** The peers that rejected the password in the last survey. */
  readonly refusedBy: readonly string[];
  /** Since when the local Sentinel has considered a peer down although all peers accept the password. */
  readonly seesDownSince?: number;
  readonly looks: number;
  /** The start time of the last survey that was evaluated. */
  readonly surveyedAt: number;
}

export type PasswordOrder =
  /** Saves both passwords, for every process that starts in this pod from now on. */
  | { readonly do: 'put-in-force'; readonly used: string; readonly accepted: string }
  | { readonly do: 'tell'; readonly part: Part; readonly step: PasswordStepName }
  /** Tries the password on all servers and Sentinels. */
  | { readonly do: 'survey'; readonly password: string }
  /** Makes the local Sentinel open new connections and authenticate again. */
  | { readonly do: 'reconnect-sentinel' };

export type PasswordStep = BaseStep<PasswordMemory, PasswordOrder> & {
  /** Whether no rotation is in progress. */
  readonly isStable?: boolean;
};

/** How long beyond down-after a rotation waits for a peer that does not reply. The peer is considered down by then. */
const SILENT_MS = 10_000;
/** The interval at which the Secret is read. */
const LOOK_MS = 1000;
const LOOKS_PER_TURN = 2;
const LOOK_EVERY = 10;
const LOOK_FIRST = 5;
/**
 * How long the local Sentinel may consider a reachable peer down before it is reconnected. While pods start, that is
 * normal for a second or two.
 */
const NOTICED_MS = 5000;

export function newPasswordMemory(): PasswordMemory {
  return { said: false, turn: 0, settled: false, refusedBy: [], looks: 0, surveyedAt: -Infinity };
}

/**
 * Rotates the password without downtime. The kubelets update the mounted Secret in each pod at different times, so a
 * pod goes through three steps:
 * 1. Its Secret changes. Its server and Sentinel accept both passwords, and keep using the old one.
 * 2. All peers accept the new password. The pod uses it, and keeps accepting the old one.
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
 * | All peers accept the new password | Use it after two more polls per ordinal, and keep accepting the old one |
 *
 * Pods take turns because a Sentinel reconnects when its password changes, which could cause a failover if a majority
 * did so at once. The function is called once per second, with `look` set, and whenever a survey finishes.
 *
 * A Sentinel keeps a connection on which authentication failed, so the agent also surveys the peers with the password
 * in use:
 *
 * | Survey result | Action |
 * |---|---|
 * | Peers had rejected the password, and the set of those peers has changed | Reconnect the local Sentinel |
 * | All peers accept it, but the local Sentinel has considered one down for 5 s | Reconnect the local Sentinel |
 * | All peers accept it, none is considered down, and down-after plus 10 s has passed | Stop the surveys |
 */
export function decidePassword(known: PasswordKnown, memory: PasswordMemory, look: boolean): PasswordStep {
  const { secret, used, accepted } = known;
  if (secret.value === undefined) return ignore(memory, secret.fault ?? 'the Secret cannot be read');
  const listening: PasswordMemory = memory.ignored === undefined ? memory : { ...memory, ignored: undefined };
  if (secret.value !== used && secret.value !== accepted)
    return putInForce(listening, used, secret.value, 'a new password');
  if (secret.value === accepted) return accept(known, listening, accepted, look);
  return use(known, listening, look);
}

function ignore(memory: PasswordMemory, fault: string): PasswordStep {
  if (memory.ignored === fault) return idle(memory, 'the Secret cannot be used');
  const say = [event('password-ignored', { reason: fault }, '; the previous password stays in use')];
  return { memory: { ...memory, ignored: fault }, orders: [], say, why: 'the Secret cannot be used' };
}

function accept(known: PasswordKnown, before: PasswordMemory, password: string, look: boolean): PasswordStep {
  const { orders, say, memory: told } = tell(known, before, 'accept');
  const { survey, now, ordinal, downAfter } = known;
  if (look) orders.push({ do: 'survey', password });
  if (survey?.password !== password || survey.askedAt <= told.surveyedAt) {
    return {
      memory: told,
      orders,
      say,
      why: 'both passwords are accepted; checking that all members accept the new one',
    };
  }
  const surveyed: PasswordMemory = { ...told, surveyedAt: survey.askedAt };
  if (survey.masterInsists)
    return changeUse(known, surveyed, password, say, 'the master accepts only the new password');
  const unansweredSince = survey.unanswered.length > 0 ? (told.unansweredSince ?? survey.askedAt) : undefined;
  const memory: PasswordMemory = { ...surveyed, unansweredSince };
  if (survey.refusers.length > 0) {
    return {
      memory: { ...memory, turn: 0 },
      orders,
      say,
      why: `the new password is not accepted yet by ${survey.refusers.join(' ')}`,
    };
  }
  if (unansweredSince !== undefined && now - unansweredSince < downAfter + SILENT_MS) {
    return { memory, orders, say, why: `no reply from ${survey.unanswered.join(' ')}` };
  }
  const turn = memory.turn + 1;
  if (turn <= LOOKS_PER_TURN * ordinal)
    return { memory: { ...memory, turn }, orders, say, why: "waiting for this pod's turn" };
  return changeUse(known, memory, password, say, 'all members accept the new password');
}

function use(known: PasswordKnown, before: PasswordMemory, look: boolean): PasswordStep {
  // If the Secret was reverted, the old password is still in use. A pod that started in between has rejected it,
  // though.
  const isChangedBack = before.step === 'accept';
  const isUnchanged = known.accepted === undefined || isChangedBack;
  const told = isUnchanged ? { orders: [], say: [], memory: before } : tell(known, before, 'use');
  if (told.memory.settled || !known.parts.includes('sentinel')) {
    if (isChangedBack) return idle(told.memory, 'the Secret was changed back');
    return {
      ...told,
      isStable: known.accepted === undefined,
      why: known.accepted === undefined ? 'one password' : 'using the new password, and still accepting the old one',
    };
  }
  return logInAgain(known, told, look);
}

/**
 * Reconnects the local Sentinel when peers start to accept its password. A Sentinel keeps a connection on which
 * authentication failed, and considers that peer down forever. Surveys therefore run for a while after the pod starts
 * and after each change, and for as long as a peer rejects the password.
 */
function logInAgain(
  known: PasswordKnown,
  told: Pick<PasswordStep, 'orders' | 'say' | 'memory'>,
  look: boolean,
): PasswordStep {
  const orders = [...told.orders];
  const say = [...(told.say ?? [])];
  const { survey, used, downAfter } = known;
  let memory = told.memory;
  if (look) {
    memory = { ...memory, looks: memory.looks + 1 };
    // Survey rarely unless something is wrong, so that an absent peer is not polled all the time.
    const due =
      memory.refusedBy.length > 0 || memory.seesDownSince !== undefined || memory.looks % LOOK_EVERY === LOOK_FIRST;
    if (due) orders.push({ do: 'survey', password: used });
  }
  if (survey?.password !== used || survey.askedAt <= memory.surveyedAt)
    return { memory, orders, say, why: 'one password', isStable: true };
  const { refusers, unanswered } = survey;
  const changed = memory.refusedBy.length > 0 && memory.refusedBy.join(' ') !== refusers.join(' ');
  const allLetIn = refusers.length === 0 && unanswered.length === 0;
  const seesDownSince = allLetIn && survey.seesDown ? (memory.seesDownSince ?? survey.askedAt) : undefined;
  const isStuck = seesDownSince !== undefined && survey.askedAt - seesDownSince >= NOTICED_MS;
  if (changed || isStuck) {
    orders.push({ do: 'reconnect-sentinel' });
    say.push(event('sentinel-reconnects', { reason: 'others-take-the-password-now' }));
  }
  const settled = allLetIn && !changed && !survey.seesDown && memory.looks * LOOK_MS > downAfter + SILENT_MS;
  const why = refusers.length > 0 ? `refused by ${refusers.join(' ')}` : 'one password';
  const looked: PasswordMemory = {
    ...memory,
    settled,
    refusedBy: refusers,
    seesDownSince: isStuck ? undefined : seesDownSince,
    surveyedAt: survey.askedAt,
  };
  return { memory: looked, orders, say, why, isStable: refusers.length === 0 };
}

/**
 * Orders each process that has not applied `step` to apply it, and logs once when all have. A process that is not
 * running is retried, because it may be starting with the previous passwords.
 */
function tell(known: PasswordKnown, memory: PasswordMemory, step: PasswordStepName) {
  const orders: PasswordOrder[] = [];
  const say: AgentEvent[] = [];
  for (const part of known.parts) if (known.told.get(part) !== step) orders.push({ do: 'tell', part, step });
  const begun: PasswordMemory = memory.step === step ? memory : { ...memory, step, said: false };
  if (orders.length > 0 || begun.said) return { orders, say, memory: begun };
  const parts = known.parts.join(',');
  say.push(
    step === 'accept'
      ? event('password-changed', { acceptedBy: parts })
      : event('password-used', { towards: 'all', by: parts }),
  );
  return { orders, say, memory: { ...begun, said: true } };
}

function changeUse(
  known: PasswordKnown,
  memory: PasswordMemory,
  used: string,
  say: readonly AgentEvent[],
  why: string,
): PasswordStep {
  const step = putInForce(memory, used, known.used, why);
  return { ...step, say };
}

/** Changes the passwords and resets the progress of the rotation. */
function putInForce({ surveyedAt }: PasswordMemory, used: string, accepted: string, why: string): PasswordStep {
  return {
    memory: { ...newPasswordMemory(), surveyedAt },
    orders: [{ do: 'put-in-force', used, accepted }],
    why,
  };
}

function idle(memory: PasswordMemory, why: string): PasswordStep {
  return { memory, orders: [], why };
}
