import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, test } from 'vitest';
import { ADVISORIES, LAST_CHECKED } from '../../../../src/contract/versions/advisories.js';
import { IMAGES, nameOf, tagOf } from '../../../../src/contract/versions/images.js';
import { outdatedImages } from '../../../../src/contract/versions/outdated.js';

const root = join(import.meta.dirname, '../../../..');
const REDIS = 'docker.io/library/redis';

test.each([
  ['docker.io/library/redis:8.2.10', REDIS, '8.2.10'],
  ['host:5000/valkey', 'host:5000/valkey', ''],
  [`host:5000/node:24.24.0-slim@sha256:${'0'.repeat(64)}`, 'host:5000/node', '24.24.0-slim'],
])('parses the name and tag of %s', (image, name, tag) => {
  expect([nameOf(image), tagOf(image)]).toEqual([name, tag]);
});

test('the default images had no known problem on the date the table was last updated', () => {
  expect(outdatedImages(Object.values(IMAGES), LAST_CHECKED)).toEqual([]);
});

/** Each case has an image, the current date, parts of the expected warning, and the expected remedy. */
const CASES: [string, string, string[], string][] = [
  [`${REDIS}:8.2.2`, LAST_CHECKED, ['redis 8.2.2', 'CVE-2026-23479', 'CVE-2025-62507'], 'upgrade to 8.2.13 or newer'],
  ['mirror.example:5000/hub/redis:8.2.1-alpine', LAST_CHECKED, ['CVE-2025-49844'], 'upgrade to 8.2.13 or newer'],
  [`${REDIS}:7.4.9`, LAST_CHECKED, ['CVE-2026-81934'], 'upgrade to 8.2.13 or newer'],
  [`${REDIS}:8.0.6`, '2026-12-01', ['CVE-2026-23479'], 'upgrade to 8.2.13 or newer'],
  [`${REDIS}:8.0`, '2026-12-02', ['8.0 has had no security fixes since 2026-12-01'], 'upgrade to 8.2.13 or newer'],
  [`${REDIS}:8.4.6`, LAST_CHECKED, ['since 2026-08-11', 'redis/redis#15673'], 'upgrade to 8.12.2 or newer'],
  [`${REDIS}:8.2.10`, LAST_CHECKED, ['redis/redis#16307', 'run as the default user'], 'upgrade to 8.2.13 or newer'],
  ['valkey/valkey:8.0.13', LAST_CHECKED, ['CVE-2026-125944'], 'upgrade to 8.0.14 or newer'],
  ['valkey/valkey:8.1.12', LAST_CHECKED, ['CVE-2026-125944'], 'upgrade to 8.1.13 or newer'],
  ['valkey/valkey:9.1.1', LAST_CHECKED, ['GHSA-fq2f-crmw-q97r'], `upgrade to ${tagOf(IMAGES.valkey)} or newer`],
  ['valkey/valkey:9.1.2', LAST_CHECKED, ['CVE-2026-125944'], `upgrade to ${tagOf(IMAGES.valkey)} or newer`],
  ['valkey/valkey:9.2.1', LAST_CHECKED, ['CVE-2026-125939'], 'upgrade to 9.2.2 or newer'],
  ['node:20-slim', LAST_CHECKED, ['node 20 has had no security fixes since 2026-04-30'], 'upgrade to 26.15.1 or newer'],
  ['node:26.11.1-slim', LAST_CHECKED, ['CVE-2026-111497'], 'upgrade to 26.15.1 or newer'],
  ['haproxy:3.1.17', LAST_CHECKED, ['since 2026-03-31'], 'upgrade to 3.2.26 or newer'],
  [IMAGES.redis, '2031-01-01', ['since 2030-09-01'], 'upgrade to 8.12.2 or newer'],
  [IMAGES.haproxy, '2031-01-01', ['since 2030-06-30'], 'update cdk8s-redis-sentinel, or choose a newer version'],
];

test.each(CASES)('warns about %s on %s', (image, day, parts, remedy) => {
  const [aged, ...others] = outdatedImages([image, image], day);
  expect(others).toEqual([]);
  expect(aged?.remedy).toBe(remedy);
  for (const part of parts) expect(aged?.message).toContain(part);
});

