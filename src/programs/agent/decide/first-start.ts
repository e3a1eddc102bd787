import type { Order, Step } from './orders.js';
import type { StartMemory } from './start.js';
import { type StartContext, startMaster, wait } from './start-orders.js';
import { majority, reportedMaster } from './views.js';

/**
 * Whether this pod's server is server 0 and may start as an empty master. This is allowed if the topology has never
 * stored data, or if the server exited during the topology's first start, before it had written a data file.
 */
export function isFirstStart({ observed, reported, memory }: StartContext): boolean {
  const { plan, data } = observed;
  if (plan.ordinal !== 0) return false;
  return (
    reported.epoch === 0 ||
    (reported.epoch === 1 && ((plan.persistent && data.firstStart) || memory.firstStartProgress !== undefined))
  );
}

/**
 * Records in the Sentinels that a new topology has started, and then starts its empty master. The Sentinels record the
 * start by moving to epoch 1. A majority of them must have that epoch on disk before any write is accepted. Otherwise,
 * after a full outage that also loses this server's volume, the topology would be mistaken for a new one.
 */
export function recordFirstStart(context: StartContext, memory: StartMemory): Step<StartMemory> {
  const { observed, reported, nextNumber } = context;
  const { plan, now, results } = observed;
  const { firstStartProgress } = memory;
  const required = majority(plan.sentinels.length);
  const announce = (): Step<StartMemory> => {
    const number = nextNumber();
    const orders: Order[] = [{ do: 'announce', master: plan.me, epoch: 1, number }];
    if (reported.epoch === 0) orders.unshift({ do: 'set-fact', fact: 'first-start', holds: true });
    return {
      ...wait(
        { ...memory, firstStartProgress: { phase: 'announce', number, since: now } },
        'registering this server with the Sentinels as the first master',
      ),
      orders,
    };
  };
  if (!firstStartProgress) {
    if (reported.epoch === 1 && reported.votes >= required)
      return startMaster(context, memory, { reason: 'first-start' });
    return announce();
  }
  const late = now - firstStartProgress.since > 3000;
  if (firstStartProgress.phase === 'announce' && (late || results.has(firstStartProgress.number))) {
    const number = nextNumber();
    return {
      ...wait(
        { ...memory, firstStartProgress: { phase: 'flush', number, since: now } },
        'waiting for the Sentinels to record on disk that the new topology has started',
      ),
      orders: [{ do: 'flush-sentinels', number }],
    };
  }
  if (firstStartProgress.phase === 'flush' && (late || results.has(firstStartProgress.number))) {
    return wait(
      { ...memory, firstStartProgress: { phase: 'check', number: 0, since: now } },
      "checking that the Sentinels have recorded the topology's first start",
      0,
    );
  }
  if (firstStartProgress.phase === 'check') {
    const after = reportedMaster(observed, firstStartProgress.since);
    if (after.epoch === 1 && after.master === plan.me && after.votes >= required) {
      return startMaster(context, memory, { reason: 'first-start' });
    }
    if (after.answered >= required && now - firstStartProgress.since >= 300) return announce();
  }
  return wait(
    memory,
    `${reported.votes} Sentinels have recorded the topology's first start, and ${required} are required`,
    50,
  );
}
