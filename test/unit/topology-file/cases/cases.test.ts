import { describe, expect, test } from 'vitest';
import { CASES } from './cases.js';
import { inspect } from './inspect.js';

test('there are 32 real-world cases', () => {
  expect(Object.keys(CASES)).toHaveLength(32);
});

describe.each(Object.entries(CASES))('%s', (_, { topology, found, expected }) => {
  test('has the requested settings in its manifest', () => {
    expect(found(inspect(topology))).toEqual(expected);
  });
});
