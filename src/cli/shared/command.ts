import { setMaxListeners } from 'node:events';
import { constants } from 'node:os';
import { join } from 'node:path';

export interface JsonOption {
  readonly json?: boolean;
}

/** The parsed options of a command, derived from its definition in `commands/`. */
export type OptionsOf<Definition extends { opts(): object }> = ReturnType<Definition['opts']> & JsonOption;

export const PROGRAM = 'cdk8s-redis-sentinel';
/** The short alias of the CLI. */
export const SHORT = 'cdkrs';

/** An invalid command line. The CLI prints the message with a pointer to the help, and exits with `EXIT.usage`. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

export const EXIT = {
  /** The command succeeded, the topology is healthy, or `diff` found no changes. */
  ok: 0,
  /** The command failed, the topology is unhealthy, or `diff` found changes (as in diff(1)). */
  failed: 1,
  /** The result could not be determined, for example because the cluster is unreachable. */
  unknown: 2,
  /** `diff` found a change that is dangerous or that Kubernetes would reject. */
  refused: 3,
  /** The command line is invalid (`EX_USAGE` in sysexits.h). */
  usage: 64,
  /** The command was interrupted by Ctrl-C (128 + SIGINT). */
  interrupted: 130,
} as const;

export const EXIT_MEANINGS: readonly (readonly [number, string])[] = [
  [EXIT.ok, 'success, or the topology is healthy; diff: no changes'],
  [EXIT.failed, 'failure, or the topology is unhealthy; diff: there are changes'],
  [EXIT.unknown, 'verify, status, diagnose and diff: the result is unknown'],
  [EXIT.refused, 'diff: a change is dangerous, or Kubernetes would reject it'],
  [EXIT.usage, 'invalid command line'],
  [EXIT.interrupted, 'interrupted by Ctrl-C'],
];

/** Returns the root directory of this package. Works only in the bundled CLI, which runs from build/. */
export function packageDir(): string {
  return join(__dirname, '..');
}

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
  // Each running kubectl listens to the signal, and Node.js warns about more than ten listeners.
  setMaxListeners(0, controller.signal);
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
    // Without a handler, a second signal would kill the process during the cleanup.
    cleanUp();
    unregister();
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
