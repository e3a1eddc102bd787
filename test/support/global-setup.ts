import { mkdtempSync, rmSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MIN_FREE_VOLUME_SHARE } from '../../src/contract/conditions.js';
import { leakedProcesses } from './leaked-processes.js';

/**
 * The global Vitest setup. It gives the test run its own temporary folder. The teardown removes the folder, kills any
 * processes that still use it, and fails the run if there were any.
 */
export default function setup(): (() => Promise<void>) | undefined {
  // Vitest calls this once per project, and only the first call creates the folder.
  if (process.env.TEST_RUN_FOLDER !== undefined) return;
  const previous = process.env.TMPDIR;
  const folder = mkdtempSync(join(tmpdir(), 'tests-'));
  process.env.TEST_RUN_FOLDER = folder;
  process.env.TMPDIR = folder;
  warnIfNearlyFull(folder);
  return async () => {
    const left = await leakedProcesses(folder);
    for (const { pid } of left) process.kill(pid, 'SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    delete process.env.TEST_RUN_FOLDER;
    if (previous === undefined) delete process.env.TMPDIR;
    else process.env.TMPDIR = previous;
    if (left.length === 0) return;
    // Vitest prints an error from the teardown, but does not change the exit code.
    process.exitCode = 1;
    throw new Error(`left behind by the tests:\n${left.map(({ pid, command }) => `  ${pid} ${command}`).join('\n')}`);
  };
}

function warnIfNearlyFull(folder: string): void {
  const { bavail, blocks } = statfsSync(folder);
  if (bavail >= MIN_FREE_VOLUME_SHARE * blocks) return;
  console.warn(
    `Less than ${100 * MIN_FREE_VOLUME_SHARE}% of the disk with ${folder} is free. The agents will report their volumes as ` +
      'nearly full, which fails some tests. Free space, or set TMPDIR to a folder on another disk.',
  );
}
