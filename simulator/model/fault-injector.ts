import type { PortName } from './packet-filter.js';
import type { SimulatedPod } from './pod.js';
import { Random } from './random.js';
import type { World } from './world.js';

const CONDITION_POLL_MS = 100;
/** The range of delays from a pod's exit to the creation of its replacement, as measured on a cluster. */
const POD_RECREATE_MS = [250, 500] as const;

export type ProcessKind = 'server' | 'sentinel' | 'agent';

/** One direction of a network link. */
export type Direction = readonly [from: number, to: number];

export interface RestartOptions {
  /**
   * How long the pod is absent, in milliseconds.
   * @default - drawn from the times measured on a cluster
   */
  readonly awayMs?: number;
  /** Whether the pod returns with an empty volume. @default false */
  readonly volumeLost?: boolean;
  /** Called after the replacement pod has been created. */
  readonly recreated?: () => void;
}

/** Injects faults into processes, pods, links and disks. It is the base class for both random and predefined faults. */
export class FaultInjector {
  /** The time at which the last fault ended, in milliseconds. Infinity while a fault is active. */
  overAt = 0;
  /** The time at which the last action that was scheduled with `after()` is due, in milliseconds. */
  scheduledUntil = 0;
  protected readonly random: Random;
  private activeCount = 0;
  private readonly undoByKey = new Map<string, () => void>();

  /**
   * Creates an injector for one simulation.
   * @param logsActions whether each action is written to the simulation's log
   */
  constructor(
    readonly world: World,
    private readonly logsActions: boolean,
  ) {
    this.random = new Random(world.setting.seed, 'scene');
  }

  get now(): number {
    return this.world.events.now;
  }

  /**
   * Returns the pod with the index `host`.
   * @throws if the topology has no such pod
   */
  pod(host: number): SimulatedPod {
    const pod = this.world.pods[host];
    if (!pod) throw new Error(`there is no pod ${host}: the ${this.world.pods.length} pods are numbered from 0`);
    return pod;
  }

  /**
   * Runs an action after `ms` milliseconds, or never if `ms` is Infinity. While the action is pending, it counts as an
   * active fault.
   */
  after(ms: number, run: () => void): void {
    if (ms === Number.POSITIVE_INFINITY) return;
    this.scheduledUntil = Math.max(this.scheduledUntil, this.now + ms);
    const end = this.begin();
    this.world.events.after(ms, () => {
      run();
      end();
    });
  }

  /**
   * Runs an action as soon as the function `holds` returns true. While the action is pending, it counts as an active
   * fault.
   */
  when(holds: () => boolean, run: () => void): void {
    const end = this.begin();
    const poll = () => {
      if (!holds()) {
        this.world.events.after(CONDITION_POLL_MS, poll);
        return;
      }
      run();
      end();
    };
    poll();
  }

  /** Sends SIGKILL to a process. The kubelet restarts its container. */
  kill(part: ProcessKind, host: number): void {
    const pod = this.pod(host);
    this.log(`kills ${this.describe(part, host)}`);
    if (part === 'server') pod.killServer();
    else if (part === 'sentinel') pod.sentinel?.end();
    else pod.killAgent();
  }

  /** Sends SIGSTOP to a process. Returns a function that resumes it, or undefined if the process is not running. */
  stop(part: ProcessKind, host: number): (() => void) | undefined {
    const running = this.pod(host)[part];
    return !running || ('alive' in running && !running.alive) ? undefined : running.stop();
  }

  /** Deletes a pod gracefully, as `kubectl delete pod` does. */
  delete(host: number, options: RestartOptions = {}): void {
    const pod = this.pod(host);
    if (pod.state !== 'running') return;
    this.log(`deletes pod ${pod.name}`);
    const end = this.begin();
    pod.delete(() => {
      this.recreate(pod, options);
      end();
    });
  }

  /** Kills all containers of a pod at once, without a graceful shutdown. */
  crash(host: number, options: RestartOptions = {}): void {
    const pod = this.pod(host);
    if (pod.state === 'gone') return;
    this.log(`force-deletes pod ${pod.name}${options.volumeLost ? ' and its volume' : ''}`);
    pod.killAll();
    this.recreate(pod, options);
  }

  /** Removes a pod without closing its connections, and discards all data that was not synced to disk. */
  cutPower(host: number): void {
    const pod = this.pod(host);
    pod.vanish(true);
    pod.volume.losePower();
  }

  /**
   * Blocks the given network links, and returns a function that restores them. A link that is blocked several times
   * must be restored as many times.
   */
  cut(directions: readonly Direction[]): () => void {
    const { network } = this.world;
    for (const [from, to] of directions) network.cut(from, to);
    return () => {
      for (const [from, to] of directions) network.heal(from, to);
    };
  }

