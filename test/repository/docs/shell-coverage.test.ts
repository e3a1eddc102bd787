import { readdirSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { describe, expect, it } from 'vitest';
import { example, examplesOf } from './support/examples.js';
import { PAGES, read, root } from './support/pages.js';

/** The shell blocks that no test can run, each as its page, a part of its text, and the reason. */
const NOT_RUN = [
  ['README.md', 'npm ci && npm test', 'it runs this test suite'],
  ['docs/getting-started.md', 'cdk8s-cli init', 'it downloads a schema from GitHub, so the tests copy its template'],
  ['docs/getting-started.md', 'kind create cluster', 'kind needs Docker, so only the other three commands are run'],
  ['docs/day-2.md', 'annotate externalsecret', 'it needs the External Secrets Operator'],
  ['docs/day-2.md', 'sops set', 'it needs the private key of an encrypted file'],
  ['docs/gitops.md', 'argocd -o wide --watch', 'it runs until it is interrupted'],
  ['docs/gitops.md', 'flux-system --watch', 'it runs until it is interrupted'],
  ['docs/hardening.md', 'docker build', 'it needs an image builder and a registry'],
  ['docs/hardening.md', 'cosign verify', 'it needs a published release'],
  ['docs/platforms.md', 'minikube addons', 'it needs minikube'],
] as const;

/** The pages about the project and its evidence. Their commands run the test suites and the benchmarks. */
const [, projectSections = ''] = read('docs/index.md').split('\n## Evidence\n');
const PROJECT_PAGES = [...projectSections.matchAll(/\]\((.+?\.md)\)/g)].map(([, path = '']) =>
  normalize(join('docs', path)),
);
const HOW_TO_PAGES = PAGES.filter((page) => !PROJECT_PAGES.includes(page));

/** The blocks that tests pass to a shell. A block that appears on several pages needs only one test. */
function blocksInTests(): string[] {
  return readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts'))
    .flatMap((file) => [...read(`test/${file}`).matchAll(/\bexample\(\s*'([^']+\.md)',\s*'([^']+)'/g)])
    .map(([, page = '', fragment = '']) => example(page, fragment));
}

describe('the shell blocks of the how-to pages', () => {
  it('are each run by a test, or listed with the reason why not', () => {
    const known = [...blocksInTests(), ...NOT_RUN.map(([page, fragment]) => example(page, fragment))];
    const blocks = HOW_TO_PAGES.flatMap((page) => examplesOf(page).map((text) => ({ page, text })));
    expect(blocks.length).toBeGreaterThan(100);
    expect(blocks.filter(({ text }) => !known.includes(text))).toEqual([]);
  });
});
