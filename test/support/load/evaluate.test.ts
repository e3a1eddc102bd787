import { describe, expect, it } from 'vitest';
import { evaluateFault } from './evaluate.js';
import type { FaultEntry, HistoryEntry, ReadEntry, WriteEntry } from './history.js';
import { masterTerms, splitBrains } from './masters.js';
import { staleReads } from './reads.js';

/** Builds an acknowledged write that takes 4 ms. */
const write = (seq: number, completed: number, master: string, props: Partial<WriteEntry> = {}): WriteEntry => ({
  kind: 'write',
  writer: 0,
  seq,
  invoked: completed - 4,
  completed,
  outcome: 'ok',
  master,
  waited: 1,
  ...props,
});

/** Builds acknowledged writes to one server, 10 ms apart. */
const series = (master: string, from: number, to: number, writer = 0): WriteEntry[] =>
  Array.from({ length: (to - from) / 10 + 1 }, (_, i) => write(from + i * 10, from + i * 10, master, { writer }));

const read = (invoked: number, ...values: (string | null)[]): ReadEntry => ({
  kind: 'read',
  reader: 0,
  invoked,
  completed: invoked + 4,
  outcome: 'ok',
  master: 'a',
  values,
});

describe('split brain', () => {
  it('is not reported if one master follows the other', () => {
    expect(splitBrains([...series('a', 0, 1000), ...series('b', 1010, 2000)])).toEqual({ ms: 0, writes: 0 });
  });

  it('is reported for the time in which both servers accepted writes', () => {
    const seen = splitBrains([...series('a', 0, 3000, 9), ...series('b', 2000, 5000)]);
    // The overlap runs from the first reply of b (2000) to the last write sent to a (2996).
    expect(seen).toEqual({ ms: 996, writes: expect.any(Number) });
    expect(seen.writes).toBeGreaterThan(100);
  });

  it('is reported for a single write that another server accepted between two writes of the master', () => {
    expect(splitBrains([...series('b', 2000, 3000), write(1, 2504, 'a', { writer: 9 })])).toEqual({ ms: 0, writes: 1 });
  });

  it('is not reported if a former master is promoted again', () => {
    const there = [...series('a', 0, 1000), ...series('b', 2500, 4000), ...series('a', 5500, 7000)];
    expect(splitBrains(there)).toEqual({ ms: 0, writes: 0 });
    expect(masterTerms(there).map(({ server }) => server)).toEqual(['a', 'b', 'a']);
  });

  it('is not reported if a reply of the old master arrives late', () => {
    const late = write(999, 1500, 'a', { invoked: 990, writer: 9 });
    expect(splitBrains([...series('a', 0, 980), late, ...series('b', 1400, 2500)])).toEqual({ ms: 0, writes: 0 });
  });
});

describe('a stale read', () => {
  const writes = [write(0, 100, 'a'), write(1, 200, 'a'), write(2, 300, 'a')];
  const all = () => true;

  it('is a read that misses a write acknowledged before the read was sent', () => {
    expect(staleReads([read(250, '0')], writes, all)).toEqual([
      expect.objectContaining({ value: '0', expected: 1, ms: 50 }),
    ]);
  });

  it.each([
    ['returns the last write', read(250, '1')],
    ['returns a later write', read(250, '2')],
    ['precedes all writes', read(50, null)],
    ['got no reply', { ...read(250, '0'), outcome: 'unknown' as const }],
  ])('is not reported if the read %s', (_, entry) => {
    expect(staleReads([entry], writes, all)).toEqual([]);
  });

  it('is not reported if the missed write was lost', () => {
    expect(staleReads([read(250, '0')], writes, ({ seq }) => seq !== 1)).toEqual([]);
  });

  it('is not reported if the read returns an unanswered write, which may have been applied late', () => {
    const unanswered = write(0, 100, 'a', { outcome: 'unknown' });
    expect(staleReads([read(250, '0')], [unanswered, write(1, 200, 'a')], all)).toEqual([]);
  });

  it('is detected for each writer separately', () => {
    const second = write(0, 200, 'a', { writer: 1 });
    expect(staleReads([read(250, '1', null)], [...writes, second], all)).toEqual([
      expect.objectContaining({ writer: 1, value: null, expected: 0 }),
    ]);
  });
});

describe('the evaluation of a fault', () => {
  const fault: FaultEntry = {
    kind: 'fault',
    name: 'kill',
    from: 1000,
    healed: 1200,
    to: 5000,
    healthy: true,
    pinned: [100],
    servers: { a: 'cache-0', b: 'cache-1' },
  };
  const withReadBack = (writes: readonly WriteEntry[], ...rest: HistoryEntry[]): HistoryEntry[] => [
    ...writes,
    ...writes.map(({ writer, seq }) => ({ kind: 'read-back' as const, writer, seq, value: String(seq) })),
    ...rest,
  ];

  it('measures outages of Sentinel clients, and ignores the pinned client', () => {
    const writes = [...series('a', 0, 1000), ...series('b', 2500, 6000), ...series('a', 0, 2000, 100)];
    const found = evaluateFault(withReadBack(writes, fault, read(990, '900'), read(1900, '900'), read(4990, '4000')));
    expect(found.writeOutage.ms).toBe(1500);
    expect(found.readOutage.ms).toBe(3090);
    expect(found.healthyAfter).toEqual({ fault: 4000, healed: 3800 });
    expect(found.reigns.map(({ server }) => server)).toEqual(['cache-0', 'cache-1']);
  });

  it('reports how long the clients themselves stalled during the outage', () => {
    const writes = [...series('a', 0, 1000), ...series('b', 2500, 6000)];
    const reads = [...[960, 980, 1000, 1400, 1420, 2500].map((at) => read(at)), read(1020, '0')];
    const clinging = { ...read(1700), reader: 100 };
    // The longest pause is from 1424 to 2500. The pinned reader's read in between does not count.
    expect(evaluateFault(withReadBack(writes, fault, ...reads, clinging)).clientsIdle).toBe(1076);
    expect(evaluateFault(withReadBack(writes, fault)).clientsIdle).toBe(0);
  });

  it('reports stale reads of the pinned client separately', () => {
    const stale = read(4000, '500');
    const found = evaluateFault(withReadBack(series('a', 0, 6000), fault, stale, { ...stale, reader: 100 }));
    expect([found.staleReads.length, found.pinnedStaleReads.length]).toEqual([1, 1]);
  });

  it('has no recovery time if the topology never became healthy', () => {
    expect(
      evaluateFault(withReadBack(series('a', 0, 6000), { ...fault, healthy: false })).healthyAfter,
    ).toBeUndefined();
  });

  it('rejects a history without a fault entry', () => {
    expect(() => evaluateFault(withReadBack(series('a', 0, 100)))).toThrow('a history must hold one fault, has 0');
  });
});
