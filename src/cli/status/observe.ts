import { today } from '../../constructs/topology/warnings.js';
import { parseAgentStatus } from '../../contract/agent-status.js';
import { CONNECTION_TEST_TIMEOUT_MS, type ConnectionTest } from '../../contract/connection-test.js';
import { COMPONENT, type Names, objectNames } from '../../contract/names.js';
import { CONFIG_DIR } from '../../contract/paths.js';
import { AGENT_PORT } from '../../contract/ports.js';
import { inParallel } from '../shared/collections.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { containersOf, findObject, type KubeObject, type Pod, type Workload } from '../shared/kubernetes.js';
import { oomKillsOf } from '../shared/oom-kills.js';
import { isReady, podProblem } from '../shared/pod-problem.js';
import type { Service } from '../shared/switched-service.js';
import { noSuchTopology, type Target } from '../shared/target.js';
import { observeBackups } from './backups.js';
import { observeBlockedClients } from './blocked-clients.js';
import { type ObservedObjects, observeLeftovers, observeObjects } from './objects.js';
import type { Observation, ObservedPod, ObservedStatefulSet } from './observation.js';
import { isExecDenied, type PodReply, proxiedStatus } from './pod-proxy.js';
import { observeRefusals } from './refused-pods.js';
import { type ObservedConnections, observeSwitchedServices } from './routing-findings.js';
import { observeUsableNodes } from './shared-nodes.js';
import { incarnationOf, isReceiving, observeBridge, observeTransfer } from './transfer.js';

/**
 * The shortest request timeout that `status` uses if `--timeout` is not given. A cluster normally replies within a
 * second. The timeout is short because `kubectl exec` hangs for half a minute if the pod's node is gone.
 */
const MIN_TIMEOUT_MS = 4000;
/**
 * If `--timeout` is not given, `status` times its first request, and multiplies that time by this factor to get the
 * timeout for later requests. Those are slower, because each `kubectl exec` takes several round trips and starts a
 * process.
 */
const SLOW_CLUSTER_FACTOR = 5;
/** The longest request timeout that `status` uses if `--timeout` is not given. */
const SLOW_TIMEOUT_MS = 30_000;
const CONCURRENT_EXECS = 8;
const NO_REPLY = 'no reply in';

/**
 * The command that runs the agent's program through `kubectl exec`. The flags minimize V8's memory, because the process
 * counts towards the agent container's memory limit.
 */
export const AGENT = ['node', '--max-semi-space-size=1', '--v8-pool-size=1', `${CONFIG_DIR}/agent.cjs`];

/**
 * Reads the topology's objects and queries all agents for their status.
 * @param options `timeout` applies to each request. The default depends on how fast the API server replies.
 * @throws Error if the cluster does not reply, or has no such topology
 */
export async function observe(target: Target, { signal, timeout }: RunOptions): Promise<Observation> {
  const { name, kubectl } = target;
  const began = performance.now();
  const listed = await kubectl.listTopology('pods,statefulsets', name, { signal, timeout });
  const adapted = Math.ceil((SLOW_CLUSTER_FACTOR * (performance.now() - began)) / 1000) * 1000;
  let options = { signal, timeout: timeout ?? Math.min(Math.max(adapted, MIN_TIMEOUT_MS), SLOW_TIMEOUT_MS) };
  const { sets, pods: members, allPods } = membersOf(listed);
  const read = () =>
    Promise.all([observeObjects(name, listed, kubectl, options), queryAgents(members, kubectl, options)]);
  let [objects, pods] = await read();
  if (timeout === undefined && options.timeout < SLOW_TIMEOUT_MS && isOverloaded(pods)) {
    options = { signal, timeout: SLOW_TIMEOUT_MS };
    [objects, pods] = await read();
  }
  if (objects.found.length === 0 && pods.length === 0) throw noSuchTopology(name);
  const [
    connections,
    kubernetes,
    transfer,
    bridge,
    revertedServices,
    backups,
    leftovers,
    refusals,
    blockedClients,
    usableNodes,
  ] = await Promise.all([
    observeConnections(objectNames(name), pods, objects, kubectl, options),
    pods.some(({ agent }) => agent?.certificate) ? versionOf(kubectl, options) : undefined,
    observeTransfer(allPods, kubectl, options),
    observeBridge(name, allPods, kubectl, options),
    observeSwitchedServices(name, kubectl, options),
    observeBackups(name, allPods, kubectl, options),
    observeLeftovers(name, kubectl, options),
    observeRefusals(name, objects, kubectl, options),
    observeBlockedClients(name, objects, kubectl, options),
    observeUsableNodes(pods, kubectl, options),
  ]);
  return {
    topology: name,
    target: target.kubectl,
    outputFolder: target.outputFolder,
    objects,
    connections,
    kubernetes,
    transfer,
    bridge,
    revertedServices,
    backups,
    leftovers,
    refusals,
    blockedClients,
    usableNodes,
    sets,
    pods,
    images: allPods.flatMap(({ spec }) => containersOf(spec)).flatMap(({ image }) => image ?? []),
    day: today(),
  };
}

