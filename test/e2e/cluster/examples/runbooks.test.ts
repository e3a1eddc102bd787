// @module-tag long
// The tests share one topology. Each starts and ends with a healthy one.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { example } from '../../../repository/docs/support/examples.js';
import { freePort } from '../../../support/free-port.js';
import { CTRL_C } from '../../../support/shell.js';
import { type Deployment, PASSWORD } from '../support/deployment.js';
import { Shell } from '../support/documented.js';
import type { KubeObject } from '../support/objects.js';
import { diagnose, inPod, prepare, startRedis } from './support.js';

const FILE = `name: production
memory: 256Mi
auth:
  secret: { name: production-auth }
  defaultUser: used
  users: [{ name: importer, keys: ['*'], commands: ['+@all'] }]
`;
/** Pauses the server first, because it would overwrite the damage with its next write or when it shuts down. */
const PAUSE_SERVER = 'server=$(grep -lx redis-server /proc/[0-9]*/comm | cut -d/ -f3); kill -STOP $server';
/** The delay lets the script exit before its container does. */
const KILL_SERVER = '(sleep 0.5; kill -KILL $server) >/dev/null 2>&1 &';
/** Appends a command that the agent takes for valid, so that only the server rejects the file. */
const APPEND_UNKNOWN_COMMAND = `for file in "$DATA_DIR"/redis/appendonlydir/*.incr.aof; do printf '*1\\r\\n$6\\r\\nbroken\\r\\n' >>"$file"; done`;
const TRUNCATE_MANIFEST = 'echo file >"$DATA_DIR"/redis/appendonlydir/appendonly.aof.manifest';

let production: Deployment;
let shell: Shell;

const healthy = () => shell.until(example('docs/runbooks.md', 'status production'), /^production: healthy/);
const cli = (words: string) => shell.must(`cdkrs cli production ${words}`);

beforeAll(async () => {
  production = await prepare('runbooks', FILE);
  shell = new Shell(production.kubectl.namespace, { 'charts/production.yaml': FILE });
  await shell.must('cdkrs synth && kubectl apply -f dist/production');
  await production.ready(120);
  await healthy();
  await cli('-- SET kept yes');
});

beforeEach(() => diagnose(production));
afterAll(() => production?.delete());

it("the agents' logs and the master's slow commands are shown", async () => {
  expect(await shell.must(example('docs/runbooks.md', '--tail=20'))).toContain('[pod/production-2/agent]');
  expect(await shell.must(example('docs/runbooks.md', 'diagnose production'))).toMatch(/^"kept" /m);
  await cli(`-- EVAL 'for i = 1, 1e7 do end' 0`);
  expect(await shell.must(example('docs/runbooks.md', 'SLOWLOG'))).toMatch(/EVAL.*used_cpu_sys_main_thread/s);
});

it('a port-forward reaches the master', async () => {
  const port = await freePort();
  const connect = example('docs/runbooks.md', 'base64 -d', { 'redis-cli': `redis-cli -p ${port}` });
  // Other tests load the machine, so the agents can take longer to reply than the default timeout of `status` allows.
  const forward = example('docs/runbooks.md', 'port-forward', {
    '6379:': `${port}:`,
    '--json': '--json --timeout 30s',
  });
  await shell.must(forward, {
    async user(terminal) {
      await terminal.waitFor(/Forwarding from/);
      expect(await shell.must(`echo ROLE | { ${connect}}`)).toMatch(/^master/);
      terminal.type(CTRL_C);
    },
  });
});

it('the data is imported into a Redis Cluster', async () => {
  const { kubectl } = production;
  const spec = { podSelector: {}, policyTypes: ['Ingress', 'Egress'], ingress: [{}], egress: [{}] };
  const metadata = { name: 'allow-all' };
  await kubectl.create([{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec } as KubeObject]);
  await startRedis(kubectl, 'sharded', 'production-auth', '--cluster-enabled yes --requirepass "" --protected-mode no');
  await shell.must(inPod('sharded', 'redis-cli -e CLUSTER ADDSLOTSRANGE 0 16383'));
  await shell.until(inPod('sharded', 'redis-cli -h sharded CLUSTER INFO'), /cluster_state:ok/);
  const copy = example('docs/scaling.md', '--cluster import', { 'NEW-CLUSTER': 'sharded' });
  await shell.must(`echo ${PASSWORD}-of-importer | ${inPod('sharded', copy, '-i')}`);
  expect(await shell.must(inPod('sharded', 'redis-cli GET kept'))).toBe('yes\n');
  expect(await cli('-- GET kept')).toBe('yes\n');
  await shell.must('kubectl delete deployment/sharded networkpolicy/allow-all');
});

