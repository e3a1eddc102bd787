import { expect, test } from 'vitest';
import { longestGap, type Window } from '../../../src/redis/outages.js';

test.each<[name: string, acknowledgedAt: number[], window: Window, expected: [from: number, to: number]]>([
  ['is the longest of several', [0, 10, 400, 500, 1000], { from: 5, to: 1000 }, [500, 1000]],
  ['starts at the last acknowledgement before the window', [90, 300], { from: 100, to: 300 }, [90, 300]],
  ['ends at the first acknowledgement after the window', [100, 350], { from: 100, to: 300 }, [100, 350]],
  ['lasts to the end of the window if no acknowledgement follows', [100], { from: 100, to: 300 }, [100, 300]],
  ['starts with the window if no acknowledgement precedes it', [300], { from: 100, to: 300 }, [100, 300]],
  ['is the whole window if nothing was acknowledged', [], { from: 100, to: 300 }, [100, 300]],
  ['ignores longer gaps outside the window', [0, 500, 510, 520, 2000], { from: 505, to: 515 }, [500, 510]],
  ['does not depend on the order of the timestamps', [500, 0, 10], { from: 0, to: 500 }, [10, 500]],
])('the reported gap %s', (_, acknowledgedAt, window, [from, to]) => {
  expect(longestGap(acknowledgedAt, window)).toEqual({ from, to, ms: to - from });
});
