import { event } from '../events.js';
import { isFirstStart, noteFirstStart } from './first-start.js';
import type { Address, Contact, Known } from './known.js';
import type { Durable, StartMemory } from './memory.js';
import { type Order, type Step, within } from './orders.js';
import { peers } from './peers.js';
import { hasData } from './position.js';
import { FRESH_MS, type StartContext, setAside, startCandidate, startMaster, wait } from './start-orders.js';
import { freshInfo, majority, masterOfSentinels } from './views.js';

/** A busy server answers within them, a lost node never, ms. */
const SILENT_FOR_MS = 5000;
/** From `whenAbandonedAfter` on, the others are candidates, and one is promoted within this time, ms. */
const OTHERS_ELECT_MS = 20_000;
/** After an order to start, the container is not ordered again before it had the time to do it, ms. */
const ORDER_MS = 5000;

export interface Started {
  readonly start: StartMemory;
  readonly durable: Durable;
}

/**
 * The guard: may the waiting server start, and as what? It stands against the worst of failures, a master that comes back
 * empty and whose replicas copy the emptiness.
 *
 * The server that the Sentinels name as master does not listen until either another has been named, or no other can have
 * what it has. While it does not listen, the Sentinels see it down, and a replica that has the data is promoted. In doubt it
 * waits; and it decides again with each answer.
 *
 * | the Sentinels                         | the other servers                   | this one                | then it                 |
 * |---------------------------------------|-------------------------------------|-------------------------|-------------------------|
 * | fewer than a majority answer          |                                     |                         | waits                   |
 * | name two masters in one epoch         |                                     |                         | waits                   |
 * | name another                          | which answers as master             |                         | starts as its replica   |
 * | name another                          | one is master or may be promoted    |                         | waits for the failover  |
 * | name another                          | one does not say what it is         |                         | waits                   |
 * | name another, which is away           | none                                | for less than the time  | waits                   |
 * | name another, which is away           | none                                | for `whenAbandonedAfter`, or on a person's order | starts as a candidate |
 * | name it                               | one is master                       |                         | waits                   |
 * | name it                               | one may be promoted                 |                         | does not listen         |
 * | name it                               | one does not answer, for up to 5 s  |                         | waits                   |
 * | name it                               | one does not say what it is         |                         | waits                   |
 * | name it                               | none                                | has data                | starts as master        |
 * | name it                               | none                                | has a file of before its last full copy | waits for the others to go on; `default` starts 20 s later |
 * | name it, in epoch 0                   | none                                | empty, and the first    | notes it, then starts   |
 * | name it                               | none                                | empty, on a person's order | starts as master      |
 * | name it                               | none                                | empty, `whenEmpty: start` | starts after the time |
 * | name it                               | none                                | empty                   | waits                   |
 *
 * A server whose file is damaged counts as empty, and puts the file aside when it starts. One whose file is of a newer engine,
 * or of another, is not started at all: nothing is wrong with the file.
 */
export function decideStart(known: Known, memory: Started, nextNumber: () => number): Step<Started> {
  const step = guard(known, memory.start, nextNumber);
  return within(step, { start: step.memory, durable: ofTheServer(memory.durable, step.orders) });
}

/** What was true of the server before is not true of the one that starts. */
export function ofTheServer(durable: Durable, orders: readonly Order[]): Durable {
  for (const order of orders) {
    if (order.do !== 'start-server') continue;
    const { position } = order;
    return { ...durable, seenAsMaster: false, linked: false, fenced: false, candidate: position && { position } };
  }
  return durable;
}

function guard(known: Known, memory: StartMemory, nextNumber: () => number): Step<StartMemory> {
  const { server, now, plan } = known;
  if (server.state !== 'waiting') return { memory: NOTHING, orders: [], needs: {}, why: `server ${server.state}` };
  const { startedAt } = memory;
  if (startedAt !== undefined && startedAt >= server.since && now - startedAt < ORDER_MS) {
    return { memory, orders: [], needs: {}, why: 'ordered to start', again: 100 };
  }
  const since = Math.max(server.since, now - FRESH_MS);
  const named = masterOfSentinels(known, since);
  const quorate = majority(plan.sentinels.length);
  const step = { known, memory, named, peers: peers(known, since), since, nextNumber };
  if (named.answered < quorate) {
    const denied = plan.sentinels.filter((address) => known.sentinels.get(address)?.contact === 'denied');
    const untrusted = plan.sentinels.filter((address) => known.sentinels.get(address)?.contact === 'untrusted');
    const more =
      (denied.length > 0 ? `; ${REFUSING} ${denied.join(' ')}` : '') +
      (untrusted.length > 0 ? `; ${UNTRUSTED} ${untrusted.join(' ')}` : '');
    return wait(
      { ...memory, abandonedSince: undefined },
      `${named.answered} of ${plan.sentinels.length} Sentinels answer, ${quorate} must${more}`,
    );
  }
  if (!named.master) return wait(memory, `the Sentinels name two masters in epoch ${named.epoch}`);
  return named.master === plan.me ? asMasterOfSentinels(step) : asAnother(step, named.master);
}

const NOTHING: StartMemory = {};
const REFUSING =
  "these refuse this pod's password, which has been changed; the kubelets bring it to all within a minute or two:";
const UNTRUSTED = 'the certificate is not accepted by or of';
const RESERVED: Partial<Record<Contact, string>> = {
  denied: REFUSING,
  untrusted: UNTRUSTED,
  busy: 'alive, but too busy to say what they are:',
};

/** They may be anything. */
function reservedOnes(known: Known, addresses: readonly Address[]): string {
  const contact = known.servers.get(addresses[0] as Address)?.contact ?? 'busy';
  return `${RESERVED[contact]} ${addresses.join(' ')}`;
}

