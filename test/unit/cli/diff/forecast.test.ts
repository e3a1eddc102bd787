import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compare } from '../../../../src/cli/diff/compare.js';
import { comparisonText } from '../../../../src/cli/diff/run.js';
import { TopologyFileError } from '../../../../src/topology-file/problem.js';
import { isLong } from '../../../support/long.js';
import { objectsOf } from './topologies.js';

const ASYNC = 'profile: async\n';
const users = (names: string, stage = 'closed') => `auth: { secret: {}, users: [${names}], defaultUser: ${stage} }`;
const tls = (options: string) => `tls: { secret: {}, ${options} }`;

/** The values that each subject of a topology file can have, besides its default. */
const SUBJECTS: readonly (readonly string[])[] = [
  ['profile: async', 'profile: cache'],
  ['servers: 5', 'servers: 7'],
  ['engine: valkey', 'engine: { redis: 7.2.9 }'],
  ['memory: 512Mi', 'memory: 4Gi'],
  ['persistence: none', 'persistence: { retention: { whenScaled: Delete } }', 'persistence: { snapshots: {} }'],
  [
    'auth: none',
    users('{ name: a }', 'used'),
    users('{ name: a }', 'open'),
    users('{ name: a, keys: [a] }, { name: b, keys: [b] }'),
  ],
  [tls('transition: accept'), tls('transition: internal'), tls('transition: prefer'), tls('clients: none')],
  ['stopped: true'],
  ['namespace: a'],
  ['masterName: other'],
  ['access: { master: true }', 'sentinels: { separate: { count: 3 } }'],
  [
    'standbyOf: { server: b }\nallowPlainText: true',
    'standbyOf: none',
    'migrateTo: { server: b }',
    'migrateFrom: { server: b }',
  ],
];

const lines = fc.tuple(...SUBJECTS.map((values) => fc.option(fc.constantFrom(...values), { nil: '', freq: 2 })));
const edited = fc.uniqueArray(fc.nat(SUBJECTS.length - 1), { minLength: 1, maxLength: 4 });

/** A topology file, and the same file after an edit of up to four subjects. */
const edits = fc.tuple(lines, lines, edited).map(([before, others, subjects]) => {
  const after = before.map((line, i) => (subjects.includes(i) ? others[i] : line));
  return [before, after].map((each) => each.filter(Boolean).join('\n')) as [string, string];
});

/** Pairs of statements that cannot both be true. They are written for a reader, without the verdict's logic. */
const CONTRADICTIONS: Readonly<Record<string, readonly [RegExp, RegExp]>> = {
  'harmless and dangerous': [/No write is lost/, /(is|are) dangerous/],
  'a short pause and an outage': [
    /Writes pause during/,
    /writes fail|cannot connect to|without a master|cannot reach/i,
  ],
  'completes and cannot': [/are replaced in this order/, /cannot connect to each other|cannot read the existing/],
  'replaces no server and some': [/No running server is replaced/, /Changes in the server pods|Writes pause/],
  'completes and stalls': [/are replaced in this order/, /stalls at the first pod/],
  'replaced and recreated': [/Writes pause during/, /a new, empty topology/],
  'rolling and stopped': [
    /rolling update|replaced in this order|switchover/i,
    /All servers (stop|start)|is down until|cannot start/,
  ],
  'keeps and deletes volumes': [/volumes (stay until|are kept)/, /down deletes the volumes/],
  'a user with the password of the topology': [
    /must contain the same password|no longer need a password/,
    /log in as (?!the default)/,
  ],
};

/** Statements that are false for every edit with this result. */
const FALSE_AFTER: readonly (readonly [after: RegExp, statement: RegExp])[] = [
  [/^(?!.*profile:)/s, /(may lose|loses) (up to )?\d+ s of writes|needs WAIT|loses the writes/],
  [/stopped/, /Writes pause during|rolling update/],
  [/whenScaled: Delete/, /volumes (stay until|are kept)/],
  [/users/, /must contain the same password/],
];

/** Returns the text of `diff` on one line, or undefined if a topology is invalid. */
function forecast(before: string, after: string): string | undefined {
  try {
    const sides = { before: objectsOf(before), after: objectsOf(after) };
    return comparisonText(compare({ ...sides, topology: 'cache', operand: 'cache' })).replaceAll(/\s+/g, ' ');
  } catch (error) {
    if (error instanceof TopologyFileError) return undefined;
    throw error;
  }
}

