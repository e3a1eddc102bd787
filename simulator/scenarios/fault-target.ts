import { SimulatedWriter } from '../model/clients.js';
import { bothWays, FaultInjector, type ProcessKind } from '../model/fault-injector.js';
import type { World } from '../model/world.js';
import { type Placement, podsInZone, podsOnNode } from './placement.js';

/** The minimum and maximum time from power-on until a node starts its pods, in milliseconds. */
const BOOT_MS = [3000, 6000] as const;

/**
 * The fault injector for predefined and interactive faults. It supports nodes and zones, and faults that last until
 * they are undone.
 */
export class FaultTarget extends FaultInjector {
  private readonly poweredOff = new Set<number>();

  constructor(
    world: World,
    readonly places: Placement,
  ) {
    super(world, true);
  }

  /** The pod index of the most recently promoted master. */
  get master(): number {
    return this.world.newestMaster()?.host ?? 0;
  }

  get replicas(): number[] {
    const { master } = this;
    return this.world.servers.map(({ host }) => host).filter((host) => host !== master);
  }

  /** The pod index of the replica into which scenarios inject their faults. */
  get replica(): number {
    return this.replicas[0] as number;
  }

  /**
   * Whether the master in the pod with the index `old` has been replaced: another server is master, and most Sentinels
   * no longer report the old one.
   */
  replaced(old: number): boolean {
    const { sentinels, servers } = this.world;
    const named = sentinels.filter(({ alive, master }) => alive && master.target.host !== old);
    return named.length > sentinels.length / 2 && servers.some((s) => s.alive && s.host !== old && s.role === 'master');
  }

  whenReplaced(old: number, action: () => void): void {
    this.when(() => this.replaced(old), action);
  }

  /** Stops a process for `ms`, or until `resume()` is called. */
  hang(part: ProcessKind, host: number, ms?: number): void {
    const resume = this.isHanging(part, host) ? undefined : this.stop(part, host);
    if (!resume) return;
    this.log(`stops ${this.describe(part, host)}`);
    this.hold(`${part} ${host}`, resume);
    if (ms !== undefined) this.world.events.after(ms, () => this.resume(part, host));
  }

  resume(part: ProcessKind, host: number): void {
    if (this.release(`${part} ${host}`)) this.log(`resumes ${this.describe(part, host)}`);
  }

  isHanging(part: ProcessKind, host: number): boolean {
    return this.isHeld(`${part} ${host}`);
  }

  powerOff(...nodes: readonly number[]): void {
    for (const node of nodes) {
      if (this.poweredOff.has(node)) continue;
      this.poweredOff.add(node);
      this.log(`powers off node ${node + 1}`);
      this.partition(`power ${node}`, node);
      for (const host of podsOnNode(this.places, node)) this.cutPower(host);
    }
  }

  powerOn(...nodes: readonly number[]): void {
    for (const node of nodes) {
      if (!this.poweredOff.delete(node)) continue;
      this.log(`powers on node ${node + 1}`);
      this.after(this.random.between(...BOOT_MS), () => {
        this.release(`power ${node}`);
        for (const host of podsOnNode(this.places, node)) if (this.pod(host).state === 'gone') this.pod(host).create();
      });
    }
  }

  isPoweredOff(node: number): boolean {
    return this.poweredOff.has(node);
  }

  /** Cuts a node off from all others. Its own pods still reach one another. */
  isolateNode(node: number): void {
    this.log(`isolates node ${node + 1}`);
    this.partition(`node ${node}`, node);
  }

  joinNode(node: number): void {
    this.release(`node ${node}`);
    this.log(`reconnects node ${node + 1}`);
  }

  isIsolated(node: number): boolean {
    return this.isHeld(`node ${node}`);
  }

  nodesOfZone(zone: number): number[] {
    return [...new Set(podsInZone(this.places, zone).map((host) => this.nodeOf(host)))];
  }

  nodeOf(host: number): number {
    return this.places.nodeOf[host] as number;
  }

  zoneOf(host: number): number {
    return this.places.zoneOf[this.nodeOf(host)] as number;
  }

  cutLink(one: number, other: number): void {
    if (one === other || this.isCut(one, other)) return;
    this.log(`cuts the link between pods ${this.pod(one).name} and ${this.pod(other).name}`);
    this.hold(linkKey(one, other), this.cut(bothWays(one, other)));
  }

  healLink(one: number, other: number): void {
    if (!this.release(linkKey(one, other))) return;
    this.log(`restores the link between pods ${this.pod(one).name} and ${this.pod(other).name}`);
  }

  isCut(one: number, other: number): boolean {
    return this.isHeld(linkKey(one, other));
  }

  /**
   * Starts a client on the same node as the given pod. Call this before the node is cut off, so that the client can
   * still find the master.
   *
   * `WAIT` blocks in a partition, so this client does not use it, unless the scenario requires `WAIT` after every
   * write.
   */
  startClientOnNode(host: number): void {
    const { world } = this;
    const sentinels = podsOnNode(this.places, this.nodeOf(host)).map((each) => this.pod(each).sentinel);
    const sentinel = sentinels.find((each) => each?.alive);
    const writer = new SimulatedWriter(world, host, 100 + host, sentinel, world.setting.waitShare === 1 ? 1 : 0);
    writer.begin();
    world.writers.push(writer);
  }

  private partition(key: string, node: number): void {
    if (!this.isHeld(key)) this.hold(key, this.isolate(podsOnNode(this.places, node)));
  }
}

function linkKey(one: number, other: number): string {
  return `link ${Math.min(one, other)} ${Math.max(one, other)}`;
}
