import { event } from '../events.js';
import { PRIORITY } from './care.js';
import type { Asked, Known, ServerInfo } from './known.js';
import type { CutOffMemory, Durable } from './memory.js';
import { idle, type Step } from './orders.js';
import { freshInfo, hearsMaster, infoAt, majority, others, runningInfo } from './views.js';

/**
 * How long a peer must be silent to count as unreachable, and how long the isolation must last before the priority is
 * lowered. It is longer than a connection attempt that loses one packet.
 */
const ALONE_MS = 2000;
/** The polling interval while the replica receives nothing from its master. */
const LOOK_MS = 500;
/** How long a reconnected replica waits for a majority of the servers. A running server has replied by then. */
const BACK_MS = 5000;

export interface CutOff {
  readonly cutOff: CutOffMemory;
  readonly durable: Durable;
}

/**
 * Makes an isolated replica unpromotable, because it misses writes. If the master dies before the replica is back, the
 * replica's Sentinel may not have discovered any other replica yet, and would promote this one. An isolated replica
 * cannot tell whether it is cut off or the last survivor, so that is decided when it reaches the others again.
 *
 * A replica that cannot connect to a live master falls behind in the same way. With an expired certificate, the
 * Sentinels consider that master down and would promote any replica that they reach.
 *
 * | Condition | Action |
 * |---|---|
 * | The server is not a replica, is a candidate, or receives data from its master | Clear the isolated state |
 * | Nothing from the master, and for 2 s neither a majority of the Sentinels nor of the servers is reachable | Mark as isolated: set priority 0 |
 * | `strict`: the link has been down for 2 s although the master replies to the agent | Mark as isolated: set priority 0 |
 * | Isolated, and no majority of the Sentinels is reachable | Keep priority 0 |
 * | Isolated, and another server is master or has a higher offset | Keep priority 0 |
 * | Isolated, and it has the highest offset among a majority of the servers | Restore priority 100 |
 * | Isolated, and for 5 s too few servers reply, none with a higher offset | Restore priority 100 |
 */
export function decideCutOff(known: Known, { cutOff, durable }: CutOff): Step<CutOff> {
  if (known.server.state !== 'running' || durable.candidate) return idle(end(durable), 'no replica is running');
  const info = runningInfo(known);
  // A restarted agent has no INFO yet. It must keep the durable isolated state until it has one.
  if (!info) return idle({ cutOff: NOTHING, durable }, 'querying the local server');
  if (info.role !== 'replica') return idle(end(durable), 'not a replica');
  if (hearsMaster(info)) return idle(end(durable), 'the master is reachable');
  const needs = { own: LOOK_MS, servers: LOOK_MS, sentinels: LOOK_MS };
  const step = durable.cutOff ? whileCutOff : whileConnected;
  return { ...step(known, { cutOff, durable }, info), needs };
}

function whileConnected(known: Known, { cutOff, durable }: CutOff, info: ServerInfo): Step<CutOff> {
  const { now, plan } = known;
  const isAlone =
    reached(known, 'sentinels') < majority(plan.sentinels.length) &&
    reached(known, 'servers') < majority(plan.servers.length);
  const isLeftOut =
    plan.strict && !info.linkUp && freshInfo(known.servers.get(info.master), now - 2 * LOOK_MS)?.role === 'master';
  if (!(isAlone || isLeftOut) || info.priority === 0)
    return idle({ cutOff: NOTHING, durable }, 'the master is unreachable');
  const aloneSince = cutOff.aloneSince ?? now;
  if (now - aloneSince < ALONE_MS)
    return {
      ...idle(
        { cutOff: { aloneSince }, durable },
        isAlone ? 'no other member replies' : 'the master replies, but the replication link is down',
      ),
      again: LOOK_MS,
    };
  return toPriority(known, 0, NOTHING, { ...durable, cutOff: true }, 'cut-off');
}

function whileCutOff(known: Known, { cutOff, durable }: CutOff, info: ServerInfo): Step<CutOff> {
  const { now, plan } = known;
  const { orderedAt } = cutOff;
  // Only an INFO from after the last order shows whether that order took effect.
  const isSeen = orderedAt === undefined || infoAt(known) - orderedAt >= LOOK_MS;
  const stayOut = (why: string, backSince?: number): Step<CutOff> =>
    info.priority > 0 && isSeen
      ? toPriority(known, 0, { backSince }, durable, 'cut-off')
      : { ...idle({ cutOff: { orderedAt, backSince }, durable }, why), again: LOOK_MS };
  if (reached(known, 'sentinels') < majority(plan.sentinels.length)) return stayOut('isolated');
  const all = others(known).map((address) => freshInfo(known.servers.get(address), now - ALONE_MS));
  const isBetter = all.some((other) => other && (other.role === 'master' || other.offset > info.offset));
  if (isBetter) return stayOut('was isolated, and another server is more up to date');
  const backSince = cutOff.backSince ?? now;
  const isBest = all.filter((other) => other !== undefined).length + 1 >= majority(plan.servers.length);
  if (!isBest && now - backSince < BACK_MS)
    return stayOut('was isolated, and is waiting for servers that may be more up to date', backSince);
  const why = isBest ? 'most-up-to-date' : 'nobody-else';
  if (!isSeen) return { ...idle({ cutOff: { orderedAt, backSince }, durable }, why), again: LOOK_MS };
  return info.priority > 0 ? idle(end(durable), why) : toPriority(known, PRIORITY, { backSince }, durable, why);
}

/**
 * Returns a step that sets the replica priority. The order is repeated until INFO confirms it, because nothing else
 * would correct the priority.
 */
function toPriority(known: Known, value: number, cutOff: CutOffMemory, durable: Durable, reason: string): Step<CutOff> {
  return {
    memory: { cutOff: { ...cutOff, orderedAt: known.now }, durable },
    orders: [{ do: 'set-priority', value }],
    needs: {},
    why: reason,
    say: [event('priority', { value, reason })],
    again: LOOK_MS,
  };
}

const NOTHING: CutOffMemory = {};

function end(durable: Durable): CutOff {
  return { cutOff: NOTHING, durable: durable.cutOff ? { ...durable, cutOff: undefined } : durable };
}

/** Counts the servers or Sentinels that replied recently, including this pod's. */
function reached(known: Known, kind: 'servers' | 'sentinels'): number {
  let count = 0;
  for (const seen of (known[kind] as ReadonlyMap<string, Asked>).values()) {
    if (seen.contact !== 'refused' && (seen.answeredAt ?? -Infinity) >= known.now - ALONE_MS) count++;
  }
  return count;
}
