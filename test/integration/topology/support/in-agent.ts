import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { AGENT } from '../../../../src/cli/status/observe.js';
import { CONFIG_DIR } from '../../../../src/contract/paths.js';

/** Runs a subcommand of `agent.cjs` in a pod, as the CLI does, and returns its result. */
export function inAgent<T>(rehearsal: Rehearsal, pod: string, ...words: string[]): Promise<T> {
  return inAgentWithInput('', rehearsal, pod, ...words);
}

/** Like `inAgent`, with a text on standard input. */
export async function inAgentWithInput<T>(
  input: string,
  rehearsal: Rehearsal,
  pod: string,
  ...words: string[]
): Promise<T> {
  const { env } = rehearsal.container(pod, 'agent').plan;
  const args = [...AGENT.slice(1), ...words].map((word) => word.replace(CONFIG_DIR, `${env.CONFIG_DIR}`));
  const running = promisify(execFile)(process.execPath, args, { env });
  running.child.stdin?.end(input);
  return JSON.parse((await running).stdout);
}
