import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { longTag } from './test/support/long.js';
import { viteAssets } from './tools/build/asset-plugins.mjs';

/**
 * They measure times of starts and failovers to a fraction of a second, take a node or the DNS away from whoever needs it, or
 * need the processors: in a transition of TLS every connection goes through an agent.
 */
const ALONE =
  'test/e2e/cluster/{any-order,charts,clients,cut-faults,encrypted,leaving,master-service,mover,other-dns,plain-origin,production,renamed,tls-transition,update}.test.ts';

/** Of the others, or one that began late would go on alone. */
const LONGEST = ['resize', 'apply-twice', 'configurations', 'engines'];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => {
      const found = LONGEST.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`));
      return found < 0 ? LONGEST.length : found;
    };
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}

const COMMON = {
  testTimeout: 20 * 60_000,
  hookTimeout: 10 * 60_000,
  retry: 0,
  tags: [longTag(process.env.CLUSTER_LONG === 'yes')],
};

export default defineConfig({
  test: {
    globalSetup: ['test/e2e/cluster/support/global-setup.ts'],
    sequence: { sequencer: LongestFirst },
    // All of them share one cluster. The others wait most of the time, so two of them do so at once; each has a namespace of
    // its own. Then come the rest, one at a time.
    projects: [
      {
        plugins: [viteAssets()],
        test: {
          ...COMMON,
          name: 'together',
          include: ['test/e2e/cluster/**/*.test.ts'],
          exclude: [ALONE],
          maxWorkers: 2,
          sequence: { groupOrder: 0 },
        },
      },
      {
        plugins: [viteAssets()],
        test: { ...COMMON, name: 'alone', include: [ALONE], maxWorkers: 1, sequence: { groupOrder: 1 } },
      },
    ],
  },
});
