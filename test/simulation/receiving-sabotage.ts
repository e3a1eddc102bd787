import type { ObservedIncarnation, ObservedState } from '../../src/programs/agent/state/observed-state.js';
import { type Sabotage, withObserved, withOrders, withServers } from './sabotage.js';

function withIncarnation(
  change: (incarnation: ObservedIncarnation, observed: ObservedState) => Partial<ObservedIncarnation>,
) {
  return withObserved((observed) => {
    const incarnation = observed.incarnation as ObservedIncarnation;
    return { ...observed, incarnation: { ...incarnation, ...change(incarnation, observed) } };
  });
}

const promotesTheHead = withOrders((orders) =>
  orders.map((order) =>
    order.do === 'set-role' && order.role.kind === 'leader'
      ? { ...order, role: { ...order.role, isWritable: true } }
      : order,
  ),
);

const attachesInAnyPhase = withOrders((orders, { incarnation }) => {
  const { pending, record } = incarnation ?? {};
  if (pending?.order.order !== 'attach' || !pending.hasCurrentNonce || record?.phase !== 'active') return orders;
  return [...orders, { do: 'set-feeder', feeder: { host: 'feeder', port: 1 }, number: 0 }];
});

/** An empty head takes every peer for one that is receiving. */
const trustsItsEmptyVolume = withIncarnation(({ record, peers }, { plan }) => {
  if (plan.ordinal !== 0 || record?.phase === 'promoting' || record?.phase === 'active') return {};
  const agreeing = { phase: 'receiving', id: record?.id } as const;
  return { peers: new Map([...peers].map(([address, report]) => [address, { ...report, record: agreeing }])) };
});

const acceptsAnyNonce = withIncarnation(({ pending }) => ({
  pending: pending && { ...pending, hasCurrentNonce: true },
}));

/** While an order is pending, every server seems to have reached every offset. */
const skipsTheOffsetCheck = withObserved((observed) => {
  if (observed.incarnation?.pending?.order.order !== 'promote') return observed;
  const replicas = observed.plan.servers.map((address) => ({ address, offset: 0, lagMs: 0, online: true }));
  const inSync = { offset: Number.MAX_SAFE_INTEGER, linkUp: true, syncing: false, priority: 100, replicas };
  return withServers(observed, (seen) => (seen.info ? { ...seen, info: { ...seen.info, ...inSync } } : seen));
});

const neverRecordsThePromotion = withOrders((orders) =>
  orders.filter((order) => order.do !== 'save-incarnation' || order.record.phase !== 'active'),
);

const choice = { receives: true, profile: 'durable', severity: 'many', servers: 3 } as const;

/** The rules of the receiving phase, each removed in turn. */
export const RECEIVING_SABOTAGES: readonly Sabotage[] = [
  {
    name: 'a head that stays a replica',
    differences: { decide: promotesTheHead },
    choice,
    kinds: ['kill-agent'],
    breaks: ['a server was writable before the promotion'],
  },
  {
    name: 'the rejection of commands after the promotion',
    differences: { decide: attachesInAnyPhase },
    choice,
    kinds: ['kill-agent'],
    breaks: ['a promoted topology was loaded'],
  },
  {
    name: 'an empty volume that asks its peers for the phase',
    differences: { decide: trustsItsEmptyVolume },
    choice,
    kinds: ['lose-volume'],
    // Only an elected head is loaded, and the active peers elect none. So the pod usually just never joins them.
    breaks: ['a promoted topology was loaded', 'not healthy after the faults'],
  },
  {
    name: 'the nonce of a command',
    differences: { decide: acceptsAnyNonce },
    choice,
    kinds: ['kill-server', 'hang-server'],
    firstSeed: 7,
    breaks: ['loaded data is lost'],
  },
  {
    name: 'the check that all servers hold the load',
    differences: { decide: skipsTheOffsetCheck },
    choice,
    kinds: ['lose-volume'],
    breaks: ['loaded data is lost'],
  },
  {
    name: 'members that record the promotion',
    differences: { decide: neverRecordsThePromotion },
    choice,
    kinds: ['kill-agent'],
    breaks: ['no master after the faults'],
  },
];
