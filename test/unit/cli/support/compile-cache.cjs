// Loaded before the CLI by `--require`. The tests start the CLI dozens of times, and half of each start is V8 compiling the same
// files again. This does the job of NODE_COMPILE_CACHE, which Node.js 20 lacks. The cache is deleted with the test run's folder.
const { existsSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const { dirname, join } = require('node:path');
const { deserialize, serialize } = require('node:v8');
const { Script } = require('node:vm');

const cli = join(__dirname, '../../../../build/cli.js');
// V8 keeps only the functions that have run, so each subcommand has its own cache. V8 does not notice a new build.
const subcommand = /^[a-z]+$/.exec(process.argv[2] ?? '')?.[0] ?? 'other';
const path = join(process.env.TEST_RUN_FOLDER, `compiled-${subcommand}-${process.version}-${statSync(cli).mtimeMs}`);
const cache = existsSync(path) ? deserialize(readFileSync(path)) : new Map();
const compiled = new Map();

const load = require.extensions['.js'];
require.extensions['.js'] = (module, filename) => {
  if (filename !== cli && !filename.includes('/node_modules/')) return load(module, filename);
  const script = new Script(Module.wrap(readFileSync(filename, 'utf8')), { filename, cachedData: cache.get(filename) });
  if (!cache.has(filename)) compiled.set(filename, script);
  const { exports } = module;
  script.runInThisContext().call(exports, exports, Module.createRequire(filename), module, filename, dirname(filename));
};

process.on('exit', (status) => {
  if (compiled.size === 0 || status !== 0) return;
  for (const [filename, script] of compiled) cache.set(filename, script.createCachedData());
  writeFileSync(`${path}.${process.pid}`, serialize(cache));
  renameSync(`${path}.${process.pid}`, path);
});
