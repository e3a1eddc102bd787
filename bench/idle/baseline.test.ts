import { expect, it } from 'vitest';
import { baselineCpuMs } from './baseline.js';

it('measures the CPU time of starting Node.js, in milliseconds', () => {
  const ms = baselineCpuMs();
  expect(ms).toBeGreaterThan(5);
  expect(ms).toBeLessThan(2000);
});
