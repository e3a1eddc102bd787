import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ARCHIVE_PORT } from '../../../src/contract/ports.js';
import { example, WITH_TOPOLOGY_FILE } from '../../repository/docs/support/examples.js';
import { check } from '../../support/load/checker.js';
import { CONFIRMED } from '../../support/shell.js';
import { podIds, redisCli, startRedis } from './examples/support.js';
import { withDiagnostics } from './support/diagnostics.js';
import { commandOf, hasHelm, within } from './support/environment.js';
import { gitops, SyncedRepository, TOOLS, type Tool } from './support/gitops.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { rcloneConfig, startStore } from './support/store.js';

const BASE = 'profile: durable\nspread: preferred\nauth: { generated: {} }\nverification: true\n';
const SMALL = `${BASE}memory: 256Mi\n`;
const LARGER = `${BASE}memory: 384Mi\n`;
const WRONG_IMAGE = 'images: { redis: "localhost/missing:8.2.10" }\nredisConfig: { hz: 20 }\n';
const TOO_MUCH_CPU = 'resources: { redis: { cpu: 64 } }\nredisConfig: { hz: 20 }\n';
const PROXIES = 'access: { master: true }\n';
const exposed = (tool: Tool) =>
  `allowPlainText: true
access: { master: true, external: { host: redis.example.com, firstPort: ${tool === 'flux' ? 30066 : 30076} } }
network: { from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }\n`;

/** The documented limit from the push of a revert to a healthy topology. */
const REVERT_LIMIT_SECONDS = 300;
const KINDS =
  'statefulsets,deployments,jobs,services,configmaps,networkpolicies,pdb,serviceaccounts,roles,rolebindings';
const long = { tags: 'long', timeout: 45 * 60_000 };

async function withRepository(tool: Tool, purpose: string, run: (repository: SyncedRepository) => Promise<void>) {
  const repository = await SyncedRepository.create(tool, purpose, SMALL + PROXIES);
  try {
    // The topology generates its own password.
    await repository.shell.must('kubectl delete secret production-auth');
    await withDiagnostics([repository.deployment], () => run(repository));
  } finally {
    await repository.delete();
  }
}

async function deploy(repository: SyncedRepository, topology: string): Promise<void> {
  await repository.push(topology);
  await repository.connect();
  await repository.synced();
}

async function change(repository: SyncedRepository, topology: string): Promise<void> {
  await repository.push(topology);
  await repository.synced();
}

/** Runs the steps while a client writes. Expects the writes to continue in each step, and none to be lost. */
async function whileWriting({ deployment, name }: SyncedRepository, steps: Record<string, () => Promise<void>>) {
  await deployment.client.start();
  const load = await Load.start(deployment.client, 'gitops', { writers: 2, rate: 20, seconds: long.timeout / 1000 });
  const windows = [];
  for (const [step, run] of Object.entries(steps)) {
    const from = Date.now();
    await run();
    windows.push(load.clock.there(step, from, Date.now()));
    console.log(`${name}: ${step} took ${Math.round((Date.now() - from) / 1000)} s`);
  }
  const { acknowledged, lost, outages } = check(await load.stop(), windows);
  const pauses = outages.map(({ ms }) => Math.round(ms));
  console.log(
    `${name}: ${lost.length} of ${acknowledged} acknowledged writes lost; longest pause per step, in ms: ${pauses}`,
  );
  expect(lost).toEqual([]);
  expect(Math.max(...pauses)).toBeLessThan(within(2500));
}

/** Waits until a bad commit has broken a pod, and expects the previous ConfigMap to stay. */
async function expectStuck({ shell }: SyncedRepository, state: RegExp): Promise<void> {
  await shell.until('kubectl get pod production-2', state);
  expect((await shell.must('kubectl get configmaps')).match(/production-config-/g)?.length).toBeGreaterThan(1);
  await shell.must('cdkrs prune production', { failures: [1] });
}

