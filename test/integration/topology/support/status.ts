import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { evaluate } from '../../../../src/cli/status/evaluate.js';
import type { Evaluation } from '../../../../src/cli/status/evaluation.js';
import type { ObservedPod } from '../../../../src/cli/status/observation.js';
import { parseAgentStatus } from '../../../../src/contract/agent-status.js';

/**
 * Evaluates the agents' `/status` pages as `cdkrs status` does. The warning about a nearly full volume is left out,
 * because a rehearsal's volumes are folders on the developer's disk.
 */
export async function evaluated({ endpoints, servers }: Rehearsal): Promise<Evaluation> {
  const pods = servers.map(async (name): Promise<ObservedPod> => {
    const url = `http://${endpoints.addressOf(name)}:${endpoints.agentPort}/status?refresh`;
    const text = await fetch(url, { signal: AbortSignal.timeout(5000) }).then((answer) => answer.text());
    return { name, component: 'server', ready: await endpoints.ready(name), agent: parseAgentStatus(text) };
  });
  const { findings, ...evaluation } = evaluate({
    topology: 'cache',
    sets: [{ name: 'cache', component: 'server', replicas: servers.length }],
    pods: await Promise.all(pods),
    images: [],
    day: '2026-12-18',
  });
  return { ...evaluation, findings: findings.filter(({ condition }) => condition !== 'VolumeFilling') };
}

/** Waits for an evaluation that passes the check, and returns it. */
export async function untilEvaluated(rehearsal: Rehearsal, check: (evaluation: Evaluation) => boolean) {
  let last: Evaluation | undefined;
  const passes = async () => {
    last = await evaluated(rehearsal);
    return check(last);
  };
  await rehearsal.until(passes, () => `the status is ${JSON.stringify(last, undefined, 1)}`, { everyMs: 200 });
  return last as Evaluation;
}
