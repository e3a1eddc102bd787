import { expect, test } from 'vitest';
import { compare } from '../../../src/cli/diff/compare.js';
import type { Pod } from '../../../src/cli/shared/kubernetes.js';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import { objectsOf } from './diff/topologies.js';
import { observed } from './support/observed.js';

/** Returns a pod for each character: `r` is ready, and `-` cannot be scheduled. */
function podsOf(states: string): Pod[] {
  return [...states].map((state, i) => {
    const condition = state === 'r' ? { type: 'Ready', status: 'True' } : { type: 'PodScheduled', status: 'False' };
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `cache-${i}` },
      status: { conditions: [condition] },
    } as Pod;
  });
}

test.each([
  ['', 'r-r', true],
  ['', '-rr', true],
  ['', 'rrr', false],
  ['', 'rr-', false],
  ['', '---', false],
  ['profile: cache', 'r-r', false],
  ['servers: 5\nprofile: durable', 'r-rrr', false],
  ['servers: 5\nprofile: durable', 'r-rr-', true],
])('diff and status agree on the risk of updating %j with the pods %s', (text, states, isRisky) => {
  const [found, pods] = [objectsOf(text), podsOf(states)];
  const after = objectsOf(`${text}\nmemory: 2Gi`);
  const { verdict } = compare({
    topology: 'cache',
    operand: 'cache',
    before: [...found, ...pods],
    after,
    existing: [],
  });
  expect(verdict?.outcome).toBe(isRisky ? 'outage' : 'rolling');
  const sets = found.filter(({ kind }) => kind === 'StatefulSet');
  const { findings } = evaluate({ ...observed({}), objects: { inventory: [], found: sets, unreadable: {}, pods } });
  expect(findings.some(({ message }) => message.startsWith('A rolling update would stop'))).toBe(isRisky);
});
