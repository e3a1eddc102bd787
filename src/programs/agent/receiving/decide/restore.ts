// An in-place restore makes a running topology read-only, and gives it a new incarnation. From then on, it is an import
// like any other. Each server keeps its old data until a full sync has delivered the new data.

import {
  type IncarnationRecord,
  isRestoring,
  type LoadRecord,
  type ReplacedData,
} from '../../../../contract/receiving.js';
import { whyNotReplace } from '../../../../contract/replacement.js';
import { isMajority } from '../../protocol/membership.js';
import type { Position } from '../../protocol/position.js';
import type { ObservedState } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { recentReports } from '../../state/reports.js';
import { freshInfo, localServer } from '../../state/views.js';
import { type OrderContext, type OrderOf, type OrderStep, poll, reply, send, waitOrRefuse } from './order-steps.js';
import { headOf, type ReceivingState, save, WATCH_PEERS } from './phase.js';

/**
 * Executes or refuses the order that begins an in-place restore. Only the master or the head accepts it, if there is one.
 * If that pod is then cut off, the other servers elect a new one, which makes the restore expire (see `decideRestore`).
 */
export function beginRestore(context: OrderContext, order: OrderOf<'restore'>): OrderStep {
  const { observed, record, receivedAt } = context;
  const { plan, incarnation, epochRecord } = observed;
  if (!incarnation.mayRestore) return reply(order, "This pod's topology has no 'backup' setting.");
  if (isRestoring(record)) return reply(order);
  if (!epochRecord || (record.phase !== 'active' && record.phase !== 'receiving'))
    return reply(order, 'The topology is starting, or is being promoted.');
  if (record.writer?.migration && record.writer.role !== 'active')
    return reply(order, `A cutover has moved the topology's writes to ${record.writer.migration.external}.`);
  const peers = recentReports(observed).filter(({ server }) => server !== 'recovering');
  if (peers.some(({ isLeading }) => isLeading)) return reply(order, 'Another server is the master or the head.');
  if (!isMajority([plan.ordinal, ...peers.map(({ ordinal }) => ordinal)], plan.servers.length))
    return waitOrRefuse(context, order, 'A restore needs a majority of the servers.');
  const info = freshInfo(localServer(observed), receivedAt);
  if (!info && observed.server.state === 'running') return waitOrRefuse(context, order, 'The server does not reply.');
  const keys = info?.loading ? undefined : info?.keys;
  const refusal = whyNotReplaceLocal(order.keys, keys);
  if (refusal) return reply(order, refusal);
  const replaces = { id: order.id, epoch: epochRecord.term.epoch, keys, writer: record.writer };
  const load = { source: order.source, state: 'loading', replaces } as const;
  return { ...save(asRestoring(record, { id: incarnation.unusedId, load }), 'restore-started'), memory: {} };
}

/**
 * Spreads an in-place restore from the agent that accepted it to the other members. The first matching row applies.
 *
 * | Condition | Action |
 * |---|---|
 * | The head is restoring | Join the restore |
 * | A server is restoring this pod's data set, and no master has been elected since it began | Join the restore |
 * | A majority of the servers is restoring | Join the restore |
 * | This pod is restoring, but a master of a later epoch has another data set | Abandon the restore |
 * | This pod has only a Sentinel and is restoring, but a majority of the servers has another data set | Abandon the restore |
 */
export function decideRestore(observed: ReceivingState): Step<undefined> {
  const { record, isSaving, mayRestore } = observed.incarnation;
  const noAction = idle(undefined, 'no restore begins or expires', mayRestore ? WATCH_PEERS : undefined);
  if (!record || isSaving) return noAction;
  const restoring = serverRecords(observed).filter((peer) => isRestoring(peer) && peer.id !== record.id);
  const begun = restoring.find((peer) => isCurrent(observed, peer) || isOfMajority(observed, peer));
  if (begun) return save(asRestoring(record, begun), 'restore-joined');
  const replaces = isRestoring(record) ? record.load?.replaces : undefined;
  const current = replaces && laterIncarnation(observed, replaces);
  if (!current || current.id === record.id || isRestoring(current)) return noAction;
  return save({ ...record, phase: current.phase, id: current.id, load: current.load }, 'restore-abandoned');
}

/**
 * Returns `observed` without the peers that have not joined this pod's restore. Their phase is that of the old data set,
 * so copying it would make the topology writable in the middle of the restore.
 */
export function withoutReplacedPeers(observed: ReceivingState): ReceivingState {
  const { record, peers } = observed.incarnation;
  if (!record?.load?.replaces || record.phase === 'active') return observed;
  const joined = new Map([...peers].filter(([, peer]) => peer.record.id === record.id));
  return { ...observed, incarnation: { ...observed.incarnation, peers: joined } };
}

/** Returns the load to store with a promotion, which `servers` have missed. */
export function withMissed({ epochRecord }: ReceivingState, load: LoadRecord, servers: readonly number[]): LoadRecord {
  if (!load.replaces) return load;
  const missed = servers.length > 0 ? { servers, epoch: epochRecord?.term.epoch ?? 0 } : undefined;
  return { ...load, replaces: { ...load.replaces, missed } };
}

