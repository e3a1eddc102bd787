import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { findingLines } from '../../../src/cli/status/table.js';
import { labels } from '../../../src/contract/names.js';
import { objectsOf } from './diff/topologies.js';
import { FakeKubectl } from './support/fake-kubectl.js';
import { json } from './support/observed-cluster.js';

const manifestOf = (text: string) =>
  objectsOf(text)
    .map((object) => stringify(object))
    .join('---\n');

/** The files of a cdk8s app, which writes one file for each chart and has no topology file. */
const APP = { 'cdk8s.yaml': 'language: typescript\n', 'dist/shop.k8s.yaml': manifestOf('') };

describe('in a cdk8s app', () => {
  test.each(['resize cache --dry-run', 'diff cache --cluster', 'client cache'])(
    '%s asks for dist/',
    async (command) => {
      const { stderr } = await new FakeKubectl({}, APP).run(...command.split(' '));
      expect(stderr).toContain("Run 'cdk8s synth', then pass dist/ instead of 'cache'.");
    },
  );

  test.each(['cache', 'dist/'])('verify %s names the prop that creates the Job', async (operand) => {
    const { stderr } = await new FakeKubectl({ 'get jobs': { out: json({ items: [] }) } }, APP).run('verify', operand);
    expect(stderr).toContain("Set 'verification: true'");
  });

  test.each(['cache', 'dist', 'dist/shop.k8s.yaml'])('status %s advises applying dist/', async (operand) => {
    // Without a slash or an extension, the operand is a topology's name.
    const name = operand === 'dist' ? operand : 'cache';
    const service = { kind: 'Service', metadata: { name: `${name}-headless`, labels: labels(name) }, spec: {} };
    const answers = { 'get --ignore-not-found': { out: json(service) }, 'get ': { out: json({ items: [] }) } };
    const { stdout } = await new FakeKubectl(answers, APP).run('status', operand);
    expect(stdout).toContain('kubectl apply -f dist/\n');
  });

  test.each([
    ['cdk8s-redis-sentinel prune cache', 'npx cdk8s-redis-sentinel prune cache'],
    ['Raise the size, and run cdkrs resize cache', 'Raise the size, and run npx cdk8s-redis-sentinel resize cache'],
  ])('status prints the fix "%s" with npx if it was started that way', (fix, printed) => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('npm_lifecycle_event', 'npx');
    vi.stubEnv('npm_lifecycle_script', 'cdkrs');
    expect(findingLines({ kind: 'warning', message: '', fix })).toContain(`  to fix: ${printed}`);
  });

  test.each(['diff dist/ --cluster', 'resize dist/ --dry-run'])(
    '%s refuses a folder with two environments',
    async (command) => {
      const files = {
        'dist/staging/shop.k8s.yaml': manifestOf(''),
        'dist/prod/shop.k8s.yaml': manifestOf('memory: 4Gi'),
      };
      const { stderr } = await new FakeKubectl({}, files).run(...command.split(' '));
      expect(stderr).toContain('holds the same topology several times');
    },
  );

  test('diff advises applying dist/', async () => {
    const files = { ...APP, 'before.yaml': manifestOf('profile: async\npersistence: none') };
    const { stdout } = await new FakeKubectl({}, files).run('diff', 'before.yaml', 'dist');
    expect(stdout).toContain('kubectl apply -f dist\n');
  });
});