function contradictionsIn(text: string, after: string): string[] {
  return [
    ...Object.entries(CONTRADICTIONS).flatMap(([name, pair]) => (pair.every((each) => each.test(text)) ? name : [])),
    ...FALSE_AFTER.flatMap(([result, statement]) => (result.test(after) && statement.test(text) ? `${statement}` : [])),
  ];
}

test('the forecast for an edit never contradicts itself', { tags: 'slow' }, () => {
  const property = fc.property(edits, ([before, after]) => {
    const text = forecast(before, after);
    fc.pre(text !== undefined);
    expect(contradictionsIn(text, after), text).toEqual([]);
  });
  fc.assert(property, isLong ? { numRuns: 3000 } : { numRuns: 120, seed: 1 });
});

test.each([
  ['profile: async', ''],
  ['', 'engine: valkey'],
  ['', users('{ name: a, keys: [a] }, { name: b, keys: [b] }')],
  ['', users('{ name: a }', 'used')],
  [users('{ name: a }', 'used'), users('{ name: a }', 'open')],
  ['standbyOf: { server: b }\nallowPlainText: true', ''],
  ['profile: durable\nservers: 5', 'profile: durable'],
])("the forecast for the edit from '%s' to '%s' is consistent", (before, after) => {
  const text = forecast(before, after) as string;
  expect(contradictionsIn(text, after), text).toEqual([]);
});

const textOf = (before: string, after: string) =>
  JSON.stringify(compare({ topology: 'cache', operand: 'cache', before: objectsOf(before), after: objectsOf(after) }));

test.each([
  [
    ASYNC + tls('transition: internal'),
    ASYNC + tls('transition: prefer, clients: required'),
    'without a certificate are rejected',
  ],
  [
    users('{ name: a }', 'used'),
    users('{ name: a, keys: [a] }, { name: b, keys: [b], secret: { name: b } }', 'open'),
    'the old pods refuse that login',
  ],
  [
    users('{ name: a }', 'used'),
    users('{ name: a }', 'open').replace('secret: {}', 'secret: { name: other }'),
    'Both must contain the same password',
  ],
])('a stage from %s to %s does not hide the warning about the other change', (before, after, warning) => {
  expect(textOf(before, after)).toContain(warning);
});

test('a stopped topology keeps its total volume size', () => {
  expect(textOf('memory: 1Gi', 'memory: 1Gi\nstopped: true')).not.toContain('total volume size');
});

test('the commands that add volumes leave the restarts to resize, so pasting them cannot stop all servers', () => {
  const text = textOf('profile: cache', 'profile: durable');
  expect(text).toMatch(/resize \S+ --new-volumes/);
  expect(text).not.toContain('delete pod');
});

test.each([
  [ASYNC, `${ASYNC}servers: 5`, 'request 1 CPU instead of 0.6'],
  [ASYNC, `${ASYNC}stopped: true`, 'request no CPU instead of 0.6'],
  ['memory: 1Gi', 'stopped: true', 'request no memory instead of'],
  ['memory: 1Gi', 'memory: 2Gi', 'Writes pause during a switchover. No write is lost'],
  ['stopped: true', 'memory: 1Gi', 'of memory instead of none'],
  ['memory: 1Gi', 'profile: cache', 'loses all writes until the partition heals'],
  [ASYNC, `${ASYNC}servers: 5`, 'refuses writes unless 2 replicas have replied'],
  [
    ASYNC,
    `${ASYNC}servers: 5\nwriteSafety: { minReplicasToWrite: 1 }`,
    'loses all writes until the partition heals, if enough replicas are isolated with it',
  ],
  ['servers: 5', '', 'cache-4 stays for up to 262 s, until cache-2 has been replaced and has become master'],
  [`${ASYNC}servers: 5\npod: { terminationGracePeriod: 60s }`, ASYNC, 'cache-4 stays for up to 22 s'],
])('the change from %s to %s reads "%s"', (before, after, phrase) => {
  expect(textOf(before, after).replaceAll(/\s+/g, ' ')).toContain(phrase);
});
