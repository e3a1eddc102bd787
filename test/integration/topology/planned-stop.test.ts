import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { timesLogged } from './support/agent.js';
import { ALL, fill, kept } from './support/data.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';

it('moves the master at most twice in a rolling restart, and loses nothing', { tags: 'quick' }, async () => {
  const { rehearsal } = await healthyRehearsal({ profile: Profile.DURABLE });
  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 100);
  // A StatefulSet replaces its pods in reverse order.
  for (const pod of [...rehearsal.servers].reverse()) {
    await rehearsal.replacePod(pod);
    await rehearsal.healthy();
  }
  await acknowledged(rehearsal, writer, 100);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  expect(masterTerms(writer.acks).length).toBeLessThanOrEqual(3);
});

const PROFILES = [
  ['async', Profile.ASYNC],
  ['durable', Profile.DURABLE],
] as const;

it.for(PROFILES)('gives up the switchover at once if all replicas are stopping: %s', async ([, profile]) => {
  const { rehearsal, master } = await healthyRehearsal({ profile });
  const [away, needed] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  await rehearsal.deletePod(away);
  // The last replica waits for the master, so the master is certain to see it stopping.
  const deleted = rehearsal.deletePod(needed);
  const { addressOf, agentPort } = rehearsal.endpoints;
  const status = () => fetch(`http://${addressOf(needed)}:${agentPort}/status`).then((reply) => reply.text());
  await expect.poll(status, { timeout: 15_000 }).toContain('the master needs this replica');
  await Promise.all([deleted, rehearsal.deletePod(master)]);
  expect(timesLogged(rehearsal, master, 'switchover-failed all replicas are stopping')).toBe(1);
});

// The pods learn of their deletion in any order, so a switchover may or may not begin.
it.for(PROFILES)('loses nothing if all pods are deleted together: %s', { tags: 'long' }, async ([, profile]) => {
  const { rehearsal } = await healthyRehearsal({ profile });
  const writer = rehearsal.writer({ writers: 2, perSecond: 50 });
  await acknowledged(rehearsal, writer, 50);
  await Promise.all(rehearsal.servers.map((pod) => rehearsal.deletePod(pod)));
  rehearsal.start();
  await rehearsal.healthy();
  await acknowledged(rehearsal, writer, 50);
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

it('keeps the only replica running until another is in sync', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const [away, needed] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  await rehearsal.deletePod(away);
  const deleted = rehearsal.deletePod(needed);
  await sleep(4000);
  expect(await rehearsal.view.redis(master, 'SET', 'key', 'value')).toBe('OK');
  rehearsal.start([away]);
  await deleted;
  expect(await rehearsal.view.redis(away, 'GET', 'key')).toBe('value');
  expect(await rehearsal.view.redis(master, 'SET', 'key', 'later')).toBe('OK');
});

it('switches over even if the master has reached maxclients', { tags: 'long' }, async () => {
  const rehearsal = await rehearsed();
  // The limit leaves room for the agent, the replicas and the Sentinels. The test fills the remaining slots.
  rehearsal.start(rehearsal.servers, ['maxclients 60']);
  const master = await rehearsal.healthy();
  await fill(rehearsal, master);
  const fillers = await Promise.all(
    Array.from({ length: 80 }, () => filler(rehearsal.endpoints.addressOf(master), rehearsal.endpoints.redisPort)),
  );
  expect(fillers.map(({ reply }) => reply)).toContainEqual(expect.stringContaining('max number of clients'));
  await rehearsal.replacePod(master);
  for (const { socket } of fillers) socket.destroy();
  const heir = await rehearsal.healthy();
  expect(heir).not.toBe(master);
  expect(timesLogged(rehearsal, master, 'switchover-completed')).toBe(1);
  expect(await kept(rehearsal, heir)).toBe(ALL);
});

it('stops a replica as soon as it has written its initial AOF, without a switchover', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await fill(rehearsal, master);
  const replica = rehearsal.servers.find((pod) => pod !== master) ?? '';
  // Start an initial AOF write, as after a full sync, that takes 3 s (100 keys at 30 ms). Redis refuses SIGTERM during
  // it.
  await rehearsal.view.redis(replica, 'CONFIG', 'SET', 'rdb-key-save-delay', '30000');
  await rehearsal.view.redis(replica, 'CONFIG', 'SET', 'appendonly', 'no');
  await rehearsal.view.redis(replica, 'CONFIG', 'SET', 'appendonly', 'yes');
  const started = performance.now();
  await rehearsal.deletePod(replica);
  expect(rehearsal.log(replica, 'redis')).toContain("Writing initial AOF, can't exit");
  // The pod must not need its whole grace period of 60 s.
  expect(performance.now() - started).toBeLessThan(30_000);
  expect(await rehearsal.view.role(master)).toBe('master');
  expect(timesLogged(rehearsal, replica, 'switchover-started from=')).toBe(0);
  rehearsal.start([replica]);
  expect(await rehearsal.healthy()).toBe(master);
  expect(await kept(rehearsal, ...rehearsal.servers)).toBe(ALL);
});

it('waits for lagging replicas despite repeated SIGTERMs, and logs that no replica can take over', {
  tags: 'long',
}, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const replicas = rehearsal.servers.filter((pod) => pod !== master);
  for (const pod of replicas) rehearsal.killServer(pod, 'SIGSTOP');
  // The value is much larger than the socket buffers, so the replicas can receive it only while the master is running.
  const size = 2 ** 25;
  // Lua's string.rep would block a busy server for long enough to cause an election.
  const script =
    "local value = 'x' while #value < tonumber(ARGV[1]) do value = value .. value end redis.call('SET', 'late', value)";
  // The request can time out on a busy machine.
  await rehearsal.view.redis(master, 'EVAL', script, '0', String(size)).catch(() => undefined);
  await rehearsal.until(async () => (await rehearsal.view.redis(master, 'STRLEN', 'late')) === size, 'not written');
  const consideredDown = () =>
    rehearsal.servers.map((pod) => rehearsal.log(pod, 'sentinel').split('+sdown master').length - 1);
  const before = consideredDown();
  const gone = rehearsal.deletePod(master);
  await rehearsal.until(() => timesLogged(rehearsal, master, 'switchover-failed') > 0, 'it hands over');
  // The launcher repeats SIGTERM every second. Meanwhile, the Sentinels could mark the master as down after 3 s,
  // because the write pause blocks their PUBLISH.
  await sleep(7000);
  expect(consideredDown()).toEqual(before);
  for (const pod of replicas) rehearsal.killServer(pod, 'SIGCONT');
  await gone;
  for (const pod of replicas) expect(await rehearsal.view.redis(pod, 'STRLEN', 'late')).toBe(size);
});

/** Opens an idle connection that occupies a client slot. Only a reply shows that the relay has passed it on. */
function filler(host: string, port: number): Promise<{ socket: Socket; reply: string }> {
  return new Promise((resolve) => {
    const socket = connect(port, host);
    socket.on('error', () => {});
    socket.on('data', (reply) => resolve({ socket, reply: String(reply) }));
    socket.on('close', () => resolve({ socket, reply: '' }));
    socket.write('PING\r\n');
  });
}
