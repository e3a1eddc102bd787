import { type AgentEvent, event } from '../events.js';
import { busyDownAfter } from './busy.js';
import { DEAD_MS } from './hang.js';
import type { Address, Known, SentinelSeen } from './known.js';
import type { Durable, SentinelMemory } from './memory.js';
import type { Needs, Order, Step } from './orders.js';
import { SENTINEL_ORDER_MS, startSentinel, type Watched } from './sentinel-start.js';
import { freshView } from './views.js';

/** Longer than the patience lasts, ms: a down-after that no master's start reaches. */
const PATIENT_DOWN_AFTER_MS = 60_000;
/** How long a Sentinel is patient where there was data before, ms: a replica may be up, and the master not. */
export const PATIENCE_ENDS_MS = 10_000;
/** Epoch 1 is that of a first start; a later one is a failover's, so there was data, though this pod's volume forgot it. */
const FIRST_FAILOVER = 2;
/** A Sentinel that has not met for so long whom its agent reaches hangs in a connection that leads nowhere, ms. */
const HANGS_MS = 3000;

/**
 * The own Sentinel: how it starts, always knowing all others and never forgetting an epoch; and what it needs once it runs.
 *
 * Its file is rendered again at each start, since the one that Sentinel wrote may hold duplicates, on which it does not start,
 * and addresses that are gone. What must survive is read out of that: who is master, and the epochs.
 *
 * | its file remembers | the others                                     | then it                                             |
 * |--------------------|------------------------------------------------|-----------------------------------------------------|
 * | a master           |                                                | starts with that, and its epochs                    |
 * | nothing            | some only refuse the password, or a certificate | waits                                              |
 * | nothing            | one sees someone down                          | adopts; waits as long as an election may run, since a vote of its own may be forgotten |
 * | nothing            | one is silent                                  | the same, but no longer than it is silent: its network may be as new as this one's |
 * | nothing            | answer, and see nobody down                    | adopts the newest, starts                           |
 * | nothing            | are not there                                  | starts with server 0, in epoch 0                    |
 *
 * Epoch 0 means that nothing was ever stored here: it lets server 0 start empty, which raises it to 1. Where there was once a
 * replica in step, epoch 0 is not believed. Elections begin at 2: two configurations of one epoch would never be told apart.
 *
 * | it runs                                            | then                                                        |
 * |----------------------------------------------------|-------------------------------------------------------------|
 * | and has not met the master                         | does not consider it down: a failover would be in vain while all start, and keep the next one waiting |
 * | and has not met it, though it has answered this agent for 3 s | makes its links again: one that was begun while the master's pod was away leads nowhere |
 * | has met it; or there was data, or a failover, and 10 s went by in which it did not answer this agent either | considers it down after down-after, as usual                |
 * | and answers nothing for 60 s                       | is ended, and started again                                 |
 */
export function decideSentinel(known: Known, memory: Watched): Step<Watched> {
  const { plan, sentinel } = known;
  if (!plan.hasSentinel) return { memory, orders: [], needs: {}, why: 'no Sentinel in this pod' };
  if (sentinel.state === 'waiting') return startSentinel(known, memory);
  return watch(known, memory);
}

/** What a liveness probe is for elsewhere: it hangs, and would hang for ever. */
function end(known: Known, memory: Watched): Step<Watched> {
  const { now } = known;
  const { endedAt } = memory.sentinel;
  if (endedAt !== undefined && now - endedAt < SENTINEL_ORDER_MS) {
    return { memory, orders: [], needs: { nearest: 1000 }, why: 'its Sentinel was ended', again: 1000 };
  }
  return {
    memory: { ...memory, sentinel: { ...memory.sentinel, endedAt: now } },
    orders: [{ do: 'end-sentinel' }],
    needs: { nearest: 1000 },
    why: 'its Sentinel hangs',
    say: [event('ended-sentinel', { limitMs: DEAD_MS, reason: 'it-hangs' })],
  };
}

type View = NonNullable<SentinelSeen['view']>;

/** The step for a running Sentinel, which the functions below build up in turn. */
interface Draft {
  sentinel: SentinelMemory;
  durable: Durable;
  why: string;
  readonly orders: Order[];
  readonly needs: Needs;
  readonly say: AgentEvent[];
}

