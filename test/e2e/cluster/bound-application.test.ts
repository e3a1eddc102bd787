// @module-tag long
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { ApiObject, App, Chart, JsonPatch, Size } from 'cdk8s';
import { Cpu, ImagePullPolicy, Deployment as Workload } from 'cdk8s-plus-27';
import { buildSync } from 'esbuild';
import { expect, it, onTestFinished } from 'vitest';
import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import { Auth, type DefaultUser, Profile, RedisSentinel, Tls, type TlsTransition } from '../../../src/index.js';
import { example } from '../../repository/docs/support/examples.js';
import { diagnose } from './examples/support.js';
import type { Attempt } from './support/bound-writer/main.js';
import { Deployment, PASSWORD } from './support/deployment.js';
import { Shell } from './support/documented.js';
import { root, within } from './support/environment.js';
import type { Kubectl } from './support/kubectl.js';
import { isReady, type KubeObject, type Pod } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { Pending, until } from './support/wait.js';

interface Commit {
  readonly defaultUser?: DefaultUser;
  readonly tls?: TlsTransition | 'only';
  readonly profile?: Profile;
  /** The output of `status` that allows the next commit. */
  readonly complete: RegExp;
}

/** The three features share commits, which takes three rolling updates instead of seven. */
const COMMITS: readonly Commit[] = [
  { defaultUser: 'used', tls: 'accept', complete: /TLS: stage 1 .* is complete/s },
  { defaultUser: 'open', tls: 'internal', complete: /TLS: stage 2 .* is complete/s },
  { defaultUser: 'open', tls: 'prefer', complete: /TLS: stage 3 .* is complete/ },
  { defaultUser: 'closed', tls: 'only', profile: Profile.DURABLE, complete: /^cache: healthy/ },
];

/** The bound Deployments. One asks the Sentinels for the master, and the other has the sidecar proxy. */
const APPLICATIONS = ['direct', 'proxied'] as const;
const FAILED_LOGIN = /WRONGPASS|NOAUTH|NOPERM|certificate|SSL routines/i;
/** The longest allowed time without a write, in milliseconds. It covers a switchover and a client's timeout. */
const MAX_GAP_MS = within(10_000);

const [{ text: WRITER } = { text: '' }] = buildSync({
  absWorkingDir: root,
  entryPoints: ['test/e2e/cluster/support/bound-writer/main.ts'],
  bundle: true,
  minify: true,
  write: false,
  platform: 'node',
}).outputFiles;

function manifestOf({ defaultUser, tls, profile = Profile.DURABLE }: Omit<Commit, 'complete'>): RenderedTopology {
  const chart = new Chart(new App(), 'shop');
  const cache = new RedisSentinel(chart, 'cache', {
    name: 'cache',
    profile,
    memory: Size.mebibytes(256),
    auth: Auth.fromSecret(undefined, defaultUser && { users: [{ name: 'shop', keys: ['shop:*'] }], defaultUser }),
    tls: tls && Tls.fromSecret(undefined, { transition: tls === 'only' ? undefined : tls }),
  });
  for (const name of APPLICATIONS) cache.bind(application(chart, name), { sidecar: name === 'proxied' });
  return RenderedTopology.from(chart.toJson() as KubeObject[], 'cache with its applications');
}

/** Adds an application without a readiness probe, so that its old pod stops even if the new pod cannot log in. */
function application(chart: Chart, name: string): Workload {
  const securityContext = { ensureNonRoot: true, user: 1000, group: 1000 };
  const workload = new Workload(chart, name, {
    metadata: { name },
    podMetadata: { labels: { application: name } },
    replicas: 1,
    securityContext,
    containers: [
      {
        name: 'app',
        image: NODE_IMAGE,
        imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
        command: ['node', '/program/writer.cjs'],
        securityContext,
        resources: { cpu: { request: Cpu.millis(100) } },
      },
    ],
  });
  const pod = '/spec/template/spec';
  ApiObject.of(workload).addJsonPatch(
    JsonPatch.add(`${pod}/securityContext/seccompProfile`, { type: 'RuntimeDefault' }),
    JsonPatch.add(`${pod}/containers/0/securityContext/capabilities`, { drop: ['ALL'] }),
    JsonPatch.add(`${pod}/containers/0/volumeMounts/-`, { name: 'program', mountPath: '/program' }),
    JsonPatch.add(`${pod}/volumes/-`, { name: 'program', configMap: { name: 'writer' } }),
  );
  return workload;
}

