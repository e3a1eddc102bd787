// @module-tag slow
import { describe, expect, test } from 'vitest';
import { comparisonText } from '../../../../src/cli/diff/run.js';
import { BARE, CHANGES } from '../../constructs/every-key.js';
import { changed, objectsOf } from './topologies.js';

const ASYNC = 'profile: async\n';
const backup = (more = '', schedule = '0 3 * * *') => `backup: { schedule: "${schedule}", to: s3:a, ${more} }`;
const user = (more: string) => `auth: { generated: {}, users: [{ name: a, ${more} }] }`;
const from = (cidr: string) => `network: { from: [{ ipBlock: { cidr: ${cidr} } }] }\n`;
const peer = (selectors: string) => `network: { from: [{ ${selectors} }] }`;
const egress = (port: string) => `network: { egress: [{ ports: [{ ${port} }] }] }`;
const balancer = (ranges: string, network = 'open') =>
  `tls: { secret: {} }\nnetwork: ${network}\naccess: { master: { type: LoadBalancer, loadBalancerSourceRanges: [${ranges}] } }`;

const weakenings = (before: string, after: string) =>
  changed(before, after)
    .findings.filter(({ kind, message }) => kind === 'danger' && message.startsWith('This weakens'))
    .map(({ message }) => message)
    .join('. ');

