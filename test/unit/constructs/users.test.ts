import { App, Chart } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { describe, expect, it } from 'vitest';
import { clientVariables } from '../../../src/constructs/access/client-facts.js';
import { withoutUnknownDenials } from '../../../src/contract/engine/unsafe-commands.js';
import { USER_LIST_KEY, type UserList, userSecretName } from '../../../src/contract/users.js';
import {
  Auth,
  type AuthOptions,
  Engine,
  Network,
  RedisSentinel,
  type RedisSentinelProps,
  Tls,
} from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

const ALL_COMMANDS = { allowHashFieldTtls: true, allowUnsafeCommands: ['vadd'] } as const;

const USERS = [
  { name: 'shop', keys: ['shop:*'], channels: ['shop:*'] },
  { name: 'report', keys: ['*'], secret: { name: 'report-redis' } },
];
const withUsers = (props: RedisSentinelProps = {}) =>
  synth({
    auth: Auth.fromSecret(undefined, { users: USERS }),
    metrics: { exporter: true },
    ...ALL_COMMANDS,
    ...props,
  });

/** Returns the ConfigMap's list of the applications' users. */
function listOf({ one }: ReturnType<typeof synth>): UserList {
  return JSON.parse(one('ConfigMap', 'cache-acl-users').data[USER_LIST_KEY]);
}

function rulesOf(topology: ReturnType<typeof synth>): Record<string, string[]> {
  return Object.fromEntries(listOf(topology).users.map(({ name, rules }) => [name, rules.split(' ')]));
}

/** Returns the ACL rules of each user in an ACL file. */
function rights(config: PlainObject, file: 'users.acl' | 'sentinel-users.acl'): Record<string, string[]> {
  const lines: string[] = config.data[file].trimEnd().split('\n');
  return Object.fromEntries(
    lines.map((line) => line.replace(/^user /, '').split(' ')).map(([name, ...granted]) => [name, granted]),
  );
}