/** Whether agents have timed out, and the loss of one node cannot explain that. */
function isOverloaded(pods: readonly ObservedPod[]): boolean {
  const lateNodes = new Set(pods.filter(({ silence }) => silence?.startsWith(NO_REPLY)).map(({ node }) => node));
  const replied = pods.filter(({ agent }) => agent);
  if (lateNodes.size !== 1) return lateNodes.size > 1;
  return replied.length === 0 || replied.some(({ node }) => lateNodes.has(node));
}

/** Lists a topology's StatefulSets and pods, and reads the status of the agent in each server and Sentinel pod. */
export async function observeMembers(name: string, kubectl: Kubectl, signal?: AbortSignal, timeout = kubectl.timeout) {
  const options = { signal, timeout };
  const members = membersOf(await kubectl.listTopology('pods,statefulsets', name, options));
  return { ...members, pods: await queryAgents(members.pods, kubectl, options) };
}

/**
 * Picks the StatefulSets and pods of the servers and Sentinels from `listed`. The result's `allPods` has every pod,
 * including those of other components.
 */
export function membersOf(listed: readonly KubeObject[]) {
  const allPods = listed.filter(({ kind }) => kind === 'Pod') as Pod[];
  const sets = (listed.filter(({ kind }) => kind === 'StatefulSet') as Workload[]).flatMap(setOf);
  return { sets, allPods, pods: allPods.flatMap(podOf).sort(byName) };
}

type RequestOptions = RunOptions & { readonly timeout: number };

function queryAgents(pods: readonly ObservedPod[], kubectl: Kubectl, options: RequestOptions): Promise<ObservedPod[]> {
  return inParallel(pods, CONCURRENT_EXECS, async (pod) => {
    if (pod.node === undefined) return { ...pod, silence: 'the pod has no node yet' };
    const reply = await runAgent(pod.name, ['status'], parseAgentStatus, kubectl, options);
    const { value, error } = isExecDenied(reply.error)
      ? await proxiedStatus(pod, AGENT_PORT, parseAgentStatus, kubectl, options)
      : reply;
    return { ...pod, agent: value, silence: error };
  });
}

/**
 * Tests the Services by having one agent open new connections through them. Returns undefined if the test is skipped.
 * That happens, for example, while the topology is loading data and has no master.
 */
