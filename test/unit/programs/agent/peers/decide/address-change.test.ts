import { describe, expect, it } from 'vitest';
import {
  type AddressMap,
  type AddressRepairMemory,
  type AddressRepairOrder,
  decideAddressChange,
  decideAddressRepair,
  type FormerAddressUse,
  type PendingChange,
} from '../../../../../../src/programs/agent/peers/decide/address-change.js';
import type { RestartReason } from '../../../../../../src/programs/agent/state/observed-state.js';

describe('a change of addresses', () => {
  const current = { a: '10.0.0.1', b: '10.0.0.2' };
  const MOVED = { a: '10.0.1.1', b: '10.0.1.2' };
  const HALF = { ...current, a: MOVED.a };
  const CACHED = { ...current, a: '10.0.9.9' };

  /** Runs one lookup every 5 s, and returns the second of the first adoption with its addresses. */
  function adopted(lookups: readonly AddressMap[]) {
    let pending: PendingChange | undefined;
    for (const [index, resolved] of lookups.entries()) {
      const decision = decideAddressChange({ current, resolved, former: [CACHED.a], now: index * 5000 }, pending);
      if (decision.adopt) return [index * 5, decision.adopt];
      pending = decision.pending;
    }
    return undefined;
  }

  it.each<[string, AddressMap[], unknown]>([
    ['is not adopted while DNS fails', [{}, {}, {}], undefined],
    ['is adopted when a second lookup confirms it', [current, MOVED, MOVED], [10, MOVED]],
    ['is adopted once if the Services change one after the other', [HALF, MOVED, MOVED], [10, MOVED]],
    ['is adopted although another Service is missing', [{ a: MOVED.a }, { a: MOVED.a }], [5, { a: MOVED.a }]],
    ['is not adopted while DNS servers disagree', [MOVED, current, MOVED, current], undefined],
    ['back to a former address is ignored for as long as a cache lasts', Array(8).fill(CACHED), undefined],
    ['back to a former address is adopted after that', Array(12).fill(CACHED), [45, { a: CACHED.a }]],
  ])('%s', (_, lookups, expected) => {
    expect(adopted(lookups)).toEqual(expected);
  });
});

describe('the repair', () => {
  const replica = { usesFormerMaster: false, isSyncing: false };
  const master = { listsThisReplicaAsFormer: false, listsFormerReplica: false };
  const sentinel = { isOutdated: false, listsFormerReplica: false };
  const CLEAN: FormerAddressUse = { replica, master, sentinel, isChangingMaster: false };
  const stale = { replica: { ...replica, usesFormerMaster: true } };
  const outdated = { sentinel: { ...sentinel, isOutdated: true } };
  const ghost = { sentinel: { ...sentinel, listsFormerReplica: true } };
  const unsettled = { master: { ...master, listsFormerReplica: true } };
  const LONG_AGO = { outdatedSince: 0 };

  it.each<[string, Partial<FormerAddressUse>, (AddressRepairOrder | RestartReason)[], AddressRepairMemory?]>([
    ['does nothing if all addresses are current', {}, []],
    ['moves a replica to the new address of its master', stale, ['follow-new-address']],
    ['keeps the link while the new address does not reply', { ...stale, master: undefined }, []],
    ['leaves a replica alone during a failover', { ...stale, isChangingMaster: true }, []],
    ['does not interrupt a full sync', { replica: { usesFormerMaster: true, isSyncing: true } }, []],
    [
      'reconnects a replica that has announced its former address',
      { master: { listsThisReplicaAsFormer: true, listsFormerReplica: true } },
      ['reconnect-to-master'],
    ],
    ["moves it without the master's agent", { ...stale, isUnknownToMaster: true }, ['follow-new-address']],
    [
      'does not announce an address that the master would not count',
      { master: { listsThisReplicaAsFormer: true, listsFormerReplica: true }, isUnknownToMaster: true },
      [],
    ],
    ['restarts an outdated Sentinel', outdated, ['new-addresses']],
    ['first waits for the replicas', { ...outdated, ...unsettled }, []],
    ['first waits for a failover', { ...outdated, isChangingMaster: true }, []],
    ['does not wait forever', { ...outdated, master: undefined }, ['new-addresses'], LONG_AGO],
    ['restarts a Sentinel that lists a former address', ghost, ['stale-peer']],
    ['does not restart it while it would learn that address again', { ...ghost, ...unsettled }, [], LONG_AGO],
  ])('%s', (_, use, expected, memory = {}) => {
    const { orders, memory: next } = decideAddressRepair({ ...CLEAN, ...use }, memory, 60_000);
    expect([...orders, ...(next.restartReason ? [next.restartReason] : [])]).toEqual(expected);
  });
});
