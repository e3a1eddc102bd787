import { expect, test } from 'vitest';
import type {
  MasterView,
  ObservedSentinel,
  ObservedState,
} from '../../../../../src/programs/agent/state/observed-state.js';
import { reportedMaster } from '../../../../../src/programs/agent/state/views.js';

type Said = Pick<MasterView, 'master' | 'epoch' | 'failoverInProgress'>;

const ADDRESSES = ['s1', 's2', 's3'];

function knownFrom(views: readonly Said[]): ObservedState {
  const seen = views.map(
    (view, index) => [ADDRESSES[index] as string, { view, viewAt: 1 } as unknown as ObservedSentinel] as const,
  );
  return { sentinels: new Map(seen) } as unknown as ObservedState;
}

const ORDERS = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
];

/** Every combination of two masters, two epochs and the failover flag. */
const VIEWS: readonly Said[] = ['a', 'b'].flatMap((master) =>
  [1, 2].flatMap((epoch) => [false, true].map((failoverInProgress) => ({ master, epoch, failoverInProgress }))),
);

test('masterOfSentinels does not depend on the order of the Sentinels', () => {
  for (const first of VIEWS) {
    for (const second of VIEWS) {
      for (const third of VIEWS) {
        const all = [first, second, third];
        const named = ORDERS.map((order) => reportedMaster(knownFrom(order.map((index) => all[index] as Said)), 0));
        for (const one of named) expect(one, JSON.stringify(all)).toEqual(named[0]);
      }
    }
  }
});
