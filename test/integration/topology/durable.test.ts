import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Duration, Size } from 'cdk8s';
import { Redis } from 'ioredis';
import { expect, it, onTestFinished } from 'vitest';
import { signalAll } from '../../../src/cli/rehearse/processes.js';
import { rootCauses } from '../../../src/cli/status/evaluation.js';
import { connectionFindings } from '../../../src/cli/status/routing-findings.js';
import { GATEWAY_PORT, MEMBER_REDIS_PORT, REDIS_PORT, RELAY_READ_PORT } from '../../../src/contract/ports.js';
import { RELAY_ACCESS_FILE } from '../../../src/contract/relay.js';
import { Drill, Engine, Profile, Tls } from '../../../src/index.js';
import { readSettings } from '../../../src/programs/agent/config/agent-settings.js';
import { testConnections } from '../../../src/programs/agent/health/connections.js';
import { Connection } from '../../../src/redis/connection.js';
import { hasEngine } from '../../support/agent/engine.js';
import { podOf, RunningMover, receivingTopology, topologySide } from '../mover/support/migration.js';
import { crashAll } from './support/all-stopped.js';
import { acknowledged } from './support/master-terms.js';
import { untilStored } from './support/receiving.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { SHOP, startWithUsers } from './support/users.js';

const DURABLE = { profile: Profile.DURABLE };

it('leaves the fsyncs to the relay only on the master, and reads clean keys without a confirmation', async () => {
  const { rehearsal, master } = await healthyRehearsal({ ...DURABLE, maxReadStaleness: Duration.millis(100) });
  const { view, endpoints, servers } = rehearsal;
  const expectFastPaths = async (pod: string) => {
    const client = Connection.open({ host: endpoints.addressOf(pod), port: REDIS_PORT, password: endpoints.password });
    onTestFinished(() => client.close());
    expect(await client.send(['SET', 'key', pod])).toMatchObject({ reply: 'OK' });
    const policies = () => Promise.all(servers.map((one) => view.redis(one, 'CONFIG', 'GET', 'appendfsync')));
    await expect
      .poll(async () => (await policies()).map(String), { timeout: 20_000 })
      .toEqual(servers.map((one) => `appendfsync,${one === pod ? 'no' : 'always'}`));
    const metricsAfterRead = async () => {
      expect(await client.send(['GET', 'key'])).toMatchObject({ reply: pod });
      return (await fetch(`http://${endpoints.addressOf(pod)}:${GATEWAY_PORT}/metrics`)).text();
    };
    await expect.poll(metricsAfterRead, { timeout: 20_000 }).toMatch(/^\w+_relay_clean_reads_total [1-9]/m);
    // A rehearsal emulates WAITAOF only for the relay.
    if (rehearsal.version.startsWith('7.0.')) return;
    await client.send(['SET', 'key', 'next']);
    expect(await client.send(['WAITAOF', '1', '0', '0'])).toMatchObject({ reply: [1, expect.any(Number)] });
  };
  await expectFastPaths(master);
  await view.sentinel(master, 'SENTINEL', 'FAILOVER', 'mymaster');
  await expect.poll(() => rehearsal.healthy(), { timeout: 30_000 }).not.toBe(master);
  await expectFastPaths(await rehearsal.healthy());
});

it('passes its verification beside another one, and reports every executed write as done in a switchover', async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  // The checks of a second verification pod connect like this.
  const socket = connect({ host: rehearsal.endpoints.addressOf(master), port: REDIS_PORT, localAddress: '127.9.9.9' });
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  const verified = await rehearsal.verify();
  expect(verified?.output).toMatch(/relay-addresses.*held-replies.*no-bypass/s);
  expect(verified).toMatchObject({ code: 0 });
  const metrics = await fetch(`http://${rehearsal.endpoints.addressOf(master)}:${GATEWAY_PORT}/metrics`);
  expect(await metrics.text()).toMatch(/^redis_sentinel_gateway_relay_confirmation_seconds_count [1-9]/m);

  const writer = rehearsal.writer({ perSecond: 0, writers: 8, timeoutMs: 10_000 });
  await acknowledged(rehearsal, writer, 200);
  await rehearsal.deletePod(master);
  const newMaster = await rehearsal.masterOtherThan(master);
  await acknowledged(rehearsal, writer, 200);
  const report = await writer.report();
  const executed = await rehearsal.view.redis(newMaster, 'EVAL', "return #redis.call('KEYS', 'rehearsal:*')", '0');
  expect(report).toMatchObject({ lost: 0, acknowledged: executed });
});

