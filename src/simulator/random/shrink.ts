import type { Invariant } from '../model/checks.js';
import { drawSetting } from '../model/setting.js';
import { drawFaults, type Fault } from './faults.js';
import { runSeed, type SeedOptions, type SeedOutcome } from './run.js';

export interface Shrunk {
  readonly faults: readonly Fault[];
  readonly outcome: SeedOutcome;
}

/**
 * Reduces a failing schedule to fewer and shorter faults that still violate the invariant. It tries removing half of
 * the faults, then a quarter, and so on down to single faults (Zeller's ddmin). It then repeatedly halves the duration
 * of each remaining fault.
 */
export function shrink(seed: number, invariant: Invariant, options: SeedOptions = {}): Shrunk {
  const setting = options.setting ?? drawSetting(seed, options);
  const attempt = (faults: readonly Fault[]): SeedOutcome | undefined => {
    const outcome = runSeed(seed, { ...options, setting, faults });
    return outcome.violations.some((violation) => violation.invariant === invariant) ? outcome : undefined;
  };
  let faults: readonly Fault[] = options.faults ?? drawFaults(setting, options.kinds);
  let outcome = attempt(faults);
  if (outcome === undefined) throw new Error(`seed ${seed} does not violate '${invariant}'`);
  for (let size = Math.ceil(faults.length / 2); faults.length > 0; ) {
    const found = withoutSome(faults, size, attempt);
    if (found) {
      ({ faults, outcome } = found);
      size = Math.min(size, faults.length);
    } else if (size <= 1) break;
    else size = Math.ceil(size / 2);
  }
  for (let index = 0; index < faults.length; index++) {
    for (;;) {
      const fault = faults[index] as Fault;
      if (fault.lasts < 100 || fault.lasts === Number.POSITIVE_INFINITY) break;
      const shorter = faults.with(index, { ...fault, lasts: Math.round(fault.lasts / 2) });
      const found = attempt(shorter);
      if (!found) break;
      faults = shorter;
      outcome = found;
    }
  }
  return { faults, outcome };
}

function withoutSome(
  faults: readonly Fault[],
  size: number,
  attempt: (faults: readonly Fault[]) => SeedOutcome | undefined,
) {
  for (let from = 0; from < faults.length; from += size) {
    const rest = faults.filter((_, index) => index < from || index >= from + size);
    const outcome = attempt(rest);
    if (outcome) return { faults: rest, outcome };
  }
  return undefined;
}
