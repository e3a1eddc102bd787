// The definition of all checks. The workflows and .ci/run only call `npm run check`, which runs these parts.
import type { Need } from './programs.ts';

/** The groups of parts. Each includes the groups before it. */
const GROUPS = ['change', 'pull-request', 'release'] as const;
type Group = (typeof GROUPS)[number];

export interface Step {
  readonly command: readonly string[];
  /** Whether the command takes Vitest's options, and so can report each test. */
  readonly isVitest?: boolean;
  /** Runs the command as root, through sudo if necessary. */
  readonly root?: 'needed' | 'only-for-other-users';
}

interface PartDefinition {
  readonly name: string;
  readonly about: string;
  /** The estimated duration on two slow cores. A step is killed after three times as long. */
  readonly minutes: number;
  readonly steps: readonly Step[];
  readonly needs?: readonly Need[];
  /** Whether the part needs a disposable cluster. It must then have only one step. */
  readonly onCluster?: boolean;
  /** Whether the test of each of the README's promises must pass in this part. */
  readonly provesPromises?: boolean;
  readonly env?: Readonly<Record<string, string>>;
}

export interface Part extends PartDefinition {
  /** The first of `GROUPS` that includes the part. */
  readonly group: Group;
}

const npm = (...words: string[]): Step => ({ command: ['npm', 'run', '-s', ...words] });
const vitest = (...words: string[]): Step => ({
  command: ['node_modules/.bin/vitest', 'run', ...words],
  isVitest: true,
});
const program = (...words: string[]): Step => ({ command: ['node', 'bench/run.ts', ...words] });
const asRoot = (step: Step): Step => ({ ...step, root: 'needed' });

const LOCAL: Need[] = ['build', 'engines', 'old-redis', 'tools', 'all-packages'];
const ON_MACHINES: Need[] = ['build', 'engines', 'machine-packages'];
const ON_CLUSTER: Need[] = ['build', 'cluster-tools'];

/** Splits a suite into `count` parts. `define` gets the Vitest option that selects one of them. */
function shards(
  name: string,
  count: number,
  define: (shard: string) => Omit<PartDefinition, 'name'>,
): PartDefinition[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `${name}-${index + 1}`,
    ...define(`--shard=${index + 1}/${count}`),
  }));
}

function faultCatalogue(profile: string, engine: string): PartDefinition {
  return {
    name: `faults-${profile}`,
    about: `The fault catalogue in the ${profile} profile, on ${engine}`,
    minutes: 60,
    needs: [...ON_CLUSTER, 'engines'],
    onCluster: true,
    env: { FAULT_PROFILES: profile, FAULT_ENGINES: engine, FAULT_SUITE: 'skip' },
    steps: [vitest('--mode=faults')],
  };
}

const CHANGE: PartDefinition[] = [
  {
    name: 'lint',
    about: 'Formatting, imports, unused code, wording and types',
    minutes: 2,
    steps: [npm('lint'), npm('typecheck')],
  },
  {
    name: 'quick',
    about: "`npm test`: the cheap unit tests, and one real test of each of the README's promises",
    minutes: 5,
    needs: ['engines', 'tools', 'quick-packages'],
    provesPromises: true,
    steps: [
      { command: ['npm', 'test', '--'], isVitest: true },
      // This test drops packets, so `npm test` skips it unless root runs it.
      { ...vitest('--mode=quick', 'topology/partial-partition'), root: 'only-for-other-users' },
    ],
  },
];

const PULL_REQUEST: PartDefinition[] = [
  {
    name: 'integration',
    about: 'The slow tests with real servers',
    minutes: 6,
    needs: LOCAL,
    steps: [vitest('--mode=slow', '--project=*integration', '--project=*isolated')],
  },
  {
    name: 'unit',
    about: "The slow unit tests, the simulations, the protocol's model, and the build of the site",
    minutes: 13,
    needs: [...LOCAL, 'kube-score'],
    steps: [vitest('--mode=slow', '--project=*unit'), npm('site')],
  },
  {
    name: 'cluster',
    about: "The README's first example on both engines, and three charts, with a node crash and a full outage",
    minutes: 8,
    needs: ON_CLUSTER,
    onCluster: true,
    steps: [vitest('--mode=cluster', 'cluster/smoke', 'cluster/production', 'cluster/secure', 'cluster/application')],
  },
];