it('loses no acknowledged write in a pause, a crash, and a full outage that destroys a volume', {
  tags: 'quick',
}, async () => {
  const { rehearsal, master: paused } = await healthyRehearsal(DURABLE);
  const writer = rehearsal.writer({ perSecond: 100 });
  const recovered = async () => {
    await rehearsal.healthy();
    await acknowledged(rehearsal, writer, 50);
    return rehearsal.healthy();
  };
  await recovered();
  rehearsal.freeze(paused);
  await rehearsal.masterOtherThan(paused);
  rehearsal.thaw(paused);

  const crashed = await recovered();
  rehearsal.killServer(crashed);
  await rehearsal.masterOtherThan(crashed);

  const wiped = await recovered();
  await crashAll(rehearsal);
  rehearsal.loseVolume(wiped);
  rehearsal.start();
  await recovered();
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

it('fails over at maxmemory after a replica has restarted twice', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ ...DURABLE, memory: Size.mebibytes(128) });
  const { view, servers } = rehearsal;
  const { maxmemory, used_memory: used } = await view.info(master, 'memory');
  const keys = Math.ceil((Number(maxmemory) - Number(used)) / 2 ** 20) + 8;
  // A script that has begun to write may exceed the limit. No later write fits.
  await view.redis(master, 'EVAL', `for i = 1, ${keys} do redis.call('SETRANGE', i, 2 ^ 20 - 100, 'x') end`, '0');
  await expect(view.redis(master, 'SET', 'more', '1')).rejects.toThrow('OOM');
  const restarted = servers.find((pod) => pod !== master) as string;
  for (const _ of [1, 2]) {
    await rehearsal.crashPod(restarted);
    rehearsal.start([restarted]);
    // A full Redis 8.8 refuses SUBSCRIBE, so the restarted Sentinel never reports a healthy topology.
    const isInSync = async () => (await view.info(restarted, 'replication')).slave_priority === '100';
    await rehearsal.until(isInSync, `${restarted} is not in sync`, { everyMs: 100 });
    await untilStored(rehearsal, keys);
  }
  await Promise.all([restarted, master].map((pod) => rehearsal.crashPod(pod)));
  rehearsal.start([restarted]);
  expect(await view.redis(await rehearsal.masterOtherThan(master, 30_000), 'DBSIZE')).toBe(keys);
});

it('works with TLS and users, also after a new password and a restart of the gateway', { tags: 'long' }, async () => {
  const { rehearsal, master } = await startWithUsers({
    ...DURABLE,
    tls: Tls.fromSecret(undefined, { clients: 'required' }),
  });
  const writer = rehearsal.writer({ user: 'shop', password: SHOP, keys: 'shop:' });
  await acknowledged(rehearsal, writer, 50);
  const accessFile = () => readFileSync(join(rehearsal.folder, master, 'volumes/run', RELAY_ACCESS_FILE), 'utf8');
  const before = accessFile();
  rehearsal.changePassword('another-password-of-the-topology', 'password');
  for (const pod of rehearsal.servers) rehearsal.refreshSecret(pod);
  await rehearsal.until(() => accessFile() !== before, 'the relay did not get the new password');
  await rehearsal.container(master, 'gateway').kill();
  rehearsal.container(master, 'gateway').start();
  await acknowledged(rehearsal, writer, 50);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  const verified = await rehearsal.verify();
  expect(verified?.code, verified?.output).toBe(0);
});

it('fails its verification while a client bypasses the relay', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  const { endpoints } = rehearsal;
  const sendDirectly = async (localAddress: string, commands: string) => {
    const socket = connect({ host: endpoints.addressOf(master), port: MEMBER_REDIS_PORT, localAddress });
    onTestFinished(() => void socket.destroy());
    socket.write(`AUTH ${endpoints.password}\r\n${commands}`);
    await once(socket, 'data');
  };
  // A pool tests its idle connections with PING.
  await sendDirectly('127.9.9.8', 'SET key value\r\nPING\r\n');
  await sleep(11_000);
  await sendDirectly('127.9.9.9', 'SET key value\r\n');
  const verified = await rehearsal.verify();
  expect(verified?.code).toBe(1);
  const hosts = /found (.*?) connected directly/.exec(verified?.output ?? '')?.[1];
  expect(hosts?.split(', ').sort()).toEqual(['127.9.9.8', '127.9.9.9']);
});

it('passes its verification while the agents probe the servers', async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  const { endpoints } = rehearsal;
  const probes = ['', 'PING\r\n', 'AUTH agent wrong\r\n', `AUTH ${endpoints.password}\r\nPING\r\n`];
  // A pod that connects to its own Service arrives from another address. Probes overlap, so some are always open.
  const timer = setInterval(() => {
    for (const [index, probe] of probes.entries()) {
      const address = { host: endpoints.addressOf(master), port: MEMBER_REDIS_PORT };
      const socket = connect({ ...address, localAddress: `127.9.9.${index + 1}` }).on('error', () => {});
      socket.write(probe);
      setTimeout(() => socket.destroy(), 1000);
    }
  }, 250);
  onTestFinished(() => clearInterval(timer));
  const verified = await rehearsal.verify();
  expect(verified?.code, verified?.output).toBe(0);
});

