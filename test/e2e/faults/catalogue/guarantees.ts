import type { Facts } from '../facts.js';
import type { Guarantees } from '../fault.js';

/**
 * The time that a single trial may take beyond down-after, in milliseconds. Sentinel by itself needs 1.2 s, because it
 * confirms a promotion by polling INFO once a second. Clients add a connection timeout of 0.5 s if they query an
 * unresponsive node.
 */
const KILL = 1200;
const HANG = 2000;
/** The longest acceptable outage without a change of master, in milliseconds. */
const UNDISTURBED = 1000;
/** The default limit for becoming healthy after a fault, in seconds. */
const HEALTHY = 60;

const kept = { lostConfirmed: 'none', twoMasters: 'never', healthy: HEALTHY } as const;

/** The guarantees for a fault that does not affect the master. */
export const undisturbed = (): Guarantees => ({ ...kept, lost: 'none', outage: UNDISTURBED, master: 'stays' });

/**
 * The guarantees when the master's process is killed. Its port refuses connections, so the agent does not wait for
 * down-after.
 */
export const killed = ({ downAfter }: Facts): Guarantees => ({
  ...kept,
  lost: 'in-flight',
  outage: downAfter + KILL,
  goal: 1200,
});

/** The guarantees when the master stops responding. */
export const silent = ({ downAfter }: Facts): Guarantees => ({
  ...kept,
  lost: 'in-flight',
  outage: downAfter + HANG,
  goal: downAfter + 1300,
});

/**
 * The guarantees when the master hangs. It resumes after the failover, and without min-replicas it accepts writes until
 * its agent demotes it.
 */
export const hung = (facts: Facts): Guarantees => ({
  ...silent(facts),
  clingingClients: 'disconnected',
  twoMasters: facts.maxLag > 0 ? 'at-resumption' : 'while-cut-off',
  lost: facts.maxLag > 0 ? 'in-flight' : 'any',
});

/** The guarantees for a planned switchover. */
export const switchedOver = (): Guarantees => ({ ...kept, lost: 'none', outage: 1000, goal: 500 });

/** The guarantees when a partition isolates the master with some clients. */
export const isolated = (facts: Facts): Guarantees => ({
  ...silent(facts),
  lost: facts.maxLag > 0 ? 'cut-off' : 'any',
  lostConfirmed: 'none',
  clingingClients: 'disconnected',
  twoMasters: 'while-cut-off',
});

/**
 * The guarantees when the master fails while a replica is down. The remaining server may have to wait for one of them.
 */
export const twoAtOnce = (facts: Facts): Guarantees => ({ ...killed(facts), outage: 30_000, goal: undefined });

/** The guarantees when all pods stop. There are none without persistence. */
export const fullOutage = (facts: Facts): Guarantees | undefined =>
  facts.persistent ? { ...kept, lost: 'in-flight', outage: 90_000, healthy: 120 } : undefined;

/** Adds the guarantees that `durable` gives for every fault: no lost write, no split brain and no stale read. */
export const tightenedForDurable = (promises: Guarantees | undefined, { profile }: Facts): Guarantees | undefined =>
  promises && profile === 'durable'
    ? { ...promises, lost: 'none', twoMasters: 'never', staleReads: 'never' }
    : promises;
