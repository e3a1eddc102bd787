import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from './environment.js';
import type { Kubectl } from './kubectl.js';

/** The output, exit code and duration of `cdkrs status`. */
export interface StatusResult {
  readonly text: string;
  /** 0 for healthy, 1 for not healthy, 2 for unknown. */
  readonly code: number | null;
  readonly ms: number;
}

export function statusOf(topology: string, { namespace }: Kubectl, ...options: string[]): StatusResult {
  const began = performance.now();
  const words = [join(root, 'build/main.js'), 'status', topology, '-n', namespace, ...options];
  const { stdout, stderr, status } = spawnSync(process.execPath, words, { encoding: 'utf8', timeout: 60_000 });
  return { text: stdout + stderr, code: status, ms: performance.now() - began };
}
