import { App, Chart } from 'cdk8s';
import { expect, test } from 'vitest';
import { topologyKeys } from '../../../../src/constructs/topology/props.js';
import { Maxmemory, Persistence, RedisSentinel, TopologyValidationError } from '../../../../src/index.js';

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
  { persistence: Persistence.appendOnly({ size: '8Gi' as never }) },
  { maxmemory: Maxmemory.of('8Gi' as never) },
])('a factory that is given a string for a size reports the expected type', (props) =>
  expect(() => synthesize(props)).toThrow("Expected a value such as Size.mebibytes(256), got '8Gi'"),
);

test('a label may be called `name`', () => {
  expect(JSON.stringify(synthesize({ labels: { name: 'shop' } }))).toContain('"name":"shop"');
});

test('a subclass can pass on props of its own', () => {
  expect(synthesize({ owner: 'shop', servers: undefined })).toEqual(synthesize({}));
});
