import type { Pod } from '../../cluster/support/objects.js';
import type { ClusterTarget } from '../cluster-target.js';
import type { Facts } from '../facts.js';
import type { CatalogueFault, Guarantees } from '../fault.js';
import { SMALL_VOLUME } from '../topologies.js';
import { silent, undisturbed } from './guarantees.js';

/** How long the volume stays full. */
const FULL_SECONDS = 12;

// Use the Sentinel's container, because the server's may be down when the space must be freed.
const fill = (target: ClusterTarget, pod: Pod) =>
  target.inPod(pod, 'sentinel', 'fill-disk.sh', String(2 * SMALL_VOLUME * 2 ** 20));
const free = (target: ClusterTarget, pod: Pod) => target.inPod(pod, 'sentinel', 'free-disk.sh');

/** Restricts a fault to persistent topologies. Recovery may take 90 s, because of the kubelet's back-off. */
const whilePersistent =
  (promises: (facts: Facts) => Guarantees) =>
  (facts: Facts): Guarantees | undefined =>
    facts.persistent ? { ...promises(facts), healthy: 90 } : undefined;

export const DISKS: readonly CatalogueFault[] = [
  {
    name: 'disk of the master full',
    does: `Fills the master's volume, and frees the space ${FULL_SECONDS} s after the failover.`,
    needs: 'nothing',
    shape: { volume: 'small' },
    promises: whilePersistent(silent),
    async inject(target) {
      await fill(target, target.master);
      await target.replaced();
      await target.lasts(FULL_SECONDS);
    },
    heal: async (target) => void (await free(target, target.master)),
  },
  {
    name: 'disk of a replica full',
    does: `Fills a replica's volume for ${FULL_SECONDS} s.`,
    needs: 'nothing',
    shape: { volume: 'small' },
    promises: whilePersistent(undisturbed),
    async inject(target) {
      await fill(target, target.replica);
      await target.lasts(FULL_SECONDS);
    },
    heal: async (target) => void (await free(target, target.replica)),
  },
];