describe('ACL permissions', () => {
  it('start from -@all and contain no passwords', () => {
    const { config } = withUsers({ verification: true });
    for (const file of ['users.acl', 'sentinel-users.acl'] as const) {
      const { 'cli:admin': ofAdmin, ...others } = rights(config, file);
      expect(ofAdmin).toEqual(['~*', '&*', '+@all']);
      for (const granted of Object.values(others)) {
        expect(granted).toContain('-@all');
        for (const rule of granted) expect(rule).toMatch(/^([~&]|%[RW]+~|\(?[-+])/);
      }
    }
  });

  it('of applications are as configured, and exclude dangerous commands by default', () => {
    const { shop, report } = rulesOf(withUsers());
    const defaults = [
      '-@all',
      '+@all',
      '-@admin',
      '-@dangerous',
      '-function',
      '-script|debug',
      '+info',
      '+role',
      '+module|list',
      '+lastsave',
    ];
    const unconfined =
      '-scan -randomkey -keys -client|tracking -flushdb -flushall -swapdb -georadius -georadiusbymember -pubsub'.split(
        ' ',
      );
    expect(shop).toEqual(['~shop:*', '&shop:*', ...defaults, ...unconfined]);
    expect(report?.slice(0, 2)).toEqual(['%R~*', '~[^r]*']);
    expect(report).toEqual(rights(synth(ALL_COMMANDS).config, 'users.acl').default);
    const granted = { keys: ['%R~a:*', 'b'], channels: [], commands: ['+get', '+config|get'] };
    const { odd } = rulesOf(
      synth({ ...ALL_COMMANDS, auth: Auth.fromSecret('x', { users: [{ name: 'odd', ...granted }] }) }),
    );
    expect(odd).toEqual(['%R~a:*', '~b', '-@all', '+get', '+config|get', ...unconfined]);
  });

  it.each([
    [['+@all', '+pubsub|numsub'], '-pubsub +pubsub|numsub'],
    [['+@pubsub', '+pubsub|numsub', '+pubsub|numpat'], '-pubsub +pubsub|numsub +pubsub|numpat'],
    [['+@all', '+pubsub|numsub', '-pubsub'], '-pubsub +pubsub|numsub -pubsub'],
  ])('with %j include no other subcommand of PUBSUB', (commands, end) => {
    const auth = Auth.fromSecret('x', { users: [{ name: 'odd', keys: ['odd:*'], commands }] });
    const { odd = [] } = rulesOf(synth({ ...ALL_COMMANDS, auth }));
    expect(odd.slice(-end.split(' ').length).join(' ')).toBe(end);
  });

  it('do not depend on the verification Job, so that `cdkrs verify` works without one', () => {
    expect(withUsers().config).toEqual(withUsers({ verification: { compareKeys: 10 } }).config);
    expect(rights(synth().config, 'users.acl')).toHaveProperty('verification');
  });

  it('of the Sentinel user depend on the engine', () => {
    const sentinel = (engine: Engine) => rights(withUsers({ engine }).config, 'users.acl').sentinel;
    expect(sentinel(Engine.valkey())).toContain('+failover');
    expect(sentinel(Engine.redis())).not.toContain('+failover');
  });

  it.each([
    [undefined, 'drained'],
    ['closed', 'closed'],
    ['open', 'open'],
    ['used', 'open'],
  ] as const)('with defaultUser %s leave the default user %s', (defaultUser, state) => {
    expect(listOf(withUsers({ auth: Auth.fromSecret(undefined, { users: USERS, defaultUser }) })).defaultUser).toBe(
      state,
    );
  });
});

describe.each([
  ['generated', (options: AuthOptions) => Auth.generated(options)],
  ['existing', (options: AuthOptions) => Auth.fromSecret('mine', options)],
  [
    'external',
    (options: AuthOptions) =>
      Auth.externalSecret({ store: { name: 'vault' }, remoteKey: 'a', property: 'b', ...options }),
  ],
])('with a %s Secret', (_, auth) => {
  const templates = (options: AuthOptions) =>
    synth({ auth: auth(options), access: { master: true } })
      .objects.filter(({ kind }) => kind === 'StatefulSet' || kind === 'Deployment')
      .map(({ spec }) => spec.template);

  it.each<AuthOptions>([
    { users: [{ name: 'shop' }] },
    { users: [{ name: 'shop', channels: ['a'], commands: ['+get'] }], defaultUser: 'open' },
    { users: ['shop', 'constructor'].map((name) => ({ name, keys: [`${name}:*`] })) },
  ])('the pods are the same as without users: %j', (options) => {
    expect(templates(options)).toEqual(templates({}));
  });
});

describe("a user's own Secret", () => {
  it('has a valid name that no other user or topology gets', () => {
    const users = ['a', 'A', 'a.', 'a_', 'a-', 'a-b', 'a_b', 'a.b', 'b', 'user-a', 'user.a', 'constructor'];
    const names = ['shop', 'shop-user', 'shop-user-a'].flatMap((topology) =>
      users.map((user) => userSecretName(topology, user)),
    );
    expect(new Set(names).size).toBe(names.length);
    for (const name of names) expect(name).toMatch(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/);
  });

  it.each(['password', 'password.next', 'shop.previous', 'cdk8s-redis-sentinel.owner', 'ca.crt'])(
    'cannot get its password in the key %s, which has another use',
    (name) => {
      const users = ['shop', name].map((one) => ({ name: one, keys: [`${one}:*`] }));
      expect(() => synth({ auth: Auth.generated({ users }), tls: Tls.fromSecret() })).toThrow(
        'must have its own Secret key',
      );
    },
  );

  function secretsOfWorker(namespace: string, options: object, props: RedisSentinelProps = {}) {
    const chart = new Chart(new App(), 'chart', { namespace: 'caches' });
    const auth = Auth.generated({ users: [{ name: 'data' }] });
    const network = Network.clients({ namespaces: ['data'] });
    const cache = new RedisSentinel(chart, 'cache', { name: 'cache', auth, network, tls: Tls.fromSecret(), ...props });
    cache.bind(
      new Deployment(chart, 'worker', { metadata: { namespace }, containers: [{ image: 'worker:1' }] }),
      options,
    );
    const { volumes } = chart.toJson().find(({ kind }) => kind === 'Deployment').spec.template.spec;
    return volumes.flatMap(({ secret }: PlainObject) => (secret ? `${secret.secretName}/${secret.items[0].key}` : []));
  }

  it.each([{}, { sidecar: true }])('is all that a workload in another namespace needs: %j', (options) => {
    expect(() => secretsOfWorker('data', options)).toThrow(
      "Copy the Secret 'cache.user.data', which has only this user's password and the CA",
    );
    expect(secretsOfWorker('data', { ...options, secret: 'copy' }).sort()).toEqual(['copy/ca.crt', 'copy/data']);
  });

  it.each([
    ['data', 'cache.user.shop'],
    ['caches', 'cache.user.shop'],
    ['data', 'cache.user.date'],
  ])("cannot be replaced in the namespace %s by another user's Secret %s", (namespace, secret) => {
    expect(() => secretsOfWorker(namespace, { secret })).toThrow(
      `'${secret}' belongs to another user. Pass 'cache.user.data'`,
    );
  });

  it('holds back the pods in the same namespace until it exists', () => {
    expect(secretsOfWorker('caches', {})).toContain('cache.user.data/cdk8s-redis-sentinel.owner');
  });

  it('does not exist without Jobs, so the advice is to copy single keys', () => {
    const props = { internalSecret: 'mine', auth: Auth.fromSecret('all', { users: [{ name: 'data' }] }) };
    expect(secretsOfWorker('caches', {}, props)).toEqual(['all/data', 'cache-tls/ca.crt']);
    expect(() => secretsOfWorker('data', {}, props)).toThrow("with only the key 'data' of that Secret");
    expect(() => secretsOfWorker('data', { secret: 'copy' }, props)).toThrow(
      "with only the key 'ca.crt' of that Secret",
    );
  });
});

describe('passwords of users', () => {
  it('are mounted only in the agent, and the verification Job gets only its own', () => {
    const { one, all } = withUsers({ verification: true });
    const { spec } = one('StatefulSet', 'cache').spec.template;
    const users = spec.volumes.find(({ name }: PlainObject) => name === 'users');
    expect(users.projected).toEqual({
      defaultMode: 0o440,
      sources: [
        { secret: { name: 'report-redis', optional: true, items: [{ key: 'password', path: 'report' }] } },
        {
          secret: {
            name: 'cache-internal-auth',
            optional: true,
            items: [{ key: 'verification', path: 'verification' }],
          },
        },
      ],
    });
    const withMount = (volume: string) =>
      [...spec.initContainers, ...spec.containers]
        .filter(({ volumeMounts = [] }: PlainObject) => volumeMounts.some(({ name }: PlainObject) => name === volume))
        .map(({ name }: PlainObject) => name);
    for (const volume of ['internal-auth', 'auth', 'acl', 'users', 'kept'])
      expect(withMount(volume)).toEqual(['agent']);
    expect(withMount('exporter')).toEqual(['agent', 'exporter']);
    const job = all('Job').find(({ metadata }) => metadata.name.startsWith('cache-verify-'));
    const [secret] = job.spec.template.spec.volumes.flatMap(({ secret }: PlainObject) => secret ?? []);
    expect(secret).toMatchObject({
      secretName: 'cache-internal-auth',
      items: [{ key: 'verification', path: 'password' }],
    });
  });

  it('are generated separately by the Job', () => {
    const { all } = withUsers({ auth: Auth.generated({ users: USERS }), verification: true });
    const job = all('Job').find(({ metadata }) => metadata.name.startsWith('cache-auth-'));
    const env = job.spec.template.spec.containers[0].env;
    expect(env.find(({ name }: PlainObject) => name === 'SECRET_KEY').value).toBe('password shop');
  });

  it('come from one ExternalSecret entry, with a property for each user', () => {
    const store = { store: { name: 'vault' }, remoteKey: 'redis', property: 'password' };
    const { one } = withUsers({ auth: Auth.externalSecret({ ...store, users: USERS }) });
    const data = one('ExternalSecret').spec.data.map(({ secretKey, remoteRef }: PlainObject) => [
      secretKey,
      remoteRef.property,
    ]);
    expect(data).toEqual([
      ['password', 'password'],
      ['shop', 'shop'],
    ]);
  });

  it('all equal the literal password if there is one', () => {
    const { one } = withUsers({ allowInsecureAuth: true, auth: Auth.literal('x', { users: USERS }) });
    expect(one('Secret').stringData).toEqual({ password: 'x', shop: 'x' });
  });
});

it('the exporter logs in as its own user, and does not read the configuration, which contains passwords', () => {
  const { one } = withUsers();
  const { containers } = one('StatefulSet', 'cache').spec.template.spec;
  const { command } = containers.find(({ name }: PlainObject) => name === 'exporter');
  expect(command).toEqual(expect.arrayContaining(['-redis.user=exporter', '-config-command=-']));
});

describe('an application', () => {
  function bound(options: object, users = USERS) {
    const chart = new Chart(new App(), 'chart', { namespace: 'caches' });
    const cache = new RedisSentinel(chart, 'cache', { name: 'cache', auth: Auth.fromSecret(undefined, { users }) });
    const shop = new Deployment(chart, 'shop', { containers: [{ image: 'registry.example/shop:1' }] });
    cache.bind(shop, options);
    const { spec } = chart.toJson().find(({ kind }) => kind === 'Deployment').spec.template;
    const env = Object.fromEntries(spec.containers[0].env.map(({ name, value }: PlainObject) => [name, value]));
    return { env, secret: spec.volumes[0].secret };
  }

  it("gets only its own user's name and password", () => {
    const { env, secret } = bound({ user: 'report' });
    expect(env.REDIS_USERNAME).toBe('report');
    expect(secret).toEqual({ secretName: 'report-redis', items: [{ key: 'password', path: 'password' }] });
  });

  it('can omit the user if there is only one', () => {
    expect(bound({}, [{ name: 'shop' }] as never).env.REDIS_USERNAME).toBe('shop');
  });

  it.each([
    [{}, /got none\. Choose one of shop, report/],
    [{ user: 'sohp' }, /got 'sohp'\. Choose one of shop, report/],
  ])('must name a valid user if there are several: %o', (options, says) => {
    expect(() => bound(options)).toThrow(says);
  });

  it("finds each user's Secret in the client ConfigMap", () => {
    const { cache } = withUsers();
    const variables = clientVariables(cache.clientFacts);
    expect(JSON.parse(variables.REDIS_USERS_JSON ?? '')).toEqual([
      { name: 'shop', secret: 'cache-auth', key: 'shop' },
      { name: 'report', secret: 'report-redis', key: 'password' },
    ]);
    expect(variables).not.toHaveProperty('REDIS_PASSWORD_SECRET_NAME');
    const alone = synth({ auth: Auth.fromSecret(undefined, { users: [{ name: 'shop' }] }) }).cache;
    expect(clientVariables(alone.clientFacts)).toMatchObject({
      REDIS_USERNAME: 'shop',
      REDIS_PASSWORD_SECRET_NAME: 'cache-auth',
      REDIS_PASSWORD_SECRET_KEY: 'shop',
    });
  });
});

it.each<RedisSentinelProps>([
  { internalSecret: 'cache-auth' },
  { auth: Auth.fromSecret('cache-internal-auth') },
  { internalSecret: 'report-redis', auth: Auth.generated({ users: USERS }) },
])('an application cannot be given the internal Secret: %#', (props) => {
  expect(() => synth(props)).toThrow(/must not hold both the internal password and an application's/);
});

it('no Job creates a Secret if both Secrets are provided', () => {
  const { all, one } = synth({ internalSecret: 'mine', auth: Auth.fromSecret() });
  expect([all('Job'), all('Role')]).toEqual([[], []]);
  expect(one('StatefulSet').spec.template.spec.volumes[1].secret).toMatchObject({ secretName: 'mine', optional: true });
});

it.each<[string, RedisSentinelProps, boolean]>([
  ['the default user on Redis', {}, false],
  ['a user with all commands', { auth: Auth.generated({ users: [{ name: 'shop', commands: ['+@all'] }] }) }, false],
  [
    'a user that names the command',
    { auth: Auth.generated({ users: [{ name: 'shop', commands: ['+hexpire'] }] }) },
    true,
  ],
  ['allowHashFieldTtls', { allowHashFieldTtls: true }, true],
  ['Valkey', { engine: Engine.valkey() }, true],
])('HEXPIRE is denied unless it is safe or was asked for: %s', (_, props, isAllowed) => {
  const topology = synth(props);
  expect((rulesOf(topology).shop ?? rights(topology.config, 'users.acl').default)?.includes('-hexpire')).toBe(
    !isAllowed,
  );
});

it.each([
  ['7.2.9', 'user a +@all -hset'],
  ['7.4.7', 'user a +@all -hexpire -hset'],
  ['8.0.0', 'user a +@all -hexpire -hset -hgetex'],
])('Redis %s gets no rule for a field TTL command that it lacks', (version, expected) => {
  expect(withoutUnknownDenials('user a +@all -hexpire -hset -hgetex', version)).toBe(expected);
});

it.each<[RedisSentinelProps, string[]]>([
  [{ engine: Engine.redis('7.4') }, []],
  [{}, ['-vadd']],
  [{ engine: Engine.redis('8.8') }, ['-vadd', '-xdel', '-xdelex', '-xackdel']],
  [{ engine: Engine.redis('8.10.5-alpine'), allowUnsafeCommands: ['vadd', 'xdel'] }, ['-xdelex', '-xackdel']],
  [{ engine: Engine.redis('8.12.2') }, ['-vadd']],
  [{ engine: Engine.valkey() }, []],
  [{ images: { redis: 'mirror.example.com/redis:8.8.6-alpine' } }, ['-vadd', '-xdel', '-xdelex', '-xackdel']],
  [{ engine: Engine.redis('7.4'), images: { redis: `redis:8.2@sha256:${'0'.repeat(64)}` } }, ['-vadd']],
  [{ engine: Engine.redis('8.8'), images: { redis: 'example.com/ours:1' } }, ['-vadd', '-xdel', '-xdelex', '-xackdel']],
  [{ engine: Engine.redis('8.8'), images: { redis: 'redis:8' } }, ['-vadd', '-xdel', '-xdelex', '-xackdel']],
])('the commands that lose data are denied on the affected versions: %j', (props, denied) => {
  expect(rights(synth(props).config, 'users.acl').default?.filter((rule) => /^-[vx]/.test(rule))).toEqual(denied);
});

it.each([
  [false, 3],
  [true, 0],
])("with stopped: %s, the Job for the users' Secrets waits for %i agents", (stopped, count) => {
  const job = withUsers({ stopped })
    .all('Job')
    .find(({ metadata }) => metadata.name.startsWith('cache-user-secrets-'));
  const { env } = job.spec.template.spec.containers[0];
  expect(JSON.parse(env.find(({ name }: PlainObject) => name === 'USER_SECRETS').value).agents).toHaveLength(count);
});
