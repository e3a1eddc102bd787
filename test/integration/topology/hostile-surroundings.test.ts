// @module-tag long
import { once } from 'node:events';
import { copyFileSync, mkdirSync, rmdirSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { PEER_PORT } from '../../../src/contract/ports.js';
import { Auth, Profile } from '../../../src/index.js';
import { PeerNetwork } from '../../../src/programs/agent/peers/peer-network.js';
import type { AgentReport } from '../../../src/programs/agent/state/observed-state.js';
import { keysInKeptFiles } from '../restore/job-options.js';
import { untilLogged } from './support/agent.js';
import { crashAll } from './support/all-stopped.js';
import { addKeys, keysOnServers } from './support/data.js';
import { inAgent } from './support/in-agent.js';
import { OLD } from './support/passwords.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { untilEvaluated } from './support/status.js';
import { onVolume, untilCompared } from './support/volume.js';

const TIMEOUT = { timeout: 180_000 };

it(
  "replicas cannot log in if their master's address routes to another topology with their password",
  TIMEOUT,
  async () => {
    const props = { profile: Profile.DURABLE, auth: Auth.literal(OLD), allowInsecureAuth: true };
    const [{ rehearsal, master }, other] = await Promise.all([
      healthyRehearsal(props),
      healthyRehearsal({ ...props, name: 'other' }),
    ]);
    await addKeys(rehearsal, master, 'own', 100, rehearsal.servers);
    await addKeys(other.rehearsal, other.master, 'foreign', 7);
    const replicas = rehearsal.servers.filter((pod) => pod !== master);
    // The agents are paused, so that the replicas reconnect before an election detaches them.
    for (const pod of replicas) rehearsal.signalAgent(pod, 'SIGSTOP');
    await rehearsal.crashPod(master);
    const { serverPort } = rehearsal.endpoints;
    const sockets: Socket[] = [];
    const route = createServer((client) => {
      const upstream = connect(serverPort, other.rehearsal.endpoints.addressOf(other.master));
      for (const socket of [client, upstream]) sockets.push(socket.on('error', () => {}));
      client.pipe(upstream).pipe(client);
    });
    await once(route.listen(serverPort, rehearsal.endpoints.addressOf(master)), 'listening');
    await sleep(5000);
    route.close();
    for (const socket of sockets) socket.destroy();
    for (const pod of replicas) {
      expect(rehearsal.log(pod, 'redis')).toContain('WRONGPASS');
      expect(await rehearsal.view.info(pod, 'keyspace')).toMatchObject({ db0: expect.stringContaining('keys=100,') });
      rehearsal.signalAgent(pod, 'SIGCONT');
    }
    rehearsal.start([master]);
    // Only the servers are checked. The Sentinels can log in, so they stay mixed with those of the other topology.
    const hasMaster = async () => {
      const infos = await Promise.all(rehearsal.servers.map((pod) => rehearsal.view.info(pod, 'replication')));
      return infos.filter((info) => info.master_link_status === 'up').length === replicas.length;
    };
    await rehearsal.until(hasMaster, 'the servers have no master');
    expect(await keysOnServers(rehearsal)).toEqual([100, 100, 100]);
  },
);

it('a server waits with its data while its files cannot be kept', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  await addKeys(rehearsal, master, 'old', 100);
  await rehearsal.view.redis(master, 'SAVE');
  copyFileSync(onVolume(rehearsal, master, 'redis/dump.rdb'), onVolume(rehearsal, master, 'redis/replaced-old.rdb'));
  await addKeys(rehearsal, master, 'new', 50, rehearsal.servers);
  // A folder makes the note about the held files unreadable.
  const obstacle = onVolume(rehearsal, 'cache-2', 'redis/held.json');
  await untilCompared(rehearsal);
  rmSync(obstacle);
  mkdirSync(obstacle);
  await inAgent(rehearsal, master, 'recover', 'restore', 'replaced-old.rdb');
  await untilLogged(rehearsal, 'cannot be kept', ['cache-2']);
  await sleep(5000);
  expect(await rehearsal.view.info('cache-2')).toMatchObject({
    master_link_status: 'down',
    db0: expect.stringContaining('keys=150,'),
  });
  rmdirSync(obstacle);
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([100, 100, 100]);
  expect(await keysInKeptFiles(rehearsal, 'cache-2')).toBe(150);
});

it('a report with a huge epoch is rejected, and failover still works', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await addKeys(rehearsal, master, 'key', 10, rehearsal.servers);
  const { report } = (await inAgent<{ memory: { member: { report: AgentReport } } }>(rehearsal, 'cache-2', 'status'))
    .memory.member;
  await rehearsal.crashPod('cache-2');
  const [connected, closed] = [new Set<number>(), new Set<number>()];
  const forger = new PeerNetwork({
    topology: 'default/cache',
    port: PEER_PORT,
    hosts: ['cache-0', 'cache-1'].map((pod) => rehearsal.endpoints.addressOf(pod)),
    detectsNodeLoss: false,
    passwords: () => [rehearsal.endpoints.internalPassword],
    onReport: ({ ordinal }) => connected.add(ordinal),
    onClosed: (ordinal) => closed.add(ordinal),
  });
  onTestFinished(() => forger.close());
  forger.publish(report);
  forger.start();
  await rehearsal.until(() => connected.size === 2, 'the agents do not accept the forger');
  forger.publish({ ...report, ballot: { ...report.ballot, epoch: 2e15 } });
  await rehearsal.until(() => closed.size === 2, 'the agents keep the connections');
  forger.close();
  rehearsal.start(['cache-2']);
  expect(await rehearsal.healthy()).toBe(master);
  rehearsal.killServer(master);
  await rehearsal.masterOtherThan(master);
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([10, 10, 10]);
});

it('status names a dump that was copied to empty volumes, and the way to load it', TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await addKeys(rehearsal, master, 'key', 10);
  await rehearsal.view.redis(master, 'SAVE');
  const dump = `${rehearsal.folder}/dump.rdb`;
  copyFileSync(onVolume(rehearsal, master, 'redis/dump.rdb'), dump);
  await crashAll(rehearsal);
  for (const pod of rehearsal.servers) {
    rehearsal.loseVolume(pod);
    mkdirSync(onVolume(rehearsal, pod), { recursive: true });
    copyFileSync(dump, onVolume(rehearsal, pod, 'dump.rdb'));
  }
  rehearsal.start();
  await rehearsal.healthy();
  const isAboutFile = ({ condition }: { condition?: string }) => condition === 'DataFileIgnored';
  const { findings } = await untilEvaluated(rehearsal, (evaluation) => evaluation.findings.some(isAboutFile));
  expect(findings.find(isAboutFile)).toMatchObject({
    message: expect.stringContaining('/data/dump.rdb'),
    fix: expect.stringMatching(/restore.*migrateFrom/),
  });
});
