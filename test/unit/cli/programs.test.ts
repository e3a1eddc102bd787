import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { podSpecsIn } from '../../../src/cli/shared/kubernetes.js';
import { RELEASE_FILES } from '../../../src/constructs/kube/release-files.js';
import { read } from '../../repository/docs/support/pages.js';
import type { PlainObject } from '../constructs/synth.js';
import { folderWith, run } from './command.js';
import { FakeKubectl } from './support/fake-kubectl.js';

function synthesized(topology: string): PlainObject[] {
  const cwd = folderWith({ 'cache.yaml': topology });
  return JSON.parse(run(['synth', 'cache.yaml', '--stdout', '--json'], { cwd }).stdout).items;
}

describe('export-programs', () => {
  test('writes files that the init container of the manifests installs, unless one was changed', () => {
    const cwd = folderWith({});
    expect(run(['export-programs', '-o', 'image'], { cwd }).status).toBe(0);
    const programs = join(cwd, 'image/programs');
    expect(spawnSync('sha256sum', ['--check', '../SHA256SUMS'], { cwd: programs }).status).toBe(0);

    const { version } = JSON.parse(read('node_modules/ioredis/package.json'));
    expect(readFileSync(join(cwd, 'image/redis-sentinel.cdx.json'), 'utf8')).toContain(`"pkg:npm/ioredis@${version}"`);

    const [pod] = synthesized('images: { programs: example.com/programs:1 }').flatMap(podSpecsIn);
    const digest = pod?.initContainers?.[0]?.command?.[2] ?? '';
    const install = (targets: string) => {
      mkdirSync(join(cwd, targets, 'config'), { recursive: true });
      const args = [join(programs, 'install.cjs'), digest, 'sources', targets];
      return spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
    };
    mkdirSync(join(cwd, 'sources/config/..data'), { recursive: true });
    writeFileSync(join(cwd, 'sources/config/redis.conf'), 'hz 10');
    writeFileSync(join(cwd, 'sources/config/launch.sh'), 'injected');
    // After a node's restart, the kubelet runs init containers again.
    for (const _ of [1, 2]) expect(install('good')).toMatchObject({ status: 0, stderr: '' });
    expect(readdirSync(join(cwd, 'good/config')).sort()).toEqual([...Object.keys(RELEASE_FILES), 'redis.conf'].sort());
    expect(readFileSync(join(cwd, 'good/config/launch.sh'), 'utf8')).toBe(RELEASE_FILES['launch.sh']);

    appendFileSync(join(programs, 'agent.cjs'), ';');
    expect(install('bad')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('do not match these manifests'),
    });
    expect(readdirSync(join(cwd, 'bad/config'))).toEqual([]);
  });

  test('refuses a folder that is not empty', () => {
    const cwd = folderWith({ 'image/Dockerfile': 'mine' });
    expect(run(['export-programs', '-o', 'image'], { cwd }).status).toBe(64);
    expect(readFileSync(join(cwd, 'image/Dockerfile'), 'utf8')).toBe('mine');
  });
});

test('with the programs in an image, the production example has no code and at most 55 KB', () => {
  const image = `registry.example.com/redis-programs:1@sha256:${'0'.repeat(64)}`;
  const cwd = folderWith({ 'production.yaml': `${read('charts/production.yaml')}images: { programs: "${image}" }` });
  const { stdout } = run(['synth', 'production.yaml', '--stdout'], { cwd });
  expect(stdout).toContain(image);
  expect(stdout).not.toMatch(/^ {2}\S+\.(cjs|sh|lua)\S*:/m);
  expect(Buffer.byteLength(stdout)).toBeLessThanOrEqual(55_000);
});

test('verify-programs reports a changed script and a missing ConfigMap', async () => {
  const objects = synthesized('memory: 1Gi');
  const config = objects.find(({ data }) => data?.['launch.sh']);
  const verify = (change: object) =>
    new FakeKubectl({
      'get pods': { out: JSON.stringify({ items: objects.filter(({ kind }) => kind === 'StatefulSet') }) },
      ...Object.fromEntries(
        objects.map((one) => [`get ${one.kind.toLowerCase()} ${one.metadata.name} `, { out: JSON.stringify(one) }]),
      ),
      ...change,
    }).run('verify-programs', 'cache');
  const key = `get configmap ${config.metadata.name} `;
  const [same, changed, missing] = await Promise.all([
    verify({}),
    verify({ [key]: { out: JSON.stringify({ data: { ...config.data, 'launch.sh': 'true' } }) } }),
    verify({ [key]: { err: 'NotFound', code: 1 } }),
  ]);
  expect(same).toMatchObject({ status: 0, stdout: expect.stringMatching(/^cache: \d+ files match/) });
  expect(changed).toMatchObject({ status: 1, stdout: expect.stringContaining('launch.sh: its SHA-256 is') });
  expect(missing).toMatchObject({ status: 1, stdout: expect.stringContaining('it cannot be read') });
});
