// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { restarts, timesLogged, untilLogged } from './support/agent.js';
import { acknowledged, epochOf, masterTerms } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';

it('the topology keeps running while the agents are down, and restarted agents resume their work', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const epoch = await epochOf(rehearsal, master);
  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 100);
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.container(pod, 'agent').terminate(0)));
  await acknowledged(rehearsal, writer, 500);
  for (const pod of rehearsal.servers) rehearsal.container(pod, 'agent').start();
  expect(await rehearsal.healthy()).toBe(master);
  await acknowledged(rehearsal, writer, 100);
  expect(masterTerms(writer.acks)).toEqual([master]);
  expect(await epochOf(rehearsal, master)).toBe(epoch);
  for (const pod of rehearsal.servers) expect(restarts(rehearsal, pod)).toBe(0);

  rehearsal.killServer(master);
  const heir = await rehearsal.masterOtherThan(master);
  expect(await rehearsal.healthy()).toBe(heir);
  await untilLogged(rehearsal, 'reason=server-exited oldMaster=', [master]);
  expect(timesLogged(rehearsal, master, 'reason=server-exited oldMaster=')).toBe(1);
  await acknowledged(rehearsal, writer, 100);
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

it('the other agents replace a killed master whose agent is down or hung, and no confirmed write is lost', async () => {
  const { rehearsal, master: first } = await healthyRehearsal({ profile: Profile.DURABLE });
  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 100);
  await rehearsal.container(first, 'agent').terminate(0);
  rehearsal.killServer(first);
  const second = await rehearsal.masterOtherThan(first);
  await acknowledged(rehearsal, writer, 100);
  // Only the agent can start the server again.
  expect(await rehearsal.view.role(first)).toBe('down');
  rehearsal.container(first, 'agent').start();
  expect(await rehearsal.healthy()).toBe(second);

  rehearsal.signalAgent(second, 'SIGSTOP');
  rehearsal.killServer(second);
  const third = await rehearsal.masterOtherThan(second);
  await acknowledged(rehearsal, writer, 100);
  rehearsal.signalAgent(second, 'SIGCONT');
  expect(await rehearsal.healthy()).toBe(third);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(writer.acks)).toEqual([first, second, third]);
  await untilLogged(rehearsal, 'start-replica', [first, second]);
});
