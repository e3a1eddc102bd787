import type { AppendOnlyFile } from '../model/volume.js';
import type { World } from '../model/world.js';
import type { Fault, FaultKind } from './faults.js';

const SERVER_FAULTS: ReadonlySet<FaultKind> = new Set([
  'kill-server',
  'kill-server-twice',
  'hang-server',
  'slow-disk',
  'damage-file',
]);

/** Selects the pod that a fault affects, and keeps the faults within the limits of the run's severity. */
export class Victims {
  /** The hosts that are permanently lost. */
  readonly lost = new Set<number>();
  /**
   * New faults are skipped until this time, so that the topology can recover. Runs with the severity `beyond` do not
   * skip them.
   */
  spareUntil = 0;
  private seed = 0;
  /** The pod that last lost its data, and the file that it had. */
  private emptied?: number;
  private destroyed?: AppendOnlyFile;

  constructor(private readonly world: World) {}

  /** Returns the host that the fault affects, or undefined if the fault must be skipped. */
  of(fault: Fault): number | undefined {
    const host = this.hostOf(fault);
    if (host === undefined || this.lost.has(host) || !this.mayInject(host, fault.kind)) return undefined;
    if (this.world.pods[host]?.server === undefined && SERVER_FAULTS.has(fault.kind)) return undefined;
    return host;
  }

  private hostOf({ victim }: Fault): number | undefined {
    const { servers, pods, setting } = this.world;
    if (typeof victim === 'number') return victim < pods.length ? victim : undefined;
    const withoutMaster =
      servers.find(({ alive, admittedEpoch }) => alive && admittedEpoch)?.host ?? setting.seed % setting.servers;
    if (victim === 'master') return this.world.newestMaster()?.host ?? withoutMaster;
    const replicas = servers.filter((server) => server.alive && server.role === 'replica');
    return replicas[this.seed++ % Math.max(1, replicas.length)]?.host;
  }

  /**
   * Whether the run's severity allows one more fault of this kind on this pod, given the pods that are already
   * unhealthy.
   */
  mayInject(host: number, kind: FaultKind): boolean {
    const { setting, pods } = this.world;
    if (setting.severity === 'beyond') return true;
    if (kind === 'announce-replica' || kind === 'switchover' || kind === 'hang-other-agents') return true;
    if (this.world.events.now < this.spareUntil) return false;
    if (kind === 'stop-all' || kind === 'roll-all' || kind === 'kill-sentinels' || kind === 'forge-hello')
      return pods.every((_, other) => this.isHealthy(other));
    const group = (other: number) => other < setting.servers;
    const members = pods.filter((_, other) => group(other) === group(host));
    const broken = pods.filter(
      (_, other) => other !== host && group(other) === group(host) && !this.isHealthy(other),
    ).length;
    if (setting.severity === 'few') return broken === 0 && this.isHealthy(host);
    return broken + 1 <= Math.floor((members.length - 1) / 2) || (members.length === 2 && broken === 0);
  }

  /**
   * Whether the pod's data may be destroyed. `durable` promises to survive one lost volume, so the previous one
   * must first have received a full sync. If so, records the loss.
   */
  mayLoseData(host: number): boolean {
    const { setting, pods } = this.world;
    const { volume } = pods[this.emptied ?? -1] ?? {};
    const isRestored =
      !volume ||
      (volume.aof !== undefined && !volume.damaged && !volume.facts.has('incomplete') && volume.aof !== this.destroyed);
    if (setting.policy.isDurable && host !== this.emptied && !isRestored) return false;
    this.emptied = host;
    this.destroyed = pods[host]?.volume.aof;
    return true;
  }

  /** Whether a pod has lost its data in this run. */
  get hasLostData(): boolean {
    return this.emptied !== undefined;
  }

  /** Whether the pod is fully operational and has no active fault. */
  isHealthy(host: number): boolean {
    const { world } = this;
    const pod = world.pods[host];
    if (pod?.state !== 'running' || pod.agent === undefined || this.lost.has(host)) return false;
    if (world.checks.isDisturbed(host)) return false;
    const { server, sentinel } = pod;
    const { phase, hasReceived } = pod.volume.incarnation ?? {};
    const isBeforeFirstSentinel = hasReceived && sentinel?.life === 0;
    if (sentinel && !isBeforeFirstSentinel && (!sentinel.alive || sentinel.stopped)) return false;
    if (!server) return true;
    if (!server.alive || server.stopped || server.loading) return false;
    if (server.role === 'master') return !server.isPaused;
    // The head has no replication link while it waits for the migration or for its own promotion.
    if (server.admittedEpoch !== undefined && (phase === 'receiving' || phase === 'promoting')) return true;
    if (phase === 'receiving' && !world.receivingChecks?.isOrdered) return true;
    return server.link.state === 'up' && server.priority > 0;
  }
}
