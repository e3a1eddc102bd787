import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../src/cli/shared/kubernetes.js';
import { synthesizeWith } from '../../test/support/checkout.js';
import { testedCommit } from '../../test/support/commit.js';
import { withoutAgent } from './plain.js';

/** A topology in the comparison. */
export interface System {
  /** A profile's name, alone or after `plain` or `baseline`. */
  readonly name: string;
  readonly commit: string;
  readonly objects: readonly KubeObject[];
}

/**
 * Returns each profile and its rival: the same profile in the checkout `baseline`, or else plain Sentinel.
 * @param keys the topology's other keys
 */
export function systemsOf(profiles: readonly string[], keys: object, baseline?: string): System[] {
  const systems = new Map<string, System>();
  const add = (name: string, checkout: string, settings: object, convert = (objects: KubeObject[]) => objects) =>
    systems.set(name, {
      name,
      // An exported copy has no Git history.
      commit: existsSync(join(checkout, '.git')) ? testedCommit(checkout) : 'unknown',
      objects: convert(synthesizeWith(checkout, { ...settings, ...keys })),
    });
  for (const profile of profiles) {
    if (baseline) add(`baseline ${profile}`, baseline, { profile });
    else add(plainRivalOf(profile), '.', plainSettingsOf(profile), withoutAgent);
    add(profile, '.', { profile });
  }
  return [...systems.values()];
}

/** Returns the name of the plain Sentinel that has the settings of a profile. */
export function plainRivalOf(profile: string): string {
  return `plain ${profile}`;
}

/** Returns the topology keys that give the servers the settings of a profile, but no relay. */
export function plainSettingsOf(profile: string): object {
  if (profile !== 'durable') return { profile };
  return { profile: 'async', persistence: { appendOnly: { fsync: 'always' } }, writeSafety: { maxLag: '2s' } };
}

/** Waits until a system is healthy, and returns its master. It polls slowly, to spare the CPU for the other systems. */
export async function untilHealthy(rehearsal: Rehearsal): Promise<string> {
  let problems: string[] = [];
  const isHealthy = async () => {
    problems = await rehearsal.view.problems();
    return problems.length === 0;
  };
  await rehearsal.until(isHealthy, () => problems.join('; '), { everyMs: 500 });
  return rehearsal.healthy();
}
