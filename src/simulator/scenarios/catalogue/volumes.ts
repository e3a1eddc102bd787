import type { FaultTarget } from '../fault-target.js';
import { HANG_MS, type NamedFault } from './fault.js';

/** The factor by which syncs and loading are slowed down (`World.growth`) to simulate a data set of 1 GB. */
const LARGE = 130;
const SLOW_FULL_SYNC_MS = 8000;
/**
 * How long the kernel takes to free a killed server's memory, in milliseconds. The server's connections stay open until
 * then. Measured at 150 to 175 ms for a process of 1.2 GB.
 */
const MEMORY_RELEASE_MS = 170;

/** Faults that involve volumes, full outages and full syncs. */
export const VOLUMES: readonly NamedFault[] = [
  {
    name: 'all pods deleted at once',
    also: ['all stopped and started'],
    does: 'all servers killed and all pods deleted',
    inject(target) {
      for (const pod of target.world.pods) target.crash(pod.host);
    },
  },
  {
    name: 'all pods deleted and the volume of the master lost',
    does: 'all servers killed and all pods deleted; the master comes back with an empty volume',
    inject(target) {
      const { master } = target;
      for (const pod of target.world.pods) target.crash(pod.host, { volumeLost: pod.host === master });
    },
  },
  {
    name: 'volume of the master lost',
    does: 'the master is killed, and its pod and volume are deleted',
    inject: (target) => target.crash(target.master, { volumeLost: true }),
  },
  {
    name: 'master of 1 GB killed',
    does: 'SIGKILL to a master that holds 1 GB, which takes several seconds to sync or load',
    inject(target) {
      const { master } = target;
      target.world.growth = LARGE;
      // The connections stay open while the kernel frees the memory.
      target.pod(master).server?.stop();
      target.after(MEMORY_RELEASE_MS, () => target.kill('server', master));
    },
  },
  {
    name: 'master killed while a replica synchronises',
    does: "a replica's volume is lost, and the master is killed during that replica's full sync",
    inject(target) {
      const { replica } = target;
      slowFullSyncs(target);
      target.crash(replica, { volumeLost: true });
      target.when(
        () => isSyncing(target, replica),
        () => target.kill('server', target.master),
      );
    },
  },
  {
    name: 'master killed while its only replica synchronises',
    does: "a replica's volume is lost; during its full sync, the other replicas hang and the master is killed",
    inject(target) {
      const { master, replica, replicas } = target;
      slowFullSyncs(target);
      const others = replicas.filter((host) => host !== replica);
      target.crash(replica, { volumeLost: true });
      target.when(
        () => isSyncing(target, replica),
        () => {
          for (const other of others) target.hang('server', other);
          target.kill('server', master);
          target.after(HANG_MS, () => {
            for (const other of others) target.resume('server', other);
          });
        },
      );
    },
  },
];

/** Slows down the master's full syncs, so that there is time to inject a fault during a sync. */
function slowFullSyncs(target: FaultTarget): void {
  const { server } = target.pod(target.master);
  if (server) server.copyMs = SLOW_FULL_SYNC_MS;
}

function isSyncing(target: FaultTarget, host: number): boolean {
  const { server } = target.pod(host);
  return server?.alive === true && server.link.state === 'copying';
}

/** How long a disk stays full, in milliseconds. */
const DISK_FULL_MS = 12_000;
/** The delay that a slow disk adds to each fsync, in milliseconds. */
const FSYNC_DELAY_MS = 300;
const SLOW_FOR_MS = 10_000;

export const DISKS: readonly NamedFault[] = [
  {
    name: 'disk of the master full',
    does: "the master's volume is filled completely, and is freed 12 s after another server becomes master",
    persistent: true,
    inject(target) {
      const { master } = target;
      target.fillDisk(master);
      target.whenReplaced(master, () => target.after(DISK_FULL_MS, () => target.freeDisk(master)));
    },
  },
  {
    name: 'disk of a replica full',
    does: "a replica's volume is filled completely for 12 s",
    persistent: true,
    inject(target) {
      const { replica } = target;
      target.fillDisk(replica);
      target.after(DISK_FULL_MS, () => target.freeDisk(replica));
    },
  },
  {
    name: 'slow disk',
    does: `each fsync on the master's volume is delayed by ${FSYNC_DELAY_MS} ms, for ${SLOW_FOR_MS / 1000} s`,
    inject(target) {
      const { master } = target;
      target.slowDisk(master, FSYNC_DELAY_MS);
      target.after(SLOW_FOR_MS, () => target.slowDisk(master, 0));
    },
  },
];
