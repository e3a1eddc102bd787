import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { MASTER_PROXY_PORT, READ_PROXY_PORT } from '../../../src/contract/ports.js';
import { FakePod } from './support/fake-pod.js';
import { PlainClient } from './support/plain-client.js';
import { hasHaproxy, RehearsedProxy } from './support/proxy.js';
import { healthyRehearsal, objectsOf, rehearsed } from './support/rehearsed.js';

const PROPS = { access: { master: true, read: true }, profile: Profile.DURABLE };
/**
 * How much longer the outage may be through the proxy than for a Sentinel client, in milliseconds. It allows for a busy
 * machine.
 */
const LATER_MS = 1000;

/** A timeout below the test's own, so that a failure names the condition that was not met. */
const SOON = { timeoutMs: 20_000 };

/** Starts a topology and a proxy, and waits until the proxy has detected all roles. */
async function proxied() {
  const { rehearsal, master } = await healthyRehearsal(PROPS);
  const proxy = await RehearsedProxy.of(objectsOf(PROPS), rehearsal);
  proxy.start();
  await rehearsal.until(async () => (await proxy.get('/startedz')).status === 200, 'the proxy leads to no server');
  const settled = async () => {
    const [masters, readers] = [await proxy.states('master'), await proxy.states('read')];
    return rehearsal.servers.every(
      (pod) => masters[pod] === (pod === master ? 'UP' : 'MAINT') && readers[pod] === (pod === master ? 'MAINT' : 'UP'),
    );
  };
  await rehearsal.until(settled, 'the proxy does not know the roles');
  const { password } = rehearsal.endpoints;
  const client = (props = {}) => new PlainClient(proxy.address, password, { ...props, port: MASTER_PROXY_PORT });
  return { rehearsal, master, proxy, client };
}

it.skipIf(!hasHaproxy)(
  'a replica that connects through a proxy is not listed at an address of the master',
  async () => {
    const { rehearsal, proxy } = await proxied();
    const { password } = rehearsal.endpoints;
    expect(await proxy.ask(['PING'], MASTER_PROXY_PORT, password)).toMatchObject({ reply: 'PONG' });
    // The master lists such a replica under the proxy's IP and the replica's own port.
    for (const port of [6379, 6380]) {
      expect(await proxy.ask(['PING'], port, password)).toMatchObject({ kind: 'refused', isNotListening: true });
    }
  },
);

