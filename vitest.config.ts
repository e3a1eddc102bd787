// The mode selects the suite. Without one, Vitest runs everything that needs no cluster.
//   --mode cluster   the end-to-end tests on a real cluster (npm run test:cluster)
//   --mode faults    the fault catalogue on a real cluster (npm run test:faults)
import { availableParallelism } from 'node:os';
import { defineConfig, type TestProjectInlineConfiguration, type TestUserConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isLong, longTag, slowTag } from './test/support/long.js';
import { viteAssets } from './tools/build/asset-plugins.mjs';

type ProjectOptions = NonNullable<TestProjectInlineConfiguration['test']>;

/** The tests that replace a module of the verification program to shorten its timeouts. Each needs its own worker. */
const ISOLATED = 'test/integration/verify/{after-readiness,readiness,drill-faults,drill-refusal,timeout}.test.ts';

/**
 * The cluster tests that must run one at a time, because they measure short outages, take a node or DNS down, or need
 * all CPUs.
 */
const EXCLUSIVE =
  'test/e2e/cluster/{any-order,bound-application,charts,clients,cut-faults,diagnose,encrypted,examples/cluster-wide,leaving,master-service,mover,other-dns,plain-origin,production,renamed,standby,tls-transition,update}.test.ts';

/**
 * The slowest test files. They start first, so that no worker is still busy with one after all others have finished.
 */
const SLOWEST = [
  'integration/topology/tls-transition',
  'integration/topology/state-alerts',
  'integration/topology/other-clients',
  'integration/verify/faults',
  'integration/mover/invariants',
  'integration/mover/faults',
  'integration/backup/failures',
  'integration/agent/orders',
  'integration/topology/crash',
  'integration/topology/password-change',
  'integration/topology/tls-renewal',
  'integration/backup/point-in-time',
  'integration/rehearse/rehearse',
  'integration/topology/tls-takeover',
  'integration/topology/environment',
  'integration/topology/status',
  'integration/agent/driver',
  'simulation/backups/model',
  'simulation/schedules',
  'simulation/sabotage',
  'repository/docs/simulated',
  'unit/constructs/every-key',
  'repository/package/published',
  'e2e/cluster/gitops',
  'e2e/cluster/backup',
  'e2e/cluster/resize',
  'e2e/cluster/apply-twice',
  'e2e/cluster/configurations',
  'e2e/cluster/engines',
];

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }: TestSpecification) => {
      // Isolated tests mostly wait, so they can run while the other workers load their code.
      if (project.name === 'isolated') return -1;
      const index = SLOWEST.findIndex((name) => moduleId.endsWith(`/test/${name}.test.ts`));
      return index < 0 ? SLOWEST.length : index;
    };
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}

/** Defines a Vitest project. Projects with a lower `groupOrder` finish before those with a higher one start. */
function project(name: string, groupOrder: number, options: ProjectOptions): TestProjectInlineConfiguration {
  return { plugins: [viteAssets()], test: { name, sequence: { groupOrder }, ...options } };
}

function localSuite(): TestUserConfig {
  const common: ProjectOptions = {
    testTimeout: 60_000,
    hookTimeout: 60_000,
    tags: [longTag(isLong), slowTag],
    setupFiles: ['test/support/run-cleanup.ts'],
    // Extra CA certificates triple Node's start-up time, and only long tests contact a registry.
    env: isLong ? {} : { NODE_EXTRA_CA_CERTS: '' },
    // Loading the library and cdk8s takes a second, so test files share workers. No test may leave global state changed.
    isolate: false,
  };
  // Tests with real servers mostly wait, so four of them share a CPU. They run before the CPU-bound tests.
  const waiting = { ...common, maxWorkers: 4 * availableParallelism() };
  return {
    globalSetup: 'test/support/global-setup.ts',
    projects: [
      project('integration', 1, { ...waiting, include: ['test/integration/**/*.test.ts'], exclude: [ISOLATED] }),
      project('isolated', 1, { ...waiting, include: [ISOLATED], isolate: true }),
      project('unit', 2, {
        ...common,
        include: ['test/{unit,simulation,repository,support}/**/*.test.ts', 'bench/**/*.test.ts'],
        maxWorkers: availableParallelism() + 1,
        testTimeout: isLong ? 900_000 : 180_000,
        hookTimeout: isLong ? 900_000 : 180_000,
      }),
    ],
  };
}

const CLUSTER_TIMEOUTS = { testTimeout: 25 * 60_000, hookTimeout: 10 * 60_000 };

function clusterSuite(): TestUserConfig {
  const common = { ...CLUSTER_TIMEOUTS, tags: [longTag(process.env.CLUSTER_LONG === 'yes')] };
  return {
    globalSetup: 'test/e2e/cluster/support/global-setup.ts',
    projects: [
      project('shared', 0, {
        ...common,
        include: ['test/e2e/cluster/**/*.test.ts'],
        exclude: [EXCLUSIVE],
        maxWorkers: 2,
      }),
      project('exclusive', 1, { ...common, include: [EXCLUSIVE], maxWorkers: 1 }),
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

const SUITES: Record<string, () => TestUserConfig> = { cluster: clusterSuite, faults: faultSuite };

export default defineConfig(({ mode }) => ({
  plugins: [viteAssets()],
  test: { sequence: { sequencer: SlowestFirst }, ...(SUITES[mode] ?? localSuite)() },
}));