test.each([
  `${REDIS}:8.2`,
  `${REDIS}:8.10.5`,
  `${REDIS}:latest`,
  REDIS,
  'registry.example/in-house-cache:1.0.0',
  'valkey/valkey:8.0.14',
  'valkey/valkey:8.1.13',
  'valkey/valkey:9.0.9',
  'valkey/valkey:9.2.2',
])('does not warn about %s', (image) => {
  expect(outdatedImages([image], LAST_CHECKED)).toEqual([]);
});

describe('the version table', () => {
  it.each(Object.entries(ADVISORIES))(
    'for %s has sorted release lines, a release line for each fix, and valid dates',
    (_, known) => {
      const lines = Object.keys(known.until);
      const fixes = known.vulnerabilities.flatMap(({ fixedIn }) => fixedIn);
      const byNumber = new Intl.Collator('en', { numeric: true }).compare;
      expect(lines).toEqual([...lines].sort(byNumber));
      for (const { fixedIn } of known.vulnerabilities) expect(fixedIn).toEqual([...fixedIn].sort(byNumber));
      for (const fix of fixes) expect(lines.filter((line) => fix.startsWith(`${line}.`))).toHaveLength(1);
      for (const day of Object.values(known.until)) {
        if (day !== undefined) expect(new Date(day).toISOString()).toBe(`${day}T00:00:00.000Z`);
      }
    },
  );
});

test('image versions appear only in src/contract/versions', () => {
  const [name, images] = ['src/contract/versions', Object.values(IMAGES).map(nameOf)];
  const files = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .map((file) => `src/${file}`)
    .filter((file) => file.endsWith('.ts') && !file.startsWith(name));
  const pinned = files.filter((file) => {
    const text = readFileSync(join(root, file), 'utf8');
    return images.some((image) => text.includes(`${image}:`));
  });
  expect(pinned).toEqual([]);
});

describe('the Renovate configuration', () => {
  const config = JSON.parse(readFileSync(join(root, 'renovate.json'), 'utf8'));
  const [{ managerFilePatterns, matchStrings }] = config.customManagers;
  const found = (file: string) =>
    [...readFileSync(join(root, file), 'utf8').matchAll(new RegExp(matchStrings[0], 'g'))].map(({ groups }) => groups);
  const looksAt = (file: string) =>
    managerFilePatterns.some((pattern: string) => new RegExp(pattern.slice(1, -1)).test(file));

  it('finds every default image with its version', () => {
    expect(looksAt('src/contract/versions/images.ts')).toBe(true);
    expect(found('src/contract/versions/images.ts')).toEqual(
      Object.values(IMAGES).map((image) => ({ depName: nameOf(image), currentValue: tagOf(image) })),
    );
  });

  it('allows the current version of each image that has a version rule', () => {
    const rules = config.packageRules as { matchPackageNames: string[]; allowedVersions: string }[];
    for (const { matchPackageNames, allowedVersions } of rules) {
      const image = Object.values(IMAGES).find((each) => matchPackageNames.includes(nameOf(each)));
      expect(tagOf(image ?? '')).toMatch(new RegExp(allowedVersions.slice(1, -1)));
    }
  });

  it('finds the images in the examples, and they match the default images', () => {
    const ofCharts = readdirSync(join(root, 'charts')).filter((file) => looksAt(`charts/${file}`));
    const images = ofCharts.flatMap((file) =>
      found(`charts/${file}`).map((groups) => `${groups?.depName}:${groups?.currentValue}`),
    );
    expect(images.length).toBeGreaterThan(0);
    expect(images.filter((image) => !Object.values<string>(IMAGES).includes(image))).toEqual([]);
  });
});

test.each([
  ['8.2.9', false],
  ['8.4.6', true],
  ['8.4.7', false],
  ['8.12.0', false],
])('Redis %s is reported for the missing ACL check in transactions: %s', (version, isAffected) => {
  const [found] = outdatedImages([`${REDIS}:${version}`], LAST_CHECKED);
  expect(found?.message.includes('#15673')).toBe(isAffected);
});
