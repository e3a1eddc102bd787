// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { root } from '../docs/support/pages.js';

/** The search path for the third-party manifest checkers. The tests of a checker that is not installed are skipped. */
const PATH = [process.env.PATH, join(homedir(), 'go/bin')].join(delimiter);
const has = (program: string) => spawnSync(program, ['--help'], { env: { PATH } }).error === undefined;
const run = (program: string, args: readonly string[]) => {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: root,
    env: { PATH, HOME: homedir() },
    encoding: 'utf8',
  });
  return { status, said: stdout + stderr };
};

const folder = mkdtempSync(join(tmpdir(), 'checkers-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** One manifest file per example in dist/, with only the objects that this library creates. */
const MANIFESTS = readdirSync(join(root, 'dist')).map((name) => {
  const texts = readdirSync(join(root, 'dist', name)).map((file) =>
    readFileSync(join(root, 'dist', name, file), 'utf8'),
  );
  const objects = texts.flatMap((text) => parseAllDocuments(text)).map((document) => document.toJS());
  const ours = objects.filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/managed-by']);
  const path = join(folder, `${name}.yaml`);
  writeFileSync(path, ours.map((object) => JSON.stringify(object)).join('\n---\n'));
  return [name, path] as const;
});

/** Reads the command-line arguments in a file, ignoring comments. */
const wordsOf = (file: string) =>
  readFileSync(join(root, file), 'utf8')
    .split('\n')
    .flatMap((line) => line.replace(/#.*/, '').split(/\s+/))
    .filter((word) => word !== '');

describe('every manifest in dist/ passes', () => {
  it.runIf(has('kube-linter')).each(MANIFESTS)('kube-linter: %s', (_, manifest) => {
    const { status, said } = run('kube-linter', ['lint', '--config', 'tools/lint/kube-linter.yaml', manifest]);
    expect(said).toContain('No lint errors found!');
    expect(status).toBe(0);
  });

  it.runIf(has('kube-score')).each(MANIFESTS)('kube-score: %s', (_, manifest) => {
    const { status, said } = run('kube-score', [
      'score',
      '--kubernetes-version',
      'v1.29',
      '--output-format',
      'ci',
      ...wordsOf('tools/lint/kube-score.args'),
      manifest,
    ]);
    expect(said.split('\n').filter((line) => !/^(\[(OK|SKIPPED)\].*)?$/.test(line))).toEqual([]);
    expect(status).toBe(0);
  });

  it.runIf(has('polaris')).each(MANIFESTS)('polaris: %s', (_, manifest) => {
    const { said } = run('polaris', [
      ...['audit', '--config', 'tools/lint/polaris.yaml', '--audit-path', manifest],
      ...['--only-show-failed-tests', '--format', 'pretty', '--color=false'],
    ]);
    expect(said).toMatch(/Final score: 100/i);
    expect(said).not.toMatch(/❌|😬/);
  });
});

it.each(['tools/lint/kube-linter.yaml', 'tools/lint/kube-score.args', 'tools/lint/polaris.yaml'])(
  'each exception in %s has a comment with the reason, and is documented for approvers',
  (file) => {
    const text = readFileSync(join(root, file), 'utf8');
    const exceptions = text.split('\n').filter((line) => /^\s*(- |--|\w+: ignore)/.test(line));
    expect(exceptions.length).toBeGreaterThan(0);
    for (const line of exceptions) expect(line).toMatch(/# [A-Z].{20,}/);
    const names = text.match(
      /(?<=^ {4}- |^--ignore-test )\S+|^--(?!ignore-test)\S+|\w+(?=: ignore)|(?<=rules: .*)\w+/gm,
    );
    const page = readFileSync(join(root, 'docs/policies.md'), 'utf8');
    expect(names?.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
  },
);
