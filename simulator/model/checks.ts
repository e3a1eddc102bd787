import type { RestartReason } from '../../src/programs/agent/state/observed-state.js';
import type { Invariant } from './environment.js';
import { depthOf } from './history.js';
import type { WriteLedger } from './ledger.js';
import type { SimulatedPod } from './pod.js';
import type { RelayWorld } from './relay.js';
import type { SimulatedSecrets } from './secrets.js';
import type { Sentinel } from './sentinel.js';
import type { SentinelState } from './sentinel-state.js';
import type { SimulatedServer } from './server.js';

/** The simulated topology, as the checks inspect it. */
export interface Cluster extends RelayWorld {
  readonly sentinels: readonly Sentinel[];
  readonly pods: readonly SimulatedPod[];
  readonly secrets: SimulatedSecrets;
  readonly ledger: WriteLedger;
}

interface MasterTenure {
  readonly server: SimulatedServer;
  readonly number: number;
}

/**
 * The time after the end of a fault during which a failover still counts as justified, in milliseconds. It leaves time
 * for an election and a promotion.
 */
const FAULT_AFTERMATH_MS = 12_000;
const LATE_ORDER_MS = 500;
/** The simulated reasons to restart a Sentinel that still replies to the other members. */
const MAINTENANCE: readonly RestartReason[] = [
  'new-certificate',
  'untrusted-certificate',
  'stale-peer',
  'clock-stepped',
];
/** How long a server must have been unresponsive before killing it is justified, in milliseconds. */
const MAX_UNRESPONSIVE_MS = 1000;

/**
 * Checks the invariants during a simulation and records the first violation of each. The checks use the actual state of
 * the simulation, never the agents' decisions.
 */
export class Checks {
  /** The number of times that a server became master, not counting the first master and re-elections. */
  failovers = 0;
  private newest = 0;
  private latestTenure = 0;
  private newestEpoch = 0;
  /** The server that accepted the writes of the tenure `newest`. */
  private successor?: SimulatedServer;
  private newestConfigEpoch = 0;
  /** The tenures whose master a Sentinel has reported since that master's last election. */
  private readonly announcedTenures = new Set<number>();
  /** For each tenure whose master the Sentinels have elected again, the latest tenure at that time. */
  private readonly reelectedAfter = new Map<number, number>();
  private lastMaster?: { readonly server: SimulatedServer; readonly life: number };
  private readonly masters = new Map<number, SimulatedServer>();
  private readonly currentTenures: MasterTenure[] = [];
  /** The time at which each pod's last fault ended, by pod index. */
  private readonly disturbedAt: number[];
  private readonly disturbances: number[];
  /** Whether the latest command to promote a replica took longer than `LATE_ORDER_MS` to reach that replica. */
  private lateOrder = false;
  /** The Sentinel that an agent most recently restarted for maintenance. */
  private restarted?: Sentinel;

  constructor(private readonly world: Cluster) {
    const pods = world.setting.servers + world.setting.separateSentinels;
    this.disturbedAt = new Array(pods).fill(Number.NEGATIVE_INFINITY);
    this.disturbances = new Array(pods).fill(0);
  }

  private get now(): number {
    return this.world.events.now;
  }

  /** Records the start of a fault that affects the given pod. Call `undisturbed()` when the fault ends. */
  disturbed(host: number): void {
    (this.disturbances[host] as number)++;
  }

  undisturbed(host: number): void {
    (this.disturbances[host] as number)--;
    this.disturbedAt[host] = this.now;
  }

  /**
   * Records a requested switchover, so that it is not reported as an unnecessary failover. Unlike a fault, a switchover
   * does not count towards the limit on how many pods may be broken at once.
   */
  plannedSwitchover(host: number): void {
    this.disturbedAt[host] = this.now;
  }

  isDisturbed(host: number): boolean {
    return (this.disturbances[host] as number) > 0;
  }

  private wasDisturbed(host: number, within: number): boolean {
    return (this.disturbances[host] as number) > 0 || this.now - (this.disturbedAt[host] as number) < within;
  }

