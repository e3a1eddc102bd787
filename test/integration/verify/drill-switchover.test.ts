// Tests the switchover drill, and the signed request with which it asks the master's agent.

import { expect, test } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { signSwitchover } from '../../../src/contract/order-signature.js';
import { AGENT_PORT } from '../../../src/contract/ports.js';
import { SIGNATURE_HEADER } from '../../../src/contract/receiving.js';
import { SWITCHOVER_PATH } from '../../../src/contract/switchover.js';
import { Drill } from '../../../src/index.js';
import { hashOf } from '../../../src/programs/agent/secrets/passwords.js';
import { SECRET, startWithUsers } from '../topology/support/users.js';
import { rehearsed, verdict } from './rehearsed-drill.js';

test('a switchover drill moves the master, reports its measurements, and leaves no keys', async () => {
  const { rehearsal, master } = await rehearsed({}, Drill.switchover());
  const { code, output, figures } = await verdict(rehearsal);
  expect(code, output).toBe(0);
  expect(output).toMatch(
    /ok {4}drill {10}from \S+ to \S+, no write acknowledged for \d+ ms, healthy after \d+\.\d s, \d+ writes acknowledged, 0 lost, \d+ confirmed by WAIT, 0 of them lost/,
  );
  const newMaster = await rehearsal.healthy();
  expect(newMaster).not.toBe(master);
  expect(figures).toMatchObject({
    from: `${rehearsal.endpoints.addressOf(master)}:6379`,
    to: `${rehearsal.endpoints.addressOf(newMaster)}:6379`,
    writers: 4,
    lost: 0,
    lostConfirmed: 0,
  });
  // Each write waits for the disks, so their number depends on the machine.
  expect(figures?.confirmed).toBeGreaterThan(0);
  expect(figures?.pausedMs).toBeGreaterThan(0);
  for (const pod of rehearsal.servers) expect(await rehearsal.view.redis(pod, 'DBSIZE')).toBe(0);
  expect(await rehearsal.view.redis(newMaster, 'SET', 'key', 'value')).toBe('OK');
});

/** Sends a signed switchover request to a pod's agent, and returns the HTTP status. */
async function post(rehearsal: Rehearsal, pod: string, request: unknown, password: string, topology = 'cache') {
  const body = JSON.stringify(request);
  const headers = { [SIGNATURE_HEADER]: signSwitchover(topology, body, hashOf(password)) };
  const url = `http://${rehearsal.endpoints.addressOf(pod)}:${AGENT_PORT}${SWITCHOVER_PATH}`;
  return (await fetch(url, { method: 'POST', headers, body })).status;
}

test("an agent accepts a switchover request from the drill's user, but not from an application or as a replay", async () => {
  const { rehearsal, master } = await startWithUsers();
  const request = { id: 'first', epoch: (await rehearsal.view.sentinelView(master)).configEpoch };
  expect(await post(rehearsal, master, request, '')).toBe(401);
  expect(await post(rehearsal, master, request, SECRET.shop)).toBe(401);
  expect(await post(rehearsal, master, request, SECRET.verification, 'other')).toBe(401);
  expect(await post(rehearsal, master, { id: 'no epoch' }, SECRET.verification)).toBe(400);
  expect(await post(rehearsal, master, request, SECRET.verification)).toBe(202);
  const newMaster = await rehearsal.masterOtherThan(master);
  await rehearsal.healthy();

  expect(await post(rehearsal, newMaster, request, SECRET.verification)).toBe(202);
  const isRefused = () => rehearsal.log(newMaster, 'agent').includes('since the request was made');
  await rehearsal.until(isRefused, 'the replay has not been refused');
  expect(await rehearsal.healthy()).toBe(newMaster);
});

test('the verification user can request a switchover without a deployed drill', async () => {
  const { rehearsal, master } = await startWithUsers({ verification: { drill: Drill.observe() } });
  expect(await post(rehearsal, master, { id: 'first', epoch: 1 }, SECRET.verification)).toBe(202);
});
