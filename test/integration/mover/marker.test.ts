import { expect, test } from 'vitest';
import { MARK_KEY } from '../../../src/contract/agent-keys.js';
import { isOwnKey, MARKER } from '../../../src/programs/mover/marker.js';

test('keys that merely look like our own are data', () => {
  const own = [MARKER, MARK_KEY];
  const keys = [...own, 'agent:mark', 'agent:marketing:42', 'support:agent:mark'];
  expect(keys.filter((key) => isOwnKey(Buffer.from(key)))).toEqual(own);
});
