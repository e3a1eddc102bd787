import { Kubectl } from './kubectl.js';
import type { KubeObject } from './objects.js';

type EndpointSlice = KubeObject & { readonly endpoints: readonly { readonly addresses: readonly string[] }[] };
type NetworkPolicy = KubeObject & { readonly spec: { readonly podSelector: object; readonly policyTypes: string[] } };

const PREFIX = 'api-server-';

/**
 * Admits the API server's pod proxy to a port of the pods that a namespace's NetworkPolicies isolate. On kind, the API
 * server runs on its own node, so those policies apply to it.
 */
export async function admitApiServer(kubectl: Kubectl, port: number): Promise<void> {
  const { endpoints } = await new Kubectl('default').get<EndpointSlice>('endpointslice', 'kubernetes');
  const from = endpoints
    .flatMap(({ addresses }) => addresses)
    .map((address) => ({ ipBlock: { cidr: `${address}/${address.includes(':') ? 128 : 32}` } }));
  // A policy for all pods would also isolate those that have no policy yet.
  const policies = (await kubectl.list<NetworkPolicy>('networkpolicies'))
    .filter(({ metadata, spec }) => spec.policyTypes.includes('Ingress') && !metadata.name.startsWith(PREFIX))
    .map(({ metadata, spec: { podSelector } }) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: `${PREFIX}${port}-${metadata.name}` },
      spec: { podSelector, ingress: [{ from, ports: [{ port }] }] },
    }));
  if (policies.length > 0) await kubectl.apply(policies);
}