function watch(known: Known, memory: Watched): Step<Watched> {
  const { now, plan, sentinel, sentinelState } = known;
  const seen = known.sentinels.get(plan.nearest);
  // Not the contact, which is silent after the first answer that is missing.
  const silence = seen?.pendingSince === undefined ? 0 : now - Math.max(seen.pendingSince, sentinel.since);
  if (sentinel.state === 'running' && silence >= DEAD_MS) return end(known, memory);
  const view = freshView(seen, Math.max(sentinel.since, now - 2500));
  if (sentinel.state !== 'running' || !view)
    return { memory, orders: [], needs: { nearest: 200 }, why: 'its Sentinel does not answer yet' };
  const hadData = Boolean(sentinelState.hadData || memory.sentinel.hadDataSigned);
  const needs: Needs = hadData ? { nearest: memory.durable.patient ? 300 : 1000 } : { nearest: 300, replicas: 1000 };
  const draft: Draft = {
    sentinel: memory.sentinel,
    durable: memory.durable,
    why: 'its Sentinel runs',
    orders: [],
    needs,
    say: [],
  };
  if (!hadData && view.hasLinkedReplica) {
    draft.orders.push({ do: 'set-fact', fact: 'had-data', holds: true });
    draft.sentinel = { ...draft.sentinel, hadDataSigned: true };
  }
  if (draft.durable.patient) awaitFirstContact(known, view, hadData, draft);
  restoreDownAfter(known, view, heardAt(seen), draft);
  const isUnchanged = draft.sentinel === memory.sentinel && draft.durable === memory.durable;
  const next = isUnchanged ? memory : { sentinel: draft.sentinel, durable: draft.durable };
  return { memory: next, orders: draft.orders, needs, why: draft.why, say: draft.say };
}

/** Keeps down-after high until the Sentinel has reached the master, or the grace period has expired. */
function awaitFirstContact(known: Known, view: View, hadData: boolean, draft: Draft): void {
  const { now, plan } = known;
  const { patientSince, answersSince } = draft.sentinel;
  const answers = !view.met && masterAnswers(known, view.master);
  draft.why = 'its Sentinel has not met the master yet';
  if (!answers && answersSince !== undefined) draft.sentinel = { ...draft.sentinel, answersSince: undefined };
  if (patientSince === undefined) {
    draft.orders.push({ do: 'set-down-after', ms: PATIENT_DOWN_AFTER_MS, of: 'own' });
    draft.sentinel = { ...draft.sentinel, patientSince: now };
    return;
  }
  const hasExpired = (hadData || view.epoch >= FIRST_FAILOVER) && now - patientSince >= PATIENCE_ENDS_MS;
  if (answers || !(view.met || hasExpired)) {
    draft.needs.servers = 1000;
    if (answers) reconnectIfStuck(now, draft);
    return;
  }
  // A down-after that was raised for a long script stays in force.
  if (view.downAfter !== busyDownAfter(plan))
    draft.orders.push({ do: 'set-down-after', ms: plan.downAfter, of: 'own' });
  draft.durable = { ...draft.durable, patient: false };
  draft.sentinel = { ...draft.sentinel, patientSince: undefined, reconnectAfter: undefined };
  draft.why = view.met ? 'its Sentinel has met the master' : 'its patience is over';
}

/** Resets the Sentinel's links if it cannot reach a master that replies to this agent. */
function reconnectIfStuck(now: number, draft: Draft): void {
  const { answersSince, reconnectAfter = HANGS_MS } = draft.sentinel;
  if (answersSince === undefined) draft.sentinel = { ...draft.sentinel, answersSince: now };
  else if (now - answersSince >= reconnectAfter) {
    draft.orders.push({ do: 'reconnect-sentinel' });
    draft.say.push(event('sentinel-reconnects', { reason: 'has-not-met-a-master-that-answers' }));
    // The interval doubles, because the Sentinel may only be slow.
    draft.sentinel = { ...draft.sentinel, answersSince: now, reconnectAfter: 2 * reconnectAfter };
  }
}

/** Lowers a down-after that was raised for a long script, once the master replies to the Sentinel again. */
function restoreDownAfter({ now, plan }: Known, view: View, repliedAt: number, draft: Draft): void {
  const { waitsSince } = draft.sentinel;
  if (draft.durable.patient || view.downAfter !== busyDownAfter(plan)) {
    if (waitsSince !== undefined) draft.sentinel = { ...draft.sentinel, waitsSince: undefined };
  } else if (waitsSince === undefined) {
    draft.sentinel = { ...draft.sentinel, waitsSince: now };
  } else if (repliedAt > waitsSince) {
    draft.orders.push({ do: 'set-down-after', ms: plan.downAfter, of: 'own' });
    // The order is given only once, because the next script may have started before the next reply.
    draft.sentinel = { ...draft.sentinel, waitsSince: now };
    draft.say.push(event('sentinel-waits-no-longer', { reason: 'it-hears-the-master' }));
  }
}

/** When the master last answered the PING of that Sentinel. */
function heardAt(seen: SentinelSeen | undefined): number {
  return seen?.view ? seen.viewAt - seen.view.heardMs : Number.NEGATIVE_INFINITY;
}

/** It says that it is master, to this agent, and lately. */
function masterAnswers({ servers, now }: Known, master: Address): boolean {
  const seen = servers.get(master);
  return seen?.contact === 'answered' && seen.info?.role === 'master' && now - (seen.answeredAt ?? -Infinity) < 2500;
}