  /** Cuts a group of pods off from all other hosts, and returns a function that heals the partition. */
  isolate(inside: readonly number[]): () => void {
    const hosts = Array.from({ length: this.world.network.hosts }, (_, host) => host);
    const outside = hosts.filter((host) => !inside.includes(host));
    return this.cut(inside.flatMap((one) => outside.flatMap((other) => bothWays(one, other))));
  }

  /** Adds `ms` to each fsync. Zero restores the normal speed. */
  slowDisk(host: number, ms: number): void {
    const disk = this.world.disks[host];
    if (!disk) return;
    disk.slowness = ms;
    this.log(ms > 0 ? `delays each fsync of pod ${this.pod(host).name} by ${ms} ms` : 'restores the speed of the disk');
  }

  fillDisk(host: number): void {
    const disk = this.world.disks[host];
    if (!disk || disk.full) return;
    disk.full = true;
    this.log(`fills the disk of pod ${this.pod(host).name}`);
  }

  freeDisk(host: number): void {
    const disk = this.world.disks[host];
    if (!disk?.full) return;
    disk.full = false;
    this.log(`frees space on the disk of pod ${this.pod(host).name}`);
  }

  /** Makes the disk complete no request for `ms` milliseconds. */
  stallDisk(host: number, ms: number): void {
    const { disk } = this.pod(host);
    disk.stalledUntil = Math.max(disk.stalledUntil, this.now + ms);
  }

  /**
   * Makes every request to the disk fail. Returns a function that repairs it. A file system stays read-only until it is
   * mounted again, so the repair replaces the pod, and loses the data that was not synced.
   */
  failDisk(host: number): () => void {
    const pod = this.pod(host);
    pod.disk.failed = true;
    return () => {
      if (pod.state === 'deleting') pod.killAll();
      else this.crash(host);
      pod.volume.losePower();
      pod.disk.failed = false;
    };
  }

  /** Drops all traffic from other hosts to a port. Returns a function that ends the fault. */
  blockPort(host: number, port: PortName): () => void {
    return this.world.network.filter.add([{ kind: 'port', host, port }]);
  }

  /** Drops full-sized packets on the given links. Returns a function that ends the fault. */
  dropLargePackets(directions: readonly Direction[]): () => void {
    return this.world.network.filter.add(directions.map(([from, to]) => ({ kind: 'size', from, to })));
  }

  /** Limits the bandwidth of each connection on the given links. Returns a function that ends the fault. */
  limitBandwidth(directions: readonly Direction[], bytesPerSecond: number): () => void {
    return this.world.network.filter.add(directions.map(([from, to]) => ({ kind: 'rate', from, to, bytesPerSecond })));
  }

  /** Returns both directions of the links between a pod and all other pods. */
  linksOf(host: number): Direction[] {
    return this.world.pods.flatMap((other) => (other.host === host ? [] : bothWays(host, other.host)));
  }

  /** Steps the wall clock of a pod's node by `ms` milliseconds, which may be negative. Monotonic clocks do not change. */
  stepClock(host: number, ms: number): void {
    const pod = this.pod(host);
    pod.wallClockOffset += ms;
    for (const process of [pod.server, pod.sentinel]) if (process?.alive) process.stepClock(ms);
  }

  /** Registers a fault that stays active until `release(key)` undoes it. */
  protected hold(key: string, undo: () => void): void {
    const end = this.begin();
    this.undoByKey.set(key, () => {
      this.undoByKey.delete(key);
      undo();
      end();
    });
  }

  /** Undoes the fault that `hold()` registered under `key`. Returns false if there is no such fault. */
  protected release(key: string): boolean {
    const undo = this.undoByKey.get(key);
    undo?.();
    return undo !== undefined;
  }

  protected isHeld(key: string): boolean {
    return this.undoByKey.has(key);
  }

  protected describe(part: ProcessKind, host: number): string {
    return `the ${part === 'sentinel' ? 'Sentinel' : part} of pod ${this.pod(host).name}`;
  }

  protected log(action: string): void {
    if (this.activeCount === 0) this.overAt = this.now;
    if (this.logsActions) this.world.note(() => ['FAULT', action]);
  }

  private recreate(pod: SimulatedPod, { awayMs, volumeLost, recreated }: RestartOptions): void {
    if (volumeLost) pod.loseVolume();
    this.after(awayMs ?? this.random.between(...POD_RECREATE_MS), () => {
      pod.create();
      recreated?.();
    });
  }

  /** Counts a fault as active until the returned function is called. */
  private begin(): () => void {
    this.activeCount++;
    this.overAt = Number.POSITIVE_INFINITY;
    return () => {
      if (--this.activeCount === 0) this.overAt = this.now;
    };
  }
}

export function bothWays(one: number, other: number): Direction[] {
  return [
    [one, other],
    [other, one],
  ];
}
