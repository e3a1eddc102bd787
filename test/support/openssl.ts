import { spawnSync } from 'node:child_process';

/**
 * Returns whether openssl is installed. Node.js cannot sign certificates, so tests that need one are skipped without
 * it.
 */
export function hasOpenssl(): boolean {
  return spawnSync('openssl', ['version']).status === 0;
}
