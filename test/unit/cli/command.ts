import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

export const HOME = join(import.meta.dirname, '../../..');
export const MAIN = join(HOME, 'build/main.js');
/** The Node.js arguments that start the built CLI, with a compile cache for faster startup. */
export const START = ['--require', join(import.meta.dirname, 'support/compile-cache.cjs'), MAIN];

export interface Run {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the built CLI and waits for it to exit. */
export function run(
  words: readonly string[],
  options: { cwd?: string; env?: NodeJS.ProcessEnv; node?: string } = {},
): Run {
  if (!existsSync(MAIN)) throw new Error('build/main.js is not there; run: npm run build');
  const { cwd = HOME, env = {}, node = process.execPath } = options;
  const { CDK8S_OUTDIR: _, ...inherited } = process.env;
  const { status, stdout, stderr } = spawnSync(node, [...START, ...words], {
    cwd,
    // Version warnings depend on the date, so the tests use a fixed one.
    env: { ...inherited, SOURCE_DATE_EPOCH: '1797552000', ...env },
    encoding: 'utf8',
  });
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
