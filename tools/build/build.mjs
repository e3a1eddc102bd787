// Builds everything that runs or is published, into build/:
//   main.js       the command; loads cli.js, which has all its dependencies
//   rehearse.js   the rehearsal, which the command loads only when asked for it
//   simulator.js  simulates a topology, likewise
//   simulate.js   the agents' decisions in virtual time
//   docs.js       writes into docs/ what the sources say of keys, commands and the library
//   lib/          the library with its type declarations; its peers stay what the application installed
// All of it is CommonJS: node starts it some milliseconds sooner than ES modules, and most cdk8s apps are of that kind. The
// library has a door for ES modules beside it, which leads to the same classes.
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build } from 'esbuild';
import { esbuildAssets, esbuildCharts, root } from './asset-plugins.mjs';

const out = join(root, 'build');
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

const shared = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node20',
  logLevel: 'warning',
  define: { VERSION: JSON.stringify(version) },
};

const program = {
  ...shared,
  format: 'cjs',
  minify: true,
  write: false,
  supported: { 'dynamic-import': false },
};

/** The command loads them at run time, from beside itself. */
const separatePrograms = {
  name: 'separate-programs',
  setup(build) {
    build.onResolve({ filter: /^\.\/rehearse\.js$/ }, () => ({ path: './rehearse.js', external: true }));
    build.onResolve({ filter: /\/scenarios\/simulate\.js$/ }, () => ({ path: './simulator.js', external: true }));
  },
};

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
  buildCommand(),
  buildProgram('rehearse', 'src/cli/rehearse/rehearse.ts'),
  buildProgram('simulator', 'src/simulator/scenarios/simulate.ts'),
  buildProgram('simulate', 'src/simulator/random/main.ts'),
  buildProgram('docs', 'tools/docs/write.ts', ['typescript5']),
  buildDownloader(),
  declarations,
]);

async function buildLibrary() {
  await build({
    ...shared,
    entryPoints: { index: 'src/index.ts' },
    outdir: 'build/lib',
    format: 'cjs',
    packages: 'external',
    plugins: [esbuildAssets()],
  });
  const path = join(out, 'lib/index.js');
  const names = Object.keys(createRequire(path)(path)).sort();
  const exported = names.map((name) => `export const ${name} = library.${name};\n`);
  write('lib/index.mjs', `import library from './index.js';\n\n${exported.join('')}`);
  write('lib/index.d.mts', "export * from './index.js';\n");
}

async function buildProgram(name, entry, external = []) {
  const result = await build({
    ...program,
    entryPoints: [entry],
    outdir: 'build',
    external,
    plugins: [esbuildAssets()],
  });
  write(`${name}.js`, result.outputFiles[0].contents);
}

async function buildCommand() {
  const result = await build({
    ...program,
    entryPoints: ['src/cli/main.ts'],
    outdir: 'build',
    plugins: [esbuildAssets(), esbuildCharts(), separatePrograms],
  });
  write('cli.js', result.outputFiles[0].contents);
  write('main.js', "#!/usr/bin/env node\nrequire('./cli.js');\n", 0o755);
}

/** cdk8s' `Include` and `Helm` start this script, which they expect beside themselves. */
async function buildDownloader() {
  const result = await build({
    ...shared,
    entryPoints: ['node_modules/cdk8s/lib/_loadurl.mjs'],
    outdir: 'build',
    format: 'cjs',
    write: false,
  });
  // CommonJS in a file called .mjs would be a contradiction; node takes it through this.
  write('_loadurl.cjs', result.outputFiles[0].contents);
  write('_loadurl.mjs', "import './_loadurl.cjs';\n");
}

/** By a rename, so that nobody who runs the command meanwhile reads half of it. */
function write(file, contents, mode = 0o644) {
  const path = join(out, file);
  const part = `${path}.${process.pid}`;
  writeFileSync(part, contents, { mode });
  renameSync(part, path);
}

function run(command, args, options = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { cwd: root, stdio: 'inherit', ...options });
    child.on('error', reject);
    child.on('exit', (status) => (status === 0 ? resolve() : reject(new Error(`${command} ${args.join(' ')} failed`))));
  });
}
