import { type IncarnationRecord, isRestoring, RESTORING, type ReceiveOrder } from '../../../../contract/receiving.js';
import { isSameWriter, isSiteRecord, isSuccessor, promoted, type WriterRecord } from '../../../../contract/writer.js';
import { freshInfo, localServer } from '../views.js';
import { type OrderContext, type OrderOf, type OrderStep, poll, reply, send, waitOrRefuse } from './order-steps.js';
import { save } from './phase.js';
import type { ReceivingState } from './state.js';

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
export function asReadOnly({ id }: IncarnationRecord, writer: WriterRecord): IncarnationRecord {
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
