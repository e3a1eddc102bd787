// node bench/run.ts FOLDER [ARGS...]
// Runs `main(args)` of FOLDER/main.ts and exits with its result. test/e2e/cluster/support/environment.ts lists the
// variables that select the cluster. KUBECONFIG is enough if the nodes can pull images.
import { createViteServer } from 'vitest/node';
import { root, viteAssets } from '../tools/build/asset-plugins.ts';

interface Benchmark {
  main(args: string[]): Promise<number | undefined>;
}

const [folder, ...args] = process.argv.slice(2);
const server = await createViteServer({
  root,
  configFile: false,
  appType: 'custom',
  logLevel: 'error',
  server: { middlewareMode: true, watch: null, hmr: false, ws: false },
  optimizeDeps: { noDiscovery: true },
  plugins: [viteAssets()],
});
try {
  const { main } = (await server.ssrLoadModule(`/${folder}/main.ts`)) as Benchmark;
  process.exitCode = await main(args);
} catch (error) {
  console.error(`${folder}: ${(error as Error).stack ?? error}`);
  process.exitCode = 2;
} finally {
  await server.close();
}
