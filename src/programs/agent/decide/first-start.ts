import type { StartMemory } from './memory.js';
import type { Order, Step } from './orders.js';
import { type StartContext, startMaster, wait } from './start-orders.js';
import { majority, reportedMaster } from './views.js';

/**
 * Whether this pod's server is server 0 and may start as an empty master. It may if the topology has never stored data,
 * or if the server exited during the topology's first start, before it had written a data file.
 */
export function isFirstStart({ observed, reported, memory }: StartContext): boolean {
  const { plan, data } = observed;
  if (plan.ordinal !== 0) return false;
  return (
    reported.epoch === 0 ||
    (reported.epoch === 1 && ((plan.persistent && data.firstStart) || memory.noting !== undefined))
  );
}

/**
 * Records in the Sentinels that a new topology has started, and then starts its empty master. The record is epoch 1,
 * and a majority of the Sentinels must have it on disk before any write is accepted. Otherwise, after a full outage
 * that also loses this server's volume, the topology would be mistaken for a new one.
 */
export function recordFirstStart(context: StartContext, memory: StartMemory): Step<StartMemory> {
  const { observed, reported, nextNumber } = context;
  const { plan, now, results } = observed;
  const { noting } = memory;
  const quorate = majority(plan.sentinels.length);
  const announce = (): Step<StartMemory> => {
    const number = nextNumber();
    const orders: Order[] = [{ do: 'announce', master: plan.me, epoch: 1, number }];
    if (reported.epoch === 0) orders.unshift({ do: 'set-fact', fact: 'first-start', holds: true });
    return {
      ...wait(
        { ...memory, noting: { phase: 'announce', number, since: now } },
        'recording the first start in the Sentinels',
      ),
      orders,
    };
  };
  if (!noting) {
    if (reported.epoch === 1 && reported.votes >= quorate)
      return startMaster(context, memory, { reason: 'first-start' });
    return announce();
  }
  const late = now - noting.since > 3000;
  if (noting.phase === 'announce' && (late || results.has(noting.number))) {
    const number = nextNumber();
    return {
      ...wait(
        { ...memory, noting: { phase: 'flush', number, since: now } },
        'waiting for the Sentinels to write the first start to disk',
      ),
      orders: [{ do: 'flush-sentinels', number }],
    };
  }
  if (noting.phase === 'flush' && (late || results.has(noting.number))) {
    return wait(
      { ...memory, noting: { phase: 'look', number: 0, since: now } },
      'checking that the Sentinels have recorded the first start',
      0,
    );
  }
  if (noting.phase === 'look') {
    const after = reportedMaster(observed, noting.since);
    if (after.epoch === 1 && after.master === plan.me && after.votes >= quorate) {
      return startMaster(context, memory, { reason: 'first-start' });
    }
    if (after.answered >= quorate && now - noting.since >= 300) return announce();
  }
  return wait(memory, `${reported.votes} Sentinels have recorded the first start, and ${quorate} are required`, 50);
}
