import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { notesOf } from '../../../tools/build/release-notes.ts';
import { read, root } from '../docs/support/pages.js';

const PAGE = 'https://github.com/example/redis';
const CHANGELOG = `# Changelog

## What may change when

## 0.2.0 (2027-01-15)

### New

- A line that is long goes on
  in the next one ([Day 2](docs/day-2.md#any-change), [npm](https://www.npmjs.com)).

## 0.1.0 (2026-12-23)

### New

- The first one.
`;

describe('the release notes', () => {
  it('are the changelog section of the version, with links to the tagged files', () => {
    expect(notesOf(CHANGELOG, '0.2.0', 'v0.2.0', PAGE)).toBe(
      [
        '### New',
        '',
        `- A line that is long goes on in the next one ([Day 2](${PAGE}/blob/v0.2.0/docs/day-2.md#any-change), [npm](https://www.npmjs.com)).`,
      ].join('\n'),
    );
    expect(notesOf(CHANGELOG, '0.1.0', 'v0.1.0', PAGE)).toBe('### New\n\n- The first one.');
  });

  it('fail if the tag does not match the version or the section is unreleased', () => {
    expect(() => notesOf(CHANGELOG, '0.1.0', 'v0.2.0', PAGE)).toThrow(
      "the tag of version 0.1.0 is v0.1.0, got 'v0.2.0'",
    );
    const unreleased = CHANGELOG.replace('0.2.0 (2027-01-15)', 'Unreleased (0.2.0)');
    expect(() => notesOf(unreleased, '0.2.0', 'v0.2.0', PAGE)).toThrow("no section '0.2.0 (YYYY-MM-DD)'");
  });

  it('can be extracted from the current changelog once its newest section has a date', () => {
    const { version } = JSON.parse(read('package.json')) as { version: string };
    const dated = read('CHANGELOG.md').replace(`## Unreleased (${version})`, `## ${version} (2026-12-23)`);
    expect(notesOf(dated, version, `v${version}`, PAGE)).toMatch(/^\S/);
  });
});

it('Getting started names the version of the package', () => {
  const { version } = JSON.parse(read('package.json')) as { version: string };
  expect(read('docs/getting-started.md')).toMatch(new RegExp(`cdk8s-redis-sentinel[-@]${version}`));
});

describe('the workflows', () => {
  const folder = join(root, '.github/workflows');
  const workflows = readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')] as const);

  it.each(workflows)('%s pins third-party actions to a commit, with the version in a comment', (_, text) => {
    const others = [...text.matchAll(/uses: (?!\.\/)(.*)/g)].map(([, used]) => used);
    expect(others.filter((used) => !/^[\w/-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/.test(used ?? ''))).toEqual([]);
  });

  // Any job of a run can replace an artifact with another of the same name, and the checks run unlocked packages.
  it.each(['publish', 'image', 'release'])("the job %s downloads only the build's artifact, by its ID", (name) => {
    const { jobs } = parse(read('.github/workflows/release.yml'));
    const using = (job: string, action: string) =>
      (jobs[job].steps as { uses?: string; id?: string; with?: object }[]).filter(({ uses }) => uses?.includes(action));
    const expression = (path: string) => `\${{ ${path} }}`;
    const [upload] = using('build', 'upload-artifact');
    expect(jobs.build.outputs).toEqual({ artifact: expression(`steps.${upload?.id}.outputs.artifact-id`) });
    // Without this dependency, the ID would be empty, and the action would download every artifact.
    expect(jobs[name].needs).toContain('build');
    expect(using(name, 'download-artifact').map((step) => step.with)).toEqual([
      { 'artifact-ids': expression('needs.build.outputs.artifact') },
    ]);
  });

  const hasActionlint = spawnSync('actionlint', ['--version']).status === 0;
  it.skipIf(!hasActionlint)('actionlint reports no problems', () => {
    expect(spawnSync('actionlint', { cwd: root, encoding: 'utf8' }).stdout).toBe('');
  });
});
