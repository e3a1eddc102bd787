import type { FaultTarget } from '../fault-target.js';
import type { NamedFault } from './fault.js';

/**
 * The delay in a rolling restart between one pod becoming ready and the deletion of the next pod, in milliseconds. On a
 * real cluster, `minReadySeconds` makes it 15 s.
 */
const NEXT_DELETION_DELAY_MS = 2000;

export const PODS: readonly NamedFault[] = [
  {
    name: 'pod of the master deleted',
    also: ['master deleted', 'switchover'],
    does: 'kubectl delete pod, as in an eviction',
    inject: (target) => target.delete(target.master),
  },
  {
    name: 'pod of a replica deleted',
    does: 'kubectl delete pod',
    inject: (target) => target.delete(target.replica),
  },
  {
    name: 'rolling restart',
    does: 'kubectl rollout restart, until the rollout is complete',
    inject(target) {
      const roll = (ordinal: number) => {
        if (ordinal < 0) return;
        const recreated = () =>
          target.when(
            () => isReady(target, ordinal),
            () => target.after(NEXT_DELETION_DELAY_MS, () => roll(ordinal - 1)),
          );
        target.delete(ordinal, { recreated });
      };
      roll(target.world.setting.servers - 1);
    },
  },
];

function isReady(target: FaultTarget, host: number): boolean {
  const { server } = target.pod(host);
  return server?.alive === true && !server.loading && (server.role === 'master' || server.link.state === 'up');
}