async function observeConnections(
  names: Names,
  pods: readonly ObservedPod[],
  { found }: ObservedObjects,
  kubectl: Kubectl,
  options: RequestOptions,
): Promise<ObservedConnections | undefined> {
  const testers = pods.filter(({ agent }) => agent?.known && agent.canTestConnections);
  const pod = (testers.find(missesOwnServer) ?? testers.find(({ problem }) => !problem))?.name;
  // If an agent did not reply, the topology is not healthy anyway, and connections to its pod would also time out.
  const hasSilentAgent = pods.some(({ silence }) => silence !== undefined);
  if (pod === undefined || hasSilentAgent || isReceiving(incarnationOf(pods))) return undefined;
  const services = [names.sentinels, names.master, names.read].flatMap((name) => {
    const [first] = (findObject(found, { kind: 'Service', name }) as Service | undefined)?.spec.ports ?? [];
    return first ? [`${name}:${first.port}`] : [];
  });
  const longer = { ...options, timeout: options.timeout + 2 * CONNECTION_TEST_TIMEOUT_MS };
  const test = (from: string) =>
    runAgent<ConnectionTest[]>(from, ['connect', ...services], JSON.parse, kubectl, longer);
  const { value: tests = [], error } = await test(pod);
  if (error !== undefined) return { pod, error };
  const failsToReach = ({ service, master, problem }: ConnectionTest) =>
    service === pod && master === undefined && problem !== undefined;
  const other = tests.some(failsToReach) ? testers.find(({ name }) => name !== pod)?.name : undefined;
  const isReachable = other !== undefined && (await test(other)).value?.some(failsToReach) === false;
  return { pod, tests, witness: isReachable ? other : undefined };
}

/** Whether a pod's Sentinel reports the running server in the same pod as down. It connects through the Service. */
function missesOwnServer({ agent }: ObservedPod): boolean {
  const { plan, servers, sentinels } = agent?.known ?? {};
  if (!plan?.hasSentinel || servers?.[plan.me]?.contact !== 'answered') return false;
  const view = sentinels?.[plan.nearest]?.view;
  return view?.master === plan.me && view.subjectivelyDown;
}

async function runAgent<T>(
  pod: string,
  words: readonly string[],
  parse: (text: string) => T,
  kubectl: Kubectl,
  options: RequestOptions,
): Promise<PodReply<T>> {
  const command = ['exec', pod, '-c', 'agent', '--', ...AGENT, ...words];
  const { code, stdout, stderr, timedOut } = await kubectl.attempt(command, options);
  if (timedOut) return { error: `${NO_REPLY} ${options.timeout / 1000} s` };
  // The message of an admission webhook can have several lines.
  if (code !== 0 && isExecDenied(stderr)) return { error: stderr };
  if (code !== 0) return { error: stderr.trim().split('\n').at(-1) || `exec exited with status ${code}` };
  try {
    return { value: parse(stdout) };
  } catch (error) {
    return { error: `invalid reply: ${(error as Error).message}` };
  }
}

async function versionOf(kubectl: Kubectl, options: RunOptions): Promise<string | undefined> {
  const { code, stdout } = await kubectl.attempt(['version', '-o', 'json'], options);
  return code === 0 ? JSON.parse(stdout).serverVersion?.gitVersion : undefined;
}

/** Sorts numerically, so that `cache-2` comes before `cache-10`. */
function byName(a: ObservedPod, b: ObservedPod): number {
  return a.name.localeCompare(b.name, 'en', { numeric: true });
}

/** Returns the object's component label if it is `server` or `sentinel`, and undefined otherwise. */
function componentOf({ metadata }: KubeObject): 'server' | 'sentinel' | undefined {
  const component = metadata.labels?.[COMPONENT];
  return component === 'server' || component === 'sentinel' ? component : undefined;
}

function setOf(item: Workload): ObservedStatefulSet[] {
  const component = componentOf(item);
  return component ? [{ name: item.metadata.name, component, replicas: item.spec.replicas ?? 0 }] : [];
}

function podOf(item: Pod): ObservedPod[] {
  const component = componentOf(item);
  if (!component) return [];
  const { name, namespace } = item.metadata;
  const ready = isReady(item);
  return [
    {
      name,
      namespace,
      component,
      node: item.spec.nodeName,
      ready,
      problem: podProblem(item, ready),
      oomKills: oomKillsOf(item, Date.now()),
    },
  ];
}
