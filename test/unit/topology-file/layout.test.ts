import { expect, test } from 'vitest';
import { parseTopology } from '../../../src/topology-file/load.js';

/** What is said of a file of these lines. */
function said(...lines: string[]): string[] {
  try {
    parseTopology('t.yaml', `${lines.join('\n')}\n`);
    return [];
  } catch (error) {
    return (error as Error).message.split('\n').map((line) => line.replace(/^t\.yaml:/, ''));
  }
}

test.each<[string, string[], string]>([
  [
    'a key that is indented for no reason',
    ['profile: strict', '', 'memory: 1Gi', '  verification: true'],
    "4:3: 'verification' is indented by 2 spaces more than 'memory' above it, which has its value already: remove 2 spaces",
  ],
  [
    'a key one space too deep',
    ['failover:', '  downAfter: 3s', '   tiltPeriod: 5s'],
    "3:4: 'tiltPeriod' is indented by 1 space more than 'downAfter' above it, which has its value already: remove 1 space",
  ],
  [
    'a key one space too shallow goes where it is known',
    ['failover:', '  downAfter: 3s', ' tiltPeriod: 5s'],
    "3:2: 'tiltPeriod' is indented by 1 space, and no key above it is: give it 2 spaces to stand beside 'downAfter'",
  ],
  [
    'or to the outer ones',
    ['failover:', '  downAfter: 3s', ' memory: 1Gi'],
    "3:2: 'memory' is indented by 1 space, and no key above it is: give it no spaces to stand beside 'failover'",
  ],
  [
    'a first line that is indented',
    [' memory: 1Gi', 'servers: 3'],
    "1:2: the keys from here on are indented by 1 space, and 'servers' in line 2 by no spaces: begin all of them in the same column",
  ],
  [
    'an item of a list that is too shallow',
    ['network:', '  clients:', '    namespaces:', '    - shop', '   - other'],
    "5:4: '-' is indented by 3 spaces, and no key above it is: give it 4 spaces to stand beside '-'",
  ],
  ['a tab', ['failover:', '  downAfter: 3s', '\ttiltPeriod: 5s'], '3:1: a tab cannot indent in YAML; use spaces'],
  [
    'an item among keys',
    ['memory: 1Gi', '- servers: 3'],
    "2:1: a '-' begins an item of a list, and here stand keys, such as 'memory': remove it",
  ],
  [
    'a key among items',
    ['labels:', '  - a', '  b: c'],
    "3:3: 'b' stands among the items of a list: give it the column of 'labels'",
  ],
  [
    'no space behind the colon',
    ['servers: 3', 'memory:1Gi', 'profile: strict'],
    "2:8: a space is missing behind the colon: write 'memory: 1Gi'",
  ],
  ['nor in the only line', ['memory:1Gi'], "1:8: a space is missing behind the colon: write 'memory: 1Gi'"],
  [
    'nor in one that YAML takes for a text',
    ['failover:', '  downAfter:3s'],
    "2:3: 'failover' must hold further keys, such as failover: { downAfter: 3s }, got 'downAfter:3s': a space is missing behind the colon, write 'downAfter: 3s'",
  ],
  [
    'nor in brackets',
    ['failover: { downAfter:3s }'],
    "1:13: 'failover.downAfter:3s' is unknown here: a space is missing behind the colon, write 'downAfter: 3s'",
  ],
  ['no colon', ['servers 3', 'memory: 1Gi'], "1:8: a colon is missing behind 'servers': write 'servers: 3'"],
  [
    'a sign of another language',
    ['memory = 1Gi'],
    "1:7: a key and its value have a colon between them: write 'memory: 1Gi'",
  ],
  [
    'two keys in a line',
    ['failover: downAfter: 3s'],
    "1:11: two keys stand in one line: write failover: { downAfter: 3s }, or put 'downAfter:' into the next line, indented by 2 more",
  ],
  [
    'a quote that stays open',
    ['name: "cache', 'memory: 1Gi'],
    '1:7: this " is never closed: put another behind the text',
  ],
  [
    'a brace that stays open',
    ['failover: { downAfter: 3s', 'memory: 1Gi'],
    '1:11: this { is never closed: put a } behind what belongs to it',
  ],
  [
    'a bracket that another closes',
    ['network: { clients: { namespaces: [shop }}'],
    '1:41: here must be a ], which closes the [ before it',
  ],
  ['a brace too many', ['auth: { secret: { name: x } }}'], "1:30: the value ends before this: remove '}'"],
  ['a value that needs quotes', ['registry: @mirror'], '1:11: a value that begins with @ must be in quotes: "@mirror"'],
  [
    'a key that stands twice',
    ['servers: 3', 'servers: 5'],
    "2:1: 'servers' stands here twice, first in line 1; keep one of them",
  ],
  [
    'keys beside the one that they belong to',
    ['persistence:', 'appendOnly:', '  fsync: always'],
    "2:1: 'appendOnly' belongs below 'persistence': indent it by 2 spaces more",
  ],
  [
    'keys below one that they belong beside',
    ['persistence:', '  appendOnly:', '    fsync: always', '    snapshots: {}'],
    "4:5: 'persistence.appendOnly.snapshots' is unknown here: it is 'persistence.snapshots': begin it in the column of 'appendOnly'",
  ],
  [
    'a key without its keys',
    ['auth:', '  generated:'],
    "2:3: 'auth.generated' must hold further keys, such as generated: {}, got nothing: write {} behind the colon for the defaults",
  ],
])('%s is told where it is, with the fix, and nothing else', (_, lines, expected) => {
  expect(said(...lines)).toEqual([expected]);
});

test('what is laid out well is never blamed for a fault elsewhere', () => {
  const text = [
    "# a comment: with 'signs' { in it",
    'name: "a: b"',
    "labels: { team: it's, 'a#b': \"}\" }",
    'annotations:',
    '  note: |',
    '    some: text',
    '   - of ours',
    '  "quoted/key": &same x',
    'network:',
    '  clients:',
    '    namespaces:',
    '    - shop',
    '    - other',
    '  from:',
    '    - podSelector: {}',
    '      namespaceSelector: {}',
    'resources: {',
    '  redis: { cpu: 1 }, # so much',
    '}',
    'servers 3',
  ];
  expect(said(...text)).toEqual(["20:8: a colon is missing behind 'servers': write 'servers: 3'"]);
});
