import { App, Chart } from 'cdk8s';
import { Secret } from 'cdk8s-plus-34';
import { expect, test } from 'vitest';
import { topologyKeys } from '../../../../src/constructs/topology/props.js';
import {
  Auth,
  Engine,
  ExternalRedis,
  Maxmemory,
  Network,
  Persistence,
  RedisSentinel,
  Tls,
  TopologyValidationError,
} from '../../../../src/index.js';

function synthesize(props: object): unknown {
  const chart = new Chart(new App(), 'chart');
  new RedisSentinel(chart, 'cache', { name: 'cache', ...props });
  return chart.toJson();
}

test.each([
  [{ memory: '256Mi' }, "'memory' must be a value such as Size.mebibytes(256), got '256Mi'"],
  [{ profile: 'durable' }, "'profile' must be a value such as Profile.DURABLE, got 'durable'"],
  [{ tls: { secret: {} } }, "'tls' must be a value such as Tls.fromSecret("],
  [{ failover: { downAfter: 3000 } }, "'failover.downAfter' must be a value such as Duration.seconds(5), got 3000"],
  [{ resources: { redis: { limits: { memory: '1Gi' } } } }, "'resources.redis.limits.memory' must be a value such as"],
  [{ verification: { drill: 'switchover' } }, "'verification.drill' must be a value such as Drill.switchover()"],
  [{ servers: '5' }, "'servers' must be a whole number"],
  [{ backup: { schedule: '@daily' } }, "'backup.to' is required"],
  [{ memroy: 1 }, "'memroy' is unknown here; did you mean 'memory'?"],
  [{ users: [] }, "'users' is unknown here. It is an option of 'auth'."],
  [{ downAfter: 5 }, "'downAfter' is unknown here. It is an option of 'failover'."],
  [{ nodeSelector: {} }, "'nodeSelector' is unknown here. It is an option of 'pod'."],
  [{ access: { mastr: true } }, "did you mean 'master'?"],
])('the plain JavaScript props %j are a validation error', (props, message) => {
  expect(() => synthesize(props)).toThrow(TopologyValidationError);
  expect(() => synthesize(props)).toThrow(message);
});

test('no prop of a wrong type causes a TypeError', () => {
  for (const key of Object.keys(topologyKeys.entries)) {
    for (const value of [null, [[]], { unknown: {} }]) {
      expect(() => synthesize({ [key]: value }), `${key}: ${JSON.stringify(value)}`).toThrow(TopologyValidationError);
    }
  }
});

test('a password in place of `auth` is not repeated in the error', () => {
  expect(() => synthesize({ auth: 'hunter2' })).toThrow(/Auth\.fromSecret.*, got string$/);
});

test.each([
  { migrateFrom: ExternalRedis.server('old', { password: 'hunter2' as never }) },
  { migrateFrom: ExternalRedis.server('old', { password: 'a:hunter2' as never }) },
  { migrateTo: ExternalRedis.sentinels(['new'], { sentinelPassword: 'hunter2' as never }) },
  { migrateFrom: ExternalRedis.server('rediss://shop:hunter2@redis.example.com:6379') },
  { migrateTo: ExternalRedis.sentinels([':hunter2@redis.example.com']) },
  { standbyOf: { server: 'redis://:hunter2@west.example.com' } },
])('a password in place of a Secret, or in an address, is not repeated in the error: %#', (props) => {
  expect(() => synthesize(props)).toThrow(TopologyValidationError);
  expect(() => synthesize(props)).not.toThrow('hunter2');
});

test('a factory that is not called is reported without its source code', () => {
  expect(() => synthesize({ network: Network.open })).toThrow(/Network\.clients\(\), got a function$/);
});

test.each([
  { persistence: Persistence.appendOnly({ size: '8Gi' as never }) },
  { maxmemory: Maxmemory.of('8Gi' as never) },
])('a factory that is given a string for a size reports the expected type', (props) =>
  expect(() => synthesize(props)).toThrow("size' must be a value such as Size.mebibytes(256), got '8Gi'"),
);

test('a label may be called `name`', () => {
  expect(JSON.stringify(synthesize({ labels: { name: 'shop' } }))).toContain('"name":"shop"');
});