  tenureStarted(server: SimulatedServer, tenure: number): void {
    this.latestTenure = tenure;
    this.checkEmpty(server);
    // A server whose agent was slow can be promoted after a later election. Such a master confirms nothing.
    const { admittedEpoch = 0 } = server;
    if (this.world.setting.policy.isDurable && admittedEpoch >= this.newestEpoch) {
      this.newestEpoch = admittedEpoch;
      this.lost(this.world.ledger.missing(server.dataset).confirmed);
    }
    const isReelected = this.lastMaster?.server === server && this.lastMaster.life === server.life;
    this.lastMaster = { server, life: server.life };
    if (tenure > 1 && !isReelected) this.failovers++;
    // Check only the most recent previous master. An even older master may still be running, but did not cause this
    // failover.
    for (const other of this.currentTenures) {
      if (other.server !== server && other.number === tenure - 1 && !this.lateOrder)
        this.checkNeeded(other.server, server);
    }
    this.lateOrder = false;
    this.currentTenures.push({ server, number: tenure });
  }

  tenureEnded(server: SimulatedServer): void {
    const index = this.currentTenures.findIndex((tenure) => tenure.server === server);
    if (index >= 0) this.currentTenures.splice(index, 1);
  }

  private checkEmpty(server: SimulatedServer): void {
    // With `everysec`, a power loss discards up to a second of writes, which may be all the data there was.
    if (depthOf(server.dataset) > 0 || server.volume.aof?.isCut) return;
    const holders = this.world.servers.filter((other) => other !== server && hasData(other, this.world));
    if (holders.length < Math.floor(this.world.servers.length / 2) + 1) return;
    this.world.violated('an empty server became master', `${server.name}, though ${names(holders)} have data`);
  }

  /**
   * Records that a Sentinel's promotion command has reached the selected replica. A command that a partition has delayed
   * cannot be recalled, so the resulting failover is not reported as unnecessary.
   */
  promotes(server: SimulatedServer, orderedAt: number): void {
    this.announcedTenures.delete(server.tenure);
    if (server.role === 'master') this.reelectedAfter.set(server.tenure, this.latestTenure);
    this.lateOrder = this.now - orderedAt > LATE_ORDER_MS;
  }

  private checkNeeded(old: SimulatedServer, newMaster: SimulatedServer): void {
    const { pods, events, setting, secrets } = this.world;
    // A Sentinel that connects while a certificate is expired considers a healthy server down.
    if (setting.severity === 'beyond' || setting.timerScales || secrets.trustedForMs < FAULT_AFTERMATH_MS) return;
    const pod = pods[old.host];
    if (!old.alive || old.stopped || pod?.state !== 'running' || this.wasDisturbed(old.host, FAULT_AFTERMATH_MS))
      return;
    const others = pods.filter(({ host }) => host !== old.host && this.wasDisturbed(host, FAULT_AFTERMATH_MS));
    if (others.length > (pods.length - 1) / 2 && others.length > 1) return;
    this.world.violated(
      'an unnecessary failover',
      `${newMaster.name} was promoted at ${Math.round(events.now)} ms, although ${old.name} was healthy`,
    );
  }

  /** Checks that a replaced master which accepts a write has not become the master of its successor. */
  accepted(server: SimulatedServer): void {
    if (server.tenure >= this.newest) {
      this.newest = server.tenure;
      this.successor = server;
      return;
    }
    const { link } = this.successor ?? {};
    if (link?.master === server && link.state === 'up') this.checkReturn(server, 'its successor replicates from it');
  }

  /**
   * Updates the checks after a pod has lost its volume.
   *
   * If fewer than a quorum of Sentinels still have their state file, they may reuse an epoch number. The check for two
   * masters in one epoch is then reset.
   */
  volumeLost(): void {
    const { pods } = this.world;
    const withState = pods.filter(({ sentinel, volume }) => sentinel !== undefined && volume.sentinel !== undefined);
    if (withState.length < this.world.engine.quorum) this.masters.clear();
  }

