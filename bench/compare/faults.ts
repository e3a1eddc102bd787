import { setTimeout as sleep } from 'node:timers/promises';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import type { Machines } from '../../test/support/machines/machines.js';
import { WRITES_PER_SECOND } from './clients/clients.js';

/** How long a partition lasts, and how long a link is slow before the restart. It is over twice Sentinel's timeout. */
const NETWORK_FAULT_MS = 8000;
const LARGE_VALUE_BYTES = 2000;

/** A healthy system under writes. */
export interface FaultTarget {
  readonly rehearsal: Rehearsal;
  readonly master: string;
  /** Returns the disks and the network. Only a fault with `needs` may call it. */
  machines(): Machines;
  /** Waits until another server acknowledges a write. */
  untilReplaced(): Promise<void>;
}

export interface ComparedFault {
  readonly title: string;
  /** The emulated hardware that the fault uses, which needs root. @default - none */
  readonly needs?: 'network' | 'disks';
  /** @default 100 */
  readonly valueBytes?: number;
  /** Injects the fault, and then removes its cause. */
  inject(target: FaultTarget): Promise<void>;
}

export const FAULTS: Readonly<Record<string, ComparedFault>> = {
  restart: {
    title: 'Planned restart',
    async inject({ rehearsal, master, untilReplaced }) {
      await rehearsal.deletePod(master);
      await untilReplaced();
      rehearsal.start([master]);
    },
  },
  crash: {
    title: 'Crash',
    async inject({ rehearsal, master, untilReplaced }) {
      const server = rehearsal.container(master, 'redis');
      server.hold();
      rehearsal.killServer(master);
      await untilReplaced();
      server.release();
    },
  },
  empty: {
    title: 'Master restarts empty',
    async inject({ rehearsal, master }) {
      await rehearsal.crashPod(master);
      rehearsal.loseVolume(master);
      rehearsal.start([master]);
    },
  },
  partition: {
    title: 'Partition',
    needs: 'network',
    async inject({ machines, master }) {
      const { network } = machines();
      const heal = network.drop(...network.linksOf(master));
      await sleep(NETWORK_FAULT_MS);
      heal();
    },
  },
  volume: {
    title: 'Failed volume',
    needs: 'disks',
    async inject({ rehearsal, machines, master, untilReplaced }) {
      const disk = machines().disk(master);
      await disk.fail();
      await untilReplaced();
      await rehearsal.crashPod(master);
      await disk.powerCycle();
      rehearsal.start([master]);
    },
  },
  link: {
    title: 'Slow link, then restart',
    needs: 'network',
    valueBytes: LARGE_VALUE_BYTES,
    async inject({ rehearsal, machines, master }) {
      const replicationRate = (rehearsal.servers.length - 1) * WRITES_PER_SECOND * LARGE_VALUE_BYTES;
      const restore = await machines().slowLink(machines().network.linksOf(master), {
        bytesPerSecond: replicationRate / 3,
      });
      await sleep(NETWORK_FAULT_MS);
      await rehearsal.deletePod(master);
      // A StatefulSet recreates the pod at once. If no replica has caught up, the agents wait for it.
      rehearsal.start([master]);
      await restore();
    },
  },
};

/** Whether a fault can happen to a system. The cache profile has no volume. */
export function appliesTo({ needs }: ComparedFault, system: string): boolean {
  return needs !== 'disks' || !system.endsWith('cache');
}
