import { expect, test } from 'vitest';
import { OLD_MARK_KEY } from '../../../src/programs/agent/act/extra-database.js';
import { MARK_KEY } from '../../../src/programs/agent/observe/append-only.js';
import { isOwnKey, MARKER } from '../../../src/programs/mover/marker.js';

test('keys that merely look like our own are data', () => {
  const own = [MARKER, MARK_KEY, OLD_MARK_KEY];
  const keys = [...own, 'agent:marketing:42', 'support:agent:mark'];
  expect(keys.filter((key) => isOwnKey(Buffer.from(key)))).toEqual(own);
});
