import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { GATEWAY_PORT } from '../../../src/contract/ports.js';
import { RELAY_ACCESS_FILE } from '../../../src/contract/relay.js';
import { Profile, Tls } from '../../../src/index.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { SHOP, startWithUsers } from './support/users.js';

const DURABLE = { profile: Profile.DURABLE };

it('passes its verification, and reports every executed write as done in a switchover', async () => {
  const { rehearsal, master } = await healthyRehearsal(DURABLE);
  const verified = await rehearsal.verify();
  expect(verified?.output).toMatch(/relay-addresses.*held-replies.*no-bypass/s);
  expect(verified).toMatchObject({ code: 0 });
  const metrics = await fetch(`http://${rehearsal.sites.addressOf(master)}:${GATEWAY_PORT}/metrics`);
  expect(await metrics.text()).toMatch(/^redis_sentinel_gateway_relay_confirmation_seconds_count [1-9]/m);

  const writer = rehearsal.writer({ perSecond: 0, writers: 8, timeoutMs: 10_000 });
  await acknowledged(rehearsal, writer, 200);
  await rehearsal.deletePod(master);
  const heir = await rehearsal.masterOtherThan(master);
  await acknowledged(rehearsal, writer, 200);
  const report = await writer.report();
  const executed = await rehearsal.view.redis(heir, 'EVAL', "return #redis.call('KEYS', 'rehearsal:*')", '0');
  expect(report).toMatchObject({ lost: 0, acknowledged: executed });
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
  const socket = connect({ host: rehearsal.sites.addressOf(master), port: 6379, localAddress: '127.9.9.9' });
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  expect(await rehearsal.verify()).toMatchObject({ code: 1, output: expect.stringContaining('127.9.9.9 connected') });
});
