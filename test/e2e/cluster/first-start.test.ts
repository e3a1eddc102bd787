// @module-tag long
// Each test causes a failure of a first start, and does only what `status` advises.
import { join } from 'node:path';
import type { Container, PodSpec } from 'kubernetes-types/core/v1.js';
import { expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { isRolledOut, podSpecsIn, type Workload } from '../../../src/cli/shared/kubernetes.js';
import type { Evaluation } from '../../../src/cli/status/evaluation.js';
import { IMAGES } from '../../../src/contract/versions/images.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { diagnose } from './examples/support.js';
import { Deployment } from './support/deployment.js';
import { Shell } from './support/documented.js';
import { manifests, within } from './support/environment.js';
import { Kubectl } from './support/kubectl.js';
import type { KubeObject, Pod } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { Pending, until } from './support/wait.js';

const WORKING = { memory: '128Mi', auth: { generated: {} }, verification: true };
const nodes = await new Kubectl('default').list<KubeObject & { spec: { taints?: unknown[] } }>('nodes');
const hostname = nodes.find(({ spec }) => !spec.taints?.length)?.metadata.labels?.['kubernetes.io/hostname'];
const ONE_NODE = { pod: { nodeSelector: { 'kubernetes.io/hostname': hostname } } };

const manifestOf = (keys: object) =>
  RenderedTopology.from(objectsOf(stringify(keys)) as unknown as KubeObject[], 'cache');

/** Delays the password's Job, because a new pod can be without its NetworkPolicy for a second. */
function withLateJob(manifest: RenderedTopology, change = (_pod: PodSpec, _container: Container) => {}) {
  return manifest.with((object) => {
    const copy = structuredClone(object);
    const [pod] = podSpecsIn(copy);
    const container = pod?.containers.find(({ name }) => name === 'create-secret');
    if (!pod || !container) return object;
    container.command = ['sh', '-c', 'sleep 4; exec "$@"', 'sh', ...(container.command ?? [])];
    change(pod, container);
    return copy;
  });
}

/** A user with a namespace, and the file charts/cache.yaml. */
class User {
  static async create(purpose: string): Promise<User> {
    const topology = await Deployment.create(manifestOf(WORKING), `first-${purpose}`, { generatesPassword: true });
    // These hooks run in reverse order.
    onTestFinished(() => topology.delete());
    diagnose(topology);
    return new User(topology, new Shell(topology.kubectl.namespace));
  }

  private keys: object = WORKING;

  private constructor(
    readonly topology: Deployment,
    readonly shell: Shell,
  ) {}

  async synthesize(changes: object): Promise<void> {
    this.keys = { ...this.keys, ...changes };
    this.shell.write({ 'charts/cache.yaml': stringify(this.keys) });
    await this.shell.must('cdkrs synth');
  }

  async deploy(changes: object): Promise<void> {
    await this.synthesize(changes);
    await this.shell.must('kubectl apply -f dist/cache');
  }

  /** Waits until `status` reports the problem, and returns its fix. */
  adviceFor(problem: RegExp): Promise<string> {
    const poll = async () => {
      const { text } = await this.shell.run('cdkrs status cache --json');
      const { findings } = JSON.parse(text) as Evaluation;
      return findings.find(({ message }) => problem.test(message))?.fix ?? new Pending(text);
    };
    return until(`status with ${problem}`, within(60), poll, 2000);
  }

  /** Changes the keys that the advice names, and runs its commands. Without any, it only applies the change. */
  async follow(problem: RegExp, named: string, changes: object): Promise<string> {
    const advice = await this.adviceFor(problem);
    expect(advice).toContain(named);
    await this.synthesize(changes);
    const commands = commandsIn(advice).join('\n') || 'kubectl apply -f dist/cache';
    await this.shell.must(commands);
    return commands;
  }

  /** Waits until all pods have the current settings, and verifies the topology. */
  async verify(): Promise<void> {
    const { kubectl } = this.topology;
    await (await this.topology.beside(manifestOf(this.keys))).ready(within(120));
    // `kubectl rollout status` does not wait for the pods that a new StatefulSet has adopted.
    await until(
      'the rolling update',
      within(180),
      async () => {
        const sets = (await kubectl.list('statefulsets')) as unknown as Workload[];
        return sets.every((set) => isRolledOut(set, 'ready')) || new Pending('old pods remain');
      },
      2000,
    );
    await this.shell.must('cdkrs verify cache');
  }
}

const commandsIn = (advice: string) => advice.split('\n').filter((line) => line.startsWith('kubectl '));

it.each<[string, object, RegExp, string, object]>([
  ['too few nodes', ONE_NODE, /anti-affinity/, '`spread: preferred`', { spread: 'preferred' }],
  [
    'too few nodes for separate Sentinels',
    { ...ONE_NODE, profile: 'async', sentinels: { separate: { count: 3 } } },
    /anti-affinity/,
    '`spread: preferred`',
    { spread: 'preferred' },
  ],
  [
    'too little memory',
    { profile: 'async', memory: '900Gi', persistence: 'none' },
    /Insufficient memory/,
    '`memory`',
    WORKING,
  ],
  [
    'too little CPU',
    { resources: { redis: { requests: { cpu: 500 } } } },
    /Insufficient cpu/,
    '`resources`',
    { resources: undefined },
  ],
  [
    'a missing StorageClass',
    { persistence: { storageClass: 'missing' } },
    /unbound/,
    '`persistence.storageClass`',
    { persistence: { storageClass: (await new Kubectl('default').list('storageclasses'))[0]?.metadata.name } },
  ],
  [
    "an engine's image that cannot be pulled",
    { engine: { redis: '8.2.2', image: 'localhost:1/redis' } },
    /ErrImagePull|ImagePullBackOff/,
    '`engine`',
    { engine: undefined },
  ],
  [
    "an image that the password's Job cannot pull",
    { images: { node: 'localhost:1/node:26' } },
    /its Job cannot start/,
    '`images`',
    { images: undefined },
  ],
  [
    'another DNS domain',
    { clusterDomain: 'other.example' },
    /not resolve/,
    '`clusterDomain`',
    { clusterDomain: undefined },
  ],
])('the advice for %s starts the topology', async (name, mistake, problem, named, changes) => {
  const user = await User.create(name.toLowerCase().replaceAll(/\W/g, '').slice(-24));
  await user.deploy(mistake);
  const commands = await user.follow(problem, named, changes);
  await user.verify();

  const podIds = () => user.shell.must("kubectl get pod cache-0 cache-1 cache-2 -o jsonpath='{..metadata.uid}'");
  const before = await podIds();
  await user.shell.must(commands);
  expect(await podIds(), 'the pods after a second run of the commands').toBe(before);
});

it.each([
  { pods: 1, memory: '1280Mi' },
  { pods: 2, memory: '512Mi' },
])('the advice for a quota that admits $pods of the pods starts the topology', async ({ pods, memory }) => {
  const user = await User.create(`quota-${pods}`);
  await user.shell.must('kubectl create quota team --hard=requests.memory=1800Mi');
  await user.deploy({ memory });
  await user.follow(/StatefulSet cache cannot create.*exceeded quota/, '`memory`', { memory: '128Mi' });
  await user.verify();
});

it('the advice for a missing Secret starts the topology', async () => {
  const user = await User.create('secret');
  await user.deploy({ auth: { secret: { name: 'cache-auth' } } });
  user.shell.write({ FILE: 'a-plain-password' });
  await user.shell.must(await user.adviceFor(/Secret cache-auth is missing/));
  await user.verify();
});

it("the advice for a password's Job that may not create its Secret starts the topology", async () => {
  const user = await User.create('forbidden');
  await user.shell.must('kubectl create quota team --hard=secrets=0');
  await user.deploy({});
  const [runAgain] = commandsIn(await user.adviceFor(/its Job failed: .*HTTP 403/));
  await user.shell.must(`kubectl delete quota team && ${runAgain}`);
  await user.verify();
});

it("the advice for a password's Job that cannot reach the API server starts the topology", async () => {
  const user = await User.create('unreachable');
  const spec = { podSelector: { matchLabels: { 'app.kubernetes.io/component': 'secret' } }, policyTypes: ['Egress'] };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec };
  await user.topology.apply([policy as KubeObject]);
  await user.topology.apply(withLateJob(manifestOf({ ...WORKING, network: 'none' })).objects);
  for (const secret of ['cache-internal-auth', 'cache-auth']) {
    const commands = commandsIn(await user.adviceFor(new RegExp(`${secret} is missing, because its Job failed`)));
    await user.shell.must(commands.find((command) => command.includes(`generic ${secret} `)) ?? 'false');
  }
  await user.verify();
});

