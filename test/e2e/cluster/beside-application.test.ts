// @module-tag long
// A topology has the name of its application, and shares a namespace with it.
import { ApiObject, App, Chart, Size } from 'cdk8s';
import { expect, it } from 'vitest';
import type { Evaluation } from '../../../src/cli/status/evaluation.js';
import { IMAGES } from '../../../src/contract/versions/images.js';
import { Auth, Persistence, RedisSentinel, type RedisSentinelProps } from '../../../src/index.js';
import { example } from '../../repository/docs/support/examples.js';
import { workspace } from './examples/support.js';
import { CPU_QUOTA } from './support/admission.js';
import type { Shell } from './support/documented.js';
import type { Kubectl } from './support/kubectl.js';
import type { KubeObject } from './support/objects.js';

const LABELS = { 'app.kubernetes.io/name': 'shop', 'app.kubernetes.io/instance': 'shop' };
const MINIMUMS = {
  apiVersion: 'v1',
  kind: 'LimitRange',
  metadata: { name: 'minimums' },
  spec: { limits: [{ type: 'Container', min: { cpu: '10m', memory: '32Mi' } }] },
};

function podSpec(script: string) {
  const securityContext = {
    runAsUser: 1000,
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const resources = { requests: { cpu: '10m' }, limits: { cpu: '1', memory: '128Mi' } };
  const container = { name: 'main', image: IMAGES.node, command: ['node', '-e', script], securityContext, resources };
  return { containers: [container], terminationGracePeriodSeconds: 1 };
}

const objectOf = (apiVersion: string, kind: string, fields: object, name = 'shop') => ({
  apiVersion,
  kind,
  metadata: { name, labels: LABELS },
  ...fields,
});

const DEPLOYMENT = objectOf('apps/v1', 'Deployment', {
  spec: {
    selector: { matchLabels: LABELS },
    template: {
      metadata: { labels: LABELS },
      spec: { ...podSpec('net.createServer((client) => client.end()).listen(8080)'), serviceAccountName: 'shop' },
    },
  },
});
const POLICY = {
  podSelector: { matchLabels: LABELS },
  ingress: [{ from: [{ podSelector: { matchLabels: { role: 'frontend' } } }] }],
};
/** The part of an application's selector that remains if Helm or server-side apply has created the policy. */
const MERGED_SELECTOR = JSON.stringify({ spec: { podSelector: { matchLabels: { app: 'shop' } } } });
const OTHER_OBJECTS = [
  objectOf('v1', 'ServiceAccount', { imagePullSecrets: [{ name: 'registry' }] }),
  objectOf('networking.k8s.io/v1', 'NetworkPolicy', { spec: POLICY }),
  objectOf('policy/v1', 'PodDisruptionBudget', { spec: { selector: { matchLabels: LABELS }, minAvailable: 1 } }),
  objectOf('v1', 'Service', { spec: { selector: LABELS, ports: [{ port: 8080 }] } }),
  objectOf('v1', 'ConfigMap', { data: { currency: 'EUR' } }),
  objectOf('v1', 'Secret', { data: { password: btoa('of-the-shop') } }),
  objectOf('v1', 'PersistentVolumeClaim', {
    spec: { storageClassName: 'later', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }),
];

/** Writes the chart of the application as `cdk8s synth` does. With `props`, the application is bound to a topology. */
function synthesize(shell: Shell, props?: RedisSentinelProps): void {
  const app = new App({ outdir: `${shell.folder}/dist` });
  const chart = new Chart(app, 'shop');
  for (const object of OTHER_OBJECTS) new ApiObject(chart, object.kind, object);
  const deployment = new ApiObject(chart, 'Deployment', DEPLOYMENT);
  if (props) {
    const common = { name: 'shop', memory: Size.mebibytes(128), auth: Auth.generated(), defaultCpuLimit: '1' };
    new RedisSentinel(chart, 'Redis', { ...common, verification: true, ...props }).bind(deployment, { sidecar: true });
  }
  app.synth();
}

/** Returns the application's objects other than its Deployment, without the fields that controllers update. */
function snapshot(kubectl: Kubectl) {
  return Promise.all(
    OTHER_OBJECTS.map(async ({ kind }) => {
      const { metadata, status: _, ...fields } = await kubectl.get<KubeObject & { status?: object }>(kind, 'shop');
      return { ...fields, metadata: { ...metadata, resourceVersion: undefined } };
    }),
  );
}

/** Returns whether a pod can open a connection to an address. */
async function reaches(shell: Shell, pod: string, host: string, port: number): Promise<boolean> {
  const script = `net.connect(${port}, '${host}', () => process.exit(0)); setTimeout(() => process.exit(7), 3000)`;
  const { code, text } = await shell.run(`kubectl exec ${pod} -c main -- node -e "${script}"`);
  expect([0, 7], text).toContain(code);
  return code === 0;
}

it("a topology with its application's name is installed, repaired, pruned and uninstalled without harm", async () => {
  const { shell, topology } = await workspace('beside', 'name: shop\naccess: { master: true }');
  const { kubectl } = topology;
  const callers = ['stranger', 'frontend'].map((role) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: role, labels: { role } },
    spec: podSpec('setInterval(() => {}, 1000)'),
  }));
  await shell.must('kubectl delete secret shop-auth');
  await kubectl.create([CPU_QUOTA, MINIMUMS]);
  await shell.until("kubectl get quota team -o jsonpath='{.status.hard}'", /limits/);
  await kubectl.create(callers);
  shell.write({ 'cdk8s.yaml': 'language: typescript\n' });
  synthesize(shell);
  await shell.must('kubectl apply -f dist/ && kubectl rollout status deployment/shop');
  await shell.must('kubectl wait pod stranger frontend --for=condition=Ready');
  const original = await snapshot(kubectl);
  const expectUnharmed = async () => {
    expect(await snapshot(kubectl)).toEqual(original);
    await expect.poll(() => reaches(shell, 'frontend', 'shop', 8080), { timeout: 30_000 }).toBe(true);
    expect(await reaches(shell, 'stranger', 'shop', 8080)).toBe(false);
  };

  // The setting leaves a ConfigMap to prune.
  synthesize(shell, { persistence: Persistence.of({ storageClass: 'missing' }), redisConfig: { hz: 20 } });
  expect(await shell.must('cdkrs diff dist/ --cluster', { failures: [1] })).toBe('shop: new\n');
  await shell.must('kubectl apply -f dist/');
  const { findings }: Evaluation = JSON.parse(await shell.until('cdkrs status shop --json', /delete pvc/, 1));
  const repair = findings.flatMap(({ fix }) => (fix.includes('delete pvc') ? fix.split('\n').slice(2) : []));
  synthesize(shell, {});
  await shell.must(repair.join('\n'));
  await shell.until('cdkrs status shop', /^shop: healthy/);
  await shell.must('cdkrs verify shop && kubectl rollout status deployment/shop');
  await expectUnharmed();

  const ping = `const password = fs.readFileSync(process.env.REDIS_PASSWORD_FILE);
    net.connect(process.env.REDIS_PORT, process.env.REDIS_HOST)
      .on('data', (reply) => { console.log(String(reply)); process.exit(); })
      .write(['AUTH', password].join(' ') + os.EOL);`;
  await shell.until(`kubectl exec deployment/shop -c main -- node -e "${ping}"`, /\+OK/);
  for (const port of [6379, 26379]) {
    expect(await reaches(shell, 'deployment/shop', 'shop-0', port)).toBe(true);
    expect(await reaches(shell, 'stranger', 'shop-0', port)).toBe(false);
  }

  // An object that does have one of the topology's names is reported, whichever side has applied it last.
  await kubectl.apply([objectOf('networking.k8s.io/v1', 'NetworkPolicy', { spec: POLICY }, 'shop-servers')]);
  expect(await shell.must('cdkrs status shop', { failures: [1] })).toContain('taken over NetworkPolicy shop-servers');
  expect(await shell.must('cdkrs diff dist/ --cluster', { failures: [3] })).toContain('NetworkPolicy shop-servers');
  await shell.must(`kubectl apply -f dist/ && kubectl patch networkpolicy shop-servers -p '${MERGED_SELECTOR}'`);
  expect(await shell.must('cdkrs status shop', { failures: [1] })).toContain('taken over NetworkPolicy shop-servers');
  await shell.must('kubectl delete networkpolicy shop-servers && kubectl apply -f dist/');
  expect(await shell.must('cdkrs diff dist/ --cluster')).toBe('shop: no change\n');

  await shell.until('cdkrs prune shop', /shop-config-/);
  await expectUnharmed();

  await shell.must(example('docs/day-2.md', 'get -f dist/', { production: 'shop' }));
  await shell.must(example('docs/day-2.md', 'delete pvc -l', { production: 'shop' }));
  synthesize(shell);
  await shell.must('kubectl apply -f dist/ && kubectl rollout status deployment/shop');
  await expectUnharmed();
  const kinds = 'statefulsets,services,secrets,configmaps,serviceaccounts,networkpolicies,pdb,pvc,jobs';
  expect(await shell.must(`kubectl get ${kinds} -o name`)).not.toContain('/shop-');
}, 900_000);

it('a new ACL user gets its password with one apply, and no existing password changes', async () => {
  const topology = (users = '') => `auth: { generated: {}${users} }\nstopped: true\n`;
  const { shell } = await workspace('user-keys', `name: production\n${topology()}`);
  const keys = async () => JSON.parse(await shell.must("kubectl get secret production-auth -o jsonpath='{.data}'"));
  const apply = async (users?: string) => {
    shell.write({ 'charts/production.yaml': topology(users) });
    await shell.must('cdkrs synth --stdout | kubectl apply -f -');
    await shell.must('kubectl wait job -l app.kubernetes.io/component=secret --for=condition=complete --timeout=120s');
    return keys();
  };
  const before = await apply();
  const withBlog = await apply(', users: [{ name: blog }]');
  expect(withBlog).toEqual({ ...before, blog: expect.any(String) });
  expect(atob(withBlog.blog)).toMatch(/^[\w-]{43}$/);

  await shell.must(example('docs/day-2.md', 'for key in'));
  const withShop = await keys();
  expect(withShop).toMatchObject({ ...withBlog, shop: expect.any(String) });
  await shell.must(example('docs/day-2.md', 'for key in'));
  expect(await keys()).toEqual(withShop);
}, 600_000);
