// @module-tag long
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { causesOf } from '../../../src/cli/diagnose/causes.js';
import { withKeyLabels } from '../../../src/cli/diagnose/key-names.js';
import type { MeasuredPod } from '../../../src/cli/diagnose/measure.js';
import type { PodEvidence } from '../../../src/contract/evidence.js';
import { Drill, Engine, Profile, Tls } from '../../../src/index.js';
import { encode } from '../../../src/redis/encode.js';
import { INSTALLED } from '../../support/configured-server.js';
import { inAgent, inAgentWithInput } from './support/in-agent.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { repeatDuringTest } from './support/repeat.js';
import { untilEvaluated } from './support/status.js';
import { loginOf, SECRET, sendAs, startWithUsers } from './support/users.js';

it.each(INSTALLED.map(({ kind }) => kind))(
  'on %s, the evidence names a slow script, a wrong password and the largest key, but contains no secret',
  async (kind) => {
    const { rehearsal, master } = await startWithUsers({ engine: Engine[kind]() });
    const replica = rehearsal.servers.find((pod) => pod !== master) ?? '';
    const send = (...command: string[]) => sendAs(rehearsal, 'server', master, loginOf('shop'), command);
    await send('MSET', 'shop:cart:1', 'private-value'.repeat(1000), 'shop:cart:2', 'private-value');
    const status = await untilEvaluated(rehearsal, ({ servers }) =>
      servers.every(({ workload }) => workload?.keys === 2),
    );
    repeatDuringTest(async () => {
      await send('EVAL', "for i = 1, 5e6 do end return redis.error_reply('private-error')", '0', 'private-argument');
      for (const user of ['shop', 'private-password-as-user']) {
        await sendAs(rehearsal, 'server', master, { user, password: 'private-password' }, ['PING']);
      }
    });

    const measure = async (pod: string) => ({
      pod,
      dropped: [],
      ...(await inAgent<PodEvidence>(rehearsal, pod, 'diagnose', '5000')),
    });
    const [ofMaster, ofReplica] = await Promise.all([measure(master), measure(replica)]);
    const messages = causesOf(status, [ofMaster, ofReplica]).map(({ message }) => message);
    expect(messages[0]).toMatch(/^EVAL blocks/);
    expect(messages).toContainEqual(expect.stringContaining("logs in as 'shop' with a wrong password"));
    expect(ofMaster.scan).toBeUndefined();
    expect(ofReplica.scan).toMatchObject({
      isComplete: true,
      largest: [{ name: 'shop:cart:1' }, { name: 'shop:cart:2' }],
      patterns: [{ name: 'shop:cart:*', keys: 2 }],
    });
    expect(JSON.stringify([ofMaster, ofReplica])).not.toContain('private');
  },
  120_000,
);

it.each(INSTALLED.map(({ kind }, i) => ({ kind, profile: i === 0 ? Profile.ASYNC : Profile.DURABLE })))(
  "on $kind, the probes of `verify` and `revoke` are no denials, and do not hide an application's",
  async ({ kind, profile }) => {
    const verification = { compareKeys: 10, drill: Drill.switchover() };
    const { rehearsal, master } = await startWithUsers({ engine: Engine[kind](), profile, verification });
    const denialsAfterProbes = async () => {
      expect(await rehearsal.verify()).toMatchObject({ code: 0 });
      await inAgentWithInput('an-old-password', rehearsal, master, 'test-password');
      return (await inAgent<PodEvidence>(rehearsal, master, 'diagnose', '0')).denials;
    };
    expect(await denialsAfterProbes()).toEqual([]);
    await sendAs(rehearsal, 'server', master, { user: 'shop', password: 'wrong' }, ['PING']);
    expect(await denialsAfterProbes()).toMatchObject([{ user: 'shop', reason: 'auth', count: 1 }]);
  },
  120_000,
);

it.for([Profile.DURABLE, Profile.ASYNC])(
  'a denial names its user, client and object, which a bundle hides (%#)',
  async (profile) => {
    const { rehearsal, master } = await startWithUsers({ profile });
    const { addressOf, redisPort: port } = rehearsal.endpoints;
    const denied = [
      ['127.0.0.7', 'shop', 'GET', 'bull:private'],
      ['127.0.0.8', 'shop', 'PSUBSCRIBE', 'private.pidbox'],
      ['127.0.0.9', 'report', 'KEYS', '*'],
    ] as const;
    for (const [localAddress, user, ...command] of denied) {
      const socket = connect({ host: addressOf(master), port, localAddress });
      for (const request of [['AUTH', user, SECRET[user]], command]) {
        socket.write(encode(request));
        await once(socket, 'data');
      }
      // A client that crashes leaves no connection behind.
      socket.destroy();
      await sleep(300);
    }
    const status = await untilEvaluated(rehearsal, () => true);
    // A busy server returns its log later than the gateway returns its own.
    await rehearsal.view.redis(master, 'CLIENT', 'PAUSE', '1500');
    const measured = [
      { pod: master, dropped: [], ...(await inAgent<PodEvidence>(rehearsal, master, 'diagnose', '0')) },
    ];
    const denials = (pods: MeasuredPod[]) => causesOf(status, pods).filter(({ cause }) => cause === 'Denied');
    expect(
      denials(measured)
        .map(({ message }) => message)
        .sort(),
    ).toEqual([
      `A client at 127.0.0.7 is denied the key "bull:private" as 'shop'.`,
      `A client at 127.0.0.8 is denied the channel "private.pidbox" as 'shop'.`,
      `A client at 127.0.0.9 is denied the command "keys" as 'report'.`,
    ]);
    expect(denials(measured).find(({ message }) => message.includes('"keys"'))?.fix).not.toMatch(/grant/i);
    const bundled = withKeyLabels(measured);
    expect(JSON.stringify([bundled, denials(bundled)])).not.toContain('private');
  },
);

it.for([
  ['durable', {}],
  ['durable with TLS', { tls: Tls.fromSecret() }],
  ['async', { profile: Profile.ASYNC }],
] as const)('in %s, the evidence counts the idle connections of each application', async ([, props]) => {
  const { rehearsal, master } = await healthyRehearsal(props);
  const { addressOf, redisPort: port, password = '', tls } = rehearsal.endpoints;
  const open = (localAddress: string, count: number, command: string[]) => {
    for (let opened = 0; opened < count; opened++) {
      const options = { host: addressOf(master), port, localAddress };
      const socket = tls ? connectTls({ ...options, ...tls }) : connect(options);
      socket.on('error', () => {}).write(encode(['AUTH', password]) + encode(command));
      onTestFinished(() => void socket.destroy());
    }
  };
  open('127.0.0.7', 40, ['GET', 'key']);
  open('127.0.0.8', 15, ['BLPOP', 'jobs', '0']);
  open('127.0.0.8', 15, ['SUBSCRIBE', 'news']);
  const busiest = async () =>
    (await inAgent<PodEvidence>(rehearsal, master, 'diagnose', '0')).server?.hosts.slice(0, 2);
  await expect.poll(busiest, { timeout: 30_000 }).toEqual([
    { host: '127.0.0.7', connections: 40, idle: 40 },
    { host: '127.0.0.8', connections: 30, idle: 0 },
  ]);
});
