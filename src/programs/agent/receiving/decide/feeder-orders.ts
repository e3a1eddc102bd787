import {
  type IncarnationRecord,
  isRestoring,
  type LoadRecord,
  RESTORING,
  type ReceiveOrder,
  STALE_NONCE,
} from '../../../../contract/receiving.js';
import { isSiteRecord, movedTo } from '../../../../contract/writer.js';
import { event } from '../../state/events.js';
import type { PendingOrder, ServerInfo } from '../../state/observed-state.js';
import { idle } from '../../state/orders.js';
import { freshInfo, localServer, otherServers } from '../../state/views.js';
import {
  type FeederOrderMemory,
  type OrderContext,
  type OrderOf,
  type OrderStep,
  poll,
  reply,
  send,
  waitOrRefuse,
} from './order-steps.js';
import { headOf, isAttached, isPastReceiving, type ReceivingState, save, unconfirmedMembers } from './phase.js';
import { beginRestore, executeReplace, replacedKeys, whyNotReplaceLocal, withMissed } from './restore.js';
import { asPromoting, executeWriterOrder, isWriterOrder } from './writer.js';

/**
 * The maximum time that the agent takes to reply to an order from the process that imports data. If a promotion takes
 * longer, the reply reports the phase `promoting`, and the sender repeats its order.
 */
const REPLY_TIMEOUT_MS = 4000;
const NO_FEEDER = 'The head has no link to the feeder (the process that imports data).';

/**
 * Executes or refuses an order from the feeder, which is the process that imports data: the migration pod, the restore
 * Job, or the bridge between two disaster recovery sites. For the orders that change the writer, see
 * `executeWriterOrder`. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The order repeats a `promote` that has succeeded | Report success again |
 * | The order lacks the current incarnation or nonce (a single-use token) | Refuse |
 * | The order is `restore` or `replace` | Apply the rules for replacing data |
 * | The phase is not `receiving`, or a peer is `active` | Refuse |
 * | This pod is not the head | Refuse |
 * | The topology has `standbyOf`, and the order is not an `attach` to the other site's data set | Refuse |
 * | The order is `promote`, the writes are on an external Redis, and no cutover is pending | Refuse |
 * | `attach` would replace a complete copy of another source, and `discard` is not set | Refuse |
 * | The import is not complete, and another server may still record it as complete after 2 s | Refuse |
 * | The order is `attach` | Record the import as `loading`, then replicate from the feeder |
 * | `record` reports the import as `complete`, but the head has no link to a feeder | Refuse |
 * | The order is `record` | Store the state of the import |
 * | The order is `promote`, but the import is incomplete or a server is not in sync within 2 s | Refuse |
 * | The order is `promote`, but an in-place restore has replaced data with no keys | Refuse |
 * | The order is `promote` | Detach from the feeder, check the servers again, then enter the phase `promoting` |
 */
export function decideFeederOrder(
  observed: ReceivingState,
  memory: FeederOrderMemory,
  nextNumber: () => number,
): OrderStep {
  const { pending, record, isSaving } = observed.incarnation;
  if (!pending || !record) return idle({}, 'no order');
  const { order, receivedAt } = pending;
  const isOverdue = observed.now - receivedAt >= REPLY_TIMEOUT_MS;
  // A reply must not overtake a record that is being written, even if the disk is slow.
  if (isSaving) return idle(memory, 'writing to the volume');
  if (order.order === 'promote' && order.id === record.id && record.promotedOffset === order.offset) {
    const { epochRecord, sentinels } = observed;
    const isAnnounced =
      epochRecord?.term.isWritable && sentinels.get(observed.plan.nearest)?.view?.epoch === epochRecord.term.epoch;
    return isAnnounced || isOverdue ? reply(order) : { ...idle({}, 'promoting', { nearest: 10 }), again: 100 };
  }
  if (order.order === 'restore' && isRestoring(record) && order.id === record.load?.replaces?.id) return reply(order);
  // The status names a head slightly before its server has taken that role.
  if (
    !observed.isHead &&
    headOf(observed) === observed.plan.ordinal &&
    record.phase === 'receiving' &&
    !isOverdue &&
    !(order.order === 'writer' && order.writer.migration)
  ) {
    return poll({}, 'becoming the head');
  }
  const refusal = whyRefused(observed, record, pending);
  if (refusal) return reply(order, refusal);
  const step = execute({ observed, record, memory, receivedAt, nextNumber }, order);
  return isOverdue && step.orders[0]?.do !== 'reply-to-feeder' ? reply(order, 'The order timed out.') : step;
}

