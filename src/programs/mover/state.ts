export const PHASES = ['starting', 'copying', 'following', 'moved', 'independent', 'waiting'] as const;

/** What `status`, the metrics and the page `/status` tell. */
export interface State {
  /**
   * `following`: the successor is a copy of the origin, and in step with it. `moved`: it takes writes, and the origin follows.
   * `independent`: it has data of its own, and nothing is done. `waiting`: something is in the way.
   */
  readonly phase: (typeof PHASES)[number];
  /** In a sentence. */
  readonly text: string;
  /** What has yet to be written where it is followed by replication, bytes. */
  readonly behind: number;
  /** What has yet to be copied again where it is followed key by key. */
  readonly keysBehind: number;
  /** Keys copied at the last copy. */
  readonly keys: number;
}

/** As Prometheus reads it. */
export function metricsOf({ phase, behind, keysBehind, keys }: State): string {
  const phases = PHASES.map((one) => `{phase="${one}"} ${Number(one === phase)}`);
  return [
    gauge('phase', 'Which side takes writes, and whether the other one is in step.', ...phases),
    gauge('behind_bytes', 'Written on the side that takes writes, and not yet on the other.', ` ${behind}`),
    gauge('behind_keys', 'The same in keys, where replication is refused.', ` ${keysBehind}`),
    gauge('copied_keys', 'Keys of the last copy.', ` ${keys}`),
  ].join('');
}

function gauge(suffix: string, help: string, ...samples: string[]): string {
  const name = `redis_sentinel_mover_${suffix}`;
  return `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${samples.map((sample) => `${name}${sample}\n`).join('')}`;
}
