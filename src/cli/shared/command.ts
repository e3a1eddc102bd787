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
