import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isLong, longTag } from './test/support/long.js';
import { viteAssets } from './tools/build/asset-plugins.mjs';

/** Tests with real servers, which mostly wait: for elections, and for processes to start and to end. */
const ENGINES = [
  'test/{engines,rehearsal,mover,backup,fidelity,verification}/**/*.test.ts',
  'test/integration/agent/launcher.test.ts',
  'test/support/load/{program,sabotage}.test.ts',
];
/** Those of them that put a module with other time limits in the place of the program's: they share their worker with nobody. */
const ISOLATED = ['test/integration/verify/{after-readiness,readiness,drill-faults,drill-refusal,time-up}.test.ts'];

/** What measures real time has no neighbour that computes. Four files keep a processor busy. */
const WAITING = { sequence: { groupOrder: 1 }, maxWorkers: 4 * availableParallelism() };
/** Each further worker would load and compile the same code again. One more than processors, since some tests do wait. */
const COMPUTING = { sequence: { groupOrder: 2 }, maxWorkers: availableParallelism() + 1 };

/** All others would wait for these, were they not among the first. */
const FIRST = [
  'engines/tls-transition',
  'engines/alerts-of-state',
  'engines/other-clients',
  'verification/faults',
  'mover/follower',
  'mover/faults',
  'backup/failures',
  'engines/agent/orders',
  'engines/crash',
  'engines/password-change',
  'engines/tls-renewal',
  'backup/any-second',
  'rehearsal/rehearse',
  'engines/tls-takeover',
  'engines/environment',
  'engines/status',
  'engines/agent/driver',
  'simulation/schedules',
  'simulation/sabotage',
  'docs/simulated',
  'manifests/every-key',
  'build/published',
];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId, project }: TestSpecification) => {
      // They mostly wait, while the other workers load their code.
      if (project.name === 'isolated') return -1;
      const found = FIRST.findIndex((name) => moduleId.endsWith(`/test/${name}.test.ts`));
      return found < 0 ? FIRST.length : found;
    };
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}

export default defineConfig({
  plugins: [viteAssets()],
  test: {
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // A test that passes only at the second attempt is a failing one.
    retry: 0,
    tags: [longTag(isLong)],
    globalSetup: 'test/support/whole-run.ts',
    setupFiles: ['test/support/ends-with-run.ts'],
    // With it, a start of node takes three times as long, and there are thousands. Only long tests reach a registry.
    env: isLong ? {} : { NODE_EXTRA_CA_CERTS: '' },
    // To load the library and cdk8s takes a second, and there are 250 files: a worker loads them once. So no test may leave
    // anything changed that others see, such as an environment variable.
    isolate: false,
    sequence: { sequencer: LongestFirst },
    projects: [
      { extends: true, test: { ...WAITING, name: 'engines', include: ENGINES, exclude: ISOLATED } },
      { extends: true, test: { ...WAITING, name: 'isolated', include: ISOLATED, isolate: true } },
      {
        extends: true,
        test: {
          ...COMPUTING,
          name: 'pure',
          include: ['{test,bench}/**/*.test.ts'],
          // Those of test/e2e/cluster need a cluster: `npm run test:cluster`.
          exclude: [...configDefaults.exclude, 'test/e2e/cluster/**', ...ENGINES],
          // What computes takes as long as the machine lets it.
          testTimeout: isLong ? 900_000 : 180_000,
        },
      },
    ],
  },
});
