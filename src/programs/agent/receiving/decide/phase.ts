import { type IncarnationRecord, isRestoring } from '../../../../contract/receiving.js';
import { newestWriter } from '../../../../contract/writer.js';
import { event } from '../../state/events.js';
import type {
  MemberAddress,
  ObservedIncarnation,
  ObservedState,
  PodConfig,
  ServerInfo,
} from '../../state/observed-state.js';
import { idle, type PollNeeds, type Step } from '../../state/orders.js';
import { peerReports } from '../../state/reports.js';

/** An `ObservedState` in which `incarnation` (the incarnation and the state of any import) is always set. */
export type ReceivingState = ObservedState & {
  readonly incarnation: ObservedIncarnation;
  /** Whether the local server is the head: the elected server that replicates from the process that imports data. */
  readonly isHead: boolean;
};

/** Requests long polling of all other members' agents, so that changes to their phase or incarnation arrive at once. */
export const WATCH_PEERS: PollNeeds = { agents: 2000 };

/** Returns the ordinal of the head, or undefined while the head is being elected. */
export function headOf({ epochRecord: record }: ObservedState): number | undefined {
  return record?.term.isWritable === false && record.term.epoch === record.promised.epoch
    ? record.term.master
    : undefined;
}

/**
 * Whether the local server is configured to replicate from the feeder (the process that imports data). Any master that is
 * not one of the topology's servers counts as a feeder.
 */
export function isAttached({ plan }: Pick<ObservedState, 'plan'>, info: ServerInfo | undefined): boolean {
  return info?.role === 'replica' && !plan.servers.includes(info.master);
}

/** The addresses of all other pods that run an agent, including separate Sentinels. */
export function otherMembers({ servers, sentinels, me }: PodConfig): MemberAddress[] {
  return [...new Set([...servers, ...sentinels])].filter((address) => address !== me);
}

/** Whether the member is `promoting` or `active`, which means that it accepts no imported data. */
export function isPastReceiving({ phase }: IncarnationRecord): boolean {
  return phase === 'promoting' || phase === 'active';
}

/**
 * Whether a majority of the servers has recorded the promotion that began in `epoch`, if this pod records it too. Those
 * servers refuse to elect another head, so the promotion can no longer be dropped.
 */
export function isPromotionFinal({ plan, incarnation }: ReceivingState, epoch: number | undefined): boolean {
  const hasRecorded = (address: MemberAddress) => {
    const { phase, promotedIn } = incarnation.peers.get(address)?.record ?? {};
    return address === plan.me || (phase === 'promoting' && promotedIn === epoch);
  };
  return plan.servers.filter(hasRecorded).length > plan.servers.length / 2;
}

/** Returns the record of a read-only pod that learns from `peer` that the topology is being promoted, or has been. */
export function withPromotionOf(
  observed: ReceivingState,
  record: IncarnationRecord,
  { phase, load = record.load, promotedOffset, promotedIn, writer }: IncarnationRecord,
): IncarnationRecord {
  const promoted = { ...record, load, promotedOffset, writer };
  // Two servers cannot elect another head without the first.
  const isFinal = phase !== 'promoting' || observed.plan.servers.length <= 2 || isPromotionFinal(observed, promotedIn);
  return isFinal ? { ...promoted, phase: 'active' } : { ...promoted, phase, promotedIn };
}

/**
 * Returns the other members whose import phase is `promoting`, `active` or unknown. A phase is unknown unless the
 * member has replied to a request that was sent at or after `since`.
 */
export function unconfirmedMembers(observed: ReceivingState, since = Number.NEGATIVE_INFINITY): MemberAddress[] {
  return otherMembers(observed.plan).filter((address) => {
    const report = observed.incarnation.peers.get(address);
    return !report || report.askedAt < since || isPastReceiving(report.record);
  });
}

