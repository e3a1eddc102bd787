import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Auth, Profile, type RedisSentinelProps, Tls } from '../../../src/index.js';
import type { EngineContainer } from '../../../src/programs/agent/engine/container.js';
import { Engines } from '../../../src/programs/agent/loop/engines.js';
import { Accounts, userLister } from '../../../src/programs/agent/secrets/accounts.js';
import type { TlsStore } from '../../../src/programs/agent/secrets/tls-store.js';
import { UserPasswords } from '../../../src/programs/agent/secrets/user-passwords.js';
import { testContext } from '../../support/agent/test-context.js';
import { type PlainObject, synth } from './synth.js';
import { TOPOLOGIES } from './topologies.js';

const SERVERS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
/** A password that looks like a placeholder, a replacement pattern and a comment. */
const PASSWORD = '<port> $& # x';

/** Returns the files that an agent writes, given the manifest's templates and its settings for passwords and TLS. */
async function written(props: RedisSentinelProps, change = (template: string) => template) {
  const { config, all } = synth(props);
  const containers = all('StatefulSet')[0].spec.template.spec.initContainers;
  const variables = containers
    .find(({ name }: PlainObject) => name === 'agent')
    .env.filter(({ name }: PlainObject) => /TLS|PLAIN|MASTER_NAME|GATEWAY_PORT/.test(name))
    .map(({ name, value }: PlainObject) => [name, value]);
  if (!config.data['redis.conf'].includes('<password>')) variables.push(['PASSWORD_FILE', 'none']);
  const context = testContext(SERVERS, Object.fromEntries(variables), { password: PASSWORD });
  const { configDir, runDir, dataDir, tls } = context.settings;
  for (const [file, text] of Object.entries<string>(config.data)) writeFileSync(join(configDir, file), change(text));
  mkdirSync(join(dataDir, 'sentinel'));

  const userPasswords = new UserPasswords(runDir, userLister(context.settings, context.knownUsers));
  const accounts = new Accounts(context.settings, context.passwords, context.knownUsers, userPasswords);
  const tlsStore = tls && ({ config: tls } as TlsStore);
  const container = { waitingRun: { token: 'a', version: 'v=8.2.0' }, order() {} } as unknown as EngineContainer;
  const engines = new Engines(
    { ...context, accounts, tlsStore },
    container,
    container,
    async () => [],
    () => {},
  );
  await engines.startServer({ do: 'start-server' });
  const epochs = { configEpoch: 1, leaderEpoch: 1, currentEpoch: 1 };
  await engines.startSentinel({ do: 'start-sentinel', master: '10.0.0.2', ...epochs });
  return {
    templates: config.data,
    'redis.conf': readFileSync(join(runDir, 'redis.conf'), 'utf8'),
    'sentinel.conf': readFileSync(join(dataDir, 'sentinel/sentinel.conf'), 'utf8'),
  };
}

describe('the manifest', () => {
  test('shows the role, the passwords and the quorum', () => {
    const { data } = synth({ servers: 5, quorum: 4, masterName: 'primary' }).config;
    expect(data['redis.conf']).toMatch(/^requirepass <.*^masterauth <.*^replicaof </ms);
    expect(data['sentinel.conf']).toMatch(/^sentinel monitor primary \S+ \S+ 4$.*^<acl-users>$/ms);
  });

  test('shows no requirepass if there is no password', () => {
    const { data } = synth({ auth: Auth.none() }).config;
    expect(data['redis.conf'] + data['sentinel.conf']).not.toMatch(/^requirepass/m);
  });

  test('cannot copy the password into another directive', () => {
    expect(() => synth({ redisConfig: { 'proc-title-template': '<password>' } })).toThrow(
      "'redisConfig.proc-title-template' must not contain <password>",
    );
  });
});

describe('the agent', () => {
  const users = [{ name: 'shop' }];
  const stages = [
    ...(['accept', 'internal', 'prefer'] as const).map(
      (transition) =>
        [
          `the TLS stage ${transition}`,
          { profile: Profile.ASYNC, tls: Tls.fromSecret('tls', { transition }) },
        ] as const,
    ),
    ...(['used', 'open'] as const).map(
      (defaultUser) =>
        [`a default user that is ${defaultUser}`, { auth: Auth.generated({ users, defaultUser }) }] as const,
    ),
  ];

  test.each([...Object.entries(TOPOLOGIES), ...stages])(
    "writes only the manifest's directives: %s",
    async (_, props) => {
      const files = await written(props);
      const directives = (text: string): string[] => text.match(/^(sentinel )?[a-z]\S+/gm) ?? [];
      for (const file of ['redis.conf', 'sentinel.conf'] as const) {
        const shown = [
          ...directives(files.templates[file]),
          'user',
          'sentinel known-replica',
          'sentinel known-sentinel',
        ];
        expect(shown).toEqual(expect.arrayContaining(directives(files[file])));
      }
    },
  );

  test("writes only the hash of the applications' password to sentinel.conf, which is on the volume", async () => {
    const config = (await written({}))['sentinel.conf'];
    expect(config).not.toContain(PASSWORD);
    expect(config).toMatch(/^user default on #\w{64} /m);
  });

  test('inserts a password literally', async () => {
    expect((await written({}))['redis.conf']).toContain(`\nrequirepass "${PASSWORD}"\n`);
  });

  test.each([
    ['\nrequirepass', '\n# requirepass', 'lacks the line with <password>'],
    ['\nreplicaof', '\n # replicaof', 'lacks the line with <closed-port>'],
    ['<master-address>', '10.0.0.9', 'lacks the line with <master-address>'],
    ['<password>', '<pasword>', 'has the placeholder <pasword>'],
  ])('refuses a template in which %j became %j', async (from, to, message) => {
    await expect(written({}, (template) => template.replace(from, to))).rejects.toThrow(message);
  });
});
