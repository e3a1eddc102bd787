// `npm run check` runs these suites; see tools/checks/parts.ts.
// The mode selects the suite. Without one, Vitest runs the quick tier; see test/support/tiers.ts.
// If paths are given, it also runs their slow tests.
//   --mode quick     only the quick tier, even if paths are given
//   --mode slow      the slow tier
//   --mode long      the long tier
//   --mode machines  rehearsals with sick disks, bad links, wrong clocks and power cuts; LONG=yes runs the whole matrix
//   --mode cluster   the end-to-end tests on a real cluster (npm run test:cluster); CLUSTER_LONG=yes adds the long ones
//   --mode faults    the fault catalogue on a real cluster (npm run test:faults)
//   --mode fixtures  no tests: writes the volumes and buckets in test/fixtures
//
// The tests without a cluster read these variables:
//   ENGINES       The paths of additional server binaries, separated by `:`.
//   RCLONE        The rclone command, version 1.65 or newer.
//   REDIS_SHAKE   The path of redis-shake, for the test of the move to a Redis Cluster.
//   DOTNET_CLIENTS  Folders with StackExchange.Redis.dll and its dependencies, separated by `:`.
//   RUBY_CLIENTS  Folders with redis-rb 6 and its dependencies, separated by `:`.
//   SCHEDULES     The number of simulated schedules.
//   FAILED_LOGS   A folder for the full logs of failed rehearsals.
//   UPGRADE_FROM  The tag or commit that the upgrade tests start from; see test/support/earlier-releases.ts.
import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration, type TestUserConfig } from 'vitest/config';
import { BaseSequencer, parseCLI, type TestSpecification } from 'vitest/node';
import { isLong } from './test/support/long.js';
import { TIERS, type Tier, tiersIn } from './test/support/tiers.js';
import { viteAssets } from './tools/build/asset-plugins.ts';

type ProjectOptions = NonNullable<TestProjectInlineConfiguration['test']>;

/** The tests that replace a module of the verification program to shorten its timeouts. Each needs its own worker. */
const ISOLATED = 'test/integration/verify/{after-readiness,readiness,drill-faults,drill-refusal,timeout}.test.ts';

/**
 * The cluster tests that must run one at a time, because they measure short outages, take a node or DNS down, or need
 * all CPUs.
 */
const EXCLUSIVE =
  'test/e2e/cluster/{add-a-team,any-order,bound-application,charts,clients,cut-faults,degraded-update,diagnose,encrypted,examples/cluster-wide,fragmentation,gitops,leaving,master-service,mover,new-addresses,other-dns,plain-origin,planned-copies,production,renamed,returning-pod,scaling,smoke,standby,tls-transition,update}.test.ts';

/**
 * The slowest test files. They start first, so that no worker is still busy with one after all others have finished.
 */
const SLOWEST = [
  'integration/engines/every-write',
  'integration/gateway/relay',
  'integration/topology/tls-transition',
  'integration/topology/state-alerts',
  'integration/topology/other-clients',
  'integration/verify/faults',
  'integration/mover/invariants',
  'integration/mover/faults',
  'integration/backup/failures',
  'integration/agent/orders',
  'integration/bridge/switch',
  'integration/topology/dashboard',
  'integration/topology/proxy',
  'integration/topology/users-tls',
  'integration/topology/full-outage',
  'integration/topology/uncertain',
  'integration/topology/durable',
  'integration/topology/crash',
  'integration/topology/password-change',
  'integration/topology/tls-renewal',
  'integration/backup/point-in-time',
  'integration/rehearse/rehearse',
  'integration/topology/tls-takeover',
  'integration/topology/environment',
  'integration/topology/status',
  'integration/agent/driver',
  'simulation/protocol/failover',
  'simulation/backups/model',
  'simulation/schedules',
  'simulation/sabotage',
  'repository/docs/simulated',
  'unit/constructs/every-key',
  'repository/package/published',
  'e2e/cluster/backup',
  'e2e/cluster/resize',
  'e2e/cluster/apply-twice',
  'e2e/cluster/configurations',
  'e2e/cluster/engines',
];

class SlowestFirst extends BaseSequencer {
  /** Assigns the files to the shards in turn, so that the long files of one folder are in different shards. */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    return files
      .toSorted((one, other) => one.moduleId.localeCompare(other.moduleId, 'en'))
      .filter((_, position) => position % count === index - 1);
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }: TestSpecification) => {
      // Isolated tests mostly wait, so they can run while the other workers load their code.
      if (project.name.endsWith('isolated')) return -1;
      const index = SLOWEST.findIndex((name) => moduleId.endsWith(`/test/${name}.test.ts`));
      return index < 0 ? SLOWEST.length : index;
    };
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}

/** Defines a Vitest project. Projects with a lower `groupOrder` finish before those with a higher one start. */
function project(name: string, groupOrder: number, options: ProjectOptions): TestProjectInlineConfiguration {
  // Projects and later runs share the transformed modules. The key is their content, also for the bundled programs.
  const test = { name, sequence: { groupOrder }, fsModuleCache: true, ...options };
  return { extends: false, plugins: [viteAssets()], test };
}

/** Returns the test files that have no test in any of `tiers`. */
function filesOutside(...tiers: Tier[]): string[] {
  const root = import.meta.dirname;
  return ['test', 'bench']
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((file) => `${folder}/${file}`))
    .filter((file) => file.endsWith('.test.ts'))
    .filter((file) => !tiersIn(file, readFileSync(join(root, file), 'utf8')).some((tier) => tiers.includes(tier)));
}

