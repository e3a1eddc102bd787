// The definition of all checks. The workflows and .ci/run only call `npm run check`, which runs these parts.

/** The groups of parts. Each includes the groups before it. */
const GROUPS = ['change', 'pull-request', 'release'];

/**
 * @typedef {object} Step
 * @property {string[]} command
 * @property {boolean} [isVitest] Whether the command takes Vitest's options, and so can report each test.
 * @property {'needed' | 'only-for-other-users'} [root] Runs the command as root, through sudo if necessary.
 *
 * @typedef {object} Part
 * @property {string} name
 * @property {string} group The first of `GROUPS` that includes the part.
 * @property {string} about
 * @property {number} minutes The estimated duration on two slow cores. A step is killed after three times as long.
 * @property {Step[]} steps
 * @property {string[]} [needs] Keys of `INSTALLERS` in programs.mjs.
 * @property {boolean} [onCluster] Whether the part needs a disposable cluster. It must then have only one step.
 * @property {boolean} [provesPromises] Whether the test of each of the README's promises must pass in this part.
 * @property {Record<string, string>} [env]
 */

const npm = (...words) => ({ command: ['npm', 'run', '-s', ...words] });
const vitest = (...words) => ({ command: ['node_modules/.bin/vitest', 'run', ...words], isVitest: true });
const program = (...words) => ({ command: ['node', 'bench/run.mjs', ...words] });
const asRoot = (step) => ({ ...step, root: 'needed' });

const LOCAL = ['build', 'engines', 'old-redis', 'tools', 'all-packages'];
const ON_MACHINES = ['build', 'engines', 'machine-packages'];
const ON_CLUSTER = ['build', 'cluster-tools'];

/** Splits a suite into `count` parts. `define` gets the Vitest option that selects one of them. */
function shards(name, count, define) {
  return Array.from({ length: count }, (_, index) => ({
    name: `${name}-${index + 1}`,
    ...define(`--shard=${index + 1}/${count}`),
  }));
}

function faultCatalogue(profile, engine) {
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

const CHANGE = [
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

const PULL_REQUEST = [
  {
    name: 'smoke',
    about: "The README's first example on a cluster, with Redis and with Valkey",
    minutes: 3,
    needs: ON_CLUSTER,
    onCluster: true,
    steps: [vitest('--mode=cluster', 'cluster/smoke')],
  },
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
    about: 'The charts production, secure and application on a cluster, with a node crash and a full outage',
    minutes: 5,
    needs: ON_CLUSTER,
    onCluster: true,
    steps: [vitest('--mode=cluster', 'cluster/production', 'cluster/secure', 'cluster/application')],
  },
];

const RELEASE = [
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

/** @type {Part[]} */
export const PARTS = [CHANGE, PULL_REQUEST, RELEASE].flatMap((parts, index) =>
  parts.map((part) => ({ ...part, group: GROUPS[index] })),
);

/**
 * Returns the factors by which the tests relax their limits on time and CPU usage. The limits are goals for a cluster
 * with its own CPUs, and here the cluster and the tests share a machine. No factor ever allows a lost write.
 */
export function slackFor(isSlowMachine) {
  const slack = isSlowMachine ? '3' : '2';
  // Many limits include time that Kubernetes needs. For example, kube-proxy can use 1 s of the 1.5 s of a cutover.
  return { CLUSTER_SLACK: '2.5', FAULT_SLACK: slack, IDLE_SLACK: slack };
}

/** Returns the parts with these names, or in these groups, in the order of `PARTS`. Throws if a name is unknown. */
export function partsNamed(names) {
  const includes = (name, part) => name === part.name || GROUPS.indexOf(name) >= GROUPS.indexOf(part.group);
  const unknown = names.find((name) => !PARTS.some((part) => includes(name, part)));
  if (unknown !== undefined) {
    throw new Error(`There is no group or part '${unknown}'. To list them, run: npm run check -- --list release`);
  }
  return PARTS.filter((part) => names.some((name) => includes(name, part)));
}