/**
 * Returns the local server's position, raised above that of every server that has missed the last restore.
 *
 * **Invariant: after a restore, restored data outranks replaced data in every election.** Files cannot show that, because
 * a snapshot never has a stamp, and a new append-only file has none until a master writes it. The record can: a server
 * that loaded the whole backup has every write of the epoch in which the restore ended.
 */
export function withRestoredData({ plan, incarnation, data }: ObservedState, position: Position): Position {
  const { phase, load } = incarnation?.record ?? {};
  const missed = phase === 'active' ? load?.replaces?.missed : undefined;
  if (!missed || missed.servers.includes(plan.ordinal) || position.epoch > missed.epoch) return position;
  const mayLackData = position.epoch === 0 || (!position.stream && (data.outdated || position.repair === 'shortened'));
  return mayLackData ? position : { ...position, epoch: missed.epoch + 1, wasMaster: undefined };
}

function asRestoring(record: IncarnationRecord, { id, load }: Partial<IncarnationRecord>): IncarnationRecord {
  return { ...record, phase: 'receiving', id, load, hasReceived: true, promotedOffset: undefined };
}

function serverRecords({ plan, incarnation }: ReceivingState): IncarnationRecord[] {
  return plan.servers.flatMap((address) => incarnation.peers.get(address)?.record ?? []);
}

function isCurrent(observed: ReceivingState, peer: IncarnationRecord): boolean {
  const { plan, incarnation, epochRecord } = observed;
  const { id, epoch = -1 } = peer.load?.replaces ?? {};
  const isHead = incarnation.peers.get(plan.servers[headOf(observed) ?? -1] ?? '')?.record === peer;
  return isHead || (id === incarnation.record?.id && epochRecord !== undefined && epochRecord.term.epoch <= epoch);
}

function isOfMajority(observed: ReceivingState, { id, phase }: IncarnationRecord): boolean {
  const same = serverRecords(observed).filter((peer) => peer.id === id && peer.phase === phase);
  return same.length > observed.plan.servers.length / 2;
}

/** Returns the record of the data set that the topology has continued with since the restore began, if it is known. */
function laterIncarnation(observed: ReceivingState, replaces: ReplacedData): IncarnationRecord | undefined {
  const { plan, epochRecord, incarnation } = observed;
  if (!plan.hasServer) {
    const settled = serverRecords(observed).filter(({ phase }) => phase === 'active' || phase === 'receiving');
    return settled.find((peer) => isOfMajority(observed, peer));
  }
  const term = epochRecord?.term;
  if (term?.master === undefined || term.epoch <= replaces.epoch) return undefined;
  if (term.master === plan.ordinal) return term.isWritable ? { phase: 'active', id: replaces.id } : undefined;
  const master = incarnation.peers.get(plan.servers[term.master] ?? '')?.record;
  return master?.phase === (term.isWritable ? 'active' : 'receiving') ? master : undefined;
}

/**
 * Executes or refuses the order that precedes each deliberate replacement of the topology's data.
 *
 * | Condition | Action |
 * |---|---|
 * | This pod is not the head of a read-only topology | Refuse |
 * | The new data has no keys, and the old data has some | Refuse |
 * | The order names a file | Preserve `dump.rdb` under that name |
 */
export function executeReplace(context: OrderContext, order: OrderOf<'replace'>): OrderStep {
  const { observed, record, memory, receivedAt } = context;
  const { file } = order;
  if (record.phase !== 'receiving' || !observed.isHead)
    return reply(order, 'Only the head of a read-only topology accepts this order.');
  if (!memory.command) {
    const info = freshInfo(localServer(observed), receivedAt);
    if (!info || info.loading) return waitOrRefuse(context, order, 'The head is not running, or is loading its data.');
    const refusal = whyNotReplaceLocal(order.keys, replacedKeys(record) || info.keys);
    if (refusal || file === undefined) return reply(order, refusal);
    return send(context, (number) => ({ do: 'keep-dump', file, number }));
  }
  const result = observed.results.get(memory.command.number);
  if (result === undefined) return poll(memory, 'keeping the dump');
  if (result !== 'done') return reply(order, "The dump could not be saved to disk. See the agent's log.");
  const { load } = record;
  if (!load?.replaces || load.replaces.dump || !isRestoring(record)) return reply(order);
  const replaces = { ...load.replaces, dump: { server: observed.plan.ordinal, file: `${file}` } };
  return { ...save({ ...record, load: { ...load, replaces } }, 'dump-kept'), memory };
}

/** Applies the rule against replacing data with nothing to two key counts. Undefined stands for an unknown count. */
export function whyNotReplaceLocal(newKeys: number, oldKeys: number | undefined): string | undefined {
  return whyNotReplace({
    kept: { name: 'the new data set', keys: newKeys },
    destroyed: { name: 'this topology', keys: oldKeys },
  });
}

/** The number of keys that the topology had when its unfinished restore began, or 0 if it is not restoring. */
export function replacedKeys(record: IncarnationRecord): number | undefined {
  return isRestoring(record) ? record.load?.replaces?.keys : 0;
}
