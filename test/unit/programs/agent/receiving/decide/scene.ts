import type { IncarnationRecord, ReceiveOrder } from '../../../../../../src/contract/receiving.js';
import { decide } from '../../../../../../src/programs/agent/loop/decide/agent.js';
import { newMemory } from '../../../../../../src/programs/agent/loop/decide/memory.js';
import { decideIncarnationId } from '../../../../../../src/programs/agent/receiving/decide/incarnation-id.js';
import { decideReceiving } from '../../../../../../src/programs/agent/receiving/decide/receiving.js';
import type {
  AgentReport,
  MasterView,
  ObservedServer,
  ObservedState,
  ServerInfo,
} from '../../../../../../src/programs/agent/state/observed-state.js';
import type { Order } from '../../../../../../src/programs/agent/state/orders.js';
import { Round } from '../../../../../../src/programs/agent/state/round.js';
import { ADDRESSES, NOW, observedState, REPLICA } from '../../../../../support/agent/observed-state.js';
import { recordOf } from '../../../../../support/agent/protocol.js';

export const [HEAD = '', SECOND = '', THIRD = ''] = ADDRESSES;
export const EPOCH = 4;
export const OFFSET = 4711;
export const NEW: IncarnationRecord = { phase: 'new' };
export const RECEIVING: IncarnationRecord = { phase: 'receiving', id: 'A', hasReceived: true };
export const COMPLETE: IncarnationRecord = { ...RECEIVING, load: { source: 'old', state: 'complete' } };
export const PROMOTING: IncarnationRecord = {
  ...COMPLETE,
  phase: 'promoting',
  promotedOffset: OFFSET,
  promotedIn: EPOCH,
};
export const ACTIVE: IncarnationRecord = { ...PROMOTING, phase: 'active' };

/** What one agent observes. By default it is the head of a chain that is in sync with its feeder. */
export interface Scene {
  readonly ordinal?: number;
  /** The elected head, and the epoch of its term. */
  readonly head?: number;
  readonly epoch?: number;
  readonly record?: IncarnationRecord;
  /** The records of the two other members. Undefined stands for an agent that does not reply. */
  readonly peers?: readonly (IncarnationRecord | undefined)[];
  readonly mayReceive?: boolean;
  readonly isSite?: boolean;
  readonly isFormerSite?: boolean;
  readonly startAllowedAt?: number;
  readonly isSaving?: boolean;
  readonly order?: Partial<ReceiveOrder>;
  readonly hasCurrentNonce?: boolean;
  /** Changes to each server's INFO, by ordinal. */
  readonly servers?: Readonly<Record<number, Partial<ServerInfo>>>;
  /** The views of the Sentinels that run. */
  readonly sentinels?: readonly Partial<MasterView>[];
  /** The time since the order arrived. */
  readonly afterMs?: number;
  readonly observed?: Partial<ObservedState>;
}

export const WAITING: Partial<ObservedState> = { server: { state: 'waiting', since: 0 } };

export function observedOf(scene: Scene): ObservedState {
  const { ordinal = 0, record, peers = [record, record], order, afterMs = 0, sentinels = [] } = scene;
  const base = observedState().observed;
  const me = ADDRESSES[ordinal] as string;
  const now = NOW + afterMs;
  const [template] = [...base.servers.values()] as [ObservedServer];
  const replicas = [SECOND, THIRD].map((address) => ({ address, offset: OFFSET, lagMs: 0, online: true }));
  const serverOf = (at: number): ObservedServer => {
    const place = at === 0 ? { master: 'feeder', replicas } : { master: HEAD };
    const info = { ...template.info, ...REPLICA, ...place, ...scene.servers?.[at] } as ServerInfo;
    return { ...template, info, infoAt: now, askedAt: now };
  };
  const sentinelOf = (at: number) => {
    const view = sentinels[at] && ({ ...base.sentinels.get(HEAD)?.view, master: HEAD, ...sentinels[at] } as MasterView);
    return { contact: view ? 'answered' : 'refused', askedAt: now, view, viewAt: now, replicasAt: now } as const;
  };
  const others = ADDRESSES.filter((address) => address !== me);
  const { promised, term, ...rest } = recordOf(scene.epoch ?? EPOCH, scene.head ?? 0);
  return {
    ...base,
    epochRecord: { ...rest, promised: { ...promised, isWritable: false }, term: { ...term, isWritable: false } },
    now,
    plan: { ...base.plan, ordinal, me, nearest: me },
    servers: new Map(ADDRESSES.map((address, at) => [address, serverOf(at)])),
    sentinels: new Map(ADDRESSES.map((address, at) => [address, sentinelOf(at)])),
    sentinel: { state: 'waiting', since: 0 },
    data: { ...base.data, there: false },
    sentinelState: { ...base.sentinelState, hadData: false },
    incarnation: {
      mayReceive: scene.mayReceive ?? true,
      isSite: scene.isSite,
      isFormerSite: scene.isFormerSite,
      startAllowedAt: scene.startAllowedAt,
      record,
      isSaving: scene.isSaving ?? false,
      unusedId: 'B',
      peers: new Map(
        others.flatMap((address, at) => (peers[at] ? [[address, { record: peers[at], askedAt: now }]] : [])),
      ),
      pending: order && {
        order: { id: 'A', nonce: 'n', ...order } as ReceiveOrder,
        receivedAt: NOW,
        hasCurrentNonce: scene.hasCurrentNonce ?? true,
      },
    },
    ...scene.observed,
  };
}

/** Takes the decisions about the phase and the ID once for each scene, and returns the last orders in short form. */
export function ordersAfter(...scenes: readonly Scene[]): string[] {
  let memory = newMemory();
  let orders: readonly Order[] = [];
  for (const observed of scenes.map(observedOf)) {
    const round = new Round(memory.numbers);
    const term = observed.epochRecord?.term;
    const own = { term, isLeading: term?.master === observed.plan.ordinal } as AgentReport;
    const receiving = decideReceiving(observed, memory.receiving, own, round);
    const incarnationId = round.add('incarnation-id', decideIncarnationId(observed, memory.incarnationId));
    ({ memory, orders } = round.finish({ ...memory, receiving, incarnationId, numbers: round.numbers }));
  }
  return orders.flatMap(describe);
}

/** Takes all of the agent's decisions once, and returns the orders in short form. */
export function allOrders(scene: Scene): string[] {
  return decide(observedOf(scene), newMemory()).orders.flatMap(describe);
}

/** The reasons of all decisions in one scene, by the name of the decision. */
export function whyAfter(scene: Scene): Readonly<Record<string, string>> {
  return Object.fromEntries(decide(observedOf(scene), newMemory()).why);
}

function describe(order: Order): string[] {
  switch (order.do) {
    case 'save-incarnation': {
      const { phase, id, load } = order.record;
      return [['save', phase, id, load?.source, load?.state].filter(Boolean).join(' ')];
    }
    case 'reply-to-feeder':
      return [order.refusal ?? 'accepted'];
    case 'set-feeder':
      return [order.feeder ? 'attach' : 'detach'];
    case 'set-role':
      return [order.role.kind === 'leader' && !order.role.isWritable ? 'become head' : order.role.kind];
    case 'start-sentinel':
      return [`start Sentinel in epoch ${order.configEpoch}`];
    case 'set-fact':
    case 'set-priority':
    case 'set-down-after':
    case 'stamp':
      return [];
    default:
      return [order.do];
  }
}