const RELEASE: PartDefinition[] = [
  ...shards('long-integration', 2, (shard) => ({
    about: 'All tests with real servers',
    minutes: 30,
    needs: [...LOCAL, 'machine-packages', 'system-valkey', 'java', 'python'],
    env: { LONG: 'yes' },
    steps: [asRoot(vitest('--project=integration', '--project=isolated', shard))],
  })),
  // Another engine in `long-integration` would multiply the tests that run on every pair of versions.
  {
    name: 'engine-upgrades',
    about: 'Rolling upgrades from Redis 7.2 and 7.4, and from Valkey 8 if the system has it',
    minutes: 4,
    needs: ['build', 'engines', 'oldest-supported-redis', 'system-valkey'],
    env: { LONG: 'yes' },
    steps: [vitest('--project=integration', 'engines/upgrade')],
  },
  {
    name: 'long-unit',
    about: 'All unit tests and simulations, with 1,000 schedules',
    minutes: 50,
    needs: [...LOCAL, 'kube-score', 'machine-packages'],
    env: { LONG: 'yes' },
    steps: [vitest('--project=unit')],
  },
  {
    name: 'machines',
    about: 'Sick disks, bad links and clock steps, in each profile and on both engines',
    minutes: 45,
    needs: ON_MACHINES,
    env: { LONG: 'yes' },
    steps: [asRoot(vitest('--mode=machines'))],
  },
  {
    name: 'power-loss',
    about: 'Overlapping faults and power cuts in the durable profile, on both engines',
    minutes: 45,
    needs: [...ON_MACHINES, 'newest-redis'],
    steps: ['redis', 'valkey'].flatMap((engine) => [
      asRoot(program('test/e2e/power-loss', `--engine=${engine}`, '--runs=2')),
      asRoot(program('test/e2e/power-loss', `--engine=${engine}`, '--runs=1', '--cuts=12')),
      asRoot(program('test/e2e/power-loss', `--engine=${engine}`, '--runs=1', '--rounds=30')),
    ]),
  },
  {
    name: 'idle',
    about: 'The CPU and memory usage of an idle topology',
    minutes: 4,
    needs: ON_CLUSTER,
    onCluster: true,
    // IDLE_SLACK allows a short --settle, because the remaining start-up work is at most a third of the usage.
    steps: [program('bench/idle', '--settle=60', '--seconds=30')],
  },
  ...shards('long-cluster', 5, (shard) => ({
    about: 'All cluster tests',
    minutes: 45,
    needs: [...LOCAL, ...ON_CLUSTER, 'java'],
    onCluster: true,
    env: { CLUSTER_LONG: 'yes' },
    steps: [vitest('--mode=cluster', shard)],
  })),
  faultCatalogue('durable', 'redis'),
  { ...faultCatalogue('durable', 'valkey'), name: 'faults-durable-valkey' },
  faultCatalogue('async', 'valkey'),
  faultCatalogue('cache', 'redis'),
  {
    name: 'faults-sabotage',
    about: "The proof that the fault catalogue detects lost writes, with the agent's safety rules disabled",
    minutes: 8,
    needs: [...ON_CLUSTER, 'engines'],
    onCluster: true,
    steps: [vitest('--mode=faults', 'faults/suite')],
  },
];

const DEFINITIONS: Record<Group, PartDefinition[]> = { change: CHANGE, 'pull-request': PULL_REQUEST, release: RELEASE };

export const PARTS: readonly Part[] = GROUPS.flatMap((group) => DEFINITIONS[group].map((part) => ({ ...part, group })));

/**
 * Returns the factors by which the tests relax their limits on time and CPU usage. The limits are goals for a cluster
 * with its own CPUs, and here the cluster and the tests share a machine. No factor ever allows a lost write.
 */
export function slackFor(isSlowMachine: boolean): Record<string, string> {
  const slack = isSlowMachine ? '3' : '2';
  // Many limits include time that Kubernetes needs. For example, kube-proxy can use 1 s of the 1.5 s of a cutover.
  return { CLUSTER_SLACK: '2.5', FAULT_SLACK: slack, IDLE_SLACK: slack };
}

/** Returns the parts with these names, or in these groups, in the order of `PARTS`. Throws if a name is unknown. */
export function partsNamed(names: readonly string[]): Part[] {
  const includes = (name: string, part: Part) =>
    name === part.name || GROUPS.slice(GROUPS.indexOf(part.group)).some((group) => group === name);
  const unknown = names.find((name) => !PARTS.some((part) => includes(name, part)));
  if (unknown !== undefined) {
    throw new Error(`There is no group or part '${unknown}'. To list them, run: npm run check -- --list release`);
  }
  return PARTS.filter((part) => names.some((name) => includes(name, part)));
}
