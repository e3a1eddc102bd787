import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { judge, statusOf, type TestResult, testsIn } from '../../tools/checks/results.ts';
import { temporary } from '../support/agent/engine.js';
import { read, root } from './docs/support/pages.js';

function check(cwd: string, ...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['tools/checks/main.ts', ...args], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, TMPDIR: temporary() },
  });
  return { status, stdout, stderr, lastLine: stdout.trimEnd().split('\n').at(-1) };
}

describe('the verdict on a part', () => {
  const result = (name: string, outcome: TestResult['outcome']) => ({ file: 'a.test.ts', name, outcome, messages: [] });
  const promises = [{ promise: 'Backups', file: 'a.test.ts', name: 'restores' }];
  const [other, skipped, passed] = [
    result('starts', 'passed'),
    result('a backup restores', 'skipped'),
    result('a backup restores', 'passed'),
  ];
  const failuresOf = (run: Parameters<typeof judge>[1]) =>
    judge('part', run).flatMap(({ outcome, name }) => (outcome === 'failed' ? [name] : []));

  it.each([
    ['is skipped', [other, skipped]],
    ['is missing', [other]],
    ['passes only in another file', [{ ...passed, file: 'b.test.ts' }]],
  ])("is a failure if the test of a README's promise %s", (_, tests) => {
    expect(failuresOf({ tests, errors: [], promises })).toEqual([expect.stringContaining('Backups')]);
  });

  it('accepts a test that was skipped for the user, and then passed as root', () => {
    expect(judge('part', { tests: [skipped, passed], errors: [], promises })).toEqual([passed]);
  });

  it('is a failure if every test was skipped', () => {
    expect(failuresOf({ tests: [skipped], errors: [] })).toEqual(['No test ran.']);
  });

  it('is a failure if a step failed although its tests passed', () => {
    expect(failuresOf({ tests: [passed], errors: ['It timed out.'] })).toEqual(['It timed out.']);
  });

  it('counts a file that did not load as a failure', () => {
    const report = {
      testResults: [{ name: '/repo/a.test.ts', status: 'failed', message: 'no', assertionResults: [] }],
    };
    expect(testsIn(report, '/repo')).toMatchObject([{ file: 'a.test.ts', outcome: 'failed', messages: ['no'] }]);
  });
});

it.each([
  [[], 'no record'],
  [[{ src: 'new', failed: 0 }], 'passed at abc'],
  [[{ src: 'new', failed: 0, skipped: 50 }], 'passed at abc, 50 skipped'],
  [[{ src: 'old', failed: 0 }], 'passed at abc, with other code in src'],
  [[1, 0].map((failed) => ({ src: 'new', failed })), 'passed at abc, earlier failed runs: 1'],
  [[0, 1].map((failed) => ({ src: 'new', failed })), 'FAILED at abc'],
])('the records %j are summarized as: %s', (runs, status) => {
  const records = runs.map((run) => ({ part: 'unit', commit: 'abc', skipped: 0, ...run }));
  expect(statusOf('unit', records, 'new')).toBe(status);
});

describe('npm run check', () => {
  /** Creates a repository with the real checks, in which the script `lint` runs this command. */
  function repositoryWith(lint: string): string {
    const folder = temporary();
    cpSync(join(root, 'tools/checks'), join(folder, 'tools/checks'), { recursive: true });
    for (const path of ['src', 'node_modules', 'bench/records']) mkdirSync(join(folder, path), { recursive: true });
    writeFileSync(join(folder, 'src/index.ts'), '');
    writeFileSync(
      join(folder, 'package.json'),
      JSON.stringify({ type: 'module', scripts: { lint, typecheck: 'true' } }),
    );
    const commit = 'git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm test';
    execFileSync('sh', ['-c', `git init -q && git add . && ${commit}`], { cwd: folder });
    return folder;
  }

  it('fails if a step fails, and records each run with its commit', { tags: 'slow' }, () => {
    const folder = repositoryWith('test -e src/fixed');
    const records = join(folder, 'bench/records/checks.jsonl');
    expect(check(folder, 'lint')).toMatchObject({ status: 1, lastLine: '0 passed, 1 failed, 0 skipped' });
    expect(existsSync(records)).toBe(false);

    check(folder, '--record', 'lint');
    writeFileSync(join(folder, 'src/fixed'), '');
    expect(check(folder, '--record', 'lint').status).toBe(0);
    const commit = execFileSync('git', ['rev-parse', '--short=8', 'HEAD'], { cwd: folder, encoding: 'utf8' }).trim();
    expect(JSON.parse(`[${readFileSync(records, 'utf8').trim().replaceAll('\n', ',')}]`)).toMatchObject([
      { part: 'lint', commit, failed: 1 },
      { part: 'lint', commit: `${commit}-dirty`, failed: 0 },
    ]);
  });

  it.each(['FAULT_ONLY', 'FAULT_SECONDS', 'SCHEDULES', 'VOLUME_SEEDS'])(
    'records nothing if %s changes the tests',
    { tags: 'slow' },
    (name) => {
      const folder = repositoryWith('true');
      vi.stubEnv(name, '1');
      onTestFinished(() => void vi.unstubAllEnvs());
      expect(check(folder, '--record', 'lint').stdout).toContain(`not recorded, because ${name} is set`);
      expect(existsSync(join(folder, 'bench/records/checks.jsonl'))).toBe(false);
    },
  );

  it('fails if a filter leaves a part without a step', () => {
    const { status, stdout } = check(repositoryWith('true'), 'lint', '--', 'src/index.ts');
    expect([status, stdout]).toEqual([1, expect.stringContaining('No test ran.')]);
  });

  it('refuses a cluster script that does not exist, and records nothing', () => {
    const folder = repositoryWith('true');
    const { status, stderr } = check(folder, '--cluster', 'knid', 'idle');
    expect([status, stderr]).toEqual([2, expect.stringContaining("There is no script 'knid'.")]);
    expect(existsSync(join(folder, 'bench/records/checks.jsonl'))).toBe(false);
  });

  it('installs nothing for the cluster tests on kind if there is no conda client', () => {
    const [folder, bin] = [repositoryWith('true'), temporary()];
    symlinkSync('/bin/sh', join(bin, 'sh'));
    writeFileSync(join(bin, 'npm'), '#!/bin/sh\n', { mode: 0o755 });
    const args = ['tools/checks/main.ts', '--install', '--cluster', 'kind', 'cluster'];
    const env = { PATH: bin, XDG_CACHE_HOME: temporary(), TMPDIR: temporary() };
    const result = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8', env });
    expect(result).toMatchObject({ status: 0, stderr: '' });
  });

  it.each([
    ['cluster', 'The part cluster needs a cluster.'],
    ['release', 'needs a cluster.'],
    ['lnit', "There is no group or part 'lnit'."],
  ])('refuses to run %s without options', (name, error) => {
    expect(check(repositoryWith('true'), name)).toMatchObject({ status: 2, stderr: expect.stringContaining(error) });
  });
});

it("a tag runs the pull request's checks, which include cluster tests, before it publishes", () => {
  const partsOf = (group: string) => JSON.parse(check(root, '--list', '--json', group).stdout) as string[];
  expect(partsOf('pull-request')).toContain('cluster');
  expect(partsOf('release')).toEqual(expect.arrayContaining([...partsOf('pull-request'), 'machines']));
  const { jobs } = parse(read('.github/workflows/release.yml'));
  expect(jobs.checks.with).toEqual({ checks: 'pull-request' });
  expect(jobs.publish.needs).toContain('checks');
});