it('reports every executed write as done in a switchover drill', { tags: 'long', timeout: 120_000 }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ ...DURABLE, verification: { drill: Drill.switchover() } });
  const writer = rehearsal.writer({ perSecond: 0, writers: 8, timeoutMs: 10_000 });
  const verified = await rehearsal.verify();
  expect(verified?.code, verified?.output).toBe(0);
  const report = await writer.report();
  const newMaster = await rehearsal.masterOtherThan(master);
  const executed = await rehearsal.view.redis(newMaster, 'EVAL', "return #redis.call('KEYS', 'rehearsal:*')", '0');
  expect(report).toMatchObject({ lost: 0, acknowledged: executed });
});

it('moves the master away from a hung gateway, past a replica whose gateway has exited', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  const [broken = '', working] = rehearsal.servers.filter((pod) => pod !== master);
  const writer = rehearsal.writer({ perSecond: 20 });
  await acknowledged(rehearsal, writer, 40);
  await rehearsal.container(broken, 'gateway').kill();
  signalAll(rehearsal.container(master, 'gateway').processes, 'SIGSTOP');
  await expect.poll(() => rehearsal.view.master(), { timeout: 40_000 }).toBe(working);
  rehearsal.container(broken, 'gateway').start();
  await acknowledged(rehearsal, writer, 10);
  expect(await writer.report()).toMatchObject({ lost: 0 });
});

it('moves the master soon after its agent has restarted beside a dead gateway', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  await rehearsal.container(master, 'agent').kill();
  await rehearsal.container(master, 'gateway').kill();
  rehearsal.container(master, 'agent').start();
  await rehearsal.masterOtherThan(master, 9000);
});

it('runs a slow script once, although ioredis resends commands after a disconnection', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  const { addressOf, password } = rehearsal.endpoints;
  let closed = 0;
  const open = async () => {
    const client = new Redis({ host: addressOf(master), port: REDIS_PORT, password });
    onTestFinished(() => client.disconnect());
    await client.ping();
    return client.on('close', () => closed++);
  };
  const [runner, reader] = [await open(), await open()];
  // The reader gets BUSY errors, as it does without a relay.
  const reads = setInterval(() => reader.get('runs').catch(() => {}), 50);
  onTestFinished(() => clearInterval(reads));
  const script = `local function now() local time = redis.call('TIME') return time[1] + time[2] / 1e6 end
    local stop = now() + 1.3
    while now() < stop do end
    return redis.call('INCR', 'runs')`;
  expect([await runner.eval(script, 0), await reader.get('runs'), closed]).toEqual([1, '1', 0]);
  expect(await rehearsal.healthy()).toBe(master);
});

it('has status report a hung gateway once', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  const settings = readSettings(rehearsal.container(master, 'agent').plan.env);
  const findings = async () => {
    // In a rehearsal, addresses stand in for the names of the pods' Services.
    const tests = (await testConnections(settings, [])).map((test) => ({
      ...test,
      service: rehearsal.endpoints.podAt(test.service) ?? test.service,
    }));
    return rootCauses([...connectionFindings({ pod: master, tests }, undefined, master)]).map(({ message }) => message);
  };
  expect(await findings()).toEqual([]);
  signalAll(rehearsal.container(master, 'gateway').processes, 'SIGSTOP');
  expect(await findings()).toEqual([expect.stringContaining(`The gateway of ${master} serves no clients`)]);
});

it.runIf(hasEngine('valkey'))('never redirects a client of Valkey past the relay', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal({ ...DURABLE, engine: Engine.valkey() });
  const { addressOf, password } = rehearsal.endpoints;
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  const client = Connection.open({
    host: addressOf(replica),
    port: RELAY_READ_PORT,
    password,
    connectTimeoutMs: 20_000,
  });
  onTestFinished(() => client.close());
  const replies = [await client.send(['CLIENT', 'CAPA', 'redirect']), await client.send(['SET', 'key', '1'])];
  expect(JSON.stringify(replies)).toMatch(/NOPERM.*READONLY/);
});

it('can be migrated through its relay while clients write', { tags: 'long', timeout: 120_000 }, async () => {
  const [{ rehearsal: source, master }, target] = await Promise.all([healthyRehearsal(DURABLE), receivingTopology()]);
  await podOf(source, master).ask('SET', 'key', 'moved');
  const side = topologySide('source', source);
  const migration = await new RunningMover(target, side).until('following');
  expect(await side.source()).toMatchObject({ port: RELAY_READ_PORT });
  const writer = source.writer({ writers: 4, timeoutMs: 10_000 });
  await acknowledged(source, writer, 100);
  await migration.cutOver();
  const copied = await podOf(target).ask('EVAL', "return #redis.call('KEYS', 'rehearsal:*')", '0');
  expect(await writer.report()).toMatchObject({ lost: 0, acknowledged: copied });
  expect(await podOf(target).ask('GETSET', 'key', 'new')).toBe('moved');
});