test.each([
  [backup(), '', 'no more backups'],
  [backup(), backup('', '0 3 * * 0'), 'less often'],
  [backup('keep: 14'), backup('keep: 14', '0 * * * *'), 'deleted sooner'],
  [backup('keepWeekly: 8, keepMonthly: 12'), backup('keepMonthly: 12'), 'weekly backups'],
  [backup('prune: false'), backup(), 'deleted sooner'],
  ['tls: { secret: {} }', 'tls: { secret: {}, transition: prefer }', 'may be unencrypted'],
  ['tls: { secret: {}, clients: required }', 'tls: { secret: {}, clients: optional }', 'need a certificate'],
  ['', 'auth: none', 'the servers require no password'],
  ['', 'auth: { literal: x }\nallowInsecureAuth: true', 'contain the password'],
  ['auth: { generated: {}, users: [{ name: a }] }', '', 'the default user can log in'],
  [user('keys: ["a:*"]'), user(''), 'the user a can read all keys'],
  [user(''), user('commands: ["+@all"]'), 'the user a gets administrative commands'],
  [user('keys: ["%R~*"]'), user('keys: ["*"]'), 'the user a can change all keys'],
  [user('keys: ["a:*"]'), user('keys: ["a:*"], commands: ["+get", "+flushall"]'), 'the user a can change all keys'],
  [user('keys: ["a:*"]'), user('keys: ["a:*"], channels: ["*"]'), 'the user a can use all channels'],
  [user('commands: ["+get"]'), user('commands: ["+get", "+acl"]'), 'administrative commands'],
  [user(''), user('commands: ["+@all", "-@admin", "+config|set"]'), 'administrative commands'],
  [backup('', '0 9-17 * * *'), backup('', '0 9,17 * * *'), 'less often'],
  [backup('keep: 14', '0 9,17 * * *'), backup('keep: 14', '0 9-17 * * *'), 'deleted sooner'],
  [`${ASYNC}servers: 5`, `${ASYNC}servers: 5\nwriteSafety: { minReplicasToWrite: 1 }`, 'needs fewer replicas'],
  [ASYNC, `${ASYNC}redisConfig: { no-appendfsync-on-rewrite: true }`, 'during a rewrite'],
  [
    peer('podSelector: { matchLabels: { a: b, c: d } }'),
    peer('podSelector: { matchLabels: { a: b } }'),
    'more traffic',
  ],
  [peer('podSelector: { matchLabels: { a: b } }'), peer('podSelector: {}'), 'more traffic'],
  ['network: { clients: { namespaces: [a] } }', peer('namespaceSelector: {}'), 'more traffic'],
  [from('10.0.0.0/8, except: [10.1.0.0/16, 10.2.0.0/16]'), from('10.0.0.0/8, except: [10.1.0.0/16]'), 'more traffic'],
  [from('10.2.0.0/16'), from('10.0.0.0/8, except: [10.1.0.0/16]'), 'more traffic'],
  [egress('port: 150'), egress('port: 100, endPort: 200'), 'more traffic'],
  [balancer('10.1.0.0/16', 'none'), balancer('10.0.0.0/8', 'none'), 'the Service cache-master'],
  [user('commands: ["+get"]'), user('commands: ["+get", "+vadd"]'), 'the user a may send VADD'],
  [user('commands: ["+get"]'), user('commands: ["+get", "+hsetex"]'), 'the user a may send HSETEX'],
  [user('keys: ["a:*"]'), user('keys: ["a:*"], commands: ["+get", "+keys"]'), 'the user a can list all keys'],
  [user('keys: ["a:*"]'), user('keys: ["a:*"], commands: ["+get", "+scan"]'), 'the user a can list all keys'],
  ['', 'allowUnsafeCommands: [vadd]', 'may send VADD'],
  ['', 'allowHashFieldTtls: true', 'may send HEXPIRE'],
  ['', ASYNC, 'can lose acknowledged writes'],
  [ASYNC, `${ASYNC}persistence: none`, 'no volumes'],
  [ASYNC, `${ASYNC}persistence: { snapshots: {} }`, 'no append-only file'],
  [ASYNC, `${ASYNC}writeSafety: { minReplicasToWrite: 0 }`, 'without a replica'],
  ['', 'network: none', 'all NetworkPolicies are removed'],
  ['', 'network: open', 'from any address'],
  ['network: { dns: cluster }', '', 'to any address'],
  ['network: { clients: { namespaces: [a] } }', 'network: { clients: { namespaces: [a, b] } }', 'the namespace b'],
  [from('10.1.0.0/16'), from('10.0.0.0/8'), 'from 10.0.0.0/8'],
  [balancer('10.1.0.0/16'), balancer('10.0.0.0/8'), 'the Service cache-master'],
])('%j to %j is a danger, and the way back is none', (stronger, weaker, loss) => {
  expect(weakenings(stronger, weaker)).toContain(loss);
  expect(changed(stronger, weaker).verdict?.forecast).not.toContain('No write is lost');
  // Another schedule is stronger in one respect.
  if (!/0 \* \*|\* 0"|0 9/.test(weaker)) expect(weakenings(weaker, stronger)).toBe('');
});

test.each([
  [backup('keep: 14'), backup('keep: 7, keepDaily: 30')],
  [backup(), backup('', '0 * * * *')],
  ['', 'engine: { valkey: "9.1.2" }'],
  [backup('', '0 9,17 * * *'), backup('', '0 9-17 * * *')],
  [`${ASYNC}servers: 5`, ASYNC],
  [ASYNC, `${ASYNC}servers: 5\nwriteSafety: { minReplicasToWrite: 1 }`],
  [user(''), user('commands: ["+@all", "-@admin", "+acl|whoami"]')],
  [`engine: valkey\n${user('commands: ["+get"]')}`, `engine: valkey\n${user('commands: ["+get", "+hexpire"]')}`],
])('%j to %j weakens nothing', (before, after) => {
  expect(weakenings(before, after)).toBe('');
});

/** The keys whose example in every-key.ts weakens a protection. */
const WEAKER_IF_SET = [
  ...['access.master.type', 'access.read.type', 'allowInsecureAuth'],
  ...['allowHashFieldTtls', 'allowUnsafeCommands'],
  ...['allowPlainText', 'auth.defaultUser', 'auth.sentinels: none'],
  ...['auth: none', 'backup.keep', 'backup.keepDaily'],
  ...['backup.restoreTest', 'maxmemoryPolicy', 'metrics.monitor: true'],
  ...['network.clients.namespaces', 'network.clients: any', 'network.egress'],
  ...['network.from', 'network.ingress', 'network.metrics.from'],
  ...['network.metrics.namespaces', 'network: none', 'network: open'],
  ...['persistence: none', 'profile', 'profile: cache'],
  ...['standbyOf.service.type', 'tls.transition', 'writeSafety.minReplicasToWrite', 'persistence.retention.whenScaled'],
];
/** The keys whose example adds a protection. */
const WEAKER_IF_REMOVED = [
  ...['auth.users.channels', 'auth.users.keys'],
  ...[
    'access.external.loadBalancerSourceRanges',
    'access.master.loadBalancerSourceRanges',
    'access.read.loadBalancerSourceRanges',
  ],
  ...['backup.claim', 'backup.continuous', 'backup.egress'],
  ...['backup.keepMonthly', 'backup.keepWeekly', 'backup.prune'],
  ...['migrateFrom.tls.name', 'migrateTo.tls.name', 'network.dns'],
  ...['persistence.appendOnly.fsync', 'persistence.snapshots.save', 'restore.claim'],
  ...['restore.egress', 'standbyOf.from', 'standbyOf.service.loadBalancerSourceRanges'],
  ...['standbyOf.tls.name', 'tls.clients'],
];

describe('over every key', () => {
  const edits = Object.entries({ ...CHANGES, ...BARE })
    .filter(([key]) => key !== 'name')
    .map(([key, change]) => ({ key, sides: typeof change === 'string' ? (['', change] as const) : change }));

  test('exactly the keys that weaken a protection are a danger', () => {
    const weakening = (direction: 0 | 1) =>
      edits.filter(({ sides }) => weakenings(sides[direction], sides[direction === 0 ? 1 : 0])).map(({ key }) => key);
    expect([weakening(0).sort(), weakening(1).sort()]).toEqual([
      WEAKER_IF_SET.toSorted(),
      WEAKER_IF_REMOVED.toSorted(),
    ]);
  });

  test('the output names every object that goes', () => {
    const namesOf = (text: string) => objectsOf(text).map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    const unnamed = edits.flatMap(({ key, sides: [without, given] }) => {
      const output = comparisonText(changed(given, without)).replaceAll(/\s+/g, ' ');
      const [, listed = ''] = output.split('Objects that are removed: ');
      const kept = namesOf(without);
      return namesOf(given).flatMap((name) => (kept.includes(name) || listed.includes(name) ? [] : `${key}: ${name}`));
    });
    expect(unnamed).toEqual([]);
  });
});
