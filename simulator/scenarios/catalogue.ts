import type { FaultTarget } from './fault-target.js';

export interface NamedFault {
  readonly name: string;
  /** Alternative names for the fault. */
  readonly also?: readonly string[];
  readonly does: string;
  /** Whether the fault applies only to topologies with persistence. */
  readonly persistent?: boolean;
  /** Runs shortly before the fault, for example to start an extra client. */
  readonly prepare?: (target: FaultTarget) => void;
  inject(target: FaultTarget): void;
}

/**
 * How long a process hangs, in milliseconds. This is long enough for the topology to react. The cluster tests use 30 s,
 * which gives the same behavior but would take longer to simulate.
 */
const HANG_MS = 12_000;

/**
 * The delay between killing the replica and killing the master, in milliseconds. In the same test on an idle cluster,
 * this delay was 0.9 to 1.4 s.
 */
const BETWEEN_STEPS_MS = 1200;

const SERVERS: readonly NamedFault[] = [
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

const SIDECARS: readonly NamedFault[] = [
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

/**
 * How long a node stays isolated, in milliseconds. The cluster tests use the same duration, so that both lose a
 * comparable number of writes from a client on that node.
 */
const ISOLATION_MS = 30_000;
const REPLICA_AWAY_MS = 20_000;
const PAUSE_MS = 1000;

const NODES: readonly NamedFault[] = [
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

const PODS: readonly NamedFault[] = [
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

/** The factor by which syncs and loading are slowed down (`World.growth`) to simulate a data set of 1 GB. */
const LARGE = 130;
const SLOW_FULL_SYNC_MS = 8000;
/**
 * How long the kernel takes to free a killed server's memory, in milliseconds. The server's connections stay open until
 * then. Measured at 150 to 175 ms for a process of 1.2 GB.
 */
const MEMORY_RELEASE_MS = 170;

/** Faults that involve volumes, full outages and full syncs. */
const VOLUMES: readonly NamedFault[] = [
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

const DISKS: readonly NamedFault[] = [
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

/**
 * All predefined faults. A fault that is also tested on a real cluster has the same name in test/e2e/faults/catalogue.
 */
export const CATALOGUE: readonly NamedFault[] = [...SERVERS, ...PODS, ...NODES, ...VOLUMES, ...DISKS, ...SIDECARS];

function plain(name: string): string {
  return name.trim().toLowerCase().replaceAll('-', ' ');
}

/** Finds a fault by name or alias, ignoring case and treating hyphens as spaces. */
export function findFault(name: string): NamedFault | undefined {
  const wanted = plain(name);
  return CATALOGUE.find((fault) => [fault.name, ...(fault.also ?? [])].some((one) => plain(one) === wanted));
}
