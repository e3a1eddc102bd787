import { expect, it } from 'vitest';
import { yardstick } from './yardstick.js';

it('measures the CPU time of starting Node.js, in milliseconds', () => {
  const ms = yardstick();
  expect(ms).toBeGreaterThan(5);
  expect(ms).toBeLessThan(2000);
});
