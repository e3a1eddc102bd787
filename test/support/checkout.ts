import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { KubeObject } from '../../src/cli/shared/kubernetes.js';
import { MAX_MANIFEST_BYTES } from '../../src/cli/shared/manifest-input.js';

const ROOT = join(import.meta.dirname, '../..');

/** Builds an earlier commit with its own dependencies, in a new folder below `parent`. Returns that folder. */
export function buildCommit(commit: string, parent: string): string {
  const cwd = mkdtempSync(join(parent, 'checkout-'));
  const archive = join(cwd, 'source.tar');
  execFileSync('git', ['archive', `--output=${archive}`, commit], { cwd: ROOT });
  execFileSync('tar', ['-xf', archive], { cwd });
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd });
  execFileSync('npm', ['run', '-s', 'build'], { cwd });
  return cwd;
}

/**
 * Synthesizes a topology named `cache` with the CLI of a built checkout. The manifests contain that checkout's programs,
 * so a rehearsal can run any version of the project.
 * @param topology the keys of a topology file
 */
export function synthesizeWith(checkout: string, topology: object): KubeObject[] {
  const output = execFileSync(process.execPath, [join(checkout, 'build/main.js'), 'synth', '-', '--stdout', '--json'], {
    input: JSON.stringify({ name: 'cache', ...topology }),
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: MAX_MANIFEST_BYTES,
  });
  return JSON.parse(output).items;
}
