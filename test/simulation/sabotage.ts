import { decide } from '../../src/programs/agent/decide/agent.js';
import type { Known, SentinelSeen, ServerSeen } from '../../src/programs/agent/decide/known.js';
import type { Order } from '../../src/programs/agent/decide/orders.js';
import { decidePassword } from '../../src/programs/agent/decide/password.js';
import { decideRenewal, type RenewalKnown } from '../../src/programs/agent/decide/renewal.js';
import { decideStaleVotes } from '../../src/programs/agent/decide/stale-votes.js';
import type { Decide } from '../../src/programs/agent/drive/driver.js';
import type { Invariant } from '../../src/simulator/model/checks.js';
import type { Choice, Setting } from '../../src/simulator/model/setting.js';
import type { Differences } from '../../src/simulator/model/world.js';
import type { Kind } from '../../src/simulator/random/faults.js';

/** A safeguard that is removed on purpose, to prove that the simulation detects its absence. */
export interface Sabotage {
  readonly name: string;
  readonly differences: Differences;
  /**
   * Safeguards that are removed in both the sabotaged run and the control run, because they would hide the sabotage.
   */
  readonly inBoth?: Differences;
  readonly choice: Choice;
  /** The kinds of fault to inject. */
  readonly kinds: readonly Kind[];
  readonly setting?: Partial<Setting>;
  readonly breaks: readonly Invariant[];
  /**
   * The seed that last found the violation. The search starts there, so an outdated value only costs time.
   * @default 1
   */
  readonly firstSeed?: number;
}

type Orders = (orders: readonly Order[], known: Known) => readonly Order[];

export function withOrders(change: Orders): Decide {
  return (known, memory) => {
    const decision = decide(known, memory);
    return { ...decision, orders: change(decision.orders, known) };
  };
}

export function withKnown(change: (known: Known) => Known): Decide {
  return (known, memory) => decide(change(known), memory);
}

function without(kind: Order['do'], unless: (known: Known) => boolean = () => false): Decide {
  return withOrders((orders, known) => (unless(known) ? orders : orders.filter((order) => order.do !== kind)));
}

/** Starts a server as master whenever its local Sentinel reports it as master, even if it has no data. */
const unguarded = withOrders((orders, known) => {
  const { plan, server } = known;
  const named = known.sentinels.get(plan.nearest)?.view?.master === plan.me;
  if (server.state !== 'waiting' || !named) return orders;
  return [
    { do: 'set-fact', fact: 'incomplete', holds: false },
    { do: 'start-server', as: 'master' },
  ];
});

/** Does not pause writes during a switchover. */
const unpaused = withOrders((orders, known) =>
  known.handOverAsked === undefined
    ? orders
    : orders.map((order) => (order.do === 'pause' ? { ...order, ms: 0 } : order)),
);

/** Treats the local Sentinel's replies, including its vote, as the replies of all Sentinels. */
const oneSentinelDecides = withKnown((known) => {
  const nearest = known.sentinels.get(known.plan.nearest) as SentinelSeen;
  return { ...known, sentinels: new Map(known.plan.sentinels.map((address) => [address, nearest])) };
});

/** Treats every replica as caught up during a switchover. */
const undrained = withKnown((known) => {
  if (known.handOverAsked === undefined) return known;
  return withServers(known, (seen) =>
    seen.info?.role === 'replica' ? { ...seen, info: { ...seen.info, offset: Number.MAX_SAFE_INTEGER } } : seen,
  );
});

/** Inverts the replicas' offsets, so that the least up-to-date replica is promoted. */
const worstHeir = withKnown((known) =>
  withServers(known, (seen) =>
    seen.info?.role === 'replica' ? { ...seen, info: { ...seen.info, offset: 1e12 - seen.info.offset } } : seen,
  ),
);

export function withServers(known: Known, change: (seen: ServerSeen) => ServerSeen): Known {
  const servers = new Map<string, ServerSeen>();
  for (const [address, seen] of known.servers) servers.set(address, change(seen));
  return { ...known, servers };
}

/** Starts using a new password without waiting until all members accept it. */
const hasty: typeof decidePassword = (known, memory, look) => {
  const { survey } = known;
  const agreeing = survey && { ...survey, refusers: [], unanswered: [] };
  return decidePassword({ ...known, ordinal: 0, survey: agreeing }, memory, look);
};

/** Restarts a Sentinel without waiting for the other Sentinels. */
const together: typeof decideRenewal = (known, memory) => {
  const others = (one: RenewalKnown['sentinels'][number], place: number) =>
    place === known.own ? one : { ...one, id: known.current, healthy: true };
  return decideRenewal({ ...known, sentinels: known.sentinels.map(others) }, memory);
};

/** Never loads a renewed certificate into the server. */
const unloaded: typeof decideRenewal = (known, memory) => {
  const step = decideRenewal(known, memory);
  return { ...step, orders: step.orders.filter((order) => order.do !== 'load') };
};

/** After a promotion, every address that the old master lists as a replica is reconfigured. */
const trustsInfo = withOrders((orders, { plan, servers }) => {
  const announcement = orders.find((order) => order.do === 'announce');
  const listed = servers.get(plan.me)?.info?.replicas.filter(({ address }) => !plan.servers.includes(address)) ?? [];
  if (!announcement) return orders;
  return [
    ...orders,
    ...listed.map(({ address }): Order => ({ do: 'follow', server: address, master: announcement.master })),
  ];
});

/** The agent leaves a non-member in place when the Sentinels name it as master. */
const unrepaired: Decide = (known, memory) => decide(known, { ...memory, foreignMaster: { wasNamed: false } });

