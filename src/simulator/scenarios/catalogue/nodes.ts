import type { FaultTarget } from '../fault-target.js';
import type { NamedFault } from './fault.js';

/**
 * How long a node stays isolated, in milliseconds. The cluster tests use the same duration, so that both lose a
 * comparable number of writes from a client on that node.
 */
const ISOLATION_MS = 30_000;
const REPLICA_AWAY_MS = 20_000;
const PAUSE_MS = 1000;

export const NODES: readonly NamedFault[] = [
  {
    name: 'node of the master crashes',
    also: ['node lost'],
    does: "the master's node loses power, and comes back when another server is master",
    inject(target) {
      const { master } = target;
      const node = target.nodeOf(master);
      target.powerOff(node);
      target.whenReplaced(master, () => target.powerOn(node));
    },
  },
  {
    name: 'node of a replica crashes',
    does: "a replica's node loses power, and comes back after 20 s",
    inject(target) {
      const node = target.nodeOf(target.replica);
      target.powerOff(node);
      target.after(REPLICA_AWAY_MS, () => target.powerOn(node));
    },
  },
  {
    name: 'node of the master isolated',
    also: ['master cut off with a client', 'partition'],
    does: "the master's node, and a client on it, cannot reach the others for 30 s",
    prepare: (target) => target.startClientOnNode(target.master),
    inject: (target) => isolate(target, target.nodeOf(target.master)),
  },
  {
    name: 'node of the master pauses',
    also: ['node pauses'],
    does: "the master's node freezes for a second, as in the live migration of a virtual machine",
    inject(target) {
      const { master } = target;
      for (const part of ['server', 'sentinel', 'agent'] as const) target.hang(part, master, PAUSE_MS);
      isolate(target, target.nodeOf(master), PAUSE_MS);
    },
  },
  {
    name: 'node of a replica isolated',
    does: 'a replica and its Sentinel cannot reach the others for 30 s',
    inject: (target) => isolate(target, target.nodeOf(target.replica)),
  },
  {
    name: 'zone of the master lost',
    also: ['zone lost'],
    does: "all nodes of the master's zone lose power, and come back after 20 s",
    inject(target) {
      const nodes = target.nodesOfZone(target.zoneOf(target.master));
      target.powerOff(...nodes);
      target.after(REPLICA_AWAY_MS, () => target.powerOn(...nodes));
    },
  },
];

function isolate(target: FaultTarget, node: number, ms = ISOLATION_MS): void {
  target.isolateNode(node);
  target.after(ms, () => target.joinNode(node));
}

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
