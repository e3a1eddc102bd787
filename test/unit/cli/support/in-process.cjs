// Runs the built CLI without starting a process, because loading Node.js and cdk8s takes longer than most commands.
// The bundle is evaluated again for each command, with its own `process` and output, so commands share no state.
const childProcess = require('node:child_process');
const { Console } = require('node:console');
const { EventEmitter } = require('node:events');
const fs = require('node:fs');
const { createRequire } = require('node:module');
const { dirname, join } = require('node:path');
const { Readable, Writable } = require('node:stream');
const { compileFunction } = require('node:vm');
const { parentPort, workerData } = require('node:worker_threads');
const kubectl = require('./kubectl.cjs');

const CLI = join(__dirname, '../../../../build/cli.js');
const requireFromCli = createRequire(CLI);
const SCOPE = ['module', 'require', '__dirname', 'process', 'console'];
const evaluate = compileFunction(fs.readFileSync(CLI, 'utf8'), SCOPE, { filename: CLI });

class Output extends Writable {
  text = '';

  _write(chunk, _, done) {
    this.text += chunk;
    done();
  }
}

/** Returns the modules that the command gets instead of Node's, so that it writes to the streams of `own`. */
function modulesFor(own) {
  const writeSync = (fd, bytes, ...rest) => {
    if (fd !== 1) return fs.writeSync(fd, bytes, ...rest);
    own.stdout.write(bytes);
    return bytes.length;
  };
  const spawn = (program, words, options) =>
    program === kubectl.PATH
      ? kubectl.spawn(words, options, own)
      : childProcess.spawn(program, words, { env: own.env, ...options });
  return { 'node:process': own, 'node:fs': { ...fs, writeSync }, 'node:child_process': { ...childProcess, spawn } };
}

/** Runs a command in the current working directory, and returns its exit status and output. */
async function runInProcess(words, env) {
  const [stdout, stderr] = [new Output(), new Output()];
  const argv = [process.execPath, CLI, ...words];
  const fields = Object.assign(new EventEmitter(), {
    argv,
    env,
    stdin: Readable.from([]),
    stdout,
    stderr,
    exitCode: 0,
  });
  const own = new Proxy(fields, { get: (_, key) => (key in fields ? fields : process)[key] });
  const modules = modulesFor(own);
  const cli = { exports: {} };
  evaluate(cli, (name) => modules[name] ?? requireFromCli(name), dirname(CLI), own, new Console(stdout, stderr));
  await cli.exports.finished;
  own.emit('exit');
  return { status: own.exitCode, stdout: stdout.text, stderr: stderr.text };
}

module.exports = { runInProcess };

// As a worker thread, this file serves callers that block until the command has finished.
if (workerData === __filename) {
  parentPort.on('message', async ({ words, env, port, finished }) => {
    const crashed = (error) => ({ status: null, stdout: '', stderr: error.stack });
    port.postMessage(await runInProcess(words, env).catch(crashed));
    Atomics.store(finished, 0, 1);
    Atomics.notify(finished, 0);
  });
}
