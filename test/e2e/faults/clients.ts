import type { NodeSpec } from 'kubernetes-types/core/v1.js';
import { ClientPod } from '../cluster/support/client-pod.js';
import type { Deployment } from '../cluster/support/deployment.js';
import type { KubeObject } from '../cluster/support/objects.js';
import { pause } from './selection.js';

type ClusterNode = KubeObject & { readonly spec?: NodeSpec };

/** One client pod on each node, so that a trial can choose on which side of a fault its clients run. */
export class Clients {
  static async start({ client, kubectl }: Deployment): Promise<Clients> {
    // A tainted control plane node, such as kind's, runs neither servers nor clients.
    const nodes = (await kubectl.list<ClusterNode>('nodes'))
      .filter(({ spec }) => !spec?.taints?.some(({ key }) => key === 'node-role.kubernetes.io/control-plane'))
      .map((node) => node.metadata.name);
    // Fast writers need more CPU, or the trial would measure the clients. Two topologies still fit on two CPUs.
    const cpu = process.env.FAULT_CLIENT_CPU ?? (pause === undefined ? undefined : '600m');
    const props = (node: string) => ({ ...client.props, name: `load-${node}`, node, cpu });
    const pods = new Map(nodes.map((node) => [node, new ClientPod(kubectl, props(node))]));
    await Promise.all([...pods.values()].map((pod) => pod.start()));
    return new Clients(pods);
  }

  private constructor(private readonly pods: ReadonlyMap<string, ClientPod>) {}

  /** Waits until all client pods are ready. */
  async ready(): Promise<void> {
    await Promise.all([...this.pods.values()].map((pod) => pod.ready()));
  }

  on(node: string): ClientPod {
    const found = this.pods.get(node);
    if (!found) throw new Error(`there is no client on node ${node}; there are on ${[...this.pods.keys()].join(', ')}`);
    return found;
  }

  /** Any one of the client pods. */
  get first(): ClientPod {
    return [...this.pods.values()][0] as ClientPod;
  }
}