it('the quickstart verifies with an API server on another port', async () => {
  const port = '16443';
  const user = await User.create('port');
  const { kubectl } = user.topology;
  const relay = `const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
    net.createServer((client) => stream.pipeline(client, net.connect(port, host), client, () => {})).listen(${port});`;
  const securityContext = {
    runAsUser: 1000,
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const spec = { containers: [{ name: 'relay', image: IMAGES.node, command: ['node', '-e', relay], securityContext }] };
  await kubectl.create([{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'relay' }, spec } as KubeObject]);
  await kubectl.run(['wait', 'pod/relay', '--for=condition=Ready', '--timeout=60s']);
  const ip = (await kubectl.get<Pod>('pod', 'relay')).status.podIP as string;
  const quickstart = withLateJob(RenderedTopology.read(join(manifests, 'quickstart')), (pod, container) => {
    // The API server's certificate has this name.
    const host = 'kubernetes.default.svc';
    pod.hostAliases = [{ ip, hostnames: [host] }];
    container.env?.push(
      { name: 'KUBERNETES_SERVICE_HOST', value: host },
      { name: 'KUBERNETES_SERVICE_PORT', value: port },
    );
  });
  const topology = await user.topology.beside(quickstart);
  await topology.apply();
  await Promise.all([topology.ready(within(60)), topology.verified(within(60))]);
});

it('the advice for too few nodes keeps the data of a running topology without volumes', async () => {
  const user = await User.create('running');
  await user.deploy({ profile: 'cache' });
  await user.verify();
  await user.shell.must('cdkrs cli cache -- SET kept yes');
  await user.deploy({ servers: 5 });
  await user.follow(/anti-affinity/, '`spread: preferred`', { spread: 'preferred' });
  await user.verify();
  expect(await user.shell.must('cdkrs cli cache -- GET kept')).toContain('yes');
});

it('one change adds servers and lets them share nodes', async () => {
  const user = await User.create('five');
  await user.deploy({});
  await user.verify();
  await user.deploy({ servers: 5, spread: 'preferred' });
  await user.verify();
});
