// Exits with 0 if this machine is slow (see baseline.ts), and with 1 otherwise.
import { baselineCpuMs, SLOW_MS } from '../baseline.js';

export async function main(): Promise<number> {
  return Number(baselineCpuMs() <= SLOW_MS);
}
