import { REDIS_PORT } from '../../../src/contract/ports.js';
import type { Deployment } from '../cluster/support/deployment.js';
import { nodeFault } from '../cluster/support/environment.js';
import { crash, nodeOf, replaced } from '../cluster/support/faults.js';
import type { NodeAgents } from '../cluster/support/node-agents.js';
import type { KubeObject, Pod } from '../cluster/support/objects.js';
import { Pending, sleep, until } from '../cluster/support/wait.js';
import { IN_CLIENT, IN_OTHER_POD, IN_POD, ON_NODE } from './assets.js';
import type { Facts } from './facts.js';
import type { Stage } from './stage.js';
import { type Shape, topologyOf } from './topologies.js';

/** The timeout of a script in a pod, in milliseconds. Writing 1 GB takes a minute or two. */
const SCRIPT_LIMIT = 600_000;

type Part = 'redis' | 'sentinel' | 'agent' | 'gateway';

interface Pauses {
  readonly times: number;
  /** s */
  readonly pause: number;
  /** s */
  readonly between: number;
}

interface PoorNetwork {
  /**
   * The packet loss, in percent.
   * @default 0
   */
  readonly loss?: number;
  /**
   * The added delay, in milliseconds.
   * @default 0
   */
  readonly delay?: number;
  /**
   * The maximum deviation from the delay, in milliseconds.
   * @default 0
   */
  readonly jitter?: number;
}

/**
 * The actions that faults can take on a topology. `master` and `replicas` are the roles from before the fault. Node
 * faults never affect the last replica's node.
 */
export class ClusterTarget {
  static async of({ deployment, agents, facts, shape }: Stage, master: string): Promise<ClusterTarget> {
    const servers = new Set(deployment.manifest.serverNames);
    const pods = (await deployment.pods()).filter(({ metadata }) => servers.has(metadata.name));
    const found = pods.find((pod) => pod.metadata.name === master);
    if (!found) throw new Error(`the master ${master} has no pod`);
    const replicas = pods.filter((pod) => pod !== found).sort(byName);
    return new ClusterTarget(deployment, agents, facts, shape, found, replicas);
  }

  /** RFC 3339 */
  private readonly since = new Date().toISOString();
  private banished?: string;

  private constructor(
    readonly deployment: Deployment,
    private readonly agents: NodeAgents,
    readonly facts: Facts,
    private readonly shape: Shape,
    readonly master: Pod,
    readonly replicas: readonly Pod[],
  ) {}

  get pods(): readonly Pod[] {
    return [this.master, ...this.replicas];
  }

  /** The replica that faults target. */
  get replica(): Pod {
    return this.replicas[0] as Pod;
  }

  /** The other replica, on whose node the clients run. */
  get bystander(): Pod {
    return this.replicas.at(-1) as Pod;
  }

  /** Sends a signal to one of the programs in each pod. */
  async signal(signal: 'KILL' | 'STOP' | 'CONT', part: Part, ...pods: readonly Pod[]): Promise<void> {
    const program = this.programOf(part);
    await Promise.all(pods.map(async (pod) => this.agents.signal(await this.fresh(pod), part, program, signal)));
  }

  async delete(...pods: readonly Pod[]): Promise<void> {
    await this.kubectl(['delete', 'pod', ...names(pods)], 120_000);
  }

  /**
   * Deletes pods with a grace period of zero. The kubelet still allows two seconds, which is enough for a switchover.
   */
  async deleteByForce(...pods: readonly Pod[]): Promise<void> {
    await this.kubectl(['delete', 'pod', ...names(pods), '--force', '--grace-period=0'], 120_000);
  }

  /** Kills the pods' servers and deletes the pods, without a switchover. */
  async crash(...pods: readonly Pod[]): Promise<void> {
    await crash(this.deployment, this.agents, await Promise.all(pods.map((pod) => this.fresh(pod))));
  }

  /** Deletes a pod's PVC. Kubernetes removes it once the pod is gone. */
  async markVolumeForDeletion(pod: Pod): Promise<void> {
    if (!this.facts.persistent) return;
    await this.kubectl(['delete', 'pvc', `data-${pod.metadata.name}`, '--wait=false']);
  }

  async loseVolume(pod: Pod): Promise<void> {
    await this.markVolumeForDeletion(pod);
    await this.crash(pod);
  }

  node(verb: 'crash' | 'start' | 'isolate' | 'heal', pod: Pod): Promise<void> {
    return nodeFault(verb, nodeOf(pod));
  }

  /** Waits until a server other than `old` is master, and the Sentinels agree. */
  replaced(seconds?: number, old = this.master): Promise<void> {
    return replaced(old, this.deployment, seconds);
  }

