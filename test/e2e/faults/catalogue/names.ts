import type { NetworkPolicySpec } from 'kubernetes-types/networking/v1.js';
import type { KubeObject } from '../../cluster/support/objects.js';
import type { ClusterTarget } from '../cluster-target.js';
import type { CatalogueFault } from '../fault.js';
import { killed } from './guarantees.js';

type Policy = KubeObject & { readonly spec: Required<NetworkPolicySpec> };

/** Applies the topology's NetworkPolicies, with the DNS egress rule only if `names` is true. */
async function policy(target: ClusterTarget, names: boolean): Promise<void> {
  const own = target.deployment.manifest.ofKind<Policy>('NetworkPolicy');
  const objects = own.map((object) => ({
    ...object,
    spec: {
      ...object.spec,
      egress: object.spec.egress.filter((rule) => names || !rule.ports?.some(({ port }) => port === 53)),
    },
  }));
  await target.deployment.apply(objects);
}

export const NAMES: readonly CatalogueFault[] = [
  {
    name: 'DNS dead then master killed',
    does: "Blocks the DNS queries of the topology's pods with their NetworkPolicy, and then kills the master.",
    needs: 'agents',
    promises: killed,
    async inject(target) {
      await policy(target, false);
      // A NetworkPolicy takes effect within a second.
      await target.lasts(2);
      await target.signal('KILL', 'redis', target.master);
      await target.replaced();
      await target.lasts(5);
    },
    heal: (target) => policy(target, true),
  },
];
