import { FAILOVER_AGAIN_MS, isOverslept, newElection, stepElection } from './election.js';
import { bestHeir } from './heir.js';
import type { Address, Known } from './known.js';
import type { Promoted, Switch } from './memory.js';
import type { Needs, Order } from './orders.js';
import { freshInfo, isSentinelElected, majority, masterOfSentinels } from './views.js';

const PROMOTE_MS = 2000;
/** The timeout for detaching the replicas, and again for comparing their offsets. */
const LEAVE_MS = 1000;
/**
 * How long a replica stays detached before its own agent reattaches it. By then, that election can no longer promote a
 * replica.
 */
export const LEFT_FOR_MS = 5000;
/**
 * The interval at which the announcement is repeated. Sentinels apply a hello message at once, so all have replied by
 * then.
 */
const TELL_AGAIN_MS = 500;
/** How long the announcement is repeated. After that, the Sentinels spread it among themselves. */
const TELL_FOR_MS = 10_000;

export type SwitchStep =
  | {
      readonly outcome: 'going';
      readonly switching: Switch;
      readonly orders: readonly Order[];
      readonly needs: Needs;
      readonly why: string;
    }
  /** The replica is master. The orders announce it to the Sentinels and the servers. */
  | { readonly outcome: 'promoted'; readonly epoch: number; readonly orders: readonly Order[] }
  /** The failover failed. `again` is the suggested delay before a retry, in milliseconds. */
  | { readonly outcome: 'lost'; readonly why: string; readonly again?: number };

/**
 * Creates a failover from `old` to `heir`.
 *
 * @param followers the replicas that may still confirm the old master's writes. Empty if its process is known to be
 *   dead.
 * @param after an epoch that this agent has already won, and in which it may have promoted another replica
 */
export function newSwitch(
  known: Known,
  old: Address,
  heir: Address,
  offset: number,
  { followers = [], after }: { readonly followers?: readonly Address[]; readonly after?: number } = {},
): Switch {
  const election = newElection(known, old, after);
  return { phase: 'elect', heir, offset, election, number: 0, since: known.now, followers, leaving: [] };
}

/**
 * Advances a failover that this agent leads, after a crash or instead of a Sentinel's slower failover:
 * 1. `elect`: win an epoch from the Sentinels.
 * 2. `leave`: detach the replicas from the old master.
 * 3. `choose`: compare their offsets, which are now final.
 * 4. `promote`: promote the replica with the highest offset, and announce it to the servers and the Sentinels.
 *
 * An old master that is only silent may return at any moment, and writes that a replica then confirmed would be lost.
 * The replicas are therefore detached before their offsets are compared. Raft has the same rule: a node that has voted
 * accepts nothing more from the previous leader. Steps 2 and 3 are skipped without `followers`.
 */
export function stepSwitch(known: Known, switching: Switch, nextNumber: () => number): SwitchStep {
  if (switching.phase === 'elect') {
    const step = stepElection(known, switching.election, nextNumber);
    if (step.outcome === 'lost') return step;
    if (step.outcome === 'going') {
      const needs = switching.followers.length > 0 ? { servers: 100, ...step.needs } : step.needs;
      return { ...step, needs, switching: { ...switching, election: step.election } };
    }
    const election = { ...switching.election, epoch: step.epoch };
    return leave(known, { ...switching, election }, nextNumber);
  }
  if (isOverslept(known, switching.election)) {
    // Never announce an election that may be outdated. If it was still valid, a new election promotes the same replica.
    const { old, epoch } = switching.election;
    const again: Switch = { ...switching, phase: 'elect', election: newElection(known, old, epoch) };
    return going(again, 'this agent was stalled', { sentinels: 0 });
  }
  if (switching.phase === 'leave') return awaitLeaving(known, switching);
  if (switching.phase === 'choose') return choose(known, switching, nextNumber);
  return awaitPromotion(known, switching, nextNumber);
}

function going(switching: Switch, why: string, needs: Needs = {}, orders: readonly Order[] = []): SwitchStep {
  return { outcome: 'going', switching, orders, needs, why };
}

/**
 * Detaches each replica by making it a replica of itself. It then has no master, keeps its data, and can do a partial
 * resync later.
 */
function leave(known: Known, switching: Switch, nextNumber: () => number): SwitchStep {
  const { followers } = switching;
  if (followers.length === 0) return promote(known, switching, nextNumber);
  // An agent that was elected earlier may have promoted a replica. That server may have accepted writes, so it must not
  // be demoted.
  const heir = followers.find((address) => freshInfo(known.servers.get(address), switching.since)?.role === 'master');
  if (heir !== undefined) return promote(known, { ...switching, heir }, nextNumber);
  const orders = followers.map((server) => ({ do: 'follow', server, master: server, number: nextNumber() }) as const);
  const leaving = orders.map(({ number }) => number);
  return going(
    { ...switching, phase: 'leave', since: known.now, leaving },
    'detaching the replicas from the old master',
    {},
    orders,
  );
}

