import type { FaultTarget } from '../fault-target.js';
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

/** The duration of the Sentinels' stall, in milliseconds. A stall of more than 2 s puts a Sentinel into TILT mode. */
const TILT_MS = 3000;
/** How long the kubelet takes to notice that a container has exited or started, in milliseconds. */
const KUBELET_DELAY_MS = 2000;

export const SIDECARS: readonly NamedFault[] = [
  {
    name: 'sentinel killed',
    does: "SIGKILL to the master's Sentinel",
    inject: (target) => target.kill('sentinel', masterSentinelHost(target)),
  },
  {
    name: 'sentinel hangs',
    does: "SIGSTOP to the master's Sentinel for 12 s, then SIGCONT",
    inject: (target) => target.hang('sentinel', masterSentinelHost(target), HANG_MS),
  },
  {
    name: 'agent killed',
    does: "SIGKILL to the master's agent",
    inject: (target) => target.kill('agent', target.master),
  },
  {
    name: 'agent hangs',
    does: "SIGSTOP to the master's agent for 12 s, then SIGCONT",
    inject: (target) => target.hang('agent', target.master, HANG_MS),
  },
  {
    name: 'agent hangs then master killed',
    does: "SIGSTOP to the master's agent, then SIGKILL to the master, so the failover has to wait for down-after",
    inject(target) {
      const { master } = target;
      target.hang('agent', master);
      target.kill('server', master);
      target.whenReplaced(master, () => target.resume('agent', master));
    },
  },
  {
    name: 'Sentinels restarted twice then master killed',
    does: 'all Sentinels are killed, and killed again once they are back; then the master is killed',
    inject(target) {
      const round = (left: number) => {
        if (left === 0) {
          target.kill('server', target.master);
          return;
        }
        for (const { host } of target.world.sentinels) target.kill('sentinel', host);
        target.after(KUBELET_DELAY_MS, () =>
          target.when(
            () => target.world.sentinels.every(({ alive }) => alive),
            () => target.after(KUBELET_DELAY_MS, () => round(left - 1)),
          ),
        );
      };
      round(2);
    },
  },
  {
    name: 'Sentinels stall then master killed',
    does: 'all Sentinels stopped for 3 s, so that they enter TILT, just before the master is killed',
    inject(target) {
      for (const { host } of target.world.sentinels) target.hang('sentinel', host, TILT_MS);
      target.after(TILT_MS, () => target.kill('server', target.master));
    },
  },
];

function masterSentinelHost(target: FaultTarget): number {
  const { pods, sentinels } = target.world;
  const { master } = target;
  return pods[master]?.sentinel?.host ?? (sentinels[0]?.host as number);
}
