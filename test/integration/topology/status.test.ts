import { expect, it } from 'vitest';
import { healthyRehearsal } from './support/rehearsed.js';
import { untilEvaluated } from './support/status.js';

it('derives the status from the agents: healthy, or unhealthy while a replica hangs', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const until = (verdict: string) =>
    untilEvaluated(rehearsal, (seen) => seen.verdict === verdict && seen.master === master);
  const healthy = await until('healthy');
  expect(healthy.servers.map(({ role }) => role).sort()).toEqual(['master', 'replica', 'replica']);
  expect(healthy.sentinels.map(({ master }) => master)).toEqual([master, master, master]);

  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  rehearsal.killServer(replica, 'SIGSTOP');
  await until('unhealthy');
  rehearsal.killServer(replica, 'SIGCONT');
  await until('healthy');
});
