import { type AgentEvent, event } from '../events.js';
import type { Known, Plan } from './known.js';
import type { BusyMemory } from './memory.js';
import type { Order, Step } from './orders.js';

/** Before anybody loses patience the agent has this long to tell the Sentinels, ms; each writes its file before it answers. */
const NOTICE_MS = 1000;
/** Its replicas give their master up after 20 s without a word (`repl-timeout`), and it says none while a script runs. */
const SCRIPT_MS = 10_000;
/** What ending the script may take: the Sentinel's next PING, ms. */
const LAST_MS = 13_000;
const AGAIN_MS = 5000;

/**
 * `busy-reply-threshold`: after so long a server that runs a script answers others with BUSY, where it was silent before. That
 * is soon enough for its agent to speak up for it.
 */
export function busyReplyMs({ strict, maxLag, downAfter }: Pick<Plan, 'strict' | 'maxLag' | 'downAfter'>): number {
  const patience = strict ? maxLag : downAfter;
  return Math.max(patience - NOTICE_MS, Math.floor(patience / 2));
}

/** `down-after` of the Sentinels of a master that runs a script; nobody else sets this value. */
export function busyDownAfter({ downAfter }: Pick<Plan, 'downAfter'>): number {
  return downAfter + 20_000;
}

/**
 * A master that runs a long script, function or command of a module is not dead: it says BUSY. To a Sentinel that is no answer,
 * and it would consider the master down, so all Sentinels are told to wait. They are put back by the agents beside them, once
 * they hear the master again, or another (sentinel.ts): that does not depend on this agent.
 *
 * | the master has answered BUSY   | the Sentinels         | then                                                     |
 * |--------------------------------|-----------------------|----------------------------------------------------------|
 * | just now                       |                       | tells them to wait: `down-after` is 20 s longer          |
 * | for less than 10 s             | all were told         | nothing                                                  |
 * | for `max-lag`, strict          | not all were told     | ends the server, before another master can be elected    |
 * | for 10 s                       | all were told         | the own one alone may consider it down: it ends the script (SCRIPT KILL), unless that has written |
 * | for 13 s, strict               | any                   | ends the server; nothing of the script was replicated    |
 * | for 13 s, not strict           | any                   | lets all of them consider it down                        |
 *
 * @param seenAsMaster the running server has answered as master
 */
export function decideBusy(
  known: Known,
  memory: BusyMemory,
  seenAsMaster: boolean,
  nextNumber: () => number,
): Step<BusyMemory> {
  const { plan, now, busySince } = known;
  if (busySince === undefined || known.server.state !== 'running' || !seenAsMaster)
    return { memory: memory.order === undefined ? memory : {}, orders: [], needs: {}, why: 'it runs no long script' };
  const busy = now - busySince;
  const needs = { own: 100 };
  if (memory.order === undefined) {
    const order = nextNumber();
    const patience: Order = { do: 'set-down-after', ms: busyDownAfter(plan), of: 'all', number: order };
    const say = [event('busy', { downAfterMs: patience.ms, reason: 'it-runs-a-long-script' })];
    return {
      memory: { order },
      orders: [patience],
      needs,
      why: 'busy: the Sentinels are told to wait',
      say,
      again: 50,
    };
  }
  const told = memory.told || known.results.get(memory.order) === 'done';
  const next: BusyMemory = { ...memory, told };
  const step = (orders: Order[], why: string, say?: AgentEvent[]) => ({
    memory: next,
    orders,
    needs,
    why,
    say,
    again: 50,
  });
  if (plan.strict && busy >= (told ? LAST_MS : plan.maxLag)) {
    if (memory.endedAt !== undefined && now - memory.endedAt < AGAIN_MS) return step([], 'it was ended');
    const reason = told ? 'its-script-does-not-end' : 'it-runs-a-script-and-not-all-sentinels-wait';
    return {
      ...step([{ do: 'end-server' }], 'busy for too long', [
        event('ended-server', { busyMs: Math.round(busy), reason }),
      ]),
      memory: { ...next, endedAt: now },
    };
  }
  const of = busy >= LAST_MS ? 'all' : busy >= SCRIPT_MS ? 'own' : undefined;
  if (of === undefined || memory.leftTo === of) return step([], 'busy: the Sentinels wait');
  return {
    ...step([{ do: 'set-down-after', ms: plan.downAfter, of }], 'busy for too long', [
      event('busy-for-too-long', {
        leftTo: of === 'own' ? 'own-sentinel' : 'all-sentinels',
        busyMs: Math.round(busy),
      }),
    ]),
    memory: { ...next, leftTo: of },
  };
}
