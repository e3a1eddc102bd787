import { expect, it } from 'vitest';
import { freshAddress } from './addresses.js';

it('workers with consecutive process IDs never share an address', () => {
  const drawn = (pid: number) => Array.from({ length: 1000 }, () => freshAddress(pid));
  const ofSecond = new Set(drawn(5001));
  expect(drawn(5000).filter((address) => ofSecond.has(address))).toEqual([]);
});
