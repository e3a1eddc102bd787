import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import {
  AGENT_PORT,
  MEMBER_REDIS_PORT,
  MEMBER_SENTINEL_PORT,
  REDIS_PORT,
  SENTINEL_PORT,
} from '../../../src/contract/ports.js';
import { Profile } from '../../../src/index.js';
import { prepareCliLogin } from '../../../src/programs/agent/commands/cli-login.js';
import { readSettings } from '../../../src/programs/agent/config/agent-settings.js';
import { ask } from '../../../src/redis/connection.js';
import { canDropPackets, RehearsalNetwork } from '../../support/rehearsal-network.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal, objectsOf, rehearsed } from './support/rehearsed.js';

it.runIf(canDropPackets())('loses no write to port 6379 or from cli while the master is cut off', async () => {
  const rehearsal = await rehearsed({ profile: Profile.DURABLE });
  const network = new RehearsalNetwork(rehearsal);
  onTestFinished(() => network.close());
  rehearsal.start();
  const master = await rehearsal.healthy();
  const { options } = prepareCliLogin(readSettings(rehearsal.container(master, 'agent').plan.env), ['redis']);
  const ports = [6379, Number(options[options.indexOf('-p') + 1])];
  const { addressOf, user, password } = rehearsal.endpoints;
  const keys: string[] = [];
  const write = async (port: number, key: string) => {
    const outcome = await ask({ host: addressOf(master), port, user, password }, ['SET', key, '1'], 3000);
    if (outcome.kind === 'reply') keys.push(key);
  };
  await Promise.all(ports.map((port, client) => write(port, `before:${client}`)));
  expect(keys).toHaveLength(2);

  const replicas = rehearsal.servers.filter((pod) => pod !== master);
  network.drop({ from: replicas, to: master }, ...replicas.map((to) => ({ from: [master], to })));
  await Promise.all(ports.map((port, client) => write(port, `during:${client}`)));
  expect(await rehearsal.view.redis(await rehearsal.masterOtherThan(master), 'EXISTS', ...keys)).toBe(keys.length);
});

it('reports clients that a full gateway refuses, for the server and for Sentinel', { tags: 'long' }, async () => {
  const small = JSON.stringify(objectsOf({ profile: Profile.DURABLE })).replace(
    /(_CONNECTIONS","value":)"\d+"/g,
    '$1"20"',
  );
  const rehearsal = await Rehearsal.create(JSON.parse(small));
  closeAfterTest(rehearsal);
  rehearsal.start();
  await rehearsal.healthy();
  const limits = [
    ['cache-0', 6379, 'connection-limit'],
    ['cache-1', 26379, 'sentinel-connection-limit'],
  ] as const;
  for (const [pod, port, logged] of limits) {
    const host = rehearsal.endpoints.addressOf(pod);
    const sockets = Array.from({ length: 21 }, () => connect({ host, port }).on('error', () => {}));
    onTestFinished(() => sockets.forEach((socket) => void socket.destroy()));
    const conditions = async () => (await fetch(`http://${host}:${AGENT_PORT}/status?refresh`)).text();
    await expect.poll(conditions, { timeout: 15_000 }).toMatch(/ClientsDisconnected.*gateway-limit/s);
    expect(rehearsal.log(pod, 'gateway')).toContain(`"${logged}"`);
  }
});

/** Routes the members' ports of an `async` pod as its Service does. Returns a function that stops the routing. */
async function routeMemberPorts({ endpoints }: Rehearsal, pod: string): Promise<() => void> {
  const host = endpoints.addressOf(pod);
  const sockets: Socket[] = [];
  const route = (port: number, target: number) =>
    createServer({ noDelay: true }, (client) => {
      const upstream = connect({ host, port: target, noDelay: true });
      const close = () => [client, upstream].map((socket) => socket.destroy());
      sockets.push(client.on('error', close), upstream.on('error', close));
      client.pipe(upstream).pipe(client);
    }).listen(port, host);
  const routes = [route(MEMBER_REDIS_PORT, REDIS_PORT), route(MEMBER_SENTINEL_PORT, SENTINEL_PORT)];
  await Promise.all(routes.map((server) => once(server, 'listening')));
  const stop = () => {
    for (const server of routes) server.close();
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(stop);
  return stop;
}

it('changes from async to durable and back, each in one rolling update', {
  tags: 'long',
  timeout: 240_000,
}, async () => {
  const { rehearsal } = await healthyRehearsal({ profile: Profile.ASYNC });
  const routes = new Map<string, () => void>();
  for (const pod of rehearsal.servers) routes.set(pod, await routeMemberPorts(rehearsal, pod));
  const writer = rehearsal.writer({ perSecond: 20, timeoutMs: 10_000 });
  for (const profile of [Profile.DURABLE, Profile.ASYNC]) {
    rehearsal.apply(objectsOf({ profile }));
    for (const pod of rehearsal.servers.toReversed()) {
      await rehearsal.deletePod(pod);
      routes.get(pod)?.();
      if (profile === Profile.ASYNC) routes.set(pod, await routeMemberPorts(rehearsal, pod));
      await rehearsal.replacePod(pod);
      // With `everysec`, a replica would delay each reply of a durable master by a second or more.
      const fsync = pod === rehearsal.servers[0] && profile === Profile.ASYNC ? 'everysec' : 'always';
      const master = await rehearsal.healthy();
      const replicas = rehearsal.servers.filter((one) => one !== master);
      const policies = () =>
        Promise.all(replicas.map((one) => rehearsal.view.redis(one, 'CONFIG', 'GET', 'appendfsync')));
      await rehearsal.until(
        async () => (await policies()).every((one) => `${one}`.endsWith(fsync)),
        `not all use ${fsync}`,
      );
      await acknowledged(rehearsal, writer, 20);
    }
    const verified = await rehearsal.verify();
    expect(verified?.code, verified?.output).toBe(0);
  }
  expect(await writer.report()).toMatchObject({ lost: 0 });
});
