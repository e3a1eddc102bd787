import { HANG_MS, type NamedFault } from './fault.js';

/**
 * The delay between killing the replica and killing the master, in milliseconds. In the same test on an idle cluster,
 * this delay was 0.9 to 1.4 s.
 */
const BETWEEN_STEPS_MS = 1200;

export const SERVERS: readonly NamedFault[] = [
  {
    name: 'master killed',
    does: "SIGKILL to the master's Redis process, as in an OOM kill",
    inject: (target) => target.kill('server', target.master),
  },
  {
    name: 'master hangs',
    does: "SIGSTOP to the master's Redis process for 12 s, then SIGCONT",
    inject: (target) => target.hang('server', target.master, HANG_MS),
  },
  {
    name: 'replica killed',
    does: "SIGKILL to a replica's Redis process",
    inject: (target) => target.kill('server', target.replica),
  },
  {
    name: 'replica hangs',
    does: "SIGSTOP to a replica's Redis process for 12 s, then SIGCONT",
    inject: (target) => target.hang('server', target.replica, HANG_MS),
  },
  {
    name: 'replica gone then master killed',
    does: 'a replica is killed and its pod is deleted; 1.2 s later the master is killed',
    inject(target) {
      const { master } = target;
      target.crash(target.replica);
      target.after(BETWEEN_STEPS_MS, () => target.kill('server', master));
    },
  },
];