/** Reverts the last commit as the page says. The tool must find the revert at its own interval. */
async function revert(repository: SyncedRepository): Promise<void> {
  const began = Date.now();
  await repository.shell.must(example('docs/gitops.md', 'git revert'));
  await repository.synced(REVERT_LIMIT_SECONDS);
  await repository.shell.must(example('docs/gitops.md', 'rollout status', repository.values));
  expect((Date.now() - began) / 1000).toBeLessThan(REVERT_LIMIT_SECONDS);
}

/** Expects old ConfigMaps to be the only objects that are not in Git, and the documented command to delete them. */
async function expectOnlyGit({ shell, values }: SyncedRepository): Promise<void> {
  await shell.must('kubectl delete pod,configmap load');
  const extra = async () => {
    const inGit = await shell.must('kubectl get -f dist/production -o name');
    const expected = [...inGit.split('\n'), 'configmap/kube-root-ca.crt', 'serviceaccount/default'];
    return (await shell.must(`kubectl get ${KINDS} -o name`)).split('\n').filter((name) => !expected.includes(name));
  };
  const status = await shell.until('cdkrs status production', /Left over from earlier revisions/);
  for (const name of await extra()) {
    expect(name).toMatch(/^configmap\/.*-[0-9a-f]{8}$/);
    expect(status).toContain(name);
  }
  await shell.must(example('docs/gitops.md', 'prune production', values));
  expect(await extra()).toEqual([]);
  expect(await shell.must(example('docs/gitops.md', 'kubectl diff', { ...values, ...WITH_TOPOLOGY_FILE }))).toBe('');
  expect(await shell.must('cdkrs diff dist/production --cluster')).toContain('production: no change');
  await shell.must('cdkrs verify production');
}

async function rotatePassword(repository: SyncedRepository): Promise<void> {
  const { shell, deployment } = repository;
  const old = await shell.must(`${example('docs/day-2.md', 'mktemp')}cp "$old" ../old && echo "old=$old"`);
  const logins = () =>
    shell.must(`for pod in 0 1 2; do for port in 6379 26379; do
      kubectl exec -i production-$pod -c redis -- redis-cli -p $port -x AUTH <../old; done; done`);
  await deployment.kubectl.run(['annotate', 'pods', '--all', 'refresh=secret']);
  await shell.until('cdkrs status production', /the old password still works/);
  expect((await logins()).match(/^OK/gm)).toHaveLength(6);
  const reconciling = setInterval(() => void repository.refresh(), 10_000);
  // The writer's pod has no workload to restart, and reads its password again by itself.
  await shell
    .must(
      `${/^old=.*/m.exec(old)}\n${example('docs/day-2.md', 'revoke production', { '--restart': '--force' })}`,
      CONFIRMED,
    )
    .finally(() => clearInterval(reconciling));
  expect((await logins()).match(/WRONGPASS/g)).toHaveLength(6);
}

