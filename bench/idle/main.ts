// node bench/run.ts bench/idle [--topology production] [--namespace NAME] [--settle 120] [--seconds 60] [--soak MINUTES]
//   Deploys a topology from dist/ and measures the CPU and memory usage of its idle containers. Exits with 1 if a limit
//   in verdict.ts is exceeded, and with 2 if the measurement failed.
//   --namespace   Measures a running topology instead of deploying one.
//   --soak        Then triggers a failover every minute, and fails if an agent's memory or socket count grows.
//   IDLE_SLACK    An environment variable that multiplies the CPU limits. Defaults to 1.
import { parseArgs } from 'node:util';
import { NODE_IMAGE } from '../../src/constructs/kube/images.js';
import { Deployment } from '../../test/e2e/cluster/support/deployment.js';
import { Kubectl } from '../../test/e2e/cluster/support/kubectl.js';
import { NodeAgents } from '../../test/e2e/cluster/support/node-agents.js';
import type { Pod } from '../../test/e2e/cluster/support/objects.js';
import { RenderedTopology } from '../../test/e2e/cluster/support/rendered-topology.js';
import { Pending, sleep, until } from '../../test/e2e/cluster/support/wait.js';
import { baselineCpuMs } from './baseline.js';
import { soak } from './soak.js';
import { costs, queryKubelets, type Usage } from './usage.js';
import { growth, limitViolations, tableOf } from './verdict.js';

/**
 * The default time to wait before measuring, in seconds. V8 is still compiling hot code at first: a master's agent uses
 * a third more CPU in its second minute than later.
 */
const SETTLE_SECONDS = '120';
const MASTER_PORT = 6379;

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      topology: { type: 'string', default: 'production' },
      namespace: { type: 'string' },
      settle: { type: 'string', default: SETTLE_SECONDS },
      seconds: { type: 'string', default: '60' },
      soak: { type: 'string' },
    },
  });
  const manifest = RenderedTopology.of(values.topology);
  const times = { settle: Number(values.settle), seconds: Number(values.seconds) };
  if (values.namespace && values.soak) throw new Error('--soak must have a topology of its own: it changes masters');
  if (values.namespace) return measure(new Kubectl(values.namespace), manifest, times);
  const deployment = await Deployment.create(manifest, 'idle');
  const agents = new NodeAgents();
  try {
    await deployment.apply();
    await deployment.ready(180);
    await deployment.verified(180);
    const { kubectl } = deployment;
    // The verification Job is not part of an idle topology.
    await kubectl.run(['delete', 'job', manifest.verification.metadata.name]);
    const code = await measure(kubectl, manifest, times);
    if (!values.soak) return code;
    await agents.start(NODE_IMAGE);
    await deployment.client.start();
    const grown = growth(await soak(deployment, agents, Number(values.soak)));
    for (const sentence of grown) console.log(`GROWS    ${sentence}`);
    if (grown.length === 0) console.log('flat after the first ten minutes');
    return code || Number(grown.length > 0);
  } finally {
    await deployment.delete();
    if (values.soak) await agents.stop();
  }
}

interface Times {
  readonly settle: number;
  readonly seconds: number;
}

async function measure(kubectl: Kubectl, manifest: RenderedTopology, { settle, seconds }: Times): Promise<number> {
  const pods = (await kubectl.list<Pod>('pods', `app.kubernetes.io/instance=${manifest.name}`)).filter(
    ({ status }) => status.phase === 'Running',
  );
  if (pods.length === 0) throw new Error(`no pod of ${manifest.name} runs in namespace ${kubectl.namespace}`);
  const names = pods.map(({ metadata }) => metadata.name);
  const nodes = [...new Set(pods.map(({ spec }) => spec.nodeName as string))];
  console.log(`idle for ${seconds} s: ${names.join(', ')}`);
  await sleep(settle * 1000);
  const sample = () =>
    until('the kubelets have looked', 60, async () => allOf(await queryKubelets(kubectl, nodes, names), pods));
  const before = await sample();
  await sleep(seconds * 1000);
  const found = costs(before, await sample());
  console.log(tableOf(found, await rolesOf(kubectl, names)));
  console.log(`a start of node takes ${baselineCpuMs().toFixed(0)} ms of a processor here`);
  for (const sentence of limitViolations(found)) console.log(`ABOVE    ${sentence}`);
  const broken = limitViolations(found, slackOf(process.env.IDLE_SLACK));
  for (const sentence of broken) console.log(`MISSED   ${sentence}`);
  return Number(broken.length > 0);
}

function slackOf(given = '1'): number {
  const slack = Number(given);
  if (!(slack >= 1)) throw new Error(`IDLE_SLACK must be a number of at least 1, got '${given}'`);
  return slack;
}

function allOf(usages: Usage[], pods: readonly Pod[]): Usage[] | Pending {
  const wanted = pods.reduce((sum, { spec }) => sum + spec.containers.length + (spec.initContainers?.length ?? 0), 0);
  return usages.length === wanted ? usages : new Pending(`${usages.length} of ${wanted} containers`);
}

/** Returns the replication role of each pod that runs a server. */
async function rolesOf(kubectl: Kubectl, pods: readonly string[]): Promise<Map<string, string>> {
  const ask = `REDISCLI_AUTH=$(sed -n 's/^requirepass "\\(.*\\)"$/\\1/p' "$RUN_DIR/redis.conf"); export REDISCLI_AUTH VALKEYCLI_AUTH="$REDISCLI_AUTH"
    exec "$ENGINE-cli" -p ${MASTER_PORT} ROLE`;
  const roles = new Map<string, string>();
  for (const pod of pods) {
    const { stdout } = await kubectl.attempt(['exec', pod, '-c', 'redis', '--', 'sh', '-c', ask]);
    const role = stdout.split('\n')[0];
    if (role) roles.set(pod, role === 'slave' ? 'replica' : role);
  }
  return roles;
}