  /** Checks that all Sentinels report the same master for an epoch. */
  configured(sentinel: SentinelState): void {
    const { configEpoch, master } = sentinel.helloMessage();
    if (configEpoch > this.newestConfigEpoch && master.alive && master.role === 'master') {
      this.newestConfigEpoch = configEpoch;
      this.checkReturn(master, `${sentinel.name} reports it in epoch ${configEpoch}`);
      this.announcedTenures.add(master.tenure);
    }
    const observed = this.masters.get(configEpoch);
    if (observed === undefined) this.masters.set(configEpoch, master);
    else if (observed !== master) {
      this.world.violated(
        'the Sentinels disagree in one epoch',
        `${sentinel.name} reports ${master.name} in epoch ${configEpoch}, and others report ${observed.name}`,
      );
    }
  }

  /** Records a violation if a later master has accepted a write, and `master` has not been elected again since. */
  private checkReturn({ tenure, name }: SimulatedServer, evidence: string): void {
    if (Math.max(tenure, this.reelectedAfter.get(tenure) ?? 0) >= this.newest || !this.announcedTenures.has(tenure))
      return;
    this.world.violated('a replaced master returned without an election', `${name} was replaced, but ${evidence}`);
  }

  /** Called when an agent kills its server. Records a violation if the server was healthy. */
  ends(server: SimulatedServer): void {
    if (!server.alive || server.loading || server.disk.failed || this.world.setting.timerScales) return;
    // This server has not served any client yet, and only a restart makes it load its file.
    if (server.file.isSkipped && !server.hasBacklog) return;
    const silent = this.silence(server);
    if (silent >= MAX_UNRESPONSIVE_MS) return;
    this.world.violated(
      'a healthy server was killed',
      `${server.name} had replied only ${Math.round(silent)} ms earlier`,
    );
  }

  /**
   * Returns how long a stalled server has been unresponsive, in milliseconds, or 0 if it is responsive. The result
   * includes the time for two fsyncs, because the server may have to finish them before it can reply.
   */
  private silence({ stoppedAt, stalled: lastStall, disk, longestWaitMs }: SimulatedServer): number {
    const rounds = 2 * disk.longestFsync;
    const isJustBack = lastStall !== undefined && this.now - lastStall.until <= rounds;
    const since = stoppedAt ?? (isJustBack ? lastStall.since : undefined);
    return since === undefined ? longestWaitMs : Math.max(longestWaitMs, this.now - since + rounds);
  }

  /**
   * Called when an agent kills its Sentinel. If that is maintenance, records a violation if the previously restarted
   * Sentinel is still down.
   */
  restarts(sentinel: Sentinel, reason: RestartReason): void {
    if (!MAINTENANCE.includes(reason)) return;
    const other = this.restarted;
    this.restarted = sentinel;
    if (other === undefined || other === sentinel || other.alive) return;
    // A partitioned agent cannot see the other restart. The other pods cannot reach its Sentinel anyway.
    if (this.isUndisturbed(other) && this.world.network.connects(sentinel.host, other.host))
      this.world.violated('two Sentinels were restarted at once', `${other.name} and ${sentinel.name}`);
  }

  /** Whether the Sentinel's pod is running and has had no recent fault. */
  private isUndisturbed({ host }: Sentinel): boolean {
    return this.world.pods[host]?.state === 'running' && !this.wasDisturbed(host, FAULT_AFTERMATH_MS);
  }

  /** Reports a violation of `invariant` unless `writes`, the numbers of the lost writes, is empty. */
  lost(writes: readonly number[], invariant: Invariant = 'a confirmed write is lost'): void {
    if (writes.length === 0) return;
    this.world.violated(invariant, `${writes.length} lost in total, starting with write number ${writes[0]}`);
  }
}

/**
 * Whether a server has data. A running server's data counts only if the server has been a master or has synced with a
 * master. A stopped server has data if the append-only file on its volume has any.
 */
function hasData(server: SimulatedServer, world: Cluster): boolean {
  if (server.alive && server.hasSynced && depthOf(server.dataset) > 0) return true;
  const file = world.pods[server.host]?.volume.aof;
  return !server.alive && file !== undefined && depthOf(file.written) > 0;
}

function names(servers: readonly SimulatedServer[]): string {
  return servers.map(({ name }) => name).join(' and ');
}
