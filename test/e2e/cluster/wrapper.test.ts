// A platform team's route: its own cdk8s project, a wrapper, a namespace with rules, and on-call staff who may only read.
import { join } from 'node:path';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { AGENT_PORT } from '../../../src/contract/ports.js';
import { sha256 } from '../../../src/contract/release.js';
import { BLOCKS, read } from '../../repository/docs/support/pages.js';
import type { Shell as Project } from '../../support/shell.js';
import { diagnose, workspace } from './examples/support.js';
import { CPU_QUOTA } from './support/admission.js';
import { admitApiServer } from './support/api-server.js';
import {
  buildProgramsImage,
  canBuildImages,
  createProject,
  PROGRAMS_IMAGE,
  synthesize,
} from './support/cdk8s-project.js';
import { Deployment } from './support/deployment.js';
import { Shell } from './support/documented.js';
import { commandOf, within } from './support/environment.js';
import { SIGKILL } from './support/faults.js';
import { markAsLoaded } from './support/images.js';
import { Kubectl } from './support/kubectl.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';

const LIMIT_RANGE = {
  apiVersion: 'v1',
  kind: 'LimitRange',
  metadata: { name: 'team' },
  spec: { limits: [{ type: 'Container', default: { cpu: '1' }, maxLimitRequestRatio: { memory: '2' } }] },
};
/** The chart's mirror and digests are placeholders, which only a cluster with stand-ins can run. */
const MIRROR = commandOf('IMAGES') ? '' : "approved: { registry: 'docker.io' },";
const PROPS = `${MIRROR} resources: { agent: { requests: { memory: Size.mebibytes(64) } }, gateway: { memory: Size.mebibytes(256) } },`;
const STATUS = 'cdkrs status company --timeout 20s';

let project: Project;
beforeAll(async () => {
  project = await createProject();
});

/** Synthesizes and applies the project, and waits for its verification Job and its application. */
async function deploy(purpose: string, props: string) {
  await synthesize(project, props);
  const dist = join(project.folder, 'dist');
  const topology = await Deployment.create(RenderedTopology.read(dist), purpose);
  onTestFinished(() => topology.delete());
  diagnose(topology);
  const { kubectl, manifest } = topology;
  // The topology's own Job must generate the password.
  await kubectl.run(['delete', 'secret', 'company-auth']);
  await kubectl.create([CPU_QUOTA, LIMIT_RANGE]);
  await kubectl.run(['apply', '-f', dist]);
  await topology.ready(within(120));
  await topology.verified(within(120));
  const log = await kubectl.run(['logs', `job/${manifest.verification.metadata.name}`]);
  expect(log).toMatch(/ok +get-missing.*ok +set-get.*ok +del-get/s);
  await kubectl.run(['rollout', 'status', 'deployment/company-client'], { timeout: within(120_000) });
  return { topology, shell: new Shell(kubectl.namespace) };
}

function fromApplication({ kubectl }: Deployment, command: string): Promise<string> {
  const stdin = read('test/e2e/cluster/support/bound-client.cjs');
  return kubectl.exec('deployment/company-client', 'app', ['node', '-', command], { stdin });
}

async function expectFailover(topology: Deployment, shell: Shell): Promise<void> {
  expect(await fromApplication(topology, 'SET cart full')).toBe('+OK');
  const [, master = ''] = /(\S+) is master/.exec(await shell.until(STATUS, /^company: healthy/)) ?? [];
  await SIGKILL.inject(await topology.pod(master), topology);
  await shell.until(STATUS, new RegExp(`^company: healthy; (?!${master})`));
  expect(await fromApplication(topology, 'GET cart')).toBe('full');
  expect(await fromApplication(topology, 'DEL cart')).toBe(':1');
}

async function expectReadOnlyStatus(shell: Shell): Promise<void> {
  await admitApiServer(new Kubectl(shell.namespace), AGENT_PORT);
  const role = BLOCKS.find(({ text }) => text.includes('name: redis-status'))?.text ?? '';
  shell.write({ 'role.yaml': role.replaceAll('production', 'company') });
  await shell.must(`kubectl apply -f role.yaml && kubectl create rolebinding on-call --role=redis-status --user=on-call
    printf '#!/bin/sh\\nexec kubectl --as=on-call "$@"\\n' >on-call && chmod +x on-call`);
  await shell.until(`KUBECTL=./on-call ${STATUS}`, /^company: healthy.*read them: Secret\..*were not tested/s);

  const pod = `/api/v1/namespaces/${shell.namespace}/pods/company-0`;
  const password = await shell.must("kubectl get secret company-auth -o jsonpath='{.data.password}' | base64 -d");
  for (const path of ['status', 'metrics', 'incarnation']) {
    const reply = await shell.must(`./on-call get --raw ${pod}:8379/proxy/${path}`);
    for (const secret of [password, sha256(password)]) expect(reply).not.toContain(secret);
  }
  for (const command of [
    'exec company-0 -c agent -- true',
    `create --raw ${pod}:8379/proxy/switchover -f role.yaml`,
    `get --raw ${pod}:6379/proxy/`,
  ]) {
    expect(await shell.must(`./on-call ${command}`, { failures: [1] })).toMatch(/forbidden/i);
  }
}

/** Adds the client ConfigMap to the application's pods, and removes their client label. */
async function unlabelApplication({ kubectl }: Deployment): Promise<void> {
  const template = {
    metadata: { labels: { 'cdk8s-redis-sentinel/client-company': null } },
    spec: { containers: [{ name: 'app', envFrom: [{ configMapRef: { name: 'company-client' } }] }] },
  };
  await kubectl.run(['patch', 'deployment', 'company-client', '-p', JSON.stringify({ spec: { template } })]);
  await kubectl.run(['rollout', 'status', 'deployment/company-client'], { timeout: within(60_000) });
}

it('the wrapper serves a bound Deployment through a failover, and can be inspected', async () => {
  const { topology, shell } = await deploy('wrapper', PROPS);
  await expectFailover(topology, shell);
  await expectReadOnlyStatus(shell);
  // The exit status depends on the topologies of other tests.
  expect((await shell.run('cdkrs prune -A --dry-run')).text).toContain(`${shell.namespace}/company: There are no old`);

  await fromApplication(topology, 'FLUSHALL');
  await unlabelApplication(topology);
  const { text } = await shell.run('cdkrs diagnose company');
  expect(text).toContain('has run FLUSHALL');
  expect(text).toContain('lack the client label: company-client-');
});

it.skipIf(!canBuildImages)('the wrapper fails over with the programs from a built image (needs Buildah)', async () => {
  await buildProgramsImage(project);
  await project.must('$LOAD_IMAGE programs.tar && rm programs.tar');
  markAsLoaded(PROGRAMS_IMAGE);
  const { topology, shell } = await deploy('wrapper-image', `${PROPS} images: { programs: '${PROGRAMS_IMAGE}' }`);
  expect(JSON.stringify(topology.manifest.ofKind<KubeObject>('ConfigMap'))).not.toMatch(/\.cjs[^"]{0,8}":/);
  await expectFailover(topology, shell);
});

it('status quotes the refusal of a LimitRange, and names the key that the wrapper sets', async () => {
  const { topology, shell } = await workspace('limit-range', '');
  await topology.kubectl.create([LIMIT_RANGE]);
  await topology.apply();
  await shell.until(
    'cdkrs status cache',
    /FailedCreate: .*ratio per Container is 2.*\n.*`resources\.agent\.requests\.memory`/,
    1,
  );
});
