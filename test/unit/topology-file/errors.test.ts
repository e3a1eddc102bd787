import { expect, test } from 'vitest';
import { parseTopology } from '../../../src/topology-file/load.js';
import { WRONG } from './wrong.js';

/** Returns the error lines for a topology file, or an empty list if it is valid. */
function faults(text: string): string[] {
  try {
    parseTopology('cache.yaml', text);
    return [];
  } catch (error) {
    return (error as Error).message.split('\n');
  }
}

test.each([
  ['servers: three', "1:10: 'servers' must be a whole number such as 3, got 'three'"],
  ['servers: 2.5', "1:10: 'servers' must be a whole number such as 3, got 2.5"],
  ['servers:', "1:1: 'servers' must be a whole number such as 3, got nothing"],
  ['serverz: 3', "1:1: 'serverz' is unknown here; did you mean 'servers'?"],
  ['down-after: 3s', "1:1: 'down-after' is unknown here. It belongs at 'failover.downAfter'."],
  ['failover: { down-after: 3s }', "1:13: 'failover.down-after' is unknown here; did you mean 'downAfter'?"],
  ['failover:\n  downAfter: 3', "2:14: 'failover.downAfter' must have a unit, such as 3s, got the bare number 3"],
  ['failover: { downAfter: -3s }', "1:24: 'failover.downAfter' must be a duration such as 3s"],
  ['failover: [a]', "1:11: 'failover' must be a mapping such as failover: { downAfter: 3s }, got a list"],
  ['failover: 3s', "1:11: 'failover' must be a mapping such as failover: { downAfter: 3s }, got '3s'"],
  ['memory: 1024', "1:9: 'memory' must have a unit, such as 1Gi, got the bare number 1024"],
  [
    'memory: 1GB',
    "1:9: 'memory' must be a size such as 1Gi (units: Ki, Mi, Gi, Ti, or the decimal k, M, G, T), got '1GB'",
  ],
  [
    'memory: [1Gi]',
    "1:9: 'memory' must be a size such as 1Gi (units: Ki, Mi, Gi, Ti, or the decimal k, M, G, T), got a list",
  ],
  ['profile: durabel', "1:10: 'profile' must be durable, async or cache, got 'durabel'; did you mean durable?"],
  ['engine: memcached', "1:9: 'engine' must be redis, valkey, { redis: … } or { valkey: … }, got 'memcached'"],
  ['engine: { image: x }', "1:9: 'engine' must be redis, valkey, { redis: … } or { valkey: … }, got keys (image)"],
  ['engine: { redis: "8.2.2", tag: x }', "1:27: 'engine.tag' is unknown here. The valid keys are"],
  ['sentinels: 3', "1:12: 'sentinels' must be with-servers or { separate: … }, got 3"],
  ['sentinels: separate', "1:12: 'sentinels' must be with-servers or { separate: … }, got 'separate'"],
  ['sentinels: { separate: {} }', "1:24: 'sentinels.separate.count' is required. Add it, as in separate: { count: 3 }"],
  [
    'sentinels: { separate: { count: x } }',
    "1:33: 'sentinels.separate.count' must be a whole number such as 3, got 'x'",
  ],
  [
    'auth: { secret: {}, literal: x }',
    "1:7: 'auth' must be none, { secret: … }, { externalSecret: … }, { generated: … } or { literal: … }, got keys (secret, literal)",
  ],
  [
    'auth: { external-secret: {} }',
    "1:7: 'auth' must be none, { secret: … }, { externalSecret: … }, { generated: … } or { literal: … }, got keys (external-secret); did you mean externalSecret?",
  ],
  [
    'auth: { externalSecret: { store: vault, remoteKey: a } }',
    "1:34: 'auth.externalSecret.store' must be a mapping such as store: { name: vault }, got 'vault'",
  ],
  ['persistence: aof', "1:14: 'persistence' must be none or { appendOnly: … }, got 'aof'"],
  [
    'persistence: { appendOnly: { fsync: sometimes } }',
    "1:37: 'persistence.appendOnly.fsync' must be everysec or always, got 'sometimes'",
  ],
  [
    'resources: { redis: { cpu: lots } }',
    "1:28: 'resources.redis.cpu' must be a CPU quantity such as 100m (0.1 CPU) or 2, got 'lots'",
  ],
  ['labels: [a]', "1:9: 'labels' must be a mapping of strings such as { team: shop }, got a list"],
  [
    'verification: { argoHook: true }',
    "1:17: 'verification.argoHook' is unknown here. The valid keys are drill, image, readyTimeout, ttl, compareKeys",
  ],
  [
    'verification: { drill: true }',
    "1:24: 'verification.drill' must be switchover, observe, { switchover: … } or { observe: … }, got true",
  ],
  ['verification: { drill: switchovr }', 'did you mean switchover?'],
  [
    'verification: { drill: { observe: { limit: 5s } } }',
    "1:44: 'limit' must be whole seconds from 10 to 600 s, got 5 s",
  ],
  ['verification: { drill: { switchover: { writers: 20 } } }', "1:49: 'writers' must be a whole number from 1 to 8"],
  [
    'verification: { drill: { switchover: { writer: 2 } } }',
    "1:40: 'verification.drill.switchover.writer' is unknown here; did you mean 'writers'?",
  ],
  [
    'network: { clients: { namespaces: shop } }',
    "1:35: 'network.clients.namespaces' must be a list such as [shop], got 'shop'",
  ],
  ['constructor: 1', "1:1: 'constructor' is unknown here"],
  ['__proto__: { servers: 3 }', "1:1: '__proto__' is unknown here"],
  ['3: x', '1:1: the key before a colon must be a string'],
  ['? [a]\n: x', '1:3: the key before a colon must be a string'],
  ['', "1:1: the file is empty. Add at least one key, such as 'memory: 1Gi'"],
  ['# only a comment\n', "1:1: the file is empty. Add at least one key, such as 'memory: 1Gi'"],
  ['---\n', '1:1: the file is empty'],
  ['just text', "1:5: a colon is missing after 'just'"],
  ['- servers: 3', '1:1: a topology must be a mapping of keys to values'],
  [
    'servers: 3\n---\nservers: 5\n',
    "2:1: a file can contain only one topology. Remove the '---', and move any keys after it to their own file.",
  ],
  ['servers: 3\nservers: 5\n', "2:1: 'servers' is already set on line 1. Remove one of them."],
  ['failover:\n\tdownAfter: 3s\n', '2:1: YAML does not allow tabs for indentation. Use spaces.'],
  ['servers: [3', '1:10: this [ is never closed'],
  ['servers: *three', '1:10: the alias *three is undefined. Add the anchor &three to an earlier value.'],
  ['auth: { literal: !hunter2 }', '1:18: a value that begins with ! must be in quotes. YAML tags are not supported.'],
  ['keys: [%R~a, b]', '1:8: a value that begins with % must be in quotes: "%R~a"'],
  ['registry: @a,b', '1:11: a value that begins with @ must be in quotes: "@a,b"'],
  ['schedule: */5 1,2 * * *', '1:11: a value that begins with * must be in quotes: "*/5 1,2 * * *"'],
  ["name: 'it's'", "1:11: the string ends at the preceding quote. Inside quotes, write '' for ' and \\\" for \"."],
  [
    'memory: {{ .Values.x }}',
    '1:10: templates such as {{ … }} are not expanded. Write the value, or put it in quotes.',
  ],
  [
    'servers: 3\n<<<<<<< HEAD\nmemory: 1Gi\n=======\nmemory: 2Gi\n>>>>>>> b',
    '2:1: the file has a merge conflict. Resolve it.',
  ],
  ['name: My_Cache', "1:7: 'name' "],
])('%j is rejected', (text, expected) => {
  const [first = '', ...others] = faults(text);
  expect(first).toContain(expected);
  expect(first).toMatch(/^cache\.yaml:\d+:\d+: /);
  expect(others).toEqual([]);
});

