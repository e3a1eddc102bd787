import { expect, test } from 'vitest';
import { topologyWarnings } from '../../../../src/constructs/topology/warnings.js';
import { parseTopology } from '../../../../src/topology-file/load.js';
import { folderWith, run } from '../../cli/command.js';

const MONITOR = 'metrics: { monitor: true }\n';

test.each(['validate', 'synth'])('%s warns if the NetworkPolicy blocks Prometheus', (command) => {
  const { status, stderr } = run([command, 'cache.yaml'], { cwd: folderWith({ 'cache.yaml': MONITOR }) });
  expect(status).toBe(0);
  expect(stderr).toMatch(/^warning: cache\.yaml: .*blocks Prometheus.*network: \{ metrics: /m);
});

test.each([
  ['network: open', 1],
  ['network: none', 0],
  ['network: { metrics: { namespaces: [monitoring] } }', 0],
])('a monitor with `%s` has %i warnings', (network, count) => {
  expect(topologyWarnings(parseTopology('cache.yaml', MONITOR + network).props)).toHaveLength(count);
});

const backup = (keys: string) => `backup: { to: s3:a, ${keys} }`;
const BALANCER = 'access: { master: { type: LoadBalancer } }\nallowPlainText: true';

test.each([
  [
    'redisConfig: { notify-keyspace-event: Ex }',
    /not a known directive of redis\. Did you mean notify-keyspace-events/,
  ],
  ['redisConfig: { log-format: json }', /log-format is not a known directive of redis/],
  ['profile: durable\nmaxmemoryPolicy: allkeys-lru', /deletes keys whose writes `profile: durable` has confirmed/],
  ['profile: durable\nmaxmemoryPolicy: volatile-ttl', /deletes keys whose writes `profile: durable` has confirmed/],
  [
    'redisConfig: { activedefrag: true }\nioThreads: 2\nresources: { redis: { cpu: 2 } }',
    /activedefrag can crash redis with ioThreads/,
  ],
  ['redisConfig: { activedefrag: true }\nengine: { redis: "7.4.7" }', /activedefrag can crash redis before 8\.2\.2/],
  [BALANCER, /access\.master is a LoadBalancer, but .* blocks clients outside the cluster/],
  [
    'access: { read: { type: NodePort } }\nnetwork: { from: [{ podSelector: {} }] }\nallowPlainText: true',
    /access\.read is a NodePort/,
  ],
  [backup('schedule: "* 3 * * *"'), /backup\.schedule .* write '0 3 \* \* \*'/],
  [backup('schedule: "@daily", restoreTest: "*/5 5 * * 0"'), /backup\.restoreTest .* write '0 5 \* \* 0'/],
])('warns about %j', (text, expected) => {
  expect(topologyWarnings(parseTopology('cache.yaml', text).props)).toEqual([expect.stringMatching(expected)]);
});

test.each([
  'redisConfig: { notify-keyspace-events: Ex, slave-lazy-flush: yes, databases: 16, search-timeout: 100 }',
  'engine: valkey\nredisConfig: { log-format: json }',
  'redisConfig: { activedefrag: true }',
  'profile: cache\nmaxmemoryPolicy: allkeys-lfu',
  `${BALANCER}\nnetwork: { from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }`,
  `${BALANCER}\nnetwork: open`,
  backup('schedule: "*/15 9-17 * * *"'),
])('does not warn about %j', (text) => {
  expect(topologyWarnings(parseTopology('cache.yaml', text).props)).toEqual([]);
});

test.each(['{}', '{ port: [] }', '{ from: [] }', '{ to: [{ podSelector: {} }] }', '{ from: [{}] }'])(
  'the ingress rule %s is refused, because it would allow everything',
  (rule) => expect(() => parseTopology('cache.yaml', `network: { ingress: [${rule}] }`)).toThrow(/cache\.yaml:1:/),
);
