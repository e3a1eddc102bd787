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