  /** Cordons a pod's node and deletes the pod, which then cannot start until `readmit()`. */
  async banish(pod: Pod): Promise<void> {
    this.banished = nodeOf(await this.fresh(pod));
    await this.kubectl(['cordon', this.banished]);
    await this.deleteByForce(pod);
  }

  async readmit(): Promise<void> {
    if (this.banished) await this.kubectl(['uncordon', this.banished]);
  }

  /** Lets a server run for only 5% of the time. */
  starve(pod: Pod, seconds: number): Promise<void> {
    return this.pause('redis', { times: seconds, pause: 0.95, between: 0.05 }, pod);
  }

  /** Starts to stop and resume a program in each pod repeatedly. */
  async pause(part: Part, pauses: Pauses, ...pods: readonly Pod[]): Promise<void> {
    const args = [this.programOf(part), ...[pauses.times, pauses.pause, pauses.between].map(String)];
    await Promise.all(
      pods.map(async (pod) => this.agents.execute(await this.fresh(pod), part, ON_NODE['pause.sh'], args)),
    );
  }

  /** Adds packet loss and delay to the pods' traffic to other nodes for this many seconds. Returns immediately. */
  async poorNetwork({ loss = 0, delay = 0, jitter = 0 }: PoorNetwork, seconds: number): Promise<void> {
    const args = [loss, delay, jitter, seconds].map(String);
    await Promise.all(
      this.pods.map(async (pod) =>
        this.agents.execute(await this.fresh(pod), 'redis', ON_NODE['poor-network.sh'], args),
      ),
    );
  }

  /** Runs a script in a container, and returns its output. */
  inPod(
    pod: Pod,
    part: 'redis' | 'sentinel',
    script: keyof typeof IN_POD,
    ...args: readonly string[]
  ): Promise<string> {
    return this.deployment.script(pod.metadata.name, part, IN_POD[script], args, SCRIPT_LIMIT);
  }

  /** Waits until a server's `INFO replication` meets a condition. */
  async untilInfo(pod: Pod, what: string, seconds: number, condition: (info: string) => boolean): Promise<void> {
    const poll = async () => {
      const info = await this.inPod(pod, 'redis', 'ask.sh', 'INFO', 'replication');
      return condition(info) ? true : new Pending(info);
    };
    await until(`${pod.metadata.name}: ${what}`, seconds, poll, 50);
  }

  /** Waits until a container in every pod has logged a match since this RFC 3339 time. */
  async said(part: Part, what: RegExp, since: string, seconds: number): Promise<void> {
    await until(`every ${part} saying ${what}`, seconds, async () => {
      for (const pod of this.pods.map(({ metadata }) => metadata.name)) {
        const log = await this.kubectl(['logs', pod, '-c', part, `--since-time=${since}`]);
        if (!what.test(log)) return new Pending(`${pod}: ${log}`);
      }
      return true;
    });
  }

  /** Waits until a container logs a match in any pod, and returns that pod. */
  firstToSay(part: Part, what: RegExp, seconds: number, intervalMs: number): Promise<Pod> {
    const logOf = ({ metadata }: Pod) =>
      this.kubectl(['logs', metadata.name, '-c', part, `--since-time=${this.since}`]);
    const poll = async () => {
      // A pod that is still starting has no log, and must not hide the others' logs.
      const logs = await Promise.all(this.pods.map((pod) => logOf(pod).catch(String)));
      return this.pods[logs.findIndex((log) => what.test(log))] ?? new Pending(logs.join('\n'));
    };
    return until(`any ${part} saying ${what}`, seconds, poll, intervalMs);
  }

  /**
   * Checks the logs of a container in every pod since the trial started.
   * @throws if a line matches
   */
  async unsaid(part: Part, what: RegExp): Promise<void> {
    const [line] = await this.logged(part, what);
    if (line !== undefined) throw new Error(line);
  }

  /** Returns the matching lines that a container has logged in any pod since the trial started. */
  async logged(part: Part, what: RegExp): Promise<string[]> {
    const lines: string[] = [];
    for (const pod of names(this.pods)) {
      const log = await this.kubectl(['logs', pod, '-c', part, `--since-time=${this.since}`]);
      for (const line of log.split('\n')) if (what.test(line)) lines.push(`${pod}, ${part}: ${line}`);
    }
    return lines;
  }

  /** Arranges for the master's agent to be killed this many seconds after its next switchover starts. */
  async killAgentAtSwitchover(seconds: number): Promise<void> {
    const args = ['node', String(seconds)];
    await this.agents.execute(await this.fresh(this.master), 'agent', ON_NODE['kill-at-switchover.sh'], args);
  }