describe.skipIf(!hasHaproxy)('a client without Sentinel support', () => {
  it('reaches the new master about as fast as a Sentinel client, after a crash and after a planned stop', {
    tags: 'long',
  }, async () => {
    const { rehearsal, proxy, client } = await proxied();
    const plain = client();

    for (const [fault, end] of [
      ['kill', (master: string) => void rehearsal.killServer(master)],
      ['stop', (master: string) => rehearsal.replacePod(master)],
    ] as const) {
      const master = await rehearsal.healthy();
      const writer = rehearsal.writer({ perSecond: 200 });
      await sleep(500);
      const begun = performance.now();
      await end(master);
      const next = await rehearsal.masterOtherThan(master);
      expect(await rehearsal.healthy()).toBe(next);
      await rehearsal.until(async () => (await proxy.states('master'))[master] !== 'UP', 'the old master has its role');
      // A client can reach the new master before a replica has connected, and durable rejects all writes until then.
      for (const error of plain.errors) expect(error).toMatch(/^NOREPLICAS /);
      plain.errors.clear();
      const count = plain.acks.length;
      await rehearsal.until(() => plain.acks.length > count, `nothing is written after the ${fault}`);
      await sleep(500);
      expect([...plain.errors], `once the proxy knows, after the ${fault}`).toEqual([]);
      const { gapMs } = await writer.report();
      expect(plain.longestGap(begun), fault).toBeLessThan(gapMs + LATER_MS);
    }
    await plain.stop();
    expect(plain.connections).toBeGreaterThan(2);
  });

  it('stays routed to the master while its agent is down, and is disconnected from an isolated master', {
    tags: 'long',
  }, async () => {
    const { rehearsal, master, proxy, client } = await proxied();
    const plain = client();
    await rehearsal.until(() => plain.acks.length > 100, 'nothing is written');
    const state = async (backend: string) => (await proxy.states(backend))[master];
    const writesOn = async (why: string) => {
      const count = plain.acks.length;
      await rehearsal.until(() => plain.acks.length > count + 100, `nothing is written ${why}`);
    };

    const { connections } = plain;
    rehearsal.signalAgent(master, 'SIGKILL');
    await rehearsal.until(() => rehearsal.container(master, 'agent').restarts === 1, 'the agent is not back');
    await rehearsal.until(async () => (await state('reported')) === 'UP', 'the agent does not report again');
    await writesOn('while the agent is restarted');

    rehearsal.signalAgent(master, 'SIGSTOP');
    await rehearsal.until(async () => (await state('reported')) === 'MAINT', 'the report does not expire');
    await writesOn('while the agent is away');
    rehearsal.signalAgent(master, 'SIGCONT');
    await rehearsal.until(async () => (await state('reported')) === 'UP', 'the agent does not report again');
    await writesOn('once the agent is back');
    expect(plain.connections).toBe(connections);

    for (const pod of rehearsal.servers.filter((pod) => pod !== master)) rehearsal.freeze(pod);
    await rehearsal.until(() => plain.connections > connections, 'its client was not cut off');
    const acknowledged = plain.acks.length;
    await sleep(2000);
    expect(plain.acks).toHaveLength(acknowledged);
    for (const pod of rehearsal.servers.filter((pod) => pod !== master)) rehearsal.thaw(pod);
    await rehearsal.healthy();
    await writesOn('after the partition');
    await plain.stop();
  });

  it("is rerouted after a failover even if the old master's agent was already down", { tags: 'quick' }, async () => {
    const { rehearsal, master, proxy, client } = await proxied();
    // The client's own timeout is too long to help.
    const plain = client({ patienceMs: 120_000 });
    await rehearsal.until(() => plain.acks.length > 100, 'nothing is written');
    const states = () => proxy.states('reported');
    rehearsal.signalAgent(master, 'SIGSTOP');
    await rehearsal.until(async () => (await states())[master] === 'MAINT', 'a silent agent is believed for ever');
    const connected = plain.acks.length;
    await rehearsal.until(() => plain.acks.length > connected + 100, 'nothing is written while the agent is away');
    rehearsal.freeze(master);
    const heir = await rehearsal.masterOtherThan(master);
    await rehearsal.until(async () => (await states())[heir] === 'UP', 'the heir is not known', SOON);
    // Until now, the client was waiting on an open connection to the frozen server.
    const count = plain.acks.length;
    await rehearsal.until(() => plain.acks.length > count + 100, 'it still waits for the one that was master', SOON);

    // The agents of both masters are now unreachable. New connections must go to the later master.
    rehearsal.signalAgent(heir, 'SIGSTOP');
    await rehearsal.until(async () => (await states())[heir] === 'MAINT', 'a silent agent is believed for ever');
    await plain.stop();
    const next = client({ patienceMs: 120_000 });
    await rehearsal.until(() => next.acks.length > 100, 'it is led to the one that is gone', SOON);
    rehearsal.signalAgent(heir, 'SIGCONT');
    rehearsal.thaw(master);
    await rehearsal.healthy();
    await next.stop();
  });

  it('reads from replicas, or from the master if no replica is available', { tags: 'long' }, async () => {
    const { rehearsal, master, proxy } = await proxied();
    const roleRead = () => proxy.ask(['ROLE'], READ_PROXY_PORT, rehearsal.endpoints.password);
    expect(await roleRead()).toMatchObject({
      kind: 'reply',
      reply: ['slave', expect.anything(), 6379, 'connected', expect.anything()],
    });
    const replicas = rehearsal.servers.filter((pod) => pod !== master);
    // Keep their Sentinels running. Without a Sentinel majority, the master would turn its clients away.
    for (const pod of replicas) rehearsal.killServer(pod, 'SIGSTOP');
    await rehearsal.until(async () => {
      const outcome = await roleRead();
      return outcome.kind === 'reply' && Array.isArray(outcome.reply) && outcome.reply[0] === 'master';
    }, 'readers are not led to the master');
    for (const pod of replicas) rehearsal.killServer(pod, 'SIGCONT');
    await rehearsal.healthy();
    await rehearsal.until(async () => {
      const outcome = await roleRead();
      return outcome.kind === 'reply' && Array.isArray(outcome.reply) && outcome.reply[0] === 'slave';
    }, 'readers are not led to the replicas again');
  });
});