test.each(WRONG.map(({ topology, message: says }) => [topology, says]))(
  '%j is rejected with its position and a fix',
  (topology, says) => {
    const [first = '', ...others] = faults(topology);
    expect(first.replace('cache.yaml:', '')).toMatch(/^\d+:\d+: /);
    expect(first.replace('cache.yaml:', '').slice(0, says.length)).toBe(says);
    expect(others).toEqual([]);
  },
);

test.each(['replicaCount: 3\narchitecture: replication', 'auth: { enabled: true }', 'persistence: { enabled: true }'])(
  'the values of a Helm chart, such as %j, get one pointer to convert',
  (text) =>
    expect(
      faults(text)
        .join()
        .match(/cdkrs convert/g),
    ).toHaveLength(1),
);

test('supports YAML merge keys', () => {
  const text = 'resources: { sentinel: &small { cpu: 10m, memory: 64Mi }, agent: { <<: *small, memory: 96Mi } }\n';
  expect(parseTopology('cache.yaml', text).props.resources?.agent).toMatchObject({ cpu: '10m' });
  expect(
    faults('resources: { sentinel: &small { cpu: 10m, memory: 32Mi }, agent: { <<: *small, memory: 96Mi } }'),
  ).toHaveLength(1);
});

test('rejects nested aliases quickly', () => {
  const levels = Array.from({ length: 12 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`).join(', ')}]`);
  const start = Date.now();
  expect(faults(`a0: &a0 [x]\n${levels.join('\n')}\n`)).toEqual([
    expect.stringMatching(/^cache\.yaml:2:10: YAML aliases must not expand to more than 100 values$/),
  ]);
  expect(Date.now() - start).toBeLessThan(5000);
});

test('reports all key, value and rule errors at once, in file order', () => {
  expect(
    faults(`memory: 1
servers: 4
failover:
  downAftr: 3s
  tiltPeriod: 5
quorum: 1
zone: a
`).map((line) => line.slice(0, 40)),
  ).toEqual([
    expect.stringMatching(/^cache\.yaml:1:9: 'memory' /),
    expect.stringMatching(/^cache\.yaml:2:10: 'servers' /),
    expect.stringMatching(/^cache\.yaml:4:3: 'failover\.downAftr' /),
    expect.stringMatching(/^cache\.yaml:5:15: 'failover\.tiltPeriod' /),
    expect.stringMatching(/^cache\.yaml:7:1: 'zone' /),
  ]);
});

test('an error in an aliased value is reported at the alias', () => {
  expect(faults('name: &n cache\nservers: *n\n')).toEqual([
    "cache.yaml:2:10: 'servers' must be a whole number such as 3, got 'cache'",
  ]);
});

test('a rule violation is reported at the offending value', () => {
  expect(faults('engine: redis\nservers: 5\nsentinels:\n  separate:\n    count: 2\nprofile: async\n')).toEqual([
    expect.stringMatching(/^cache\.yaml:5:12: 'sentinels' must be an odd number of at least 3, got 2/),
  ]);
});

test('accepts a byte order mark and Windows line endings', () => {
  expect(faults('\ufeffservers: 3\r\nmemory: 1Gi\r\n')).toEqual([]);
});

test.each(['[', '{a: ', '- ', '? '])('rejects 15,000 nested %j without crashing', (opening) => {
  const [first, ...others] = faults(`labels:\n  ${opening.repeat(15_000)}`);
  expect(first).toMatch(/^cache\.yaml(:\d+:\d+)?: /);
  expect(first?.length).toBeLessThan(300);
  expect(others.length).toBeLessThan(20);
});

test('rejects 10,000 undefined aliases quickly', () => {
  // Unlike the elapsed time, the CPU time does not include waiting for a busy machine.
  const start = process.cpuUsage();
  expect(faults(`labels: [${'*a,'.repeat(10_000)}]`).length).toBeGreaterThan(0);
  expect(process.cpuUsage(start).user / 1000).toBeLessThan(5000);
});

test.each([
  'auth: { literal: @hunter2 }',
  'auth: { literal: %hunter2, users: {} }',
  'auth:\n  literal: *hunter2',
  'auth:\n  literal:\n    `hunter2',
  'auth:\n  literal: hunter2: x',
  'auth:\n  literal: |hunter2',
  "auth:\n  literal: 'a' hunter2",
  'auth: literal: hunter2',
  "auth:\n  literal: 'a\n    b' hunter2",
  "auth:\r\n  literal: 'a'\r\n\r\n    hunter2",
  'auth:\n  literal: |\n      a\n    hunter2',
])('the syntax error for %j does not quote the password', (text) => {
  const errors = faults(text).join('\n');
  expect(errors).not.toContain('hunter2');
  expect(errors).toContain("literal: 'PASSWORD'");
});

test('a syntax error after a literal password keeps its own fix', () => {
  expect(faults('auth:\n  literal: a\nmemory 1Gi').join('\n')).toContain("Write 'memory: 1Gi'");
});
