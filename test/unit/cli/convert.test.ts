import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { contents, folderWith, run } from './command.js';

const VALUES = 'architecture: replication\nauth: { password: hunter2 }\nsentinel: { enabled: true, masterSet: shop }\n';

test('convert -o writes a topology that synth accepts, and prints the remaining steps', () => {
  const cwd = folderWith({ 'values.yaml': VALUES });
  const { status, stdout, stderr } = run(['convert', 'values.yaml', '-o', 'charts/shop.yaml'], { cwd });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  expect(readFileSync(join(cwd, 'charts/shop.yaml'), 'utf8')).toMatch(
    /^# yaml-language-server: .*\n# Converted from .*\n/,
  );
  expect(stderr).toContain('kubectl create secret generic shop-auth --from-file=password=/dev/stdin');
  expect(stderr).toContain('cdk8s-redis-sentinel/client-shop: "true"');
  expect(stderr).toMatch(/RELEASE-redis +shop-sentinel:26379/);
  expect(run(['synth'], { cwd })).toMatchObject({ status: 0, stderr: '' });
  expect(Object.values(contents(cwd)).filter((text) => text.includes('hunter2'))).toHaveLength(1);
});

test('convert without -o prints only the topology to stdout', () => {
  const cwd = folderWith({ 'values.yaml': VALUES });
  const { stdout } = run(['convert', 'values.yaml'], { cwd });
  expect(run(['validate', 'again.yaml'], { cwd: folderWith({ 'again.yaml': stdout }) })).toMatchObject({ status: 0 });
  const { notTaken, taken } = JSON.parse(run(['convert', 'values.yaml', '--json'], { cwd }).stdout);
  expect(taken['sentinel.masterSet']).toBe('masterName');
  expect(notTaken).toContainEqual({ keys: ['auth.password'], reason: expect.stringContaining('plain text') });
});

test.each([
  [['there.yaml'], 'there.yaml already exists. Choose another file, or use --force'],
  [['My_Cache.yaml'], "'name' must be at most 39 lower-case letters"],
  [['shop.txt'], 'shop.txt has no YAML extension'],
  [['shop.yaml', '--from', 'helm'], "'helm' is invalid. Allowed choices are bitnami-redis, "],
])('convert -o %j fails and writes nothing', (output, message) => {
  const cwd = folderWith({ 'values.yaml': VALUES, 'there.yaml': 'mine' });
  const before = contents(cwd);
  const { status, stderr } = run(['convert', 'values.yaml', '-o', ...output], { cwd });
  expect(stderr).toContain(message);
  expect(status).not.toBe(0);
  expect(contents(cwd)).toEqual(before);
});