function awaitLeaving(known: Known, switching: Switch): SwitchStep {
  const { now, results } = known;
  const ended = switching.leaving.map((number) => results.get(number));
  // A refusal is acceptable: that replica is loading, so it confirms no writes.
  if (ended.includes('failed') || now - switching.since >= LEAVE_MS)
    return { outcome: 'lost', why: 'a replica does not say that it has left the old master' };
  if (ended.includes(undefined)) return going(switching, 'detaching the replicas from the old master');
  return going({ ...switching, phase: 'choose', since: now }, 'comparing replication offsets', OFFSETS);
}

const OFFSETS: Needs = { own: 0, servers: 0, sentinels: 0 };

function choose(known: Known, switching: Switch, nextNumber: () => number): SwitchStep {
  const { since, followers } = switching;
  const isPromoted = followers.some((address) => freshInfo(known.servers.get(address), since)?.role === 'master');
  // SENTINEL FAILOVER, from an operator or a stopping pod, needs no votes and can start at any time.
  if (isPromoted || isSentinelElected(known, since))
    return { outcome: 'lost', why: 'a Sentinel was elected meanwhile', again: FAILOVER_AGAIN_MS };
  const found = bestHeir(known, { among: followers, since, linked: true, slow: [] });
  const isHeard = masterOfSentinels(known, since).answered >= majority(known.plan.sentinels.length);
  if (found.kind === 'found' && isHeard)
    return promote(known, { ...switching, heir: found.address, offset: found.offset }, nextNumber);
  if (found.kind === 'none') return { outcome: 'lost', why: 'none may be promoted' };
  const why = found.kind === 'wait' ? found.why : 'asking the Sentinels once more';
  return known.now - since >= LEAVE_MS ? { outcome: 'lost', why } : going(switching, why, OFFSETS);
}

function promote(known: Known, switching: Switch, nextNumber: () => number): SwitchStep {
  const { heir } = switching;
  const number = nextNumber();
  const next: Switch = { ...switching, phase: 'promote', number, since: known.now };
  return going(next, `promoting ${heir}`, {}, [{ do: 'follow', server: heir, number }]);
}

function awaitPromotion(known: Known, switching: Switch, nextNumber: () => number): SwitchStep {
  const result = known.results.get(switching.number);
  // The reply to the promotion may be lost, so the replica's role counts too.
  const heir = freshInfo(known.servers.get(switching.heir), switching.since);
  if (result === 'done' || heir?.role === 'master') {
    const { epoch } = switching.election;
    return { outcome: 'promoted', epoch, orders: tellAll(known, switching.heir, epoch, nextNumber()) };
  }
  if (result === 'refused') return { outcome: 'lost', why: `${switching.heir} refuses to be promoted` };
  if (known.now - switching.since >= PROMOTE_MS) {
    return { outcome: 'lost', why: `${switching.heir} does not answer` };
  }
  const needs: Needs = switching.heir === known.plan.me ? { own: 100 } : { servers: 100 };
  return going(switching, `promoting ${switching.heir}`, needs);
}

/**
 * Announces the new master to the Sentinels and to the other servers at once, because a strict master accepts no write until
 * it has a replica. Only members get the order: any client with PSYNC can put an address into INFO, and a login there would
 * reveal the agent's password. A server that a scale-up has added is reconfigured by its own agent.
 */
export function tellAll({ plan }: Known, heir: Address, epoch: number, number: number): Order[] {
  const followers = plan.servers.filter((server) => server !== heir);
  return [
    { do: 'announce', master: heir, epoch, number },
    ...followers.map((server): Order => ({ do: 'follow', server, master: heir })),
  ];
}

export function newPromoted(known: Known, heir: Address, epoch: number): Promoted {
  return { heir, epoch, since: known.now, toldAt: known.now };
}

/**
 * Repeats the announcement until a majority of the Sentinels reports the epoch, or the timeout expires. The result then
 * has no `promoted`. Only the Sentinels are notified again: they ignore an outdated epoch, whereas a server obeys any
 * REPLICAOF.
 */
export function tellAgain(
  known: Known,
  promoted: Promoted,
  nextNumber: () => number,
): { readonly promoted?: Promoted; readonly orders: readonly Order[] } {
  const { now, plan } = known;
  const { heir, epoch, since, toldAt } = promoted;
  const named = masterOfSentinels(known, since);
  const agreed = named.epoch >= epoch && named.votes >= majority(plan.sentinels.length);
  if (agreed || now - since >= TELL_FOR_MS) return { orders: [] };
  if (now - toldAt < TELL_AGAIN_MS) return { promoted, orders: [] };
  return {
    promoted: { ...promoted, toldAt: now },
    orders: [{ do: 'announce', master: heir, epoch, number: nextNumber() }],
  };
}
