// Loaded before the command by `--require`. The tests start it hundreds of times, and half of a start is V8 compiling the same
// bundle again. This is NODE_COMPILE_CACHE, which Node.js 20 does not have yet; the cache goes with the folder of the run.
const { existsSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const { dirname, join } = require('node:path');
const { Script } = require('node:vm');

const file = join(__dirname, '../../../../build/cli.js');
// V8 keeps only the functions that have run, so each subcommand has a cache of its own. It does not notice a new build.
const subcommand = /^[a-z]+$/.exec(process.argv[2] ?? '')?.[0] ?? 'other';
const cache = join(process.env.TEST_RUN_FOLDER, `compiled-${subcommand}-${process.version}-${statSync(file).mtimeMs}`);

const load = require.extensions['.js'];
require.extensions['.js'] = (module, filename) => {
  if (filename !== file) return load(module, filename);
  const cachedData = existsSync(cache) ? readFileSync(cache) : undefined;
  const script = new Script(Module.wrap(readFileSync(file, 'utf8')), { filename, cachedData });
  process.on('exit', (status) => {
    if (cachedData || status !== 0) return;
    writeFileSync(`${cache}.${process.pid}`, script.createCachedData());
    renameSync(`${cache}.${process.pid}`, cache);
  });
  script.runInThisContext()(module.exports, Module.createRequire(file), module, file, dirname(file));
};
