import { expect, test } from 'vitest';
import { topologyWarnings } from '../../../../src/constructs/topology/warnings.js';
import { parseTopology } from '../../../../src/topology-file/load.js';
import { folderWith, run } from '../../cli/command.js';

const MONITOR = 'metrics: { monitor: true }\n';

const BALANCER = 'access: { master: { type: LoadBalancer } }\nallowPlainText: true\n';
const TAILSCALE = BALANCER.replace('LoadBalancer', 'LoadBalancer, loadBalancerClass: tailscale');
const SOME_PODS = 'network: { from: [{ podSelector: {} }] }';

test.each(['validate', 'synth'])('%s prints warnings', (command) => {
  const cwd = folderWith({ 'cache.yaml': 'redisConfig: { hzz: 1 }' });
  expect(run([command, 'cache.yaml'], { cwd })).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/^warning: cache\.yaml: redisConfig/m),
  });
});

test.each([
  [MONITOR, 'blocks Prometheus'],
  [`${MONITOR}network: open`, 'blocks Prometheus'],
  [BALANCER, "'access.master' is a LoadBalancer, but"],
  [TAILSCALE, "'access.master' is a LoadBalancer, but"],
  [`access: { read: { type: NodePort } }\nallowPlainText: true\n${SOME_PODS}`, "'access.read' is a NodePort, but"],
])('%j is refused, because the NetworkPolicy would block it', (text, message) => {
  expect(() => parseTopology('cache.yaml', text)).toThrow(message);
});

const backup = (keys: string) => `backup: { to: s3:a, ${keys} }`;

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
  TAILSCALE + SOME_PODS,
  `${MONITOR}network: none`,
  backup('schedule: "*/15 9-17 * * *"'),
])('does not warn about %j', (text) => {
  expect(topologyWarnings(parseTopology('cache.yaml', text).props)).toEqual([]);
});

test.each(['{}', '{ port: [] }', '{ from: [] }', '{ to: [{ podSelector: {} }] }', '{ from: [{}] }'])(
  'the ingress rule %s is refused, because it would allow everything',
  (rule) => expect(() => parseTopology('cache.yaml', `network: { ingress: [${rule}] }`)).toThrow(/cache\.yaml:1:/),
);
