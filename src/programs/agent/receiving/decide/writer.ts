import { type IncarnationRecord, isRestoring, RESTORING, type ReceiveOrder } from '../../../../contract/receiving.js';
import {
  isSameWriter,
  isSiteRecord,
  isSuccessor,
  newestWriter,
  promoted,
  type WriterRecord,
} from '../../../../contract/writer.js';
import type { ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { isWritable, peerReports } from '../../state/reports.js';
import { freshInfo, localServer, otherServers, REPLY_MAX_AGE_MS } from '../../state/views.js';
import { type OrderContext, type OrderOf, type OrderStep, poll, reply, send, waitOrRefuse } from './order-steps.js';
import { isPastReceiving, type ReceivingState, save, WATCH_PEERS, withPromotionOf } from './phase.js';

const LACKS_STANDBY_OF =
  "this volume belongs to a site of an active/standby pair, but the topology has no 'standbyOf'. Add 'standbyOf' again, or set 'standbyOf: none' if the other site is gone for good";
const AWAITS_BRIDGE =
  "all servers are down, and the bridge pod has not confirmed that this site is still the active one. See 'cdkrs status'";

/** Whether another member may have a newer record of which side accepts writes, so that the agent must watch its peers. */
export function mayChangeWriter(observed: ObservedState): boolean {
  const { mayReceive, mayRestore, isSite, record } = observed.incarnation ?? {};
  if (mayReceive || mayRestore || isSite || record?.writer?.isPending || !isWritable(observed)) return true;
  // This pod may have been down during a cutover, and have returned after the migration was removed from the file.
  return peerReports(observed).some(({ ballot }) => !ballot.isWritable);
}

/**
 * Copies the record of which side may accept writes from another member that has a newer one, and changes this pod's
 * phase to match. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The peer's volume is from an earlier topology (its incarnation, site pair and migration all differ) | Ignore the peer |
 * | The peer's record is not newer than this pod's | None |
 * | The record's role is `active`, this pod is `receiving`, and the peer is not restoring | Copy the record and join the promotion |
 * | The record's role is read-only, and this pod is `active` or `promoting` | Copy the record and become `receiving` |
 * | Otherwise | Copy the record and keep the phase |
 */
export function decideWriter(observed: ReceivingState): Step<undefined> {
  const { record, isSaving } = observed.incarnation;
  const noAction = idle(undefined, 'no peer has a newer record', WATCH_PEERS);
  if (!record || record.phase === 'new' || isSaving) return noAction;
  const peers = relatedPeers(observed, record);
  const writer = newestWriter([record, ...peers]);
  if (!writer || writer === record.writer) return noAction;
  const reason = `role-${writer.role}`;
  const isActive = writer.role === 'active';
  const holder = peers.find((peer) => peer.writer === writer) as IncarnationRecord;
  if (isActive === isPastReceiving(record) || (isActive && isRestoring(holder)))
    return { ...save({ ...record, writer }, reason), log: [] };
  if (!isActive) return save(asReadOnly(record, writer), reason);
  return save(withPromotionOf(observed, record, holder), reason);
}

function relatedPeers(observed: ReceivingState, own: IncarnationRecord): IncarnationRecord[] {
  const { incarnation, plan, epochRecord } = observed;
  const relationOf = ({ writer }: IncarnationRecord) => writer?.pair ?? writer?.migration?.id;
  const relation = relationOf(own);
  const records = [...incarnation.peers.values()].map(({ record }) => record);
  // A master that has started empty has a new ID, which its replicas may not have copied yet.
  const ordinal = epochRecord?.term.master ?? -1;
  // The last master's pod may have returned with a volume of another topology, which only its report reveals.
  const isMember = peerReports(observed).some((report) => report.ordinal === ordinal);
  const master = isMember ? incarnation.peers.get(plan.servers[ordinal] ?? '')?.record : undefined;
  return records.filter(
    (peer) => peer === master || peer.id === own.id || (relation !== undefined && relationOf(peer) === relation),
  );
}

/**
 * Returns `observed` without the peers whose phase must not be copied: those that have missed a demotion, and a
 * former head whose promotion has expired.
 */
export function withoutOutdatedPeers(observed: ReceivingState): ReceivingState {
  const { record, peers } = observed.incarnation;
  const valid = [...peers].filter(([, peer]) => !hasExpired(observed, peer.record));
  const newest = newestWriter([record, ...valid.map(([, peer]) => peer.record)]);
  const isCurrent = (peer: IncarnationRecord) =>
    !newest || !isPastReceiving(peer) || (newest.role === 'active' && (peer.writer?.term ?? 1) >= newest.term);
  const current = new Map(valid.filter(([, peer]) => isCurrent(peer.record)));
  return { ...observed, incarnation: { ...observed.incarnation, peers: current } };
}

/** A promotion that only the head has recorded expires once this agent has promised to elect another head. */
function hasExpired({ plan, epochRecord, isSavingRecord }: ReceivingState, peer: IncarnationRecord): boolean {
  // Two servers cannot elect another head without the first.
  if (peer.phase !== 'promoting' || plan.servers.length <= 2) return false;
  return !epochRecord || isSavingRecord === true || epochRecord.promised.epoch > (peer.promotedIn ?? 0);
}

/**
 * Keeps the server of an active disaster recovery site from starting after a full outage, until the bridge pod has checked
 * that the other site was not promoted in the meantime.
 * @returns undefined if the usual start decision applies
 */
export function holdStart<Memory>(observed: ObservedState, memory: Memory): Step<Memory> | undefined {
  const { incarnation, server, now } = observed;
  if (
    !incarnation ||
    !isSiteRecord(incarnation.record?.writer) ||
    incarnation.isFormerSite ||
    server.state !== 'waiting'
  )
    return undefined;
  if (!isWritable(observed)) return undefined;
  // A GitOps tool may have applied a file from before `standbyOf`, which has no bridge that could fence this site.
  if (!incarnation.isSite) return { ...idle(memory, LACKS_STANDBY_OF), again: 1000 };
  const { startAllowedAt = Number.NEGATIVE_INFINITY } = incarnation;
  if (startAllowedAt >= server.since) return undefined;
  if (otherServers(observed).some((address) => freshInfo(observed.servers.get(address), now - REPLY_MAX_AGE_MS)))
    return undefined;
  return { ...idle(memory, AWAITS_BRIDGE, { servers: 200 }), again: 100 };
}

export type WriterOrder = OrderOf<'writer' | 'allow-start'>;

export function isWriterOrder(order: ReceiveOrder): order is WriterOrder {
  return order.order === 'writer' || order.order === 'allow-start';
}

/**
 * Executes or refuses an order from the bridge, which connects two disaster recovery sites, or from the mover, which
 * runs a migration. The order `writer` carries the next version of the record of which side may accept writes.
 *
 * | Order | Condition | Action |
 * |---|---|---|
 * | Any from a bridge | The topology file has no `standbyOf` | Refuse |
 * | `writer` | The new record's version is not the stored version plus 1, or its term is lower | Refuse |
 * | `writer` | An in-place restore is unfinished, and the new role is not `fenced` | Refuse |
 * | `writer` | The pod is `active`, and so is the new role | Store the record |
 * | `writer` | The pod is `active`, and the new role is `demoted` or `fenced` | Enter the phase `receiving` |
 * | `writer` | The pod is the head of a site, and the new role is `active` | Stop replicating, enter `promoting` |
 * | `writer` | The pod is the head of a site or is `receiving` in a migration, and the new role is not `active` | Store the record, which ends any restore |
 * | `writer` | Otherwise | Refuse |
 * | `allow-start` | Always | Allow the waiting server to start |
 */
export function executeWriterOrder(context: OrderContext, order: WriterOrder): OrderStep {
  const isFromMover = order.order === 'writer' && !isSiteRecord(order.writer);
  if (!isFromMover && !context.observed.incarnation.isSite)
    return reply(order, "This pod's topology has no 'standbyOf'.");
  return order.order === 'writer' ? changeWriter(context, order) : reply(order);
}

function changeWriter(context: OrderContext, order: OrderOf<'writer'>): OrderStep {
  const { observed, record } = context;
  const { writer } = order;
  const { role } = writer;
  if (isSameWriter(writer, record.writer)) return reply(order);
  if (!isSuccessor(writer, record.writer))
    return reply(order, 'The role of the topology was changed by another request.');
  if (isRestoring(record) && role !== 'fenced') return reply(order, RESTORING);
  const store = (next: IncarnationRecord): OrderStep => ({ ...save(next, `role-${role}`), memory: {} });
  if (record.phase === 'active') {
    if (role === 'standby') return reply(order, 'An active topology can only be demoted or fenced.');
    return store(role === 'active' ? { ...record, writer } : asReadOnly(record, writer));
  }
  const isAllowed = isSiteRecord(writer) ? observed.isHead : role !== 'active';
  if (record.phase !== 'receiving' || !isAllowed) {
    return reply(order, 'Only the agent of the head can change the role of a read-only topology.');
  }
  if (role === 'active') return detach(context, order) ?? store({ ...asPromoting(observed, record), writer });
  if (record.load?.replaces) return store(asReadOnly(record, writer));
  // The time of the last sync changes every 10 s, which is not worth a line in the log.
  return { ...store({ ...record, writer }), ...(role === record.writer?.role && { log: [] }) };
}

/**
 * Disconnects the head from the bridge to the other site, so that no full sync can start during the promotion.
 * @returns undefined once the head is disconnected
 */
function detach(context: OrderContext, order: WriterOrder): OrderStep | undefined {
  const { observed, memory, receivedAt } = context;
  const { me } = observed.plan;
  const info = freshInfo(localServer(observed), memory.command?.sentAt ?? receivedAt);
  if (info?.master === me && !info.loading) return undefined;
  if (memory.command) return poll(memory, 'detaching from the bridge');
  if (!info || info.loading) return waitOrRefuse(context, order, 'The head is not running, or is loading its data.');
  return send(context, (number) => ({ do: 'set-feeder', number }));
}

/**
 * Returns the record to store when the topology stops accepting writes. The record omits the state of any earlier data
 * import. After a planned cutover, the topology holds a complete copy of the external Redis.
 */
function asReadOnly({ id }: IncarnationRecord, writer: WriterRecord): IncarnationRecord {
  const source = writer.migration && writer.follows;
  const load =
    source === undefined ? undefined : ({ source, state: 'complete', verifiedIn: writer.verifiedIn } as const);
  return { phase: 'receiving', id, hasReceived: true, load, writer };
}

/** Returns the record that the head stores when it is ordered to make the topology writable. */
export function asPromoting({ epochRecord }: ReceivingState, record: IncarnationRecord): IncarnationRecord {
  const writer = record.writer && promoted(record.writer);
  return { ...record, phase: 'promoting', promotedIn: epochRecord?.term.epoch, writer };
}
