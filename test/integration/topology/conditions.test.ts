// @module-tag long
import { Duration, Size } from 'cdk8s';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { Finding } from '../../../src/cli/status/evaluation.js';
import { Connection } from '../../../src/redis/connection.js';
import { asAdmin } from '../../support/logins.js';
import { commandFor } from './support/command.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { evaluated, untilEvaluated } from './support/status.js';
import { startWithUsers } from './support/users.js';

const reports = (rehearsal: Rehearsal, condition: string, message: RegExp) =>
  untilEvaluated(rehearsal, ({ verdict, findings }) => {
    const matches = (finding: Finding) => finding.condition === condition && message.test(finding.message);
    return verdict === 'unhealthy' && findings.some(matches);
  });
const recovers = (rehearsal: Rehearsal) => untilEvaluated(rehearsal, ({ verdict }) => verdict === 'healthy');

it('status is unhealthy while the master refuses writes or clients, and gives the reason', async () => {
  // A pause that outlasts `downAfter` would end in a switchover.
  const failover = { downAfter: Duration.seconds(30) };
  const { rehearsal, master } = await healthyRehearsal({ memory: Size.mebibytes(128), failover });
  const { endpoints } = rehearsal;
  const client = Connection.open({ ...asAdmin(rehearsal, master), port: endpoints.redisPort });
  await recovers(rehearsal);

  const write = (key: number) => client.send(['SET', `cart:${key}`, 'x'.repeat(100_000)]);
  for (let key = 0; (await write(key)).kind === 'reply'; key++) await client.send(['WAIT', '2', '1000']);
  const full = await reports(rehearsal, 'MemoryFull', /OOM: the master uses [\d.]+ MiB of [\d.]+ MiB/);
  expect(full.findings).toMatchObject([{ fix: expect.stringContaining('`memory`') }]);
  await client.send(['FLUSHALL']);
  await recovers(rehearsal);

  // The relay would hold the reply to a client that has written until the pause ends.
  await rehearsal.view.redis(master, 'CLIENT', 'PAUSE', '30000', 'WRITE');
  await reports(rehearsal, 'WritesRefused', /no reply in time/);
  await rehearsal.view.redis(master, 'CLIENT', 'UNPAUSE');
  await recovers(rehearsal);

  await client.send(['CONFIG', 'SET', 'maxclients', '5']);
  await reports(rehearsal, 'ClientLimitReached', /\d+ of 5 are open\. \d+ of them come from 127\./);
  client.close();
}, 180_000);

it('if a full master refuses SUBSCRIBE, as Redis 8.8 does, status reports that clients may find no master', async () => {
  const { rehearsal, master } = await healthyRehearsal({ memory: Size.mebibytes(128) });
  await recovers(rehearsal);
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'maxmemory', '1');
  const { endpoints } = rehearsal;
  const { password } = endpoints;
  const client = Connection.open({ host: endpoints.addressOf(master), port: endpoints.redisPort, password });
  const isRefused = (await client.send(['SUBSCRIBE', 'news'])).kind !== 'reply';
  client.close();
  await reports(rehearsal, 'MemoryFull', isRefused ? /refuses SUBSCRIBE.*find no master/ : /maxmemoryPolicy is \w+\.$/);
});

it("the agent's test write changes no data", async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await recovers(rehearsal);
  const info = () => rehearsal.view.info(master);
  const before = await info();
  const hasWritten = async () => (await evaluated(rehearsal)) && (await info()).cmdstat_set !== before.cmdstat_set;
  await rehearsal.until(hasWritten, 'there is no test write');
  expect(await rehearsal.view.redis(master, 'DBSIZE')).toBe(0);
});

it("status is unhealthy while an application's user is disabled, restricted or deleted", async () => {
  const { rehearsal } = await startWithUsers();
  const master = await rehearsal.healthy();
  await recovers(rehearsal);
  const setUser = (...rules: string[]) => rehearsal.view.redis(master, 'ACL', 'SETUSER', 'shop', ...rules);
  await setUser('off');
  await reports(rehearsal, 'UserChanged', /'shop' is disabled/);
  await setUser('on');
  await recovers(rehearsal);
  await setUser('-@write');
  await reports(rehearsal, 'UserChanged', /'shop' has other permissions/);
  await rehearsal.view.redis(master, 'ACL', 'DELUSER', 'shop');
  await reports(rehearsal, 'UserChanged', /'shop' was deleted/);
}, 120_000);

it('the user diagnostics can list clients and measure keys, but cannot read or write values', async () => {
  const { rehearsal } = await startWithUsers();
  const { run } = commandFor(rehearsal);
  const cli = async (...words: string[]) => {
    const { stdout, stderr } = await run(['cli', 'cache', '--timeout', '1m', ...words]);
    return stdout + stderr;
  };
  expect(await cli('--user', 'shop', '--', 'SET', 'shop:1', 'private')).toBe('OK\n');
  expect(await cli('--user', 'diagnostics', '--', 'CLIENT', 'LIST')).toContain('user=sentinel');
  expect(await cli('--user', 'diagnostics', '--', '--memkeys')).toMatch(/Biggest +string found .*shop:1/);
  expect(await cli('--user', 'diagnostics', '--', 'GET', 'shop:1')).toContain('NOPERM');
  expect(await cli('--user', 'diagnostics', '--', 'DEL', 'shop:1')).toContain('NOPERM');
}, 120_000);
