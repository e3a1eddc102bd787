import type { CatalogueFault } from '../fault.js';
import { hung, killed, twoAtOnce, undisturbed } from './guarantees.js';

/** How long a server stays stopped. */
const HANG_SECONDS = 30;
/** The longest acceptable outage while the new master's only replica is starved of CPU, in milliseconds. */
const STARVED = 15_000;
/** 1 GB. */
const LARGE = { keys: 100_000, bytes: 10_000 };

export const SERVERS: readonly CatalogueFault[] = [
  {
    name: 'master killed',
    does: "Kills the master's server process with SIGKILL, as the OOM killer does.",
    needs: 'agents',
    promises: killed,
    inject: (target) => target.signal('KILL', 'redis', target.master),
  },
  {
    name: 'master hangs',
    does: `Suspends the master's server process with SIGSTOP for ${HANG_SECONDS} s.`,
    needs: 'agents',
    promises: hung,
    async inject(target) {
      await target.signal('STOP', 'redis', target.master);
      await target.lasts(HANG_SECONDS);
    },
    heal: (target) => target.signal('CONT', 'redis', target.master),
  },
  {
    name: 'replica killed',
    does: "Kills a replica's server process with SIGKILL.",
    needs: 'agents',
    promises: undisturbed,
    inject: (target) => target.signal('KILL', 'redis', target.replica),
  },
  {
    name: 'replica hangs',
    does: `Suspends a replica's server process with SIGSTOP for ${HANG_SECONDS} s.`,
    needs: 'agents',
    promises: undisturbed,
    async inject(target) {
      await target.signal('STOP', 'redis', target.replica);
      await target.lasts(HANG_SECONDS);
    },
    heal: (target) => target.signal('CONT', 'redis', target.replica),
  },
  {
    name: 'master of 1 GB killed',
    does: 'Kills a master that holds 1 GB in 100,000 keys.',
    needs: 'agents',
    // The large files would slow down the later faults on a shared topology.
    shape: {},
    // The old master must read and write 1 GB, from its own files or from a full sync.
    promises: (facts) => ({ ...killed(facts), healthy: 180 }),
    async prepare(target) {
      await target.inPod(target.master, 'redis', 'fill.sh', String(LARGE.keys), String(LARGE.bytes));
    },
    inject: (target) => target.signal('KILL', 'redis', target.master),
  },
  {
    name: 'replica starved then master killed',
    does: 'Lets a replica run only 5% of the time so that it lags, and kills the master after 10 s.',
    needs: 'agents',
    // If the lagging replica is promoted, that shows as lost writes. A new master that requires a replica has only the
    // starved one, or the killed master, which the kubelet may restart only after 10 s.
    promises: (facts) => ({ ...killed(facts), ...(facts.maxLag > 0 && { outage: STARVED }), goal: undefined }),
    async inject(target) {
      await target.starve(target.replica, 20);
      await target.lasts(10);
      await target.signal('KILL', 'redis', target.master);
      await target.lasts(12);
    },
  },
  {
    name: 'replica gone then master killed',
    does: 'Kills a replica and deletes its pod, and then immediately kills the master.',
    needs: 'agents',
    promises: twoAtOnce,
    async inject(target) {
      await target.crash(target.replica);
      await target.signal('KILL', 'redis', target.master);
    },
  },
];