describe.runIf(commandOf('GITOPS'))('with self-heal and pruning (needs GITOPS)', () => {
  beforeAll(async () => {
    for (const tool of TOOLS) await gitops('up', tool);
  });
  afterAll(async () => {
    for (const tool of TOOLS) await gitops('down', tool);
  });

  // The tools mostly wait, so each block runs both at once.
  describe('a bad commit', () => {
    it.concurrent.for(TOOLS)('is reverted by %s, which also prunes its NodePorts', (tool) =>
      withRepository(tool, 'revert', async (repository) => {
        await deploy(repository, SMALL);
        await whileWriting(repository, {
          'a wrong image': async () => {
            await repository.push(SMALL + WRONG_IMAGE + exposed(tool));
            await expectStuck(repository, /ImagePull/);
            expect(await repository.shell.must('kubectl get services')).toContain('NodePort');
          },
          'the revert': () => revert(repository),
        });
        await expectOnlyGit(repository);
      }),
    );
  });

  describe('a series of changes', () => {
    it.concurrent.for(TOOLS)('loses no write under %s', long, (tool) =>
      withRepository(tool, 'series', async (repository) => {
        await deploy(repository, SMALL);
        await whileWriting(repository, {
          'more memory': () => change(repository, LARGER),
          'a wrong image': () => repository.push(LARGER + WRONG_IMAGE).then(() => expectStuck(repository, /ImagePull/)),
          'the revert': () => revert(repository),
          'five servers': () => change(repository, `${LARGER}servers: 5\n`),
          'three servers': async () => {
            // In the worst case, the tool prunes the master's Service while the master stops.
            await repository.shell.must('cdkrs switchover production --to 4');
            await change(repository, LARGER);
          },
          'a new feature': () => change(repository, LARGER + exposed(tool)),
          'its removal': () => change(repository, LARGER),
          'a new password': () => rotatePassword(repository),
        });
        await expectOnlyGit(repository);
        expect((await repository.shell.must('kubectl get pvc')).match(/Bound/g)).toHaveLength(5);
      }),
    );
  });

  describe('a change of the users', () => {
    const withUsers = (users: string) => SMALL.replace('generated: {}', `generated: {}, users: [${users}]`);
    const SHOP = '{ name: shop, keys: ["shop:*"] }';

    it.concurrent.for(TOOLS)('and its revert replace no pod under %s', long, (tool) =>
      withRepository(tool, 'users', async (repository) => {
        const { shell, deployment } = repository;
        await deploy(repository, withUsers(SHOP));
        const before = await podIds(deployment);
        const users = async (expected: RegExp) => {
          await deployment.hurryKubelets();
          await shell.until('cdkrs cli production -- ACL USERS | xargs', expected);
        };
        await repository.push(withUsers(`${SHOP}, { name: data, keys: ["data:*"] }`));
        await repository.synced();
        await shell.must('kubectl wait secret/production.user.data --for=create --timeout=3m');
        await users(/ data /);
        await shell.must(example('docs/gitops.md', 'git revert'));
        await repository.refresh();
        await repository.synced();
        await users(/ cli:admin default /);
        expect(await podIds(deployment)).toEqual(before);
      }),
    );
  });

  describe('changes that Kubernetes cannot roll out', () => {
    it.concurrent.for(TOOLS)('are reverted, resized or applied with downtime under %s', long, (tool) =>
      withRepository(tool, 'downtime', async (repository) => {
        const { shell } = repository;
        await deploy(repository, SMALL);
        await shell.must('cdkrs cli production -- SET kept yes');
        const resized = `${SMALL}persistence: { size: 4Gi }\n`;
        await repository.push(resized);
        await repository.reports(/Forbidden/i);
        await revert(repository);
        await repository.push(resized);
        await repository.reports(/Forbidden/i);
        await shell.must('cdkrs resize production --new-volumes --yes');
        await repository.synced();

        await repository.push(`${resized}stopped: true\n`);
        await shell.must(example('docs/day-2.md', '--for=delete'));
        await repository.refresh();
        await shell.until('cdkrs status production', /Remove 'stopped'/, 1);
        await change(repository, `${resized}masterName: renamed\n`);
        await shell.must('cdkrs verify production');
        expect(await shell.must('cdkrs cli production -- GET kept')).toBe('yes\n');
      }),
    );
  });

  describe('a Service in Git', () => {
    it.concurrent.for(TOOLS)('is switched by cutover only while %s is suspended, and stays switched', long, (tool) =>
      withRepository(tool, 'cutover', async (repository) => {
        const { shell, values, deployment } = repository;
        const [suspend, resume] =
          tool === 'flux'
            ? [
                example('docs/gitops.md', '"suspend":true', values),
                example('docs/gitops.md', '"suspend":false', values),
              ]
            : [example('docs/gitops.md', '"automated":null', values), example('docs/gitops.md', '"selfHeal"', values)];
        await shell.must('kubectl create secret generic production-auth --from-literal=password=a-plain-password');
        await startRedis(deployment.kubectl, 'source', 'production-auth');
        await shell.must(`kubectl label pod -l app=source cdk8s-redis-sentinel/client-production=true
          mkdir -p dist/production && kubectl expose service source --name redis --dry-run=client -o yaml >dist/production/redis.yaml`);
        const ownSecret = SMALL.replace('generated: {}', 'secret: { name: production-auth }');
        const topology = `${ownSecret}${PROXIES}migrateFrom: { server: "source:6379", password: { name: production-auth } }\n`;
        await deploy(repository, topology);
        await shell.until('cdkrs cutover production --check', /have passed/);

        const cutover = 'cdkrs cutover production --switch-service redis --yes';
        const [, printed = ''] = (await shell.must(cutover, { failures: [1] })).split('\n---\n');
        await shell.must(`${suspend}${cutover} --sync-suspended`);
        shell.write({ 'dist/production/redis.yaml': printed });
        await repository.push(topology);
        await shell.must(resume);
        await repository.synced();
        await shell.until(redisCli('source', '-h redis SET moved yes'), /^OK/);
        expect(await shell.must('cdkrs cli production -- GET moved')).toBe('yes\n');
        expect(await shell.must(`${cutover} --back`, { failures: [1] })).toContain('app: source');
      }),
    );
  });

  describe('Argo CD', () => {
    it.runIf(hasHelm).concurrent('keeps the ConfigMap that a pod of the Helm form needs after a bad commit', long, () =>
      withRepository('argocd', 'helm', async (repository) => {
        await repository.push(SMALL, 'helm');
        await repository.connect();
        await repository.synced();
        await repository.push(SMALL + TOO_MUCH_CPU, 'helm');
        await expectStuck(repository, /Pending/);
        await repository.shell.must('kubectl delete pod production-0');
        await repository.shell.until('kubectl get pod production-0', /(\d)\/\1 +Running/);
        // Kubernetes gives this pod the bad template, so the revert must also end an outage.
        await repository.shell.must('kubectl delete pod production-1');
        await repository.shell.until('kubectl get pod production-1', /Pending/);
        await revert(repository);
        expect(await repository.shell.must('cdkrs prune production')).toMatch(
          /^configmap\/production-config-\w+ deleted\n$/,
        );
      }),
    );

    it.concurrent('applies changes during a bucket outage, with server-side apply', long, () =>
      withRepository('argocd', 'bucket', async (repository) => {
        const { shell, deployment } = repository;
        await startStore(deployment.kubectl);
        const stringData = { 'rclone.conf': rcloneConfig(deployment.kubectl) };
        await deployment.apply([
          { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'production-backup' }, stringData } as KubeObject,
        ]);
        const backup =
          'backup: { schedule: "0 3 * * *", to: "s3:bucket/redis", continuous: true, egress: [{ ports: [{ port: 9000 }] }] }\n';
        await repository.push(SMALL + backup);
        await repository.connect((recipe) => recipe.replace('CreateNamespace=true', '$&, ServerSideApply=true'));
        await repository.synced();
        const metrics = `kubectl exec deployment/production-archive -c backup -- node -e 'fetch("http://127.0.0.1:${ARCHIVE_PORT}/metrics").then((reply) => reply.text()).then(console.log)'`;
        await shell.until(metrics, /^redis_sentinel_archive_healthy 1/m);
        await shell.must('kubectl delete pod store --now && cdkrs cli production -- SET unarchived yes');
        await shell.until(metrics, /^redis_sentinel_archive_healthy 0/m);
        await change(repository, `${SMALL + backup}labels: { restarts: archiver }\n`);
        await change(repository, `${SMALL + backup + PROXIES}labels: { restarts: archiver }\n`);
        await shell.until('cdkrs status production', /Recent writes are not archived/, 1);
      }),
    );
  });
});
