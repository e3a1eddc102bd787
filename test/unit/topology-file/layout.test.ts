import { expect, test } from 'vitest';
import { parseTopology } from '../../../src/topology-file/load.js';

/** Returns the error lines for a file with these lines, without the file name. */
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
    'a key indented under a scalar value',
    ['profile: durable', '', 'memory: 1Gi', '  verification: true'],
    "4:3: 'verification' has the wrong indentation. Use no spaces to align it with 'memory'.",
  ],
  [
    'a key one space too deep',
    ['failover:', '  downAfter: 3s', '   tiltPeriod: 5s'],
    "3:4: 'tiltPeriod' has the wrong indentation. Use 2 spaces to align it with 'downAfter', or no spaces to align it with 'failover'.",
  ],
  [
    'a nested key one space too shallow',
    ['failover:', '  downAfter: 3s', ' tiltPeriod: 5s'],
    "3:2: 'tiltPeriod' has the wrong indentation. Use 2 spaces to align it with 'downAfter', or no spaces to align it with 'failover'.",
  ],
  [
    'a top-level key indented by one space',
    ['failover:', '  downAfter: 3s', ' memory: 1Gi'],
    "3:2: 'memory' has the wrong indentation. Use 2 spaces to align it with 'downAfter', or no spaces to align it with 'failover'.",
  ],
  [
    'a first line that is indented',
    [' memory: 1Gi', 'servers: 3'],
    "2:1: 'servers' has the wrong indentation. Use 1 space to align it with 'memory'.",
  ],
  [
    'a list item that is too shallow',
    ['network:', '  clients:', '    namespaces:', '    - shop', '   - other'],
    "5:4: '-' has the wrong indentation. Use 4 spaces to align it with '-'.",
  ],
  [
    'a tab',
    ['failover:', '  downAfter: 3s', '\ttiltPeriod: 5s'],
    '3:1: YAML does not allow tabs for indentation. Use spaces.',
  ],
  [
    'a list item among keys',
    ['memory: 1Gi', '- servers: 3'],
    "2:1: a list item cannot appear among keys. Remove the '-'.",
  ],
  [
    'a key among list items',
    ['labels:', '  - a', '  b: c'],
    "3:3: 'b' has the wrong indentation. Use no spaces to align it with 'labels'.",
  ],
  [
    'a missing space after the colon',
    ['servers: 3', 'memory:1Gi', 'profile: durable'],
    "2:8: a space is missing after the colon. Write 'memory: 1Gi'.",
  ],
  [
    'a missing space after the colon in a one-line file',
    ['memory:1Gi'],
    "1:8: a space is missing after the colon. Write 'memory: 1Gi'.",
  ],
  [
    'a missing space after the colon in a nested key',
    ['failover:', '  downAfter:3s'],
    "2:3: 'failover' must be a mapping such as failover: { downAfter: 3s }, got 'downAfter:3s'. Add a space after the colon: 'downAfter: 3s'.",
  ],
  [
    'a missing space after the colon in a flow mapping',
    ['failover: { downAfter:3s }'],
    "1:13: 'failover.downAfter:3s' is unknown here. Add a space after the colon: 'downAfter: 3s'.",
  ],
  ['a missing colon', ['servers 3', 'memory: 1Gi'], "1:8: a colon is missing after 'servers'. Write 'servers: 3'."],
  [
    'an equals sign instead of a colon',
    ['memory = 1Gi'],
    "1:7: YAML separates a key and its value with a colon, not '='. Write 'memory: 1Gi'.",
  ],
  [
    'a second key on the same line',
    ['failover: downAfter: 3s'],
    "1:11: two keys are on one line. Write 'failover: { downAfter: 3s }', or move 'downAfter:' to the next line and indent it by 2 more spaces.",
  ],
  [
    'an unclosed quote',
    ['name: "cache', 'memory: 1Gi'],
    '1:7: this " is never closed. Add another " at the end of the string.',
  ],
  [
    'an unclosed brace',
    ['failover: { downAfter: 3s', 'memory: 1Gi'],
    '1:11: this { is never closed. Add a } after its contents.',
  ],
  ['a mismatched bracket', ['network: { clients: { namespaces: [shop }}'], '1:41: expected ] to close the preceding ['],
  ['an extra closing brace', ['auth: { secret: { name: x } }}'], "1:30: unexpected text after the value. Remove '}'."],
  ['a value that needs quotes', ['registry: @mirror'], '1:11: a value that begins with @ must be in quotes: "@mirror"'],
  [
    'a misaligned key after a comment',
    ['failover:', '  downAfter: 3s', '', '# size', ' memory: 1Gi'],
    "5:2: 'memory' has the wrong indentation. Use 2 spaces to align it with 'downAfter', or no spaces to align it with 'failover'.",
  ],
  [
    'a colon in a value',
    ['name: my cache: one'],
    '1:7: a value that contains a colon must be in quotes: "my cache: one"',
  ],
  [
    'a missing comma',
    ['labels: { a: b c: d }'],
    '1:14: a comma is missing. Separate the entries in brackets with commas.',
  ],
  ['a duplicate key', ['servers: 3', 'servers: 5'], "2:1: 'servers' is already set on line 1. Remove one of them."],
  [
    'a key aligned with its parent',
    ['persistence:', 'appendOnly:', '  fsync: always'],
    "2:1: 'appendOnly' belongs under 'persistence'. Indent it by 2 more spaces.",
  ],
  [
    'a key nested under its sibling',
    ['persistence:', '  appendOnly:', '    fsync: always', '    snapshots: {}'],
    "4:5: 'persistence.appendOnly.snapshots' is unknown here. It belongs at 'persistence.snapshots'. Align it with 'appendOnly'.",
  ],
  [
    'a mapping key without a value',
    ['auth:', '  generated:'],
    "2:3: 'auth.generated' must be a mapping such as generated: {}, got nothing. Write {} after the colon to use the defaults.",
  ],
])('%s is reported as one error with its position and fix', (_, lines, expected) => {
  expect(said(...lines)).toEqual([expected]);
});

test('valid syntax is not reported because of an error elsewhere', () => {
  const text = [
    "# a comment: with 'signs' { in it",
    'name: "a: b"',
    "labels: { team: it's, 'a#b': \"}\" }",
    'annotations:',
    '  note: |',
    '    some: text',
    '    - of ours',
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
  expect(said(...text)).toEqual(["20:8: a colon is missing after 'servers'. Write 'servers: 3'."]);
});
