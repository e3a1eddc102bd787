// @module-tag long
// The tests follow one topology from the quick start to its removal, so they depend on their order.
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { ARCHIVE, example, PACK, PACKAGE, WITH_TOPOLOGY_FILE } from '../../../repository/docs/support/examples.js';
import { CONFIRMED } from '../../../support/shell.js';
import type { Deployment } from '../support/deployment.js';
import { Shell } from '../support/documented.js';
import type { KubeObject } from '../support/objects.js';
import { diagnose, podIds, prepare } from './support.js';

let production: Deployment;
let shell: Shell;

beforeAll(async () => {
  production = await prepare('day-2', 'name: production');
  shell = new Shell(production.kubectl.namespace);
  // The topology from `init` generates its password.
  await shell.must('kubectl delete secret production-auth');
});

beforeEach(() => diagnose(production));
afterAll(() => production?.delete());

const healthy = () => shell.until('cdkrs status production', /^production: healthy/);
const names = async (kind: string) => (await shell.must(`kubectl get ${kind} -o name`)).trim().split('\n');
const volumes = (path: string) => shell.must(`kubectl get pvc -o jsonpath='{.items[*].spec.${path}}'`);

it('the quick start installs the package and deploys a topology that passes its checks', async () => {
  await shell.must(`${PACK} && npm init -y`);
  // The other guides call their topology `production`.
  await shell.must(example('docs/getting-started.md', 'npm install', { [PACKAGE]: ARCHIVE }));
  const values = { demo: 'production' };
  expect(await shell.must(example('docs/getting-started.md', 'init charts/demo.yaml', values))).toContain(
    'production: healthy',
  );
  expect(await shell.must(`cdkrs client production -n ${shell.namespace}`)).toContain('REDIS_SENTINELS=');
  expect(await shell.must(example('docs/output-forms.md', 'apply -f'))).not.toContain('created');
  expect(await shell.must(example('docs/hardening.md', 'verify-programs'))).toMatch(/\d+ files match/);
  expect(JSON.parse(await shell.must(example('docs/cli.md', 'agent.cjs status')))).toHaveProperty('incarnation');
  await shell.must('cdkrs cli production -- SET kept yes');
});

it('the verification runs again, and its drill moves the master', async () => {
  expect(await shell.must(example('docs/verification.md', 'verify production'))).toContain('healthy');
  expect(await shell.must(example('docs/verification.md', 'delete job'))).toMatch(/deleted.*job\S+ created/s);
  await shell.must('kubectl wait job --all --for=condition=complete --timeout=2m');
  await shell.must(example('docs/verification.md', '--drill'));
  expect(await healthy()).not.toContain('production-0 is master');
});

it('the CI checks pass unless dist/ is outdated', async () => {
  const checks = example('docs/gitops.md', 'git diff', WITH_TOPOLOGY_FILE);
  await shell.must('git init -q && git add charts dist && git -c user.name=a -c user.email=a@example.org commit -m a');
  await shell.must(checks);
  await shell.must(`echo 'maxmemoryPolicy: allkeys-lru' >>charts/production.yaml\n${checks}`, { failures: [1] });
  await shell.must('git checkout charts dist');
});

it('an upgrade to the same version, and the switch to server-side apply, replace no pod', async () => {
  const before = await podIds(production);
  await shell.must(example('docs/day-2.md', 'npm install', { [PACKAGE]: ARCHIVE, ...WITH_TOPOLOGY_FILE }));
  await shell.must(example('docs/day-2.md', 'preview the change', WITH_TOPOLOGY_FILE));
  await shell.must(example('docs/gitops.md', '--force-conflicts', WITH_TOPOLOGY_FILE));
  await healthy();
  expect(await podIds(production)).toEqual(before);
});

it('the volumes move to another storage class and grow, and so does the memory', async () => {
  const { kubectl } = production;
  const { namespace: storageClass } = kubectl;
  const current = (await volumes('storageClassName')).split(' ')[0] ?? '';
  const copy = { ...(await kubectl.get('storageclass', current)), metadata: { name: storageClass } };
  await kubectl.create([{ ...copy, allowVolumeExpansion: true } as KubeObject]);
  onTestFinished(async () => void (await kubectl.run(['delete', 'storageclass', storageClass])));
  const original = shell.read('charts/production.yaml');
  const edit = (memory: string, size = '') => {
    const text = `${original}persistence: { storageClass: ${storageClass}, ${size} }\n`;
    shell.write({ 'charts/production.yaml': text.replace('\nmemory: 1Gi', `\nmemory: ${memory}`) });
  };

  edit('1Gi');
  await shell.must(example('docs/day-2.md', '--new-volumes', WITH_TOPOLOGY_FILE), CONFIRMED);
  await healthy();
  expect(await volumes('storageClassName')).toBe([storageClass, storageClass, storageClass].join(' '));

  edit('1Gi', 'size: 9Gi');
  const before = await podIds(production);
  await shell.must(example('docs/day-2.md', 'resize dist/ --dry-run', WITH_TOPOLOGY_FILE), CONFIRMED);
  expect(await volumes('resources.requests.storage')).toBe('9Gi 9Gi 9Gi');
  expect(await podIds(production)).toEqual(before);

  edit('4Gi');
  // `diff` exits with 3, because Kubernetes would refuse the larger volumes without `resize`.
  await shell.must(example('docs/day-2.md', 'changes nothing if', WITH_TOPOLOGY_FILE), { ...CONFIRMED, failures: [3] });
  expect(await volumes('resources.requests.storage')).toBe('16Gi 16Gi 16Gi');
  expect((await podIds(production)).filter((id) => before.includes(id))).toEqual([]);
  await shell.until('cdkrs cli production -- GET kept', /^yes/);
});

it('pruning deletes the old ConfigMap, and uninstalling deletes the rest', async () => {
  const configs = async () => (await names('configmaps')).filter((name) => name.includes('production-config'));
  expect((await configs()).length).toBeGreaterThan(1);
  await shell.must(example('docs/gitops.md', 'prune production', { ' -n redis': '' }));
  expect(await configs()).toHaveLength(1);
  await shell.must(example('docs/day-2.md', 'get -f dist/', WITH_TOPOLOGY_FILE));
  await shell.must(example('docs/day-2.md', 'delete pvc -l', WITH_TOPOLOGY_FILE));
  expect(await names('statefulsets,services,pvc,secrets,jobs,configmaps')).toEqual(['configmap/kube-root-ca.crt']);
});