function whyRefused(observed: ReceivingState, record: IncarnationRecord, pending: PendingOrder): string | undefined {
  const { order, hasCurrentNonce } = pending;
  const isImport = order.order === 'attach' || order.order === 'record' || order.order === 'promote';
  const refusal = isImport ? whyNotImport(observed, record, order) : undefined;
  if (refusal) return refusal;
  if (order.id !== record.id) return 'The order is for another data set of the topology.';
  return hasCurrentNonce ? undefined : STALE_NONCE;
}

function whyNotImport(observed: ReceivingState, record: IncarnationRecord, order: ReceiveOrder): string | undefined {
  if (record.phase !== 'receiving')
    return `The topology is ${record.phase}. Data can only be imported while its phase is 'receiving'.`;
  if (!observed.isHead) return 'Only the agent of the head accepts this order.';
  const [active] = [...observed.incarnation.peers].find(([, peer]) => isPastReceiving(peer.record)) ?? [];
  if (active) return `The member at ${active} is active, so it may hold live data that an import would replace.`;
  const { writer } = record;
  const site = isSiteRecord(writer) ? writer : undefined;
  // A promotion is final once a majority of the servers has recorded it, and an earlier head may have begun one.
  const { servers } = observed.plan;
  const unconfirmed = unconfirmedMembers(observed).filter((address) => servers.includes(address));
  const isExempt = isRestoring(record) ? order.order !== 'attach' : site !== undefined;
  if (!isExempt && record.load?.state === 'complete' && unconfirmed.length > servers.length / 2) {
    return 'Most servers do not reply, so the topology may already have been promoted.';
  }
  if (isRestoring(record)) return order.order === 'attach' && !order.discard ? RESTORING : undefined;
  if (site && !(order.order === 'attach' && site.role === 'standby' && order.source === site.follows)) {
    return "The topology has 'standbyOf', so it only accepts data while it is the standby, and only the other site's data set.";
  }
  if (order.order === 'promote' && movedTo(writer) && !writer?.isPending) {
    return `A cutover has moved the topology's writes to ${movedTo(writer)}.`;
  }
  return undefined;
}

function execute(context: OrderContext, order: ReceiveOrder): OrderStep {
  if (isWriterOrder(order)) return executeWriterOrder(context, order);
  switch (order.order) {
    case 'attach':
      return attach(context, order);
    case 'record':
      return recordLoad(context, order);
    case 'promote':
      return promote(context, order);
    case 'restore':
      return beginRestore(context, order);
    case 'replace':
      return executeReplace(context, order);
  }
}

function attach(context: OrderContext, order: OrderOf<'attach'>): OrderStep {
  const { record } = context;
  if (isSiteRecord(record.writer) && !isRestoring(record)) return followFeeder(context, order);
  const { source, discard } = order;
  const { load } = record;
  if (load?.state === 'complete' && !discard) {
    if (load.source !== source) {
      return reply(
        order,
        `The topology holds a complete copy of ${load.source}. Another source can only be imported if you explicitly discard that copy.`,
      );
    }
  } else if (load?.state !== 'loading' || load.source !== source) return saveLoad(record, { source, state: 'loading' });
  return awaitIncompleteLoad(context, order) ?? followFeeder(context, order);
}

/**
 * Holds an order until no other server records the import as complete, if the head does not. Any server can become the
 * head, and must not take partial data for a complete copy. A pod that is down receives no partial data, so a minority of
 * such pods is not awaited.
 */
function awaitIncompleteLoad(context: OrderContext, order: ReceiveOrder): OrderStep | undefined {
  const { observed, record, memory } = context;
  if (record.load?.state === 'complete' || memory.command) return undefined;
  const { peers } = observed.incarnation;
  const silent = otherServers(observed).filter((address) => !peers.has(address));
  const head = freshInfo(localServer(observed), context.receivedAt);
  const mayReceive = (address: string) =>
    !head || silent.length >= observed.plan.servers.length / 2 || head.replicas.some((one) => one.address === address);
  const behind = otherServers(observed).find((address) => {
    const peer = peers.get(address);
    return peer ? peer.record.load?.state === 'complete' : !isRestoring(record) && mayReceive(address);
  });
  if (behind === undefined) return undefined;
  const ordinal = observed.plan.servers.indexOf(behind);
  return waitOrRefuse(context, order, `The agent of server ${ordinal} has not recorded the state of the import.`);
}

