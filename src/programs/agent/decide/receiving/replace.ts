import { type IncarnationRecord, isRestoring } from '../../../../contract/receiving.js';
import { whyNotReplace } from '../../../../contract/replacement.js';
import { freshInfo, localServer } from '../views.js';
import { type OrderContext, type OrderOf, type OrderStep, poll, reply, send, waitOrRefuse } from './order-steps.js';
import { save } from './phase.js';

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
