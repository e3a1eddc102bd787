// Exits with 0 if this machine is slow (see yardstick.ts), and with 1 otherwise.
import { SLOW_MS, yardstick } from '../yardstick.js';

export async function main(): Promise<number> {
  return Number(yardstick() <= SLOW_MS);
}
