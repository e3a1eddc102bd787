import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { NODE_IMAGE } from '../../../../src/constructs/kube/images.js';
import { parseLog } from '../../../../src/contract/log.js';
import { BRIDGE_PROGRAM } from '../../../../src/contract/paths.js';
import { BRIDGE_PORT, BRIDGE_STATUS_PORT } from '../../../../src/contract/ports.js';
import type { BridgeCommand, BridgeState, BridgeStatus } from '../../../../src/contract/site.js';
import { admitApiServer } from './api-server.js';
import type { Deployment } from './deployment.js';
import { execute, root } from './environment.js';
import type { KubeObject, Pod } from './objects.js';
import { Pending, until } from './wait.js';

const WAN = readFileSync(join(import.meta.dirname, 'wan.cjs'), 'utf8');
const WRITER = readFileSync(join(import.meta.dirname, 'site-writer.cjs'), 'utf8');
const ASK = readFileSync(join(root, 'test/e2e/faults/scripts/ask.sh'), 'utf8');
const ONE_WAY_MS = 35;
const BRIDGE = 'app.kubernetes.io/component=bridge';

/** Writes to one key that were sent together. */
export type Batch = [key: string, acknowledged: number, time: number];

/** A topology with `standbyOf`, whose NetworkPolicies leave a slow link as the only way to the other site. */
export class Site {
  constructor(readonly deployment: Deployment) {}

  get namespace(): string {
    return this.deployment.kubectl.namespace;
  }

  async start(other: Site): Promise<void> {
    const { deployment } = this;
    await deployment.kubectl.create(wanObjects(`cache-bridge.${other.namespace}.svc.cluster.local`));
    await deployment.apply();
    await admitApiServer(deployment.kubectl, BRIDGE_STATUS_PORT);
    await deployment.client.start();
  }

  /** Cuts this site's connections to the other site, or restores them. */
  async toggleLink(): Promise<void> {
    await this.deployment.kubectl.exec('wan', 'wan', ['sh', '-c', 'kill -USR2 1']);
  }

  /** Runs a command of the CLI on this site, and returns its output. */
  async cdkrs(command: string, ...options: string[]): Promise<string> {
    const words = [join('build', 'main.js'), command, 'cache', '-n', this.namespace, ...options];
    const { stdout } = await execute(process.execPath, words, { cwd: root }).catch(({ stdout, stderr }) => {
      throw new Error(`${command} ${options.join(' ')}: ${stdout}${stderr}`);
    });
    return stdout;
  }

  async status(): Promise<BridgeStatus> {
    const { kubectl } = this.deployment;
    const [pod] = await kubectl.list<Pod>('pods', BRIDGE);
    const path = `/api/v1/namespaces/${this.namespace}/pods/${pod?.metadata.name}:${BRIDGE_STATUS_PORT}/proxy/status`;
    return JSON.parse(await kubectl.run(['get', '--raw', path]));
  }

  /** Waits for a state. A standby must also be less than 2 s behind, with all replicas linked. */
  until(state: BridgeState, seconds = 90): Promise<BridgeStatus> {
    return until(`${this.namespace} ${state}`, seconds, async () => {
      const status = await this.status().catch(() => undefined);
      const isInSync = state !== 'following' || (Number(status?.lagSeconds) < 2 && status?.site?.isLinked);
      return status?.state === state && isInSync ? status : new Pending(JSON.stringify(status));
    });
  }

  /** The number of full syncs that the running bridge has started. */
  async fullSyncs(): Promise<number> {
    const log = await this.deployment.kubectl.run(['logs', 'deployment/cache-bridge', '--tail=-1']);
    return parseLog(log).filter(({ event }) => event === 'full-sync').length;
  }

  /** Starts writing. The returned function stops it, and returns the acknowledged writes. */
  write(): () => Promise<Batch[]> {
    const { kubectl, client } = this.deployment;
    const prefix = `${this.namespace}-${Date.now()}`;
    const written = this.runWriter(['write', prefix]);
    written.catch(() => {});
    return () => kubectl.exec(client.name, 'load', ['touch', `/history/${prefix}`]).then(() => written);
  }

  /** Returns the batches of which this site's master lacks a write. */
  lacks(batches: readonly Batch[]): Promise<Batch[]> {
    return this.runWriter(['check'], JSON.stringify(batches));
  }

  /** Deletes the topology's pods without a grace period. The volumes stay, and applying the manifests brings it back. */
  async destroy(): Promise<void> {
    const { kubectl } = this.deployment;
    const topology = 'app.kubernetes.io/instance=cache';
    await kubectl.run(['delete', 'statefulset,deployment,replicaset', '-l', topology, '--cascade=orphan']);
    await kubectl.run(['delete', 'pod', '-l', topology, '--force', '--grace-period=0']);
  }

  async killBridge(): Promise<void> {
    await this.deployment.kubectl.run(['delete', 'pod', '-l', BRIDGE, '--force', '--grace-period=0']);
  }

  async orderBridge(command: BridgeCommand): Promise<void> {
    const words = ['node', BRIDGE_PROGRAM, JSON.stringify(command)];
    await this.deployment.kubectl.exec('deployment/cache-bridge', 'bridge', words);
  }

  private async runWriter(args: readonly string[], stdin?: string): Promise<Batch[]> {
    const { kubectl, client } = this.deployment;
    const command = ['node', '-e', WRITER, 'site-writer.cjs', ...args];
    return JSON.parse(await kubectl.exec(client.name, 'load', command, { stdin, timeout: 660_000 }));
  }

  ask(pod: string, ...command: string[]): Promise<string> {
    return this.deployment.script(pod, 'redis', ASK, command);
  }
}

function wanObjects(target: string): KubeObject[] {
  const metadata = { name: 'wan', labels: { app: 'wan' } };
  const container = {
    name: 'wan',
    image: NODE_IMAGE,
    command: ['node', '-e', WAN, 'wan.cjs', target, `${BRIDGE_PORT}`, `${ONE_WAY_MS}`],
    resources: { requests: { cpu: '100m' } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const securityContext = { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } };
  const pod = { terminationGracePeriodSeconds: 0, securityContext, containers: [container] };
  return [
    { apiVersion: 'v1', kind: 'Pod', metadata, spec: pod },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: metadata.labels, ports: [{ port: BRIDGE_PORT }] },
    },
  ] as KubeObject[];
}
