import { constants } from 'node:os';

/** The signals with which a user or a closed terminal stops the CLI. */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Ended by a signal; what was to be cleared away is gone. */
export class Interrupted extends Error {
  constructor(readonly signal: NodeJS.Signals) {
    super(`ended by ${signal}`);
  }

  /** As a shell has it. */
  get exitStatus(): number {
    return 128 + constants.signals[this.signal];
  }
}

/**
 * Work that Ctrl-C ends: it is told by the signal that it is given, and clears away what it made.
 * @throws Interrupted, once the work is over
 */
export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  // The second one too is waited out: what is being cleared away is to be gone.
  const onSignal = (name: NodeJS.Signals) => controller.abort(new Interrupted(name));
  for (const name of SIGNALS) process.on(name, onSignal);
  try {
    const result = await work(controller.signal);
    controller.signal.throwIfAborted();
    return result;
  } catch (error) {
    throw controller.signal.aborted ? controller.signal.reason : error;
  } finally {
    for (const name of SIGNALS) process.off(name, onSignal);
  }
}

/**
 * Runs `end`, which must not wait for anything, when this process ends, by whatever but SIGKILL. A signal that nobody
 * else handles then ends the process as it would have done.
 *
 * @returns takes it back
 */
export function atEnd(end: () => void): () => void {
  const onSignal = (signal: NodeJS.Signals) => {
    takeBack();
    end();
    if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
  };
  const takeBack = () => {
    process.off('exit', end);
    for (const signal of SIGNALS) process.off(signal, onSignal);
  };
  process.on('exit', end);
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return takeBack;
}
