import { defineConfig } from 'vitest/config';
import { viteAssets } from './tools/build/asset-plugins.mjs';

export default defineConfig({
  plugins: [viteAssets()],
  test: {
    include: ['test/e2e/faults/**/*.faults.ts'],
    globalSetup: ['test/e2e/faults/global-setup.ts'],
    // All of them share one cluster, and each breaks something in it.
    fileParallelism: false,
    testTimeout: 25 * 60_000,
    hookTimeout: 10 * 60_000,
    retry: 0,
  },
});
