import { expect, test } from 'vitest';
import { compare } from '../../../../src/cli/diff/compare.js';
import { comparisonText } from '../../../../src/cli/diff/run.js';
import { read } from '../../../repository/docs/support/pages.js';
import { changed, objectsOf } from './topologies.js';

test.each([
  ['redis: 8.0.5', 'redis: 8.8.0', true],
  ['valkey: 8.1.1', 'valkey: 9.1.5', true],
  ['redis: 7.2.9', 'valkey: 9.1.5', true],
  ['redis: 8.2.9', 'redis: 8.2.10', false],
])('the headline shows whether the change from %s to %s is irreversible', (from, to, isIrreversible) => {
  const [headline] = comparisonText(
    changed(`profile: async\nengine: { ${from} }`, `profile: async\nengine: { ${to} }`),
  ).split('\n');
  expect(headline?.includes('cannot be rolled back')).toBe(isIrreversible);
});

test.each([
  ['', 3],
  ['profile: async\nservers: 5', 5],
  ['profile: cache', undefined],
])('files that a second replication channel has left incomplete are rewritten first: %j', (topology, servers) => {
  const after = objectsOf(`engine: valkey\n${topology}`);
  const earlier = JSON.stringify(after).replace('repl-timeout 20', '$&\\ndual-channel-replication-enabled yes');
  const { findings } = compare({ topology: 'cache', operand: 'cache', before: JSON.parse(earlier), after });
  const finding = findings.find(({ field }) => field.includes('dual-channel'));
  expect(finding?.commands?.length).toBe(servers);
  if (!finding) return;
  expect(finding.commands?.[1]).toBe('cdk8s-redis-sentinel cli cache --pod 1 BGREWRITEAOF');
  // A rewrite that waits for a backup's snapshot, or that has failed, is not in progress either.
  for (const field of ['aof_rewrite_in_progress:0', 'aof_rewrite_scheduled:0', 'aof_last_bgrewrite_status:ok']) {
    expect(finding.advice).toContain(field);
    expect(read('docs/upgrading.md')).toContain(field);
  }
});

test.each([
  ['8.2.13', '8.12.2', true],
  ['7.4.7', '8.8.0', true],
  ['8.2.13', '8.6.2', false],
  ['8.8.0', '8.12.2', true],
  ['8.8.0', '8.8.6', false],
  ['8.12.1', '8.14.0', false],
])('an upgrade of Redis from %s to %s warns about streams that it cannot load: %s', (from, to, isAffected) => {
  const text = comparisonText(changed(`engine: { redis: ${from} }`, `engine: { redis: ${to} }`));
  expect(/deletions\s+and\s+trims/.test(text)).toBe(isAffected);
});

const VULNERABLE = objectsOf('engine: { redis: 8.2.1 }');

test.each([
  ['new', undefined],
  ['changed', objectsOf('')],
  ['unchanged', VULNERABLE],
])('a vulnerable engine in a topology that is %s gets a warning', (_, before) => {
  const comparison = compare({ topology: 'cache', operand: '-', before, after: VULNERABLE });
  expect(comparisonText(comparison)).toMatch(/^warning: \S+redis:8\.2\.1: .*CVE-/ms);
});

test('replacing a vulnerable engine gets no warning about it', () => {
  expect(comparisonText(changed('engine: { redis: 8.2.1 }', ''))).not.toContain('redis:8.2.1:');
});

test.each([false, true])('a new library version is shown, and replaces no pod (live: %s)', (isLive) => {
  const { version } = JSON.parse(read('package.json'));
  const after = objectsOf('verification: true');
  const before = JSON.parse(JSON.stringify(after).replaceAll(`"${version}"`, '"0.0.1"'));
  expect(compare({ topology: 'cache', operand: '-', before, after, existing: isLive ? [] : undefined })).toMatchObject({
    verdict: { outcome: 'in-place' },
    findings: [{ message: `The library changes from 0.0.1 to ${version}` }],
  });
});
