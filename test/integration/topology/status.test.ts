import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import type { Evaluation } from '../../../src/cli/status/evaluation.js';
import type { Observation } from '../../../src/cli/status/observe.js';
import { parseAgentStatus } from '../../../src/contract/agent-status.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** Evaluates the agents' `/status` pages as `cdkrs status` does. */
async function judged(rehearsal: Rehearsal): Promise<Evaluation> {
  const { endpoints, servers } = rehearsal;
  const pods = servers.map(async (name): Promise<Observation['pods'][number]> => {
    const url = `http://${endpoints.addressOf(name)}:${endpoints.agentPort}/status`;
    const text = await fetch(url, { signal: AbortSignal.timeout(5000) }).then((answer) => answer.text());
    return { name, component: 'server', ready: await endpoints.ready(name), agent: parseAgentStatus(text) };
  });
  return evaluate({
    topology: 'cache',
    sets: [{ name: 'cache', component: 'server', replicas: servers.length }],
    pods: await Promise.all(pods),
    images: [],
    day: '2026-12-18',
  });
}

it('derives the status from the agents: healthy, or unhealthy while a replica hangs', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const until = async (expected: Partial<Evaluation>) => {
    let last: Evaluation | undefined;
    await rehearsal.until(
      async () => {
        last = await judged(rehearsal);
        return Object.entries(expected).every(([key, value]) => last?.[key as keyof Evaluation] === value);
      },
      () => `it is not judged ${JSON.stringify(expected)}, but ${JSON.stringify(last, undefined, 1)}`,
    );
    return last;
  };
  const healthy = await until({ verdict: 'healthy', master });
  expect(healthy?.servers.map(({ role }) => role).sort()).toEqual(['master', 'replica', 'replica']);
  expect(healthy?.sentinels.map(({ master }) => master)).toEqual([master, master, master]);

  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  rehearsal.killServer(replica, 'SIGSTOP');
  await until({ verdict: 'unhealthy', master });
  rehearsal.killServer(replica, 'SIGCONT');
  await until({ verdict: 'healthy', master });
});
