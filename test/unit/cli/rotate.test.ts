import { afterAll, beforeAll, expect, type MockInstance, test, vi } from 'vitest';
import { run } from '../../../src/cli/rotate/run.js';
import { Kubectl } from '../../../src/cli/shared/kubectl.js';
import { clientLabels, labels } from '../../../src/contract/names.js';
import { sha256 } from '../../../src/contract/release.js';
import { Auth } from '../../../src/index.js';
import { type PlainObject, synth } from '../constructs/synth.js';

const OLD = 'the-old-password-of-data';
const { one } = synth({ namespace: 'redis', auth: Auth.generated({ users: [{ name: 'data' }] }) });

/** A topology in one namespace, and a worker with a copy of its user's Secret in another. Each command takes a second. */
class Cluster {
  readonly secrets: PlainObject[] = [
    ['redis', 'cache-auth'],
    ['redis', 'cache.user.data'],
    ['data', 'copy'],
  ].map(([namespace, name]) => ({
    kind: 'Secret',
    metadata: { namespace, name, labels: namespace === 'redis' ? labels('cache', 'secret') : {} },
    data: { data: btoa(OLD) },
  }));
  /** The passwords that the server has mounted, the current one first. The kubelet lags until it is hurried. */
  accepted = [OLD];
  worker = { password: OLD, createdAt: '0000' };
  lockouts = 0;
  private seconds = 0;

  /** @param changesLeft the number of changes after which the command is interrupted */
  constructor(public changesLeft: number) {}

  valuesOf(name: string): string[] {
    const { data } = this.secrets.find(({ metadata }) => metadata.name === name);
    return ['data', 'data.next', 'data.previous'].flatMap((key) => (data[key] ? atob(data[key]) : []));
  }

  reply([verb, what, ...rest]: readonly string[], namespace?: string, stdin = ''): unknown {
    const now = String(++this.seconds).padStart(4, '0');
    if (this.changesLeft === 0) throw new Error('interrupted');
    if (verb === 'replace' || verb === 'rollout') this.changesLeft--;
    if (verb === 'annotate' || verb === 'config') this.accepted = this.valuesOf('cache-auth');
    if (verb === 'rollout') this.worker = { password: this.valuesOf('copy')[0] as string, createdAt: now };
    if (verb === 'replace') {
      const { metadata, data } = JSON.parse(stdin);
      const secret = this.secrets.find((each) => each.metadata.name === metadata.name);
      Object.assign(secret, { data, metadata: { ...metadata, managedFields: [{ time: now }] } });
    }
    // A running pod, and a pod that starts now, must both be able to log in.
    const inUse = [this.worker.password, ...this.secrets.map(({ data }) => atob(data.data))];
    if (inUse.some((password) => !this.accepted.includes(password))) this.lockouts++;
    if (verb === 'exec') {
      const isCurrent = this.accepted.includes(stdin);
      return {
        acceptedFor: isCurrent ? ['data'] : [],
        isCurrent,
        successors: isCurrent ? [sha256(this.accepted[0] ?? '')] : [],
      };
    }
    if (verb !== 'get' || what?.startsWith('deployment/')) return { metadata: {} };
    const isSelected = ({ kind, metadata }: PlainObject) =>
      what?.split(',').includes(`${kind.toLowerCase()}s`) &&
      (rest.includes('--all-namespaces') || metadata.namespace === namespace) &&
      (rest[0] === '-l' || rest.includes(metadata.name));
    return { items: this.objects.filter(isSelected) };
  }

  private get objects(): PlainObject[] {
    const set = one('StatefulSet');
    const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
    const worker = {
      name: 'worker-abc-x',
      namespace: 'data',
      labels: { ...clientLabels('cache'), 'pod-template-hash': 'abc' },
      ownerReferences: [{ kind: 'ReplicaSet', name: 'worker-abc', controller: true }],
      creationTimestamp: this.worker.createdAt,
    };
    return [
      ...this.secrets,
      one('ConfigMap', 'cache-acl-users'),
      { ...set, spec: { ...set.spec, replicas: 1 }, status: { replicas: 1, updatedReplicas: 1, availableReplicas: 1 } },
      {
        kind: 'Pod',
        metadata: { name: 'cache-0', namespace: 'redis', labels: labels('cache', 'server') },
        spec: {},
        status,
      },
      {
        kind: 'Pod',
        metadata: worker,
        spec: { containers: [], volumes: [{ secret: { secretName: 'copy' } }] },
        status,
      },
    ];
  }
}

const clusters = new Map<string | undefined, Cluster>();
let spies: MockInstance[] = [];

beforeAll(() => {
  const kubectl = vi.spyOn(Kubectl.prototype, 'attempt').mockImplementation(async function (
    this: Kubectl,
    args,
    options,
  ) {
    expect(args.join(' ')).not.toContain(OLD);
    const reply = clusters.get(this.context)?.reply(args, this.namespace, await options?.stdin);
    return { code: 0, stdout: JSON.stringify(reply), stderr: '', timedOut: false };
  });
  spies = [kubectl, ...(['log', 'error'] as const).map((method) => vi.spyOn(console, method).mockReturnValue())];
});
afterAll(() => {
  for (const spy of spies) spy.mockRestore();
});

test.concurrent.each([1, 2, 3, 4, 5, 6])(
  'a rotation that is interrupted after %d changes locks out no pod, and the next run completes it',
  { tags: 'slow', timeout: 60_000 },
  async (changes) => {
    const cluster = new Cluster(changes);
    const context = `cluster-${changes}`;
    clusters.set(context, cluster);
    const rotate = () => run('cache', { context, namespace: 'redis', yes: true, timeout: 5000 });
    await expect(rotate()).rejects.toThrow('interrupted');
    cluster.changesLeft = Infinity;
    await rotate();

    const [current] = cluster.valuesOf('cache-auth');
    expect(current).toMatch(/^[\w-]{43}$/);
    expect([cluster.accepted, ...cluster.secrets.map(({ metadata }) => cluster.valuesOf(metadata.name))]).toEqual(
      Array(4).fill([current]),
    );
    expect([cluster.worker.password, cluster.lockouts]).toEqual([current, 0]);
  },
);

test('a site of an active-standby pair is refused before any change', async () => {
  const site = synth({ auth: Auth.fromSecret(), standbyOf: { server: 'west' }, allowPlainText: true });
  const cluster = new Cluster(0);
  cluster.reply = () => ({ items: [site.one('StatefulSet')] });
  clusters.set('site', cluster);
  await expect(run('cache', { context: 'site', yes: true, timeout: 5000 })).rejects.toThrow('is one of two sites');
});