/**
 * Decides this pod's import phase, from the contents of its volume and the phases of the other members. The phase is
 * `new` while undecided, `receiving` while data is imported, `promoting` while the head passes on the order to become
 * writable, and `active` in normal operation.
 *
 * | This pod's phase | Condition | Action |
 * |---|---|---|
 * | None or `new` | The volume has data or a Sentinel epoch, or the server is running | Become `active` |
 * | None | The volume is empty | Become `new` |
 * | `new` | Any peer is `active` | Become `active` |
 * | `new` | No import is expected | Start normally |
 * | `new` | A peer does not reply | Wait |
 * | `new` | This pod is server 0, and has no incarnation | Propose the ID that a peer has, or a new one |
 * | `new` | This pod is server 0, and all peers have adopted its ID | Become `receiving`, and copy their import state |
 * | `new` or `receiving` | Server 0 has a different ID, and all peers are `new` or `receiving` | Adopt that ID, and become `receiving` |
 * | `receiving` | All peers, or one with the same ID, are `active`, or are `promoting` in the current epoch | Become `active`, or `promoting` if that is not yet a majority |
 * | `receiving` | The head has recorded a different import state | Copy that state |
 */
export function decidePhase(observed: ReceivingState): Step<undefined> {
  const { record, isSaving } = observed.incarnation;
  if (isSaving) return idle(undefined, "writing the topology's phase to the volume", WATCH_PEERS);
  if (record?.phase === 'receiving') return whileReceiving(observed, record);
  if (hasHistory(observed)) return save({ phase: 'active' }, 'volume-in-use');
  if (record) return whileNew(observed, record);
  const isInspected = !observed.plan.hasServer || observed.server.state === 'waiting';
  return isInspected ? save({ phase: 'new' }, 'empty-volume') : idle(undefined, 'inspecting the volume', WATCH_PEERS);
}

/**
 * Whether the topology may be waiting for imported data. If so, a pod with an empty volume must ask its peers for their
 * phase before it starts its server or Sentinel.
 *
 * The result is true if this pod is configured for an import, or if any member has recorded an unfinished one. The
 * second condition keeps an import running even if `migrateFrom` or `restore` is removed from the topology file.
 */
export function expectsToReceive({ incarnation }: Pick<ReceivingState, 'incarnation'>): boolean {
  const records = [incarnation.record, ...[...incarnation.peers.values()].map(({ record }) => record)];
  return incarnation.mayReceive || records.some((record) => record?.id !== undefined && !isPastReceiving(record));
}

function hasHistory({ data, server, sentinelState }: ReceivingState): boolean {
  return data.there || server.state === 'running' || sentinelState.configEpoch > 0 || sentinelState.hadData;
}

function whileNew(observed: ReceivingState, record: IncarnationRecord): Step<undefined> {
  const { plan, incarnation } = observed;
  const peers = [...incarnation.peers.values()].map((report) => report.record);
  const promoted = peers.find(({ phase }) => phase === 'active');
  if (promoted) return save({ ...promoted, phase: 'active', hasReceived: undefined }, 'peer-is-active');
  if (!expectsToReceive(observed)) return idle(undefined, 'no data is expected', WATCH_PEERS);
  const missing = unconfirmedMembers(observed);
  if (missing.length > 0)
    return wait(
      `the volume is empty; waiting for the agents at ${missing.join(' ')} to report whether the topology already has data`,
    );
  if (!plan.hasServer || plan.ordinal !== 0)
    return (
      joinFirstServer(observed, record) ??
      wait('waiting for the agent of server 0 to propose an ID for the new data set')
    );
  if (record.id === undefined)
    return save({ phase: 'new', id: peers.find(({ id }) => id !== undefined)?.id ?? incarnation.unusedId }, 'proposed');
  const behind = otherMembers(plan).filter((address) => incarnation.peers.get(address)?.record.id !== record.id);
  if (behind.length > 0) return wait(`the agents at ${behind.join(' ')} have not accepted the ID of the new data set`);
  const loads = peers.map(({ load }) => load);
  const load = loads.find((one) => one?.state === 'complete') ?? loads.find((one) => one !== undefined);
  const writer = newestWriter(peers);
  return save({ phase: 'receiving', id: record.id, load, hasReceived: true, writer }, 'all-members-agree');
}

