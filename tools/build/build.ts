// Builds the package and the development tools into build/:
//   main.js                  the CLI's entry point; it loads cli.js, which takes declared dependencies from node_modules
//   scenario-worker.js       simulates faults for docs.js
//   simulate.js              runs randomized simulations of the agents in virtual time
//   docs.js                  regenerates the generated parts of docs/
//   synth-charts.js          the cdk8s app, which synthesizes all of charts/
//   THIRD-PARTY-NOTICES.txt  the licenses of all bundled third-party code
//   web/                     the simulator's web page, which is not published
//   lib/                     the library and its type declarations; peer dependencies are not bundled
//   lib/k8s.js               the generated classes of cdk8s-plus-27, shared by the library and the CLI
//
// The Node.js code is CommonJS, which starts a few milliseconds faster than ES modules and is what most cdk8s apps use.
// The library also has an ES module entry point, which exports the same classes.
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { type BuildOptions, build, type Plugin } from 'esbuild';
import manifest from '../../package.json' with { type: 'json' };
import { esbuildAssets, root } from './asset-plugins.ts';
import { noticesOf } from './notices.ts';
import { outputOf } from './output.ts';
import { buildPage } from './page.ts';

const out = join(root, 'build');

const notices = new Set<string>();
const assets = esbuildAssets(notices);

const shared = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node26',
  logLevel: 'warning',
} satisfies BuildOptions;

const program = {
  ...shared,
  format: 'cjs',
  minify: true,
  write: false,
  metafile: true,
  outdir: 'build',
  supported: { 'dynamic-import': false },
} satisfies BuildOptions;

const K8S_MODULE = 'cdk8s-plus-27/lib/imports/k8s.js';

/**
 * Creates an esbuild plugin that imports the generated Kubernetes classes from `path` instead of bundling them. The
 * package then has one copy, which is parsed only by the commands that need it.
 */
const sharedK8s = (path: string): Plugin => ({
  name: 'shared-k8s',
  setup(build) {
    build.onResolve({ filter: /^(\.|\.\.\/kube)\/k8s\.js$/ }, () => ({ path, external: true, sideEffects: false }));
  },
});

mkdirSync(join(out, 'lib'), { recursive: true });
write('package.json', '{ "type": "commonjs" }\n');
write('lib/package.json', '{ "type": "commonjs" }\n');
const declarations = run('node', [
  join(root, 'node_modules/typescript/bin/tsc'),
  '-p',
  'tools/build/tsconfig.lib.json',
]);
await Promise.all([
  buildLibrary(),
  buildProgram('cli', 'src/cli/main.ts'),
  buildTool('scenario-worker', 'simulator/scenarios/worker.ts'),
  buildTool('simulate', 'simulator/random/main.ts'),
  buildTool('docs', 'tools/docs/write.ts'),
  buildTool('synth-charts', 'tools/synth-charts.ts'),
  buildWebPage(),
  declarations,
]);
// Users do not have cdk8s-plus-27 installed. Our k8s.d.ts only re-exports its types, so copy its declarations there.
// Their docstrings repeat the Kubernetes API reference, and would be a tenth of the package.
const k8sTypes = readFileSync(join(root, 'node_modules', K8S_MODULE.replace(/js$/, 'd.ts')), 'utf8');
write('lib/constructs/kube/k8s.d.ts', k8sTypes.replace(/^ *\/\*\*$.*?^ *\*\/\n/gms, ''));
write('main.js', "#!/usr/bin/env node\nrequire('./cli.js');\n", 0o755);
const heading = 'The files in this directory contain code from the following third-party packages.';
write('THIRD-PARTY-NOTICES.txt', `${[heading, ...[...notices].sort()].join('\n\n')}\n`);

async function buildLibrary(): Promise<void> {
  await buildProgram('lib/k8s', K8S_MODULE);
  await build({
    ...shared,
    entryPoints: { index: 'src/index.ts' },
    outdir: 'build/lib',
    format: 'cjs',
    packages: 'external',
    plugins: [assets, sharedK8s('./k8s.js')],
  });
  const path = join(out, 'lib/index.js');
  const names = Object.keys(createRequire(path)(path)).sort();
  const exported = names.map((name) => `export const ${name} = library.${name};\n`);
  write('lib/index.mjs', `import library from './index.js';\n\n${exported.join('')}`);
  write('lib/index.d.mts', "export * from './index.js';\n");
}

async function buildWebPage(): Promise<void> {
  mkdirSync(join(out, 'web'), { recursive: true });
  for (const [name, text] of Object.entries(await buildPage())) write(`web/${name}`, text);
}

/**
 * Bundles `entry` into build/NAME.js for the published package. Only the package's declared dependencies are loaded
 * from node_modules.
 */
async function buildProgram(name: string, entry: string): Promise<void> {
  const external = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });
  const plugins = [assets, sharedK8s('./lib/k8s.js')];
  const result = await build({ ...program, entryPoints: [entry], external, plugins });
  for (const notice of noticesOf(result.metafile, root)) notices.add(notice);
  write(`${name}.js`, outputOf(result));
}

/** Builds a tool that is not published, and can therefore load development dependencies. */
async function buildTool(name: string, entry: string): Promise<void> {
  const result = await build({ ...program, entryPoints: [entry], packages: 'external', plugins: [assets] });
  write(`${name}.js`, outputOf(result));
}

/** Writes a file atomically, so that a concurrent process never reads a partial file. */
function write(file: string, contents: string, mode = 0o644): void {
  const path = join(out, file);
  const part = `${path}.${process.pid}`;
  writeFileSync(part, contents, { mode });
  renameSync(part, path);
}

function run(command: string, args: readonly string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    // tsc prints its errors on standard output, which `cdk8s synth` discards.
    const child = spawn(command, args, { cwd: root, stdio: ['ignore', 2, 2] });
    child.on('error', reject);
    child.on('exit', (status) => (status === 0 ? resolve() : reject(new Error(`${command} ${args.join(' ')} failed`))));
  });
}
