import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { callSync } from './support/call.js';

export const HOME = join(import.meta.dirname, '../../..');
export const MAIN = join(HOME, 'build/main.js');

export interface Run {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs the built CLI in this process, and waits for it to finish. It starts the real program instead if `env` or `node`
 * is set, or if the command reads standard input or starts servers.
 */
export function run(
  words: readonly string[],
  options: { cwd?: string; env?: NodeJS.ProcessEnv; node?: string } = {},
): Run {
  if (!existsSync(MAIN)) throw new Error('build/main.js is not there; run: npm run build');
  const { cwd = HOME, node = process.execPath } = options;
  const { CDK8S_OUTDIR: _, ...inherited } = process.env;
  // Version warnings depend on the date, so the tests use a fixed one.
  const env = { ...inherited, SOURCE_DATE_EPOCH: '1797552000', ...options.env };
  const needsProcess = options.env || options.node || words[0] === 'rehearse' || words.includes('-');
  if (!needsProcess) return callSync(words, cwd, env);
  const { status, stdout, stderr } = spawnSync(node, [MAIN, ...words], { cwd, env, encoding: 'utf8' });
  return { status, stdout, stderr };
}

/** Creates a temporary folder with these files. It is removed when the test finishes. */
export function folderWith(files: Readonly<Record<string, string | Buffer>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-cli-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(join(path, '..'), { recursive: true });
    writeFileSync(path, content);
  }
  return folder;
}

/** Returns the content of every file under a folder, keyed by relative path. */
export function contents(folder: string): Record<string, string> {
  if (!existsSync(folder)) return {};
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return Object.fromEntries(
    files
      .map((entry) => join(entry.parentPath, entry.name))
      .sort()
      .map((path) => [path.slice(folder.length + 1), readFileSync(path, 'latin1')]),
  );
}
