import type { ClusterTarget } from '../cluster-target.js';
import type { CatalogueFault } from '../fault.js';
import { fullOutage, silent, switchedOver, undisturbed } from './guarantees.js';

/** Switches over if the first server is master. */
async function masterIsNotFirst(target: ClusterTarget): Promise<void> {
  if (target.master.metadata.name === target.deployment.manifest.serverNames[0]) await target.delete(target.master);
}

export const PODS: readonly CatalogueFault[] = [
  {
    name: 'pod of the master deleted',
    does: "Deletes the master's pod with its normal grace period, as an eviction does.",
    needs: 'nothing',
    promises: switchedOver,
    inject: (target) => target.delete(target.master),
  },
  {
    name: 'pod of a replica deleted',
    does: "Deletes a replica's pod with its normal grace period.",
    needs: 'nothing',
    promises: undisturbed,
    inject: (target) => target.delete(target.replica),
  },
  {
    name: 'pod of the master deleted by force',
    does: "Force-deletes the master's pod. The kubelet gives the containers two seconds to stop.",
    needs: 'nothing',
    promises: (facts) => ({ ...silent(facts), goal: switchedOver().goal }),
    inject: (target) => target.deleteByForce(target.master),
  },
  {
    name: 'rolling restart',
    does: 'Runs kubectl rollout restart, and waits until all pods are replaced.',
    needs: 'nothing',
    // Each pod adds 15 s of minReadySeconds.
    promises: () => ({ ...switchedOver(), healthy: 60 }),
    async inject(target) {
      const set = `statefulset/${target.deployment.manifest.name}`;
      await target.kubectl(['rollout', 'restart', set]);
      await target.kubectl(['rollout', 'status', set, '--timeout=240s'], 250_000);
    },
  },
  {
    name: 'node of the master drained',
    does: "Drains the topology's pods from the master's node, and then uncordons the node.",
    needs: 'nothing',
    promises: switchedOver,
    async inject(target) {
      const pods = `app.kubernetes.io/instance=${target.deployment.manifest.name}`;
      const node = target.master.spec.nodeName as string;
      await target.kubectl(
        ['drain', node, '--ignore-daemonsets', '--delete-emptydir-data', '--force', `--pod-selector=${pods}`],
        120_000,
      );
    },
    async heal(target) {
      await target.kubectl(['uncordon', target.master.spec.nodeName as string]);
    },
  },
  {
    name: 'all pods deleted at once',
    does: 'Kills all servers and deletes all pods, while a server other than the first is the master.',
    needs: 'agents',
    promises: fullOutage,
    prepare: masterIsNotFirst,
    inject: (target) => target.crash(...target.pods),
  },
];