/** Collects the attempts of all of an application's pods, whose logs are deleted with them. */
class Attempts {
  readonly all: Attempt[] = [];
  private readonly followed = new Set<string>();

  constructor(
    private readonly kubectl: Kubectl,
    readonly name: string,
  ) {}

  /** Waits for the application's rollout, and follows the log of its new pod. */
  async follow(): Promise<void> {
    await this.kubectl.run(['rollout', 'status', `deployment/${this.name}`], { timeout: within(120_000) });
    const pods = await this.kubectl.list<Pod>('pods', `application=${this.name}`);
    for (const { metadata } of pods.filter(isReady)) {
      if (this.followed.has(metadata.name)) continue;
      this.followed.add(metadata.name);
      const args = ['logs', '--follow', '--namespace', this.kubectl.namespace, metadata.name, '-c', 'app'];
      const child = spawn(process.env.KUBECTL ?? 'kubectl', args, { stdio: ['ignore', 'pipe', 'inherit'] });
      onTestFinished(() => void child.kill());
      createInterface(child.stdout).on('line', (line) => line.startsWith('{') && this.all.push(JSON.parse(line)));
    }
  }

  /** Waits for a write that is newer than this call. */
  async written(): Promise<void> {
    const since = Date.now();
    const isNew = ({ at, isWritten }: Attempt) => isWritten && at > since;
    await until(`a write of ${this.name}`, 60, async () => this.all.some(isNew) || new Pending(this.errors.join()));
  }

  get errors(): string[] {
    return [...new Set(this.all.flatMap(({ errors }) => errors))];
  }

  get longestGap(): number {
    const times = this.all.flatMap(({ at, isWritten }) => (isWritten ? at : [])).sort((one, other) => one - other);
    return Math.max(...times.map((at, i) => at - (times[i - 1] ?? at)));
  }
}

it('bound Deployments keep writing, with no failed login, while users, TLS and durable are turned on', async () => {
  const secret = { password: PASSWORD, shop: `${PASSWORD}-of-shop` };
  const deployment = await Deployment.create(manifestOf({}), 'bound-application', { secret });
  onTestFinished(() => deployment.delete());
  diagnose(deployment);
  const { kubectl } = deployment;
  const shell = new Shell(kubectl.namespace);
  const names = { 'name=production namespace=redis': `name=cache namespace=${kubectl.namespace}` };
  await shell.must(
    example('docs/security.md', 'openssl req -x509') +
      example('docs/security.md', 'openssl x509 -req', names) +
      example('docs/security.md', '"$name-tls"'),
  );
  const program = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'writer' }, data: { 'writer.cjs': WRITER } };
  await kubectl.create([program as KubeObject]);
  await deployment.apply();
  await deployment.ready(within(120));
  const applications = APPLICATIONS.map((name) => new Attempts(kubectl, name));
  await Promise.all(applications.map((each) => each.follow().then(() => each.written())));

  for (const commit of COMMITS) {
    await deployment.become(manifestOf(commit));
    await Promise.all(applications.map((each) => each.follow()));
    await kubectl.run(['rollout', 'status', 'statefulset/cache'], { timeout: within(300_000) });
    await shell.until('cdkrs status cache', commit.complete);
    for (const each of applications) {
      await each.written();
      const { name, all, errors, longestGap } = each;
      console.log(
        JSON.stringify({
          ...commit,
          profile: commit.profile?.values.name,
          name,
          attempts: all.length,
          longestGap,
          errors,
        }),
      );
      expect(errors.filter((error) => FAILED_LOGIN.test(error))).toEqual([]);
      expect(longestGap).toBeLessThan(MAX_GAP_MS);
    }
  }
  for (const { all } of applications)
    expect(new Set(all.map(({ user }) => user))).toEqual(new Set([undefined, 'shop']));
});