export const SABOTAGES: readonly Sabotage[] = [
  {
    name: 'the repair of Sentinels after a forged hello message',
    differences: { decide: unrepaired },
    choice: { profile: 'strict', severity: 'few', hostile: true },
    kinds: ['kill-sentinel'],
    breaks: ['a password was sent to a non-member', 'a confirmed write is lost'],
  },
  {
    name: 'the rule that only members get commands',
    differences: { decide: trustsInfo },
    choice: { severity: 'few', hostile: true },
    kinds: ['delete-pod'],
    breaks: ['a password was sent to a non-member'],
  },
  {
    name: "the relay's wait for a replica",
    differences: { relayConfirmations: 0 },
    choice: { profile: 'durable', severity: 'few', servers: 3 },
    kinds: ['isolate-node'],
    breaks: ['a confirmed write is lost'],
  },
  {
    name: 'the start guard',
    differences: { decide: unguarded },
    choice: { profile: 'cache', severity: 'many' },
    kinds: ['kill-containers', 'kill-server'],
    breaks: ['an empty server became master'],
    firstSeed: 10,
  },
  {
    name: 'priority 0 until the first full sync',
    differences: { startPriority: 100 },
    choice: { severity: 'beyond' },
    kinds: ['lose-volume', 'kill-pod', 'kill-server'],
    setting: { copyMs: 6000 },
    breaks: ['an empty server became master'],
    firstSeed: 42,
  },
  {
    name: 'the majority requirement in elections',
    differences: { decide: oneSentinelDecides },
    choice: { severity: 'many' },
    kinds: ['isolate-node'],
    breaks: ['two masters in one epoch', 'an unnecessary failover'],
    firstSeed: 8,
  },
  {
    name: 'the fence',
    differences: { decide: without('pause', ({ handOverAsked }) => handOverAsked !== undefined) },
    // min-replicas-to-write is turned off, because it also stops an isolated master after max-lag.
    inBoth: { engine: { minReplicas: 0 } },
    choice: { profile: 'strict', severity: 'many' },
    kinds: ['isolate-node'],
    breaks: ['two servers accept writes'],
    firstSeed: 8,
  },
  {
    name: 'min-replicas-to-write',
    differences: { engine: { minReplicas: 0 } },
    choice: { profile: 'strict', severity: 'many' },
    kinds: ['isolate-node', 'kill-agent', 'hang-agent'],
    breaks: ['two servers accept writes'],
    firstSeed: 14,
  },
  {
    name: 'killing a hung master',
    differences: { decide: without('end-server') },
    choice: { profile: 'strict', severity: 'many' },
    kinds: ['hang-server'],
    breaks: ['two servers accept writes'],
  },
  {
    name: 'the write pause in a switchover',
    differences: { decide: unpaused },
    choice: { severity: 'many' },
    kinds: ['delete-pod'],
    setting: { writers: 4, writeEveryMs: 60 },
    breaks: ['a planned stop lost a write', 'two servers accept writes'],
    firstSeed: 11,
  },
  {
    name: 'the wait for the switchover target to catch up',
    differences: { decide: undrained },
    choice: { severity: 'many' },
    kinds: ['delete-pod'],
    setting: { writers: 4, writeEveryMs: 60, waitShare: 0, latency: { typical: 1, late: 60, lateShare: 0.1 } },
    breaks: ['a planned stop lost a write', 'a confirmed write is lost'],
    firstSeed: 8,
  },
  {
    name: "excluding the agent's own stalls from timeouts",
    differences: { dishonestClock: true },
    choice: { profile: 'strict', severity: 'many' },
    kinds: ['hang-agent'],
    setting: { questionMs: 60 },
    breaks: ['a healthy server was killed'],
    firstSeed: 47,
  },
  {
    name: 'a separate ID for the agent in elections',
    differences: { plan: (plan) => ({ ...plan, electorId: plan.sentinelIds[plan.ordinal] as string }) },
    choice: { severity: 'many' },
    kinds: ['kill-server'],
    setting: { questionMs: 200 },
    breaks: ['an unnecessary failover', 'two servers accept writes'],
  },
  {
    name: 'the choice of the most up-to-date replica',
    differences: { decide: worstHeir },
    choice: { profile: 'strict', severity: 'beyond' },
    kinds: ['cut-pair', 'kill-server'],
    breaks: ['a confirmed write is lost'],
    firstSeed: 46,
  },
  {
    name: 'the wait until all members accept a new password',
    differences: { steps: { password: hasty } },
    choice: { severity: 'many' },
    kinds: ['change-password'],
    breaks: ['an unnecessary failover'],
  },
  {
    name: 'loading a renewed certificate',
    differences: { steps: { renewal: unloaded } },
    choice: { severity: 'few' },
    kinds: ['renew-certificate'],
    breaks: ['an old password or certificate is in use'],
  },
  {
    name: 'restarting Sentinels one at a time',
    differences: { steps: { renewal: together } },
    choice: { severity: 'few' },
    kinds: ['renew-certificate'],
    breaks: ['two Sentinels were restarted at a time'],
  },
  {
    name: 'the restart of a Sentinel with stale votes',
    differences: { steps: { staleVotes: (known, memory) => ({ ...decideStaleVotes(known, memory), orders: [] }) } },
    inBoth: { engine: { keepsVotes: true } },
    choice: { severity: 'few', servers: 3 },
    // The agents do not resolve these faults before the Sentinels do.
    kinds: ['isolate-node', 'crash-node'],
    breaks: ['stale votes still count'],
  },
];
