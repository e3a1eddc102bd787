import type { ExecResult } from '../../../../src/cli/rehearse/container.js';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { parseLog } from '../../../../src/contract/log.js';
import type { VolumeSummary } from '../../../../src/contract/recovery.js';
import { inAgent } from './in-agent.js';

/** Returns the HTTP status of an agent's endpoint, or 0 if there is no response. */
export async function httpGet(rehearsal: Rehearsal, pod: string, path: string): Promise<number> {
  const url = `http://${rehearsal.endpoints.addressOf(pod)}:${rehearsal.endpoints.agentPort}${path}`;
  const answer = await fetch(url, { signal: AbortSignal.timeout(2000) }).catch(() => undefined);
  return answer?.status ?? 0;
}

/** Counts the messages in an agent's log that contain this text. */
export function timesLogged(rehearsal: Rehearsal, pod: string, words: string): number {
  return parseLog(rehearsal.log(pod, 'agent')).filter(({ message }) => message.includes(words)).length;
}

/**
 * Waits until the agent of each pod has logged a message that contains this text.
 * @param timeoutMs per pod. Keep it below the test's timeout, so that a failure names the missing text.
 */
export async function untilLogged(
  rehearsal: Rehearsal,
  words: string,
  pods = rehearsal.pods,
  timeoutMs?: number,
): Promise<void> {
  for (const pod of pods) {
    const message = `the agent of ${pod} does not say '${words}'`;
    await rehearsal.until(() => timesLogged(rehearsal, pod, words) > 0, message, { timeoutMs });
  }
}

/** Chooses a pod's server as the master, as `cdkrs recover --use` does. */
export async function promote(rehearsal: Rehearsal, pod: string): Promise<ExecResult> {
  const { state } = await inAgent<VolumeSummary>(rehearsal, pod, 'recover', 'describe');
  return runSubcommand(rehearsal, pod, 'recover', 'choose', state);
}

/** Makes a read-only topology writable through the agent of its head, as `cdkrs recover --writable` does. */
export function endImport(rehearsal: Rehearsal, pod: string, ...options: string[]): Promise<ExecResult> {
  return runSubcommand(rehearsal, pod, 'recover', 'end-import', ...options);
}

/** Runs a subcommand of `agent.cjs` in a pod's agent container. Its output is appended to the container's log. */
function runSubcommand(rehearsal: Rehearsal, pod: string, ...words: string[]): Promise<ExecResult> {
  const agent = rehearsal.container(pod, 'agent');
  return agent.execute([process.execPath, `${agent.plan.env.CONFIG_DIR}/agent.cjs`, ...words], 10_000);
}

/** Returns the total restarts of a pod's server and Sentinel containers. */
export function restarts(rehearsal: Rehearsal, pod: string): number {
  return rehearsal.container(pod, 'redis').restarts + rehearsal.container(pod, 'sentinel').restarts;
}
