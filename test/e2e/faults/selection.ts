// The environment variables that configure the fault suite. See test/e2e/cluster/support/environment.ts for those that
// describe the cluster.
//   FAULT_PROFILES    Any of durable,async,cache (default: durable).
//   FAULT_ENGINES     Any of redis,valkey (default: redis).
//   FAULT_ONLY        A regular expression that selects faults by name, also in the suite's self-tests.
//   FAULT_TIMES       How often each fault runs separately (default: 1; 0 for never).
//   FAULT_COUNT       How many faults then run in random order (default: 0).
//   FAULT_SEED        The seed of that order (default: 1).
//   FAULT_SLACK       A factor for the limits on outage and recovery time, for a busy machine (default: 1).
//                     It does not relax the limits on lost writes or split brain.
//   FAULT_PAUSE_MS    The delay between a writer's writes (default: 50 writes per second). With 1, four writers
//                     make about 2,000 writes per second, and their pods request more CPU.
//   FAULT_WRITERS     The number of writers (default: 4). Each waits for a replica, so a slow disk needs more
//                     for the same rate. Do not change it for recorded measurements.
//   FAULT_CLIENT_CPU  The CPU request of each client pod, such as `100m`. Lower it to fit several runs on a cluster.
//   FAULT_SECONDS     The duration of CPU contention, a poor network or pauses (default: 60), and of a
//                     partition (default: 30).
//   FAULT_SECURED     `yes` enables TLS and ACL users.
//   FAULT_SUITE       `skip` omits the suite's self-tests.
import type { EngineKind } from '../../../src/contract/engine/engine.js';
import { canControlNodes } from '../cluster/support/environment.js';
import { WRITERS } from '../cluster/support/load.js';
import { shuffled } from '../cluster/support/random.js';
import { CATALOGUE } from './catalogue.js';
import type { Facts, ProfileName } from './facts.js';
import type { CatalogueFault } from './fault.js';
import { numbered } from './numbered.js';

const PROFILES: readonly ProfileName[] = ['durable', 'async', 'cache'];
const ENGINES: readonly EngineKind[] = ['redis', 'valkey'];

export const profiles = listed('FAULT_PROFILES', PROFILES, ['durable']);
export const engines = listed('FAULT_ENGINES', ENGINES, ['redis']);
export const times = numbered('FAULT_TIMES', 1);
export const count = numbered('FAULT_COUNT', 0);
export const seed = numbered('FAULT_SEED', 1);
export const slack = numbered('FAULT_SLACK', 1);
/** The writers' delay after each write, in milliseconds. */
export const pause = process.env.FAULT_PAUSE_MS ? numbered('FAULT_PAUSE_MS', 0) : undefined;
export const writers = numbered('FAULT_WRITERS', WRITERS);
export const testOfSuite = process.env.FAULT_SUITE !== 'skip';

const only = new RegExp(process.env.FAULT_ONLY ?? '');
export const isChosen = (fault: string): boolean => only.test(fault);

/** Returns the selected faults that have guarantees for this topology. */
export const faultsFor = (facts: Facts): readonly CatalogueFault[] =>
  CATALOGUE.filter((fault) => isChosen(fault.name) && fault.promises(facts) !== undefined);

export const possible = (fault: CatalogueFault): boolean => fault.needs !== 'nodes' || canControlNodes;

/** Returns `length` faults in an order that depends on the seed `of`. No fault repeats until all have been used. */
export function randomOrder(faults: readonly CatalogueFault[], length: number, of: number): CatalogueFault[] {
  const order: CatalogueFault[] = [];
  for (let round = 0; order.length < length && faults.length > 0; round++) order.push(...shuffled(faults, of + round));
  return order.slice(0, length);
}

function listed<T extends string>(variable: string, allowed: readonly T[], otherwise: readonly T[]): readonly T[] {
  const text = process.env[variable];
  if (!text) return otherwise;
  const words = text.split(',');
  const wrong = words.find((word) => !allowed.includes(word as T));
  if (wrong !== undefined) throw new Error(`${variable} must list ${allowed.join(', ')}, got '${wrong}'`);
  return words as T[];
}