function followFeeder(context: OrderContext, order: OrderOf<'attach'>): OrderStep {
  const { observed, memory } = context;
  const { host, port } = order;
  if (!memory.command) {
    const info = freshInfo(localServer(observed), context.receivedAt);
    if (!info || info.loading) return waitOrRefuse(context, order, 'The head is not running, or is loading its files.');
    return send(context, (number) => ({ do: 'set-feeder', feeder: { host, port }, number }));
  }
  const result = observed.results.get(memory.command.number);
  if (result !== undefined && result !== 'done') return reply(order, 'The head did not accept REPLICAOF.');
  const isSeen = result === 'done' && isAttached(observed, freshInfo(localServer(observed), memory.command.sentAt));
  return isSeen ? reply(order) : poll(memory, 'attaching');
}

function recordLoad(context: OrderContext, order: OrderOf<'record'>): OrderStep {
  const { observed, record, receivedAt } = context;
  if (JSON.stringify(withLoad(record, order.load)) === JSON.stringify(record))
    return awaitIncompleteLoad(context, order) ?? reply(order);
  if (order.load.state === 'complete' && record.load?.state !== 'complete') {
    const info = freshInfo(localServer(observed), receivedAt);
    if (!info || !isInSync(info)) return waitOrRefuse(context, order, NO_FEEDER);
  }
  return saveLoad(record, order.load);
}

function promote(context: OrderContext, order: OrderOf<'promote'>): OrderStep {
  const { observed, record, memory, receivedAt } = context;
  if (record.load?.state !== 'complete') return reply(order, 'The load is not complete.');
  if (!memory.command) {
    const info = freshInfo(localServer(observed), receivedAt);
    const problem = info && isInSync(info) ? whyBehind(observed, info, order.offset, receivedAt) : NO_FEEDER;
    if (problem) return waitOrRefuse(context, order, problem);
    const refusal = whyNotReplaceLocal(info?.keys ?? 0, replacedKeys(record));
    if (refusal) return reply(order, refusal);
    // From here on the feeder cannot start another full sync, so the second check stays true.
    return send(context, (number) => ({ do: 'set-feeder', number }));
  }
  const info = freshInfo(localServer(observed), memory.command.sentAt);
  if (!info || isAttached(observed, info)) return poll(memory, 'detaching from the feeder');
  const problem = whyBehind(observed, info, order.offset, receivedAt);
  if (problem) return reply(order, problem);
  const load = withMissed(observed, record.load, serversBehind(observed, info, order.offset, receivedAt));
  const promoting = asPromoting(observed, { ...record, load, promotedOffset: order.offset });
  return { ...save(promoting, 'feeder-request'), memory };
}

/**
 * Returns why a server has not reached `offset`, or undefined if all have. Every server must hold all imported data,
 * because any of them may be elected if the head fails during the promotion. For an in-place restore, a majority is
 * enough, because the record then ranks those servers above the others (see `withRestoredData`).
 */
function whyBehind(observed: ReceivingState, head: ServerInfo, offset: number, since: number): string | undefined {
  const { plan, incarnation } = observed;
  if (head.loading || head.offset < offset) return `The head has not reached offset ${offset}.`;
  const behind = serversBehind(observed, head, offset, since);
  const [first] = behind;
  if (first === undefined || (isRestoring(incarnation.record) && behind.length < plan.servers.length / 2))
    return undefined;
  return `Server ${first} is not in sync at offset ${offset}.`;
}

function serversBehind(observed: ReceivingState, head: ServerInfo, offset: number, since: number): number[] {
  const behind = otherServers(observed).filter((address) => {
    const info = freshInfo(observed.servers.get(address), since);
    const isListed = head.replicas.some((replica) => replica.address === address && replica.online);
    return !isListed || !info || !isInSync(info) || info.offset < offset || info.priority <= 0;
  });
  return behind.map((address) => observed.plan.servers.indexOf(address));
}

function isInSync({ linkUp, syncing, loading }: ServerInfo): boolean {
  return linkUp && !syncing && !loading;
}

function withLoad(record: IncarnationRecord, load: LoadRecord): IncarnationRecord {
  return { ...record, load: { ...load, replaces: record.load?.replaces } };
}

function saveLoad(record: IncarnationRecord, load: LoadRecord): OrderStep {
  const log = [event('load', { state: load.state, source: load.source }, load.problem)];
  return {
    memory: {},
    orders: [{ do: 'save-incarnation', record: withLoad(record, load) }],
    needs: {},
    why: 'saving',
    log,
  };
}