function localSuite(...tiers: Tier[]): TestUserConfig {
  const hasLongTests = tiers.includes('long');
  const exclude = filesOutside(...tiers);
  const prefix = tiers.includes('quick') ? '' : `${tiers[0]}-`;
  const common: ProjectOptions = {
    // This only stops a test that hangs, because each wait has its own deadline. The longest quick test took 49 s on a
    // slow machine with two cores, and 134 s beside seven others.
    testTimeout: 240_000,
    hookTimeout: 60_000,
    exclude,
    tags: TIERS.map((name) => ({ name })),
    runner: 'test/support/tier-runner.ts',
    setupFiles: ['test/support/run-cleanup.ts'],
    // Extra CA certificates triple Node's start-up time, and only long tests contact a registry.
    env: { TEST_TIERS: tiers.join(), ...(!hasLongTests && { NODE_EXTRA_CA_CERTS: '' }) },
    // Loading the library and cdk8s takes a second, so test files share workers. No test may leave global state changed.
    isolate: false,
  };
  // Tests with real servers wait for timeouts, so several share a CPU. They run before the CPU-bound tests.
  // Most quick tests run a whole topology under load, and two of them saturate a CPU. With four, the agents' polling
  // starved the tests until they missed their deadlines, and the run took longer too (152 s instead of 118 s).
  // The long tests are similar: with four, the load average was 25 on two CPUs.
  const workersPerCpu = tiers.includes('slow') && !hasLongTests ? 4 : 2;
  const waiting = { ...common, maxWorkers: workersPerCpu * availableParallelism() };
  return {
    globalSetup: 'test/support/global-setup.ts',
    reporters: ['./test/support/brief-reporter.ts'],
    projects: [
      project(`${prefix}integration`, 1, {
        ...waiting,
        include: ['test/integration/**/*.test.ts'],
        exclude: [...exclude, ISOLATED],
      }),
      project(`${prefix}isolated`, 1, { ...waiting, include: [ISOLATED], isolate: true }),
      project(`${prefix}unit`, 2, {
        ...common,
        include: ['test/{unit,simulation,repository,support}/**/*.test.ts', 'bench/**/*.test.ts'],
        maxWorkers: availableParallelism() + 1,
        testTimeout: hasLongTests ? 900_000 : 180_000,
        hookTimeout: hasLongTests ? 900_000 : 180_000,
      }),
    ],
  };
}

const CLUSTER_TIMEOUTS = { testTimeout: 25 * 60_000, hookTimeout: 10 * 60_000 };

function clusterSuite(): TestUserConfig {
  const hasLongTests = process.env.CLUSTER_LONG === 'yes';
  const exclude = hasLongTests ? [] : filesOutside('quick');
  const prefix = hasLongTests ? 'long-' : '';
  const common: ProjectOptions = {
    ...CLUSTER_TIMEOUTS,
    exclude,
    tags: [{ name: 'long' }],
    runner: hasLongTests ? undefined : 'test/support/tier-runner.ts',
    env: { TEST_TIERS: 'quick' },
  };
  return {
    globalSetup: 'test/e2e/cluster/support/global-setup.ts',
    projects: [
      project(`${prefix}shared`, 0, {
        ...common,
        include: ['test/e2e/cluster/**/*.test.ts'],
        exclude: [...exclude, EXCLUSIVE],
        maxWorkers: 2,
      }),
      project(`${prefix}exclusive`, 1, { ...common, include: [EXCLUSIVE], maxWorkers: 1 }),
    ],
  };
}

function faultSuite(): TestUserConfig {
  return {
    globalSetup: 'test/e2e/faults/global-setup.ts',
    // Every test breaks something in the one cluster, so they run one at a time.
    projects: [project('faults', 0, { ...CLUSTER_TIMEOUTS, include: ['test/e2e/faults/*.faults.ts'], maxWorkers: 1 })],
  };
}

function machineSuite(): TestUserConfig {
  const common: ProjectOptions = {
    setupFiles: ['test/support/run-cleanup.ts'],
    testTimeout: 240_000,
    hookTimeout: 60_000,
    isolate: false,
    maxWorkers: 2 * availableParallelism(),
  };
  // Without LONG=yes, only the combinations under the key `always` run. Vitest rejects a file that defines no test.
  const unselected = readdirSync(join(import.meta.dirname, 'test/e2e/machines'))
    .map((file) => `test/e2e/machines/${file}`)
    .filter((file) => !isLong && !/\balways\b/.test(readFileSync(join(import.meta.dirname, file), 'utf8')));
  // This test uses all CPUs, so it runs after the others.
  const busyNode = 'test/e2e/machines/busy-node.test.ts';
  return {
    globalSetup: 'test/support/global-setup.ts',
    projects: [
      project('machines', 0, {
        ...common,
        include: ['test/e2e/machines/*.test.ts'],
        exclude: [busyNode, ...unselected],
      }),
      project('busy-node', 1, { ...common, include: [busyNode], exclude: unselected }),
    ],
  };
}

function suiteOf(mode: string): TestUserConfig {
  if (mode === 'fixtures') return { include: ['test/fixtures/main.ts'], testTimeout: 240_000 };
  if (mode === 'machines') return machineSuite();
  if (mode === 'cluster') return clusterSuite();
  if (mode === 'faults') return faultSuite();
  if (mode === 'quick' || mode === 'slow' || mode === 'long') return localSuite(mode);
  if (isLong) return localSuite(...TIERS);
  const { filter: paths } = parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true });
  return paths.length > 0 ? localSuite('quick', 'slow') : localSuite('quick');
}

export default defineConfig(({ mode }) => ({
  plugins: [viteAssets()],
  test: { sequence: { sequencer: SlowestFirst }, ...suiteOf(mode) },
}));
