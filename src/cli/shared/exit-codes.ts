/** What the command's exit status means. `verify`, `status` and `diff` alone can end with UNKNOWN. */
export const EXIT = {
  /** All went well: written, healthy. */
  ok: 0,
  /** Refused, failed, or seen to be unhealthy; of `diff`: something changes, as diff(1) has it. */
  failed: 1,
  /** It could not be told whether the topology is healthy. */
  unknown: 2,
  /** Of `diff`: Kubernetes refuses the change, or it loses data or stops halfway. */
  refused: 3,
  /** The command line says what nobody understands (`EX_USAGE` of sysexits.h). */
  usage: 64,
  /** Ended by Ctrl-C: 128 and the number of SIGINT, as a shell has it. */
  interrupted: 130,
} as const;

/** For the help, in the order of the numbers. */
export const EXIT_MEANINGS: readonly (readonly [number, string])[] = [
  [EXIT.ok, 'all went well; the topology is healthy; diff: nothing changes'],
  [EXIT.failed, 'refused or failed; the topology is unhealthy; diff: something changes'],
  [EXIT.unknown, 'verify, status and diff: the result is unknown'],
  [EXIT.refused, 'diff: Kubernetes refuses a part of the change, or it is dangerous'],
  [EXIT.usage, 'the command line was not understood'],
  [EXIT.interrupted, 'ended by Ctrl-C'],
];
