// Calls the CLI in this process. The working directory belongs to the whole process, so commands run one at a time.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { onTestFinished } from 'vitest';
import type { Run } from '../command.js';

const HOST = join(import.meta.dirname, 'in-process.cjs');
/** A test's own timeout cannot expire while its thread is blocked. */
const COMMAND_TIMEOUT_MS = 150_000;

let thread: Worker | undefined;
let lastCall: Promise<unknown> = Promise.resolve();

/** Runs a command in a worker thread, and blocks until it has finished. */
export function callSync(words: readonly string[], cwd: string, env: NodeJS.ProcessEnv): Run {
  thread ??= new Worker(HOST, { workerData: HOST, execArgv: [] });
  thread.unref();
  const { port1: results, port2: port } = new MessageChannel();
  const finished = new Int32Array(new SharedArrayBuffer(4));
  const leave = enter(cwd);
  thread.postMessage({ words, env, port, finished }, [port]);
  Atomics.wait(finished, 0, 0, COMMAND_TIMEOUT_MS);
  leave();
  const result = receiveMessageOnPort(results);
  results.close();
  if (result) return result.message;
  void thread.terminate();
  thread = undefined;
  throw new Error(`'${words.join(' ')}' did not finish within ${COMMAND_TIMEOUT_MS / 1000} s`);
}

/** Runs a command after all earlier ones. A command that outlasts its test is abandoned. */
export function call(words: readonly string[], cwd: string, env: NodeJS.ProcessEnv): Promise<Run> {
  const { runInProcess } = createRequire(HOST)(HOST);
  const abandoned = new Promise<Run>((resolve) =>
    onTestFinished(() => resolve({ status: null, stdout: '', stderr: '' })),
  );
  const result = lastCall.then(() => {
    const leave = enter(cwd);
    return Promise.race<Run>([runInProcess(words, env), abandoned]).finally(leave);
  });
  lastCall = result.catch(() => {});
  return result;
}

/** Changes the working directory, and returns a function that changes it back. */
function enter(folder: string): () => void {
  const previous = process.cwd();
  process.chdir(folder);
  return () => process.chdir(previous);
}
