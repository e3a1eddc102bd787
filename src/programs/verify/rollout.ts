// The Job is created together with the change that it verifies, while the pods still run the previous revision.
import { type AgentStatus, CERTIFICATE_IN_USE } from '../../contract/agent-status.js';
import { ROLLOUT_POLL_MS } from '../../contract/verification-limits.js';
import { withoutRepeats } from '../runtime/log.js';
import { statusOf } from './check-requirements.js';
import { listed, messageOf, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import { pause } from './readiness.js';

/**
 * Waits until every server and Sentinel pod runs a revision that the Job verifies. Each pod gets the whole readiness
 * timeout, because a rolling update takes longer with more pods and more data.
 * @throws Unknown if the rollout stops making progress
 */
export async function waitForRollout(
  { revisions, memberAgents = [], readyTimeoutSeconds }: ProgramSettings,
  report: (text: string) => void,
  stop: AbortSignal,
): Promise<void> {
  if (!revisions) return;
  const reportChange = withoutRepeats(report);
  let fewest = Infinity;
  let deadline = 0;
  for (;;) {
    const problems = await Promise.all(
      memberAgents.map((agent) =>
        statusOf(agent).then((status) => whyPending(agent.host, status, revisions), messageOf),
      ),
    );
    const pending = problems.filter((problem) => problem !== undefined);
    if (pending.length === 0) return;
    if (pending.length < fewest) {
      fewest = pending.length;
      deadline = Date.now() + readyTimeoutSeconds * 1000;
    }
    if (Date.now() >= deadline) {
      throw new Unknown(
        `the rollout has made no progress for ${readyTimeoutSeconds} s (READY_TIMEOUT), or a later change has replaced it: ${listed(pending)}`,
      );
    }
    reportChange(`${problems.length - pending.length} of ${problems.length} pods are updated: ${listed(pending)}`);
    await pause(ROLLOUT_POLL_MS, deadline, stop);
  }
}

function whyPending(pod: string, status: AgentStatus, revisions: readonly string[]): string | undefined {
  const { revision = '', isStopping, transition, certificate } = status;
  if (!revisions.includes(revision)) return `${pod} runs another revision`;
  if (isStopping) return `${pod} is stopping`;
  // While TLS is being turned on or off, Sentinels restart once more after the last pod has been replaced.
  return transition && certificate && certificate.why !== CERTIFICATE_IN_USE
    ? `in ${pod}, ${certificate.why}`
    : undefined;
}
