import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { auditAfterTest } from './audit/rehearsal.js';
import { skipIfOutdated } from './skip-outdated.js';

/** The number of lines of each log that are printed after a failure. */
const LOG_TAIL_LINES = 60;

/**
 * Audits the rehearsal's copies when the test finishes, and closes it. If the test failed, prints the end of each log, and saves the full logs
 * in the folder FAILED_LOGS if that variable is set. Skips the test if the local engine is too old for the rehearsal.
 */
export function closeAfterTest(rehearsal: Rehearsal): void {
  onTestFinished(async ({ task }) => {
    let hasPassed = false;
    try {
      if (task.result?.state === 'pass') await auditAfterTest(rehearsal);
      hasPassed = task.result?.state !== 'fail';
    } finally {
      if (!hasPassed) {
        console.error(rehearsal.tails(LOG_TAIL_LINES));
        keep(task.name, rehearsal.tails(Number.POSITIVE_INFINITY));
      }
      await rehearsal.close();
    }
  });
  const usesRelay = rehearsal.servers.some((pod) => rehearsal.hasContainer(pod, 'gateway'));
  skipIfOutdated(rehearsal.engine, rehearsal.version, usesRelay);
}

function keep(test: string, logs: string): void {
  const folder = process.env.FAILED_LOGS;
  if (!folder) return;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${test.replaceAll(/[^\w.-]+/g, '-').slice(0, 120)}.log`), logs);
}