function asMasterOfSentinels(context: StartContext): Step<StartMemory> {
  const { known, named, peers: seen } = context;
  const { data, plan, now } = known;
  const isComplete = hasData(known) && !data.outdated;
  const silentSince = seen.silent.length > 0 ? (context.memory.silentSince ?? now) : undefined;
  const nobody = !seen.master && !seen.promotable && !isComplete;
  const { emptySince: before, noting, startedAt } = context.memory;
  const memory: StartMemory = {
    silentSince,
    emptySince: nobody ? before : undefined,
    abandonedSince: undefined,
    noting,
    startedAt,
  };
  const epoch = `(epoch ${named.epoch})`;
  if (seen.master) {
    return wait(memory, `another server is master: ${seen.master}; the Sentinels have yet to agree on it ${epoch}`);
  }
  if (seen.promotable) {
    return wait(memory, `not listening, so that a replica with the data is promoted: ${seen.promotable} ${epoch}`);
  }
  if (seen.reserved.length > 0) return wait(memory, reservedOnes(known, seen.reserved));
  if (seen.unknown.length > 0) return wait(memory, `asking ${seen.unknown.join(' ')}`);
  if (silentSince !== undefined && now - silentSince < SILENT_FOR_MS) {
    const limit = `for ${SILENT_FOR_MS / 1000} s at the most`;
    return wait(memory, `no answer from ${seen.silent.join(' ')}, which may be promotable; ${limit}`);
  }
  if (data.there && data.foreign) return wait(memory, `${data.fault}`);
  if (isComplete) return startMaster(context, memory, { reason: 'no-other-has-the-data' });
  if (!hasData(known) && isFirstStart(context)) return noteFirstStart(context, memory);
  if (known.promoteOrdered) {
    return startMaster(context, memory, { reason: 'ordered-by-a-person', loss: 'all-that-only-other-servers-hold' });
  }
  const emptySince = memory.emptySince ?? now;
  if (hasData(known)) return asOutdated(context, { ...memory, emptySince }, now - emptySince);
  if (plan.whenEmpty === 'start') {
    const after = plan.whenEmptyAfter;
    if (now - emptySince >= after) return startMaster(context, memory, { reason: 'nobody-has-data', afterMs: after });
    return wait(
      { ...memory, emptySince },
      `this master has lost its data and no other server has any; it starts empty after ${after / 1000} s`,
    );
  }
  return wait(
    { ...memory, emptySince },
    `this master has lost its data and no server that has any is up; a majority of the others goes on without it after ` +
      `${plan.whenAbandonedAfter / 1000} s. If all have lost theirs: promote (see the runbook)`,
  );
}

/** The others that followed it may hold what its file does not. */
function asOutdated(context: StartContext, memory: StartMemory, waited: number): Step<StartMemory> {
  const { plan } = context.known;
  const file = "this master's file is of before the full copy that it had taken";
  const others = `a majority of the others goes on without it after ${plan.whenAbandonedAfter / 1000} s`;
  if (plan.whenAbandoned === 'promote-if-certain') {
    return wait(memory, `${file}; ${others}. If they cannot: promote (see the runbook)`);
  }
  const after = plan.whenAbandonedAfter + OTHERS_ELECT_MS;
  if (waited >= after) {
    const loss = 'what-was-written-since-its-last-full-copy';
    return startMaster(context, memory, { reason: 'nobody-else-goes-on', afterMs: after, loss });
  }
  return wait(memory, `${file}; ${others}, or it starts with that after ${after / 1000} s`);
}

function asAnother(context: StartContext, master: string): Step<StartMemory> {
  const { known, named, peers: seen, since } = context;
  const { data, plan, now } = known;
  const { abandonedSince: before, noting, startedAt } = context.memory;
  const memory: StartMemory = {
    silentSince: undefined,
    emptySince: undefined,
    abandonedSince: before,
    noting,
    startedAt,
  };
  if (data.there && data.foreign) return wait(memory, `${data.fault}`);
  // By its own account: an old one that has yet to hear of it may say so too.
  if (freshInfo(known.servers.get(master), since)?.role === 'master') {
    const orders: Order[] = [];
    if (!hasData(known)) orders.push({ do: 'set-fact', fact: 'incomplete', holds: true });
    orders.push({ do: 'set-fact', fact: 'first-start', holds: false });
    if (known.promoteOrdered) orders.push({ do: 'forget-promote' });
    orders.push({ do: 'start-server', as: 'replica', master, setAside: data.fault !== undefined });
    return {
      memory: { startedAt: now },
      orders,
      needs: {},
      why: `starts as a replica of ${master}`,
      say: [event('start-replica', { master, epoch: named.epoch, ...setAside(data.fault) })],
    };
  }
  if (seen.master || seen.promotable) {
    return wait(
      { ...memory, abandonedSince: undefined },
      `master ${master} does not answer as master: a failover is under way (epoch ${named.epoch})`,
    );
  }
  if (seen.reserved.length > 0 && !known.promoteOrdered) {
    return wait({ ...memory, abandonedSince: undefined }, reservedOnes(known, seen.reserved));
  }
  if (seen.unknown.length > 0) return wait(memory, `asking ${seen.unknown.join(' ')}`);
  const abandonedSince = memory.abandonedSince ?? now;
  const after = plan.whenAbandonedAfter;
  if (known.promoteOrdered) return startCandidate(context, master, { reason: 'ordered-by-a-person' });
  if (now - abandonedSince >= after) {
    return startCandidate(context, master, { reason: 'master-away', afterMs: after });
  }
  return wait(
    { ...memory, abandonedSince },
    `the last master ${master} is not back and no server may be promoted; after ${after / 1000} s the most up-to-date one is`,
  );
}