it('a manual change of a guarded setting is kept and reported', async () => {
  await shell.must(example('docs/security.md', 'keep-settings'));
  await cli('--pod 0 -- CONFIG SET min-replicas-to-write 0');
  const status = await shell.until('cdkrs status production', /keep-settings/, 1);
  expect(await cli('--pod 0 -- CONFIG GET min-replicas-to-write')).toMatch(/^0$/m);
  await shell.must(/kubectl exec .*keep-settings.*/.exec(status)?.[0] ?? 'false');
  await healthy();
});

it('a switchover moves the master to the named pod', async () => {
  // The lines of this block are alternatives, and each needs a healthy topology.
  for (const line of example('docs/runbooks.md', 'switchover').trim().split('\n')) {
    await healthy();
    await shell.must(line);
  }
  expect(await healthy()).toContain('production-2 is master');
});

it('the logs explain a crash with a damaged append-only file, and the damaged copy is deleted', async () => {
  await shell.must('cdkrs switchover production --to production-1');
  await production.script('production-1', 'redis', `${PAUSE_SERVER}; ${APPEND_UNKNOWN_COMMAND}; ${KILL_SERVER}`, []);
  // The log is read during the back-off, because the kubelet can remove a container as soon as its successor is created.
  await shell.until(example('docs/runbooks.md', '--previous'), /Unknown command/);
  await shell.until('kubectl logs production-1 -c agent', /data-moved-aside/);
  await healthy();
  expect(await shell.must(example('docs/runbooks.md', 'describe pod'))).toContain('reason=server-exited');
  expect(await shell.must(example('docs/runbooks.md', 'appendonlydir.damaged'))).toContain('.aof');
  expect(await shell.must('kubectl exec production-1 -c redis -- ls /data/redis')).not.toContain('damaged');
});

it('a server whose volume is deleted syncs from the master', async () => {
  const volume = () => shell.must("kubectl get pvc data-production-1 -o jsonpath='{.metadata.uid}'");
  const before = await volume();
  await shell.must(example('docs/runbooks.md', 'delete pvc'));
  await production.ready(120);
  await healthy();
  expect(await volume()).not.toBe(before);
  expect(await cli('--pod 1 -- GET kept')).toBe('yes\n');
});

it('a deleted Service is restored', async () => {
  await shell.must('kubectl delete service production-2');
  await shell.must(example('docs/runbooks.md', '--watch'), {
    failures: [130],
    async user(terminal) {
      await terminal.waitFor(/production-2 created/);
      await terminal.waitFor(/production: healthy/);
      terminal.type(CTRL_C);
    },
  });
});

it('the only server that has kept its data is promoted by hand', async () => {
  // production-1 stops first, so that it is not the last master.
  await shell.must(`kubectl delete statefulset production --cascade=orphan
    kubectl delete pod production-1
    kubectl delete pod production-0 production-2 --now
    kubectl delete pvc data-production-0 data-production-2
    kubectl apply -f dist/production`);
  // The command refuses until all pods have started.
  const recover = example('docs/runbooks.md', 'asks before it changes', { production: 'production --yes' });
  await shell.until(recover, /production-1 was elected with \d+ keys, as announced/);
  expect(await healthy()).toContain('production-1 is master');
  expect(await cli('-- GET kept')).toBe('yes\n');
});

it('the data is salvaged if no server can load its files', async () => {
  const damage = `${PAUSE_SERVER}; ${TRUNCATE_MANIFEST}`;
  await Promise.all([0, 1, 2].map((ordinal) => production.script(`production-${ordinal}`, 'redis', damage, [])));
  await shell.must(`kubectl delete statefulset production --cascade=orphan
    kubectl delete pod production-0 production-1 production-2 --now
    kubectl apply -f dist/production`);
  await shell.until('kubectl logs production-1 -c agent', /servers 0, 1 and 2 cannot be read/);
  expect(await shell.until(example('docs/runbooks.md', 'recover production --check'), /loses least/)).not.toContain(
    'MISSING',
  );
  await shell.until('cdkrs recover production --yes', /as announced/);
  await healthy();
  expect(await cli('-- GET kept')).toBe('yes\n');
});
