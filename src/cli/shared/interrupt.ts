import { constants } from 'node:os';

/** The signals that the CLI receives when the user stops it or closes the terminal. */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Thrown when a signal, such as Ctrl-C, interrupts a command. */
export class Interrupted extends Error {
  constructor(readonly signal: NodeJS.Signals) {
    super(`ended by ${signal}`);
  }

  /** The conventional exit code: 128 plus the signal number. */
  get exitStatus(): number {
    return 128 + constants.signals[this.signal];
  }
}

/**
 * Runs `work` with an `AbortSignal` that fires on SIGINT, SIGTERM or SIGHUP, so that `work` can clean up before the
 * process exits.
 * @throws Interrupted if a signal arrived, after `work` has settled
 */
export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  // The handler stays installed, so that a second signal does not interrupt the cleanup.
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
 * Registers a synchronous cleanup function that runs when the process exits or receives SIGINT, SIGTERM or SIGHUP.
 * After the cleanup, the signal is raised again to terminate the process, unless the signal has another handler.
 * @returns a function that unregisters the cleanup
 */
export function onExit(cleanUp: () => void): () => void {
  const onSignal = (signal: NodeJS.Signals) => {
    unregister();
    cleanUp();
    if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
  };
  const unregister = () => {
    process.off('exit', cleanUp);
    for (const signal of SIGNALS) process.off(signal, onSignal);
  };
  process.on('exit', cleanUp);
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return unregister;
}
