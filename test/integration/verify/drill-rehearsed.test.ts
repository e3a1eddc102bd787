// @module-tag long
// Tests drills on a rehearsed topology, with its agents and its verification Job.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Duration } from 'cdk8s';
import { expect, test } from 'vitest';
import { Auth, Drill, Profile, SentinelAuth, Sentinels } from '../../../src/index.js';
import { awaitLog, rehearsed, verdict } from './rehearsed-drill.js';

test.each([
  ['durable', Profile.DURABLE],
  ['cache', Profile.CACHE],
])('a switchover in the %s profile loses no write, and the topology recovers', async (_, profile) => {
  const { rehearsal, master } = await rehearsed({ profile }, Drill.switchover());
  const { code, output, figures } = await verdict(rehearsal);
  expect(code, output).toBe(0);
  expect(figures).toMatchObject({ lost: 0, lostConfirmed: 0 });
  expect(await rehearsal.healthy()).not.toBe(master);
});

test('a switchover logs in to the Sentinels with their own password', async () => {
  const auth = Auth.fromSecret('servers', { sentinels: SentinelAuth.fromSecret('sentinels') });
  const { rehearsal, master } = await rehearsed({ auth }, Drill.switchover());
  const { code, output } = await verdict(rehearsal);
  expect(code, output).toBe(0);
  expect(await rehearsal.healthy()).not.toBe(master);
});

test('a switchover works with two servers and three Sentinels', async () => {
  const { rehearsal, master } = await rehearsed(
    {
      profile: Profile.ASYNC,
      servers: 2,
      writeSafety: { minReplicasToWrite: 0 },
      sentinels: Sentinels.separate({ count: 3 }),
    },
    Drill.switchover(),
  );
  const { code, output } = await verdict(rehearsal);
  expect(code, output).toBe(0);
  expect(await rehearsal.healthy()).not.toBe(master);
});

test('a switchover that the agent refuses is unhealthy, and leaves the master in place and writable', async () => {
  const { rehearsal, master } = await rehearsed({}, Drill.switchover(), { backoffMs: [60_000] });
  const verification = verdict(rehearsal);
  // The checks would find the missing agents, and prevent the drill, so wait for the last one. The switchover follows
  // at least a second later.
  await awaitLog(rehearsal, 'pods can use their volume, runtime and engine');
  for (const pod of rehearsal.servers) if (pod !== master) rehearsal.signalAgent(pod, 'SIGKILL');
  const { code, output, figures } = await verification;
  expect(code, output).toBe(1);
  expect(output).toMatch(/the master's agent refused the switchover: the agent of server \d does not reply/);
  expect(figures).toMatchObject({ to: null, lost: 0 });
  expect(await rehearsal.view.redis(master, 'DBSIZE')).toBe(0);
  expect(await rehearsal.view.redis(master, 'SET', 'key', 'value')).toBe('OK');
});

test('a drill is unhealthy if the topology does not recover in time, but deletes its keys', async () => {
  const { rehearsal, master } = await rehearsed({}, Drill.observe({ limit: Duration.seconds(10) }));
  const verification = verdict(rehearsal);
  await awaitLog(rehearsal, 'now make the master fail');
  await rehearsal.deletePod(master);
  const { code, output, figures } = await verification;
  expect(code, output).toBe(1);
  expect(output).toMatch(/the topology did not recover within 10 s; .*raise the drill's 'limit'/);
  expect(figures).toMatchObject({ lost: 0, healthyMs: null });
  expect(await rehearsal.view.redis(await rehearsal.masterOtherThan(master), 'DBSIZE')).toBe(0);
});

test('a drill does not count the server of a pod that is being deleted as recovered', async () => {
  const { rehearsal, master } = await rehearsed({}, Drill.observe({ limit: Duration.seconds(20) }));
  const verification = verdict(rehearsal);
  await awaitLog(rehearsal, 'now make the master fail');
  // This is the preStop hook's request. Without the signals that follow it, the pod stays in that stage of its deletion.
  writeFileSync(join(rehearsal.container(master, 'agent').plan.env.RUN_DIR ?? '', 'hand-over.asked'), '');
  const { code, output, figures } = await verification;
  expect(code, output).toBe(1);
  expect(output).toContain('still waiting for: the replacement of the pod of');
  expect(figures).toMatchObject({ lost: 0, healthyMs: null });
});

test.each([
  ['async', Profile.ASYNC],
  ['durable', Profile.DURABLE],
])('a drill in the %s profile waits for a server that outlives its preStop hook', async (_, profile) => {
  const { rehearsal, master } = await rehearsed({ profile }, Drill.observe());
  const verification = verdict(rehearsal);
  await awaitLog(rehearsal, 'now make the master fail');
  const server = rehearsal.container(master, 'redis');
  await server.execute(server.plan.preStop ?? [], 20_000);
  // The hook has withdrawn its request, and the server remains a healthy replica until the kubelet's signal arrives.
  const delayMs = 3000;
  await sleep(delayMs);
  // Only the container restarts, as after a failed liveness probe, so the same agent must report the new server.
  rehearsal.killServer(master);
  const { code, output, figures } = await verification;
  expect(code, output).toBe(0);
  expect(figures?.healthyMs).toBeGreaterThan(delayMs);
});

test("an observed deletion of the master's pod ends only after that pod is back", async () => {
  const { rehearsal, master } = await rehearsed({}, Drill.observe());
  const verification = verdict(rehearsal);
  await awaitLog(rehearsal, 'now make the master fail');
  await rehearsal.deletePod(master);
  const absentMs = 3000;
  await sleep(absentMs);
  rehearsal.start([master]);
  const { code, output, figures } = await verification;
  expect(code, output).toBe(0);
  expect(figures?.healthyMs).toBeGreaterThan(absentMs);
});

test('an observed crash of the master is measured, and loses no confirmed write', async () => {
  const { rehearsal, master } = await rehearsed({ profile: Profile.DURABLE }, Drill.observe());
  const verification = verdict(rehearsal);
  // The checks take a second or two. The drill then waits for minutes.
  await awaitLog(rehearsal, 'now make the master fail');
  rehearsal.killServer(master);
  const { code, output, figures } = await verification;
  expect(code, output).toBe(0);
  expect(figures).toMatchObject({ lost: 0, pausedMs: null });
  // The outage must be longer than the normal interval between two writes.
  expect(figures?.outageMs).toBeGreaterThan(15);
});
