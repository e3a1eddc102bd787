import type { NamedFault } from './fault.js';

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
