import type { Differences } from '../../simulator/model/agent.js';
import type { Invariant } from '../../simulator/model/environment.js';
import type { Setting, SettingOptions } from '../../simulator/model/setting.js';
import type { FaultKind } from '../../simulator/random/faults.js';
import { decidePassword } from '../../src/programs/agent/credentials/decide/password.js';
import { decide } from '../../src/programs/agent/loop/decide/agent.js';
import type { Decide } from '../../src/programs/agent/loop/drive/driver.js';
import { decideStaleVotes } from '../../src/programs/agent/sentinel/decide/stale-votes.js';
import type {
  ObservedAgent,
  ObservedSentinel,
  ObservedServer,
  ObservedState,
} from '../../src/programs/agent/state/observed-state.js';
import type { Order } from '../../src/programs/agent/state/orders.js';
import { decideRenewal } from '../../src/programs/agent/tls/decide/renewal.js';

/** A safeguard that is removed on purpose, to prove that the simulation detects its absence. */
export interface Sabotage {
  readonly name: string;
  readonly differences: Differences;
  /**
   * Safeguards that are removed in both the sabotaged run and the control run, because they would hide the sabotage.
   */
  readonly inBoth?: Differences;
  readonly choice: SettingOptions;
  /** The kinds of fault to inject. */
  readonly kinds: readonly FaultKind[];
  readonly setting?: Partial<Setting>;
  readonly breaks: readonly Invariant[];
  /**
   * The seed that last found the violation. The search starts there, so an outdated value only costs time.
   * @default 1
   */
  readonly firstSeed?: number;
}

type Orders = (orders: readonly Order[], observed: ObservedState) => readonly Order[];

export function withOrders(change: Orders): Decide {
  return (observed, memory) => {
    const decision = decide(observed, memory);
    return { ...decision, orders: change(decision.orders, observed) };
  };
}

export function withObserved(change: (observed: ObservedState) => ObservedState): Decide {
  return (observed, memory) => decide(change(observed), memory);
}

function without(kind: Order['do'], unless: (observed: ObservedState) => boolean = () => false): Decide {
  return withOrders((orders, observed) => (unless(observed) ? orders : orders.filter((order) => order.do !== kind)));
}

/** Does not pause writes during a switchover. */
const unpaused = withOrders((orders, observed) =>
  observed.stopRequestedAt === undefined
    ? orders
    : orders.map((order) => (order.do === 'pause' ? { ...order, ms: 0 } : order)),
);

export function withServers(observed: ObservedState, change: (seen: ObservedServer) => ObservedServer): ObservedState {
  const servers = new Map<string, ObservedServer>();
  for (const [address, seen] of observed.servers) servers.set(address, change(seen));
  return { ...observed, servers };
}

/** Starts using a new password without waiting until all members accept it. */
const hasty: typeof decidePassword = (observed, memory, look) => {
  const { survey } = observed;
  const agreeing = survey && { ...survey, rejectedBy: [], unanswered: [] };
  return decidePassword({ ...observed, ordinal: 0, survey: agreeing }, memory, look);
};

/** Restarts a Sentinel although another Sentinel is claimed, or is down. */
const together = withObserved((observed) => {
  const local = observed.sentinels.get(observed.plan.nearest);
  if (!local || observed.restartRequests.size === 0) return observed;
  const unclaimed = { ...local, claim: local.claim && { ...local.claim, isHeld: false } };
  const sentinels = [...observed.sentinels].map(
    ([address, seen]) => [address, seen === local ? seen : unclaimed] as const,
  );
  return { ...observed, sentinels: new Map(sentinels) };
});

/** Never loads a renewed certificate into the server. */
const unloaded: typeof decideRenewal = (observed, memory) => {
  const step = decideRenewal(observed, memory);
  return { ...step, orders: step.orders.filter((order) => order.do !== 'load') };
};

/** The agent does not notice that the Sentinels name a non-member as master. */
const unrepaired = withObserved((observed) => {
  const sentinels = [...observed.sentinels].map(([address, seen]): [string, ObservedSentinel] => [
    address,
    seen.view?.master === 'intruder' ? { ...seen, view: undefined } : seen,
  ]);
  return { ...observed, sentinels: new Map(sentinels) };
});

/** The coordinator takes the other servers for empty, and so chooses its own. */
const ignoresPositions = withObserved((observed) => {
  const agents = [...observed.agents].map(([ordinal, { report, receivedAt }]): [number, ObservedAgent] => [
    ordinal,
    { receivedAt, report: { ...report, position: report.position && { epoch: 0, maxEpoch: 0 } } },
  ]);
  return { ...observed, agents: new Map(agents) };
});

export const SABOTAGES: readonly Sabotage[] = [
  {
    name: 'the comparison of positions in an election',
    differences: { decide: ignoresPositions },
    choice: { profile: 'durable', severity: 'beyond' },
    kinds: ['stall-connection', 'crash-node'],
    breaks: ['a confirmed write is lost'],
  },
  {
    name: 'the wait for a server that provably has every confirmed write',
    differences: { plan: (plan) => ({ ...plan, isDurable: false }) },
    choice: { profile: 'durable', severity: 'beyond' },
    kinds: ['stall-connection', 'kill-server', 'kill-server-twice'],
    breaks: ['a confirmed write is lost'],
  },
  {
    name: 'the repair of Sentinels after a forged hello message',
    differences: { decide: unrepaired },
    choice: { profile: 'async', severity: 'few', hostile: true },
    kinds: ['kill-sentinel'],
    breaks: ['a password was sent to a non-member', 'a confirmed write is lost'],
  },
  {
    name: "the relay's wait for a replica",
    differences: { relayConfirmations: 0 },
    choice: { profile: 'durable', severity: 'few', servers: 3 },
    kinds: ['isolate-node'],
    breaks: ['a confirmed write is lost'],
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
    name: "an election without the master's consent",
    differences: { decide: without('ask-votes', ({ plan, epochRecord }) => epochRecord?.term.master === plan.ordinal) },
    choice: { profile: 'durable', severity: 'few', isSick: true },
    kinds: ['block-server-port'],
    breaks: ['a healthy majority makes no progress'],
  },
  {
    name: 'the write pause in a switchover',
    differences: { decide: unpaused },
    choice: { severity: 'many' },
    kinds: ['delete-pod'],
    setting: { writers: 4, writeEveryMs: 60 },
    breaks: ['a planned stop lost a write'],
    firstSeed: 11,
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
    differences: { decide: together },
    choice: { severity: 'few' },
    kinds: ['renew-certificate'],
    breaks: ['two Sentinels were restarted at once'],
  },
  {
    name: 'the clearing of stale votes',
    differences: {
      steps: { staleVotes: (observed, memory) => ({ ...decideStaleVotes(observed, memory), orders: [] }) },
    },
    inBoth: { engine: { keepsVotes: true } },
    choice: { severity: 'few', servers: 3 },
    // The agents do not resolve these faults before the Sentinels do.
    kinds: ['isolate-node', 'crash-node'],
    breaks: ['stale votes still count'],
  },
];
