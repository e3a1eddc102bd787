// Sends every write command in the engine's own table, with its options and with mistakes, and audits the copies.
// To check any version: ENGINES=/path/to/redis-server npm test -- --mode long engines/every-write
import { describe, expect, it, type TestContext } from 'vitest';
import { aclPropsOf } from '../../../src/constructs/topology/members.js';
import { Topology, type TopologySettings } from '../../../src/constructs/topology/settings.js';
import { OLDEST_VERSION } from '../../../src/contract/engine/engine.js';
import { Profile } from '../../../src/index.js';
import { orSkipped } from '../../support/or-skipped.js';
import { PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { engineOf } from './support.js';
import { Exploration } from './writes/exploration.js';
import { type BugName, bugOf, KNOWN_BUGS, type KnownBug } from './writes/known-bugs.js';

const SUPPORTED = PROGRAMS.filter((program) => engineOf(program).isAtLeast(OLDEST_VERSION[engineOf(program).kind]));
const LONG_SEEDS = [1, 2, 3, 4, 5, 6];
/** The bugs that others have reported for a release line. Finding them shows that the search works. */
const REPORTED_BUGS: readonly (readonly [RegExp, BugName[]])[] = [
  [/^redis 8\.[28]\./, ['bitfield', 'deliveries', 'references']],
  [/^valkey 9\.1\./, ['deliveries']],
];

/** Returns the known bugs that the passes have found. Fails for any other difference, and for data loss that is not prevented. */
async function explore(program: Program, seeds: readonly number[], { task }: TestContext): Promise<BugName[]> {
  const exploration = await Exploration.start(program);
  for (const seed of seeds) await exploration.pass(seed, seed % 2 === 0);
  const bugs = [...new Set(exploration.divergences.flatMap((found) => bugOf(found) ?? []))].sort();
  Object.assign(task.meta, { bugs });
  expect.soft(exploration.ineffective, 'the commands for which no working call was generated').toEqual([]);
  const unknown = exploration.divergences.filter((found) => !bugOf(found));
  const shown = unknown.map(({ calls, ...found }) => ({ ...found, calls: calls.map((words) => words.join(' ')) }));
  expect.soft(shown.slice(0, 3), `${unknown.length} unknown differences`).toEqual([]);

  const { settings } = Topology.resolve({ name: 'cache', engine: engineOf(program), profile: Profile.ASYNC });
  const harmful = bugs.flatMap((name) => (KNOWN_BUGS[name] as KnownBug).denied ?? []);
  expect(aclPropsOf(settings as TopologySettings).unsafeCommands).toEqual(expect.arrayContaining(harmful));
  return bugs;
}

// A pass takes minutes, so a pull request searches only one engine. The unit tests check each version's denied commands.
describe.each(orSkipped(SUPPORTED.slice(0, 1), 'a supported engine'))('$name', (program) => {
  it('writes of one pass show no unknown bug', { timeout: 600_000 }, async (context) => {
    await explore(program, [1], context);
  });
});

describe.each(orSkipped(SUPPORTED, 'a supported engine'))('$name', (program) => {
  it('writes reach the replica and the files, except for known bugs', {
    tags: 'long',
    timeout: 3_600_000,
  }, async (context) => {
    const [, reported = []] = REPORTED_BUGS.find(([line]) => line.test(program.name)) ?? [];
    expect(await explore(program, LONG_SEEDS, context)).toEqual(expect.arrayContaining(reported));
  });
});