function whileReceiving(observed: ReceivingState, record: IncarnationRecord): Step<undefined> {
  const { plan, incarnation } = observed;
  const promoted = [...incarnation.peers.values()].map((report) => report.record).filter(isPastReceiving);
  // A peer's promotion counts only if the peer has the same ID, because its volume may be left over from another data
  // set. The exception is when all other members are promoted, because the ID may have changed since the promotion.
  const isUnanimous =
    promoted.length === otherMembers(plan).length && plan.servers.some((_, at) => isOwnServer(observed, at));
  const promotedPeer = promoted.find(({ id }) => id === record.id || isUnanimous);
  if (promotedPeer) return save(withPromotionOf(observed, record, promotedPeer), 'peer-is-active');
  const head = incarnation.peers.get(plan.servers[headOf(observed) ?? -1] ?? '')?.record;
  if (
    head?.phase === 'receiving' &&
    head.id === record.id &&
    JSON.stringify(head.load) !== JSON.stringify(record.load)
  ) {
    return { ...save({ ...record, load: head.load }, 'copying the load record'), log: [] };
  }
  return joinFirstServer(observed, record) ?? idle(undefined, 'receiving', WATCH_PEERS);
}

function joinFirstServer(observed: ReceivingState, record: IncarnationRecord): Step<undefined> | undefined {
  const head = observed.incarnation.peers.get(observed.plan.servers[0] as string)?.record;
  if (head?.id === undefined || head.id === record.id || unconfirmedMembers(observed).length > 0) return undefined;
  if (record.phase !== 'new' && head.phase !== 'new' && !isOwnServer(observed, 0)) return undefined;
  const [load, writer] = [head.load ?? record.load, newestWriter([head, record])];
  return save({ phase: 'receiving', id: head.id, load, hasReceived: true, writer }, 'joining-server-0');
}

/** Whether another server has reported a term of this volume's lineage, or this volume has no data set to defend. */
function isOwnServer(observed: ReceivingState, ordinal: number): boolean {
  const { lineage, master } = observed.epochRecord?.term ?? {};
  if (lineage === undefined || master === undefined) return true;
  return peerReports(observed).some((report) => report.ordinal === ordinal && report.term.master !== undefined);
}

/**
 * Gives a server without data the phase and incarnation of the master or head that it is about to follow. Its own record may be from
 * another topology, or be copied from a peer whose volume was.
 */
export function adoptLeaderRecord(observed: ReceivingState): Step<undefined> {
  const { incarnation } = observed;
  const leader = peerReports(observed).find(({ isLeading }) => isLeading);
  const [own, record] = [incarnation.record, leader && incarnation.peers.get(leader.address)?.record];
  const noAction = idle(undefined, 'the volume keeps its record');
  if (!isBlank(observed) || incarnation.isSaving || !own?.id || !record?.id || own.id === record.id) return noAction;
  if (isRestoring(own) || isRestoring(record)) return noAction;
  if (record.phase === 'active') return own.phase === 'active' ? noAction : save(record, 'joining-the-master');
  // A promotion spreads by its own rules, once the IDs are equal.
  const writer = record.phase === 'receiving' ? record.writer : undefined;
  return save({ phase: 'receiving', id: record.id, load: record.load, writer, hasReceived: true }, 'joining-the-head');
}

/** Whether the volume has no data, and has not joined a master or a head yet. */
export function isBlank({ data, epochRecord }: ObservedState): boolean {
  return !data.there && epochRecord !== undefined && epochRecord.term.master === undefined;
}

function wait(why: string): Step<undefined> {
  return idle(undefined, why, WATCH_PEERS);
}

/** Returns a decision that writes `record` to the volume and logs the reason. */
export function save(record: IncarnationRecord, reason: string): Step<undefined> {
  return {
    memory: undefined,
    orders: [{ do: 'save-incarnation', record }],
    needs: WATCH_PEERS,
    why: reason,
    log: [event('incarnation', { phase: record.phase, id: record.id, reason })],
  };
}
