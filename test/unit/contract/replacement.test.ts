import { expect, test } from 'vitest';
import { describeReplacement, whyNotReplace } from '../../../src/contract/replacement.js';

test.each([
  [1, 1000, undefined],
  [1, undefined, undefined],
  [0, 0, undefined],
  [undefined, 0, undefined],
  [0, 1000, 'The 1000 keys of east cannot be replaced, because west is empty.'],
  [0, undefined, 'The data of east cannot be replaced, because west is empty.'],
  [undefined, 1, 'The 1 key of east cannot be replaced, because the keys of west could not be counted.'],
])('keeping %s keys and destroying %s gives the refusal: %s', (kept, destroyed, refusal) => {
  const replacement = { kept: { name: 'west', keys: kept }, destroyed: { name: 'east', keys: destroyed } };
  expect(whyNotReplace(replacement)).toBe(refusal);
});

test('the description has the key count and the last write of both copies', () => {
  const kept = { name: 'west', keys: 7, lastWrite: 'now' };
  const destroyed = { name: 'east', keys: 9, lastWrite: '2026-12-22T14:03:07.250Z' };
  expect(describeReplacement({ kept, destroyed }).split('\n')).toEqual([
    'Keeps:    west (7 keys, still accepting writes)',
    'Replaces: east (9 keys, writes up to 2026-12-22T14:03:07Z)',
  ]);
});
