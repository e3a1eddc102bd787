// @module-tag long
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { checkLinearizability, type Operation } from '../../e2e/durability/history.js';

const hasGo = spawnSync('go', ['version']).status === 0;

describe.skipIf(!hasGo)('the linearizability checker (Go)', () => {
  const at = (start: number, kind: Operation['kind'], rest: Partial<Operation>): Operation => ({
    client: 'a',
    key: 'k',
    kind,
    start,
    end: start + 1,
    ...rest,
  });
  const written = at(0, 'write', { value: '1', result: 'OK' });
  const unanswered = at(0, 'write', { value: '1' });
  const read = (start: number, result: string) => at(start, 'read', { result });
  const evicted = { ...read(2, ''), evictable: true };
  const swap = (start: number, value: string) => at(start, 'cas', { expected: '1', value, result: '1' });

  it.each([
    ['a lost write', 'no', [written, read(2, '')]],
    ['a read of a write that is then lost', 'no', [unanswered, read(2, '1'), read(4, '')]],
    ['two successful swaps of the same value', 'no', [written, swap(2, '2'), swap(4, '3')]],
    ['an unanswered write that takes effect late', 'yes', [unanswered, read(2, ''), read(4, '1')]],
    ['a successful swap', 'yes', [written, swap(2, '2'), read(4, '2')]],
    ['an eviction', 'yes', [written, evicted]],
    ['an eviction that is then lost', 'no', [written, evicted, { ...read(4, '1'), evictable: true }]],
    ['an empty history', 'unknown', []],
  ])(
    'judges %s: %s',
    async (_, verdict, history) => {
      expect(await checkLinearizability(history)).toBe(verdict);
    },
    120_000,
  );
});
