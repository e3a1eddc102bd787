import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { VerificationReport } from '../../../src/contract/verification.js';
import type { Drill, RedisSentinelProps } from '../../../src/index.js';
import { type AgentContext, healthyRehearsal } from '../topology/support/rehearsed.js';

/** Starts a topology whose verification Job has this drill, and waits until the topology is healthy. */
export function rehearsed(props: RedisSentinelProps, drill: Drill, context?: AgentContext) {
  return healthyRehearsal({ ...props, verification: { drill } }, context);
}

/** Runs the verification Job, and returns its exit code, its log and the drill's measurements. */
export async function verdict(rehearsal: Rehearsal) {
  const { code, output } = (await rehearsal.verify()) ?? { code: -1, output: 'no Job' };
  const { report }: { report: VerificationReport } = JSON.parse(output.trimEnd().split('\n').at(-1) ?? '');
  return { code, output, figures: report.checks.at(-1)?.figures };
}

/** Waits until the running verification has logged `text`. */
export async function awaitLog(rehearsal: Rehearsal, text: string): Promise<void> {
  const isLogged = () => {
    const files = readdirSync(rehearsal.folder, { recursive: true, encoding: 'utf8' });
    const log = files.find((file) => file.endsWith('logs/verify.log'));
    return log !== undefined && readFileSync(join(rehearsal.folder, log), 'utf8').includes(text);
  };
  await rehearsal.until(isLogged, `the verification has not logged '${text}'`);
}
