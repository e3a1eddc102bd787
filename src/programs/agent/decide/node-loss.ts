import { event } from '../events.js';
import type { Address, Known } from './known.js';
import { LEASE_MS } from './lease.js';
import type { NodeLossMemory } from './memory.js';
import { idle, type Order, type Step } from './orders.js';
import { freshView, runningInfo } from './views.js';

/** Renewals come every 0.25 s; one that is late by so much is looked into, ms. */
const LATE_MS = 350;
/** Silence in which the lease has run out, with what the way and the server's timer take, ms. */
const SILENT_MS = LEASE_MS + 200;
/** Only of a master that has kept its lease for so long it is known that it does, ms. */
const STEADY_MS = 3000;
/** Between two attempts to reach the machine, and how many of them must come to nothing: a packet or two may get lost, ms. */
const PROBE_EVERY_MS = 50;
const MIN_PROBES = 10;
/** A way to the other side and back takes less, ms. */
const ANSWERS_MS = 200;
/** The own Sentinel considers a master down that did not answer for so long, ms. No topology may choose so little. */
const DOWN_AFTER_MS = 400;

/**
 * A process that is silent may be busy; a machine that does not even answer a new connection is gone, or cut off. Its master writes
 * no more once its lease has run out (lease.ts), so nobody has to wait for `down-after`: this agent has its own Sentinel consider it
 * down at once. Where a majority comes to that, the takeover begins.
 *
 * | the master's renewals                | its machine                              | then                                         |
 * |--------------------------------------|------------------------------------------|----------------------------------------------|
 * | come                                 |                                          | nothing                                      |
 * | are late, and came for less than 3 s |                                          | nothing: `down-after` goes by                |
 * | are late                             |                                          | tries to connect to it every 0.05 s          |
 * | are late                             | takes a connection, or refuses it        | `down-after` goes by: it is busy, or its agent has ended, and its lease with it |
 * | are late                             | the network answers in its place         | `down-after` goes by: that says nothing of the machine |
 * | have not come for 0.9 s              | answered none of 10 attempts             | the own Sentinel considers the master down   |
 * | come again, or it follows another    |                                          | `down-after` is put back, also by the next agent |
 */
export function decideNodeLoss(known: Known, memory: NodeLossMemory, nextNumber: () => number): Step<NodeLossMemory> {
  const { plan, now, lease } = known;
  if (!plan.detectNodeLoss) return idle(memory, 'no detection in this topology');
  const info = runningInfo(known);
  const master = info?.role === 'replica' && info.master !== plan.me ? info.master : undefined;
  const since = master === memory.master ? memory.since : now;
  if (master === undefined || lease === undefined || master !== memory.master || now - lease.heardAt < LATE_MS) {
    const orders: Order[] = [];
    let { restoredAt } = memory;
    if (isLost(memory) || isStillLowered(known, memory)) {
      orders.push({ do: 'set-down-after', ms: plan.downAfter, of: 'own' });
      restoredAt = now;
    }
    return { memory: { master, since, restoredAt }, orders, needs: WATCHING, why: 'the master is heard of' };
  }
  if (isLost(memory)) return idle(memory, 'said that the node is lost', URGENT);
  if (memory.answer) return idle(memory, memory.answer);
  const heldSince = Math.max(lease.steadySince, since ?? now);
  if (lease.heardAt - heldSince < STEADY_MS) return idle(memory, 'no lease was held for long enough');
  return lookForMachine(known, memory, master, now - lease.heardAt, nextNumber);
}

/** By an agent before this one, or since an order did not arrive. */
function isStillLowered({ sentinels, plan }: Known, { restoredAt = -Infinity }: NodeLossMemory): boolean {
  return freshView(sentinels.get(plan.nearest), restoredAt + ANSWERS_MS)?.downAfter === DOWN_AFTER_MS;
}

function lookForMachine(
  known: Known,
  memory: NodeLossMemory,
  master: Address,
  silent: number,
  nextNumber: () => number,
): Step<NodeLossMemory> {
  const { plan, now, results } = known;
  const { probes = [] } = memory;
  const result = probes.map(({ number }) => results.get(number)).find((ended) => ended !== undefined);
  if (result !== undefined) {
    const answer = result === 'done' ? 'its machine answers' : 'the network answers in place of its machine';
    return idle({ ...memory, answer }, answer);
  }
  const unanswered = probes.filter(({ at }) => now - at >= ANSWERS_MS).length;
  if (silent >= SILENT_MS && unanswered >= MIN_PROBES) {
    return {
      memory: { ...memory, saidAt: now },
      orders: [{ do: 'set-down-after', ms: DOWN_AFTER_MS, of: 'own' }],
      needs: URGENT,
      why: 'the node is lost',
      say: [event('node-lost', { master, silentMs: Math.round(silent), attempts: probes.length })],
      again: PROBE_EVERY_MS,
    };
  }
  const why = 'is its machine there?';
  const last = probes.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
  if (now - last < PROBE_EVERY_MS) return { ...idle(memory, why), again: PROBE_EVERY_MS - (now - last) };
  const number = nextNumber();
  // Beside it runs a Sentinel, whose port no crowd of clients keeps busy.
  const machine = plan.sentinels[plan.servers.indexOf(master)] ?? master;
  return {
    memory: { ...memory, probes: [...probes, { number, at: now }] },
    orders: [{ do: 'probe', machine, number }],
    needs: {},
    why,
    again: PROBE_EVERY_MS,
  };
}

const WATCHING = { lease: LATE_MS };
const URGENT = { sentinels: 50, own: 50 };

/** This agent knows that the master's node is gone: what its server heard of it lately does not count. */
export function isLost({ saidAt }: NodeLossMemory): boolean {
  return saidAt !== undefined;
}