  /** Runs a pod with busy loops on the master's node for this many seconds. */
  async busy(loopsPerProcessor: number, seconds: number): Promise<void> {
    const node = nodeOf(this.master);
    const { status } = await this.deployment.kubectl.get<Node>('node', node);
    const loops = loopsPerProcessor * Number(status.capacity.cpu);
    await this.deployment.kubectl.create([busyPod(node, this.facts.image, loops, seconds)]);
    await this.lasts(seconds);
    await this.kubectl(['delete', 'pod', BUSY, '--wait=false']);
  }

  /** Requests a key repeatedly without reading the replies, and expects the master to close the connection. */
  async deafClient(key: string, times: number, seconds: number): Promise<void> {
    const { client, kubectl } = this.deployment;
    const { passwordFile, authorityFile } = client;
    const port = String(REDIS_PORT);
    const args = [this.master.metadata.name, port, passwordFile, authorityFile, key, String(times), String(seconds)];
    const options = { stdin: IN_CLIENT['deaf-client.cjs'], timeout: (seconds + 30) * 1000 };
    const answer = await kubectl.exec(client.name, 'load', ['node', '-', ...args], options);
    if (answer.trim() !== 'closed')
      throw new Error(`the client that does not read is ${answer.trim()} after ${seconds} s`);
  }

  /** Runs many clients that follow the master. Returns how many are connected at the end. */
  async crowd(clients: number, seconds: number): Promise<number> {
    const { client, kubectl } = this.deployment;
    const { passwordFile, authorityFile } = client;
    const port = String(REDIS_PORT);
    const servers = names(this.pods).join(',');
    const args = [servers, port, passwordFile, authorityFile, String(clients), String(seconds)];
    const options = { stdin: IN_CLIENT['crowd.cjs'], timeout: (seconds + 30) * 1000 };
    return Number(await kubectl.exec(client.name, 'load', ['node', '-', ...args], options));
  }

  /** Applies the manifest for this number of servers. */
  async becomes(servers: number): Promise<void> {
    const { profile, engine } = this.facts;
    await this.deployment.become(topologyOf(profile, engine, { ...this.shape, servers }));
  }

  /** Kills all Sentinels, and waits until the restarted ones reply. */
  async restartSentinels(seconds: number): Promise<void> {
    const before = await Promise.all(this.pods.map((pod) => this.fresh(pod)));
    await this.signal('KILL', 'sentinel', ...before);
    // The kubelet reports a new container some time after starting it.
    await until('new containers of all Sentinels', seconds, async () => {
      const now = await Promise.all(this.pods.map((pod) => this.fresh(pod)));
      const old = now.filter((pod, index) => containerOf(pod) === containerOf(before[index] as Pod));
      return old.length === 0 ? true : new Pending(`the old ones are told of in ${names(old).join(' ')}`);
    });
    await this.sentinelsAnswer(seconds);
  }

  private async sentinelsAnswer(seconds: number): Promise<void> {
    await until('answers of all Sentinels', seconds, async () => {
      const { sentinels } = await this.deployment.client.observe();
      const silent = sentinels.filter((sentinel) => sentinel.error).map((sentinel) => sentinel.host);
      return silent.length === 0 ? true : new Pending(`no answer from ${silent.join(' ')}`);
    });
  }

  kubectl(args: readonly string[], timeout?: number): Promise<string> {
    return this.deployment.kubectl.run(args, { timeout });
  }

  /** Waits while the fault is in effect. */
  async lasts(seconds: number): Promise<void> {
    await sleep(seconds * 1000);
  }

  private programOf(part: Part): string {
    return part === 'agent' || part === 'gateway' ? 'node' : `${this.facts.engine}-server`;
  }

  /** Fetches the pod again, because its containers may have been restarted. */
  private fresh(pod: Pod): Promise<Pod> {
    return this.deployment.pod(pod.metadata.name);
  }
}

interface Node extends KubeObject {
  readonly status: { readonly capacity: { readonly cpu: string } };
}

const BUSY = 'busy';

function busyPod(nodeName: string, image: string, loops: number, seconds: number): KubeObject {
  const container = {
    name: BUSY,
    image,
    command: ['sh', '-c', IN_OTHER_POD['busy.sh'], 'busy.sh', String(loops), String(seconds)],
    // This is 1.5 times a server pod's request. Without a request, the pod would get almost no CPU under contention.
    resources: { requests: { cpu: '500m' } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const spec = {
    nodeName,
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 0,
    automountServiceAccountToken: false,
    securityContext: { runAsNonRoot: true, runAsUser: 999, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [container],
  };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name: BUSY }, spec } as KubeObject;
}

const containerOf = (pod: Pod): string | undefined =>
  pod.status.initContainerStatuses?.find((status) => status.name === 'sentinel')?.containerID;
const names = (pods: readonly Pod[]): string[] => pods.map((pod) => pod.metadata.name);
const byName = (a: Pod, b: Pod): number => a.metadata.name.localeCompare(b.metadata.name);
