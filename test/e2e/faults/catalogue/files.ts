import type { Pod } from '../../cluster/support/objects.js';
import { Pending, until } from '../../cluster/support/wait.js';
import type { ClusterTarget } from '../cluster-target.js';
import type { Facts } from '../facts.js';
import type { CatalogueFault, Guarantees } from '../fault.js';
import { killed, undisturbed } from './guarantees.js';

/** 2 MB of data, so that the middle of the AOF can be damaged. */
const KEYS = 20_000;
const BYTES = 100;
/** The delay per key in microseconds, which makes a rewrite take eight seconds. */
const KEY_DELAY = 400;

/** Restricts a fault to persistent topologies. Recovery may take 90 s, because of the kubelet's back-off. */
const whilePersistent =
  (promises: (facts: Facts) => Guarantees) =>
  (facts: Facts): Guarantees | undefined =>
    facts.persistent ? { ...promises(facts), healthy: 90 } : undefined;

const fill = (target: ClusterTarget) => target.inPod(target.master, 'redis', 'fill.sh', String(KEYS), String(BYTES));
const empty = async (target: ClusterTarget) =>
  void (await target.inPod(target.master, 'redis', 'empty.sh', String(KEYS)));

async function killDamaged(target: ClusterTarget, pod: Pod): Promise<void> {
  await target.inPod(pod, 'redis', 'damage.sh');
  await target.signal('KILL', 'redis', pod);
}

/** Expects exactly one damaged copy on the pod's volume. */
async function isPutAside(target: ClusterTarget, pod: Pod): Promise<void> {
  const kept = await target.inPod(pod, 'redis', 'put-aside.sh');
  if (kept.trim().split('\n').length !== 1 || kept.trim() === '')
    throw new Error(`Expected exactly one damaged copy of the AOF, found [${kept}]`);
}

/** Starts a slow AOF rewrite, and waits for its temporary file. */
async function rewriting(target: ClusterTarget, pod: Pod): Promise<void> {
  await target.inPod(pod, 'redis', 'ask.sh', 'CONFIG', 'SET', 'rdb-key-save-delay', String(KEY_DELAY));
  await target.inPod(pod, 'redis', 'ask.sh', 'BGREWRITEAOF');
  await until(
    'a rewrite under way',
    10,
    async () => {
      const files = await target.inPod(pod, 'redis', 'leftovers.sh');
      return files.trim() === '' ? new Pending('no temporary file') : true;
    },
    50,
  );
}

export const FILES: readonly CatalogueFault[] = [
  {
    name: 'append-only file of a replica damaged',
    does: "Corrupts 4 KiB in the middle of a replica's append-only file, and then kills that replica.",
    needs: 'agents',
    promises: whilePersistent(undisturbed),
    prepare: async (target) => void (await fill(target)),
    inject: (target) => killDamaged(target, target.replica),
    inspect: (target) => isPutAside(target, target.replica),
    tidy: empty,
  },
  {
    name: 'append-only file of the master damaged',
    does: "Corrupts 4 KiB in the middle of the master's append-only file, and then kills the master.",
    needs: 'agents',
    promises: whilePersistent(killed),
    prepare: async (target) => void (await fill(target)),
    inject: (target) => killDamaged(target, target.master),
    inspect: (target) => isPutAside(target, target.master),
    tidy: empty,
  },
  {
    name: 'replica killed while it rewrites its file',
    does: 'Kills a replica during a rewrite of its append-only file, which leaves temporary files on the volume.',
    needs: 'agents',
    promises: whilePersistent(undisturbed),
    prepare: async (target) => void (await fill(target)),
    async inject(target) {
      await rewriting(target, target.replica);
      await target.signal('KILL', 'redis', target.replica);
    },
    async inspect(target) {
      const left = await target.inPod(target.replica, 'redis', 'leftovers.sh');
      if (left.trim() !== '') throw new Error(`Temporary files were not removed: ${left}`);
    },
    tidy: empty,
  },
];