const untyped = (factory: unknown) => factory as (...values: unknown[]) => unknown;

test.each([
  [{ tls: untyped(Tls.fromSecret)({ name: 't', clients: 'required' }) }, 'Pass options separately'],
  [{ tls: untyped(Tls.fromSecret)('t', {}, { clients: 'required' }) }, 'Call Tls.fromSecret(secret, options)'],
  [{ tls: untyped(Tls.fromSecret)('t', { clients: true }) }, "'tls.clients' must be none, optional or required"],
  [{ engine: untyped(Engine.redis)('8.2.1', { digest: 'a' }) }, "'engine' has too many arguments"],
  [{ network: untyped(Network.open)({ namespaces: ['shop'] }) }, "'network.namespaces' is unknown"],
  [{ auth: untyped(Auth.generated)({ users: [{ name: 'a', keys: 'a:*' }] }) }, "'auth.users.0.keys' must be a list"],
  [
    { auth: untyped(Auth.generated)({ users: [{ name: 'a', secret: 'a' }] }) },
    "'auth.users.0.secret' must be a mapping",
  ],
  [{ auth: untyped(Auth.generated)({ users: [undefined] }) }, "'auth.users.0' is required"],
  [{ users: [{ name: 'shop' }] }, "'users' is unknown"],
  [{ registry: { name: 'mirror' } }, "'registry' must be a string"],
])('an option in the wrong place or of the wrong type is not ignored: %#', (props, message) => {
  expect(() => synthesize(props)).toThrow(message);
});

test('a factory without its required options reports them', () => {
  expect(untyped(Tls.certManager)).toThrow("Tls.certManager() are invalid:\n  - 'options' is required");
});

test('a Secret of cdk8s-plus stands for its name', () => {
  const secret = Secret.fromSecretName(new Chart(new App(), 'app'), 'Secret', 'mine');
  const users = (from: object) => ({ auth: untyped(Auth.fromSecret)('all', { users: [{ name: 'a', secret: from }] }) });
  expect(synthesize(users(secret))).toEqual(synthesize(users({ name: 'mine' })));
  expect(synthesize({ tls: Tls.fromSecret(secret) })).toEqual(synthesize({ tls: Tls.fromSecret('mine') }));
});

test('a subclass can pass on props of its own, but no misspelled ones', () => {
  class Subclass extends RedisSentinel {}
  const create = (props: object) => () => new Subclass(new Chart(new App(), 'chart'), 'cache', { name: 'a', ...props });
  expect(create({ owner: 'shop', servers: undefined })).not.toThrow();
  expect(create({ backups: {} })).toThrow("did you mean 'backup'?");
});

test.each([
  [{ tls: Tls.fromSecret('a', Promise.resolve({ clients: 'required' }) as never) }, 'got a Promise'],
  [{ pod: Promise.resolve({ nodeSelector: { pool: 'a' } }) }, 'got a Promise'],
  [{ pod: { nodeSelector: new Map([['pool', 'a']]) } }, 'got a Map'],
])('options in a Promise or a Map are refused instead of being read as empty', (props, error) => {
  expect(() => synthesize(props)).toThrow(error);
});

test('options in the place of a Secret are refused with their names', () => {
  expect(() => Tls.fromSecret({ clients: 'required' } as never)).toThrow(
    /got keys \(clients\). Pass options separately/,
  );
});

test("another topology's password and CA are accepted as Secrets, unless their key would be dropped", () => {
  const { password = { name: '', key: '' }, caCertificate = '' } = new RedisSentinel(new Chart(new App(), 'a'), 'old', {
    name: 'old',
    auth: Auth.fromSecret('old-auth', { key: 'redis' }),
    tls: Tls.fromSecret(),
  });
  const { key } = password;
  const options = { password: { secret: password, key }, tls: { secret: caCertificate } };
  const props = { auth: Auth.fromSecret(password, { key }), migrateFrom: ExternalRedis.server('old-master', options) };
  expect(JSON.stringify(synthesize(props))).toContain('"key":"redis"');
  expect(() => synthesize({ auth: Auth.fromSecret(password) })).toThrow('Pass options separately');
});
