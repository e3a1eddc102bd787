import { Pending, until } from '../../cluster/support/wait.js';
import type { ClusterTarget } from '../cluster-target.js';
import type { Facts } from '../facts.js';
import type { CatalogueFault, Guarantees } from '../fault.js';
import { fullOutage, isolated, killed, twoAtOnce } from './guarantees.js';

/** The delay per key in microseconds, which makes a full sync take eight seconds. */
const KEY_DELAY = 400;
const KEYS = 20_000;

/** Fills the master, and slows down its dumps. */
async function slowSynchronisation(target: ClusterTarget): Promise<void> {
  await target.inPod(target.master, 'redis', 'fill.sh', String(KEYS), '200');
  await target.inPod(target.master, 'redis', 'ask.sh', 'CONFIG', 'SET', 'rdb-key-save-delay', String(KEY_DELAY));
}

/** Deletes a replica's volume, and waits until its full sync is in progress. */
async function synchronising(target: ClusterTarget): Promise<void> {
  await target.loseVolume(target.replica);
  const name = target.replica.metadata.name;
  await until(
    `${name}: a synchronisation under way`,
    90,
    async () => {
      const info = await target.inPod(target.replica, 'redis', 'ask.sh', 'INFO', 'replication');
      return /^master_sync_in_progress:1/m.test(info) ? true : new Pending(info);
    },
    50,
  );
}

/**
 * The guarantees when the last master does not return. After the profile's timeout, a majority of the other servers
 * continues. Pods that are deleted together do not stop together: in one trial, the master outlived its replicas by 7
 * writes, which only its volume had.
 */
function withoutMaster(facts: Facts): Guarantees | undefined {
  const promised = fullOutage(facts);
  const { lost } = isolated(facts);
  return promised && { ...promised, lost, outage: promised.outage + facts.abandonedAfter, healthy: 240 };
}

/** 500 MB, so that loading takes some time. */
const LARGE = { keys: 50_000, bytes: 10_000 };
/** The time allowed beyond the profile's timeout: the pods' startup, and 10 s for those that start late. */
const ELECTION_SECONDS = 60;

export const VOLUMES: readonly CatalogueFault[] = [
  {
    name: 'last master lost as it loads after a stop of all',
    does: 'Crashes all pods. While the elected master reloads its data, cordons its node and force-deletes its pod.',
    needs: 'agents',
    // The large files would slow down the later faults on a shared topology.
    shape: {},
    promises: withoutMaster,
    async prepare(target) {
      await target.inPod(target.master, 'redis', 'fill.sh', String(LARGE.keys), String(LARGE.bytes));
    },
    async inject(target) {
      await target.crash(...target.pods);
      // A majority in `durable` does not wait for the previous master, so a replica may win this election.
      const elected = await target.firstToSay('agent', /start-master/, 60, 100);
      await target.banish(elected);
      await target.replaced(target.facts.abandonedAfter / 1000 + ELECTION_SECONDS, elected);
    },
    heal: (target) => target.readmit(),
  },
  {
    name: 'all pods deleted and the volume of the master lost',
    does: "Kills all servers, and deletes all pods and the master's volume.",
    needs: 'agents',
    promises: withoutMaster,
    async inject(target) {
      await target.markVolumeForDeletion(target.master);
      await target.crash(...target.pods);
    },
  },
  {
    name: 'volume of the master lost',
    does: 'Kills the master, and deletes its pod and its volume.',
    needs: 'agents',
    promises: (facts) => ({ ...killed(facts), outage: facts.downAfter + 2000, goal: undefined }),
    inject: (target) => target.loseVolume(target.master),
  },
  {
    name: 'master killed while a replica synchronises',
    does: "Deletes a replica's volume, and kills the master during that replica's full sync.",
    needs: 'agents',
    promises: twoAtOnce,
    prepare: slowSynchronisation,
    async inject(target) {
      await synchronising(target);
      await target.signal('KILL', 'redis', target.master);
    },
  },
  {
    name: 'master killed while its only replica synchronises',
    does: "Deletes a replica's volume. During its full sync, suspends the other replica and kills the master.",
    needs: 'agents',
    // The master itself must return, and without persistence it would have no data.
    promises: (facts) => (facts.persistent ? { ...twoAtOnce(facts), outage: 60_000 } : undefined),
    prepare: slowSynchronisation,
    async inject(target) {
      await synchronising(target);
      // Stop it only now. Writes that only the replica with the lost volume confirmed would exist only on the master,
      // whose restart the kubelet may delay until after the other replica resumes.
      await target.signal('STOP', 'redis', target.bystander);
      await target.signal('KILL', 'redis', target.master);
      await target.lasts(12);
    },
    heal: (target) => target.signal('CONT', 'redis', target.bystander),
  },
];