describe.skipIf(!hasHaproxy)('a proxy', () => {
  it('starts without servers or configuration warnings, and fails its startup probe', async () => {
    const rehearsal = await rehearsed(PROPS);
    const proxy = await RehearsedProxy.of(objectsOf(PROPS), rehearsal);
    expect(proxy.check()).not.toMatch(/WARNING|ALERT/);
    proxy.start();
    await rehearsal.until(async () => (await proxy.get('/livez')).status === 200, 'the proxy does not run');
    await rehearsal.until(async () => (await proxy.get('/startedz')).status === 503, 'it leads somewhere');
    expect((await proxy.get('/metrics')).text).toContain('haproxy_server_status{proxy="master",server="cache-0"');
    expect(await proxy.ask(['PING'], MASTER_PROXY_PORT)).toMatchObject({ kind: 'refused' });
  });

  it('returns to the real master if an isolated old master reported its role last', async () => {
    const rehearsal = await rehearsed(PROPS);
    const real = await FakePod.at(rehearsal.endpoints.addressOf('cache-0'), 'master');
    const isolated = await FakePod.at(rehearsal.endpoints.addressOf('cache-1'), 'none');
    const proxy = await RehearsedProxy.of(objectsOf(PROPS), rehearsal);
    proxy.start();
    const untilState = (backend: string, pod: string, state: string) =>
      rehearsal.until(
        async () => (await proxy.states(backend))[pod] === state,
        `${backend}/${pod} is not ${state}`,
        SOON,
      );
    await untilState('master', 'cache-0', 'UP');
    isolated.says('master');
    await untilState('master', 'cache-1', 'UP');
    isolated.says('unsure');
    await untilState('reported', 'cache-1', 'MAINT');
    real.says('master');
    await untilState('master', 'cache-0', 'UP');
  });

  it('starts even if no hostname resolves', async () => {
    const rehearsal = await rehearsed(PROPS);
    const proxy = await RehearsedProxy.of(objectsOf(PROPS), rehearsal, false);
    proxy.start();
    await rehearsal.until(async () => (await proxy.get('/livez')).status === 200, 'the proxy does not run');
    expect((await proxy.get('/startedz')).status).toBe(503);
  });

  it('rejects new clients during a graceful stop, and exits after its last client', async () => {
    const { rehearsal, proxy, client } = await proxied();
    const plain = client();
    await rehearsal.until(() => plain.acks.length > 10, 'nothing is written');
    proxy.signal('SIGUSR1');
    await rehearsal.until(
      async () => (await proxy.ask(['PING'], MASTER_PROXY_PORT)).kind === 'refused',
      'it takes others',
    );
    const count = plain.acks.length;
    await rehearsal.until(() => plain.acks.length > count + 100, 'its client was cut off');
    expect(plain.connections).toBe(1);
    expect(proxy.running).toBe(true);
    await plain.stop();
    await rehearsal.until(() => !proxy.running, 'it does not end');
  });
});
