import { headAmong, type IncarnationStatus, type OrderReply } from '../../../src/contract/receiving.js';
import { newestWriter, type WriterRecord } from '../../../src/contract/writer.js';
import type { EpochRecord } from '../../../src/programs/agent/protocol/state.js';
import type {
  AgentReport,
  ObservedAgent,
  ObservedServer,
  PeerReport,
  ServerInfo,
} from '../../../src/programs/agent/state/observed-state.js';
import type { UnsignedOrder } from '../../../src/programs/replication/receiving-topology.js';
import { ballotOf, recordOf, reportOf, termOf } from '../../support/agent/protocol.js';
import { asMaster, type Data, EMPTY, keysOf } from './data.js';
import { Pod, type Setting } from './pod.js';
import { Refused, type Side, type Surroundings } from './surroundings.js';

/** The time of an observation that is always up to date. */
const FRESH = Number.POSITIVE_INFINITY;
const NO_TERM: EpochRecord = { ...recordOf(0, 0), term: termOf(0, undefined) };

/**
 * The pods of one topology. The failover protocol has its own simulation, so it is reduced to its result here: a majority
 * elects a leader, and all servers that run have the same data.
 */
export class Topology implements Side {
  readonly addresses: readonly string[];
  /** The pods by ordinal. Undefined stands for a pod that is down. */
  readonly pods: (Pod | undefined)[];
  password = 'first';
  /** Whether the mover has paused the writes, or removed the write permissions. A restart undoes both. */
  isFenced = false;
  /** A counter that increases with each change that an agent could observe. */
  version = 0;
  private volumes: Pod['volume'][];
  private contents = EMPTY;
  private feeder?: object;
  private leader?: Pod;
  private elected = NO_TERM;
  private electedAt = -1;
  private replies?: { readonly version: number; readonly statuses: (IncarnationStatus | undefined)[] };
  private cached?: { readonly version: number; readonly servers: ReadonlyMap<string, ObservedServer> };

  constructor(
    readonly around: Surroundings,
    readonly name: string,
    size: number,
    public setting: Setting,
  ) {
    this.addresses = Array.from({ length: size }, (_, ordinal) => `s${ordinal}`);
    this.volumes = this.addresses.map(() => ({ hasData: false }));
    this.pods = this.addresses.map(() => undefined);
    around.sides.push(this);
  }

  get data(): Data {
    return this.contents;
  }

  set data(data: Data) {
    this.contents = data;
    this.cached = undefined;
  }

  /** The program whose replication link to the head is open. */
  get link(): object | undefined {
    return this.feeder;
  }

  set link(feeder: object | undefined) {
    this.feeder = feeder;
    this.touch();
  }

  get master(): Pod | undefined {
    return this.elected.term.isWritable && this.leader?.phase === 'active' ? this.leader : undefined;
  }

  get acceptsWrites(): boolean {
    return this.master !== undefined && !this.isFenced;
  }

  get statuses(): (IncarnationStatus | undefined)[] {
    const { version, pods } = this;
    if (this.replies?.version !== version) this.replies = { version, statuses: pods.map((pod) => pod?.driver.status) };
    return this.replies.statuses;
  }

  /** The newest record on any volume, whether or not its pod runs. */
  get writer(): WriterRecord | undefined {
    return newestWriter(this.volumes.map(({ record }) => record));
  }

  /** The ordinal of the head, as a client of the agents determines it. */
  get head(): number | undefined {
    return headAmong(this.statuses);
  }

  touch(): void {
    this.version++;
  }

  start(ordinal: number): void {
    this.pods[ordinal] ??= new Pod(this, ordinal, this.volumes[ordinal] as Pod['volume'], this.setting);
    this.touch();
  }

  startAll(): void {
    for (const ordinal of this.pods.keys()) this.start(ordinal);
  }

  stop(ordinal: number): void {
    if (this.pods[ordinal] === this.leader) this.depose();
    this.pods[ordinal] = undefined;
    this.touch();
    if (this.pods.some((pod) => pod?.isRunning)) return;
    this.data = { ...this.data, position: undefined };
    this.isFenced = false;
  }

  stopAll(): void {
    for (const ordinal of this.pods.keys()) this.stop(ordinal);
  }

  loseVolume(ordinal: number): void {
    this.stop(ordinal);
    this.volumes[ordinal] = { hasData: false };
    if (!this.volumes.some(({ hasData }) => hasData)) this.data = EMPTY;
  }

  /** Replaces the data through the head's replication link. */
  load(data: Data): void {
    this.around.replace(this, data);
    for (const pod of this.pods) if (pod?.isRunning) pod.volume.hasData = true;
    this.touch();
  }

  /** Runs every agent once, and then the failover protocol. */
  step(): void {
    for (const pod of this.pods) pod?.decide();
    this.elect();
  }

  /** Sends an order to an agent, and returns its reply. Sometimes no other agent gets to run before the reply. */
  order(ordinal: number, order: UnsignedOrder, status = this.pods[ordinal]?.driver.status): IncarnationStatus {
    const pod = this.pods[ordinal];
    if (!pod?.driver.status || !status) throw new Refused(`The agent of server ${ordinal} does not reply.`);
    const isAlone = this.around.random.chance(0.3);
    const replies: OrderReply[] = [];
    pod.driver.submit({ ...order, id: status.id ?? '', nonce: status.nonce }, (reply) => replies.push(reply));
    for (pod.decide(); !replies[0]; pod.decide()) {
      this.around.now += 250;
      if (!isAlone) this.step();
    }
    if (replies[0].refusal !== undefined) throw new Refused(replies[0].refusal);
    return replies[0];
  }

  orderHead(order: UnsignedOrder): IncarnationStatus {
    return this.order(this.head ?? -1, order);
  }

  elect(): void {
    if (this.electedAt === this.version) return;
    this.electedAt = this.version;
    const pods = this.pods.flatMap((pod) => (pod?.isDecided ? pod : []));
    const isWritable = ({ phase }: Pod) => phase === 'active' || phase === 'new';
    if (this.leader && isWritable(this.leader) !== this.elected.term.isWritable) this.depose();
    for (const wantsWrites of this.leader ? [] : [true, false]) {
      const voters = pods.filter((pod) => isWritable(pod) === wantsWrites && pod.phase !== 'promoting');
      if (voters.length > this.pods.length / 2) this.choose(voters, wantsWrites);
    }
    for (const pod of pods) if (this.leader || !isWritable(pod)) this.join(pod, isWritable(pod));
  }

  get servers(): ReadonlyMap<string, ObservedServer> {
    if (this.cached?.version === this.version) return this.cached.servers;
    const running = this.pods.flatMap((pod) => (pod?.isRunning ? pod : []));
    const observe = (pod: Pod): ObservedServer => {
      return { contact: 'answered', askedAt: FRESH, infoAt: FRESH, info: this.infoOf(pod, running) };
    };
    this.cached = { version: this.version, servers: new Map(running.map((pod) => [pod.address, observe(pod)])) };
    return this.cached.servers;
  }

  peersOf(own: Pod): Map<string, PeerReport> {
    const peers = new Map<string, PeerReport>();
    for (const pod of this.pods) {
      if (pod?.volume.record && pod !== own) peers.set(pod.address, { record: pod.volume.record, askedAt: FRESH });
    }
    return peers;
  }

  agentsOf(own: Pod): Map<number, ObservedAgent> {
    const agents = new Map<number, ObservedAgent>();
    for (const pod of this.pods) {
      if (pod && pod !== own) agents.set(pod.ordinal, { report: this.reportOf(pod), receivedAt: FRESH });
    }
    return agents;
  }

  reportOf(pod: Pod): AgentReport {
    return reportOf(pod.ordinal, pod.volume.epochRecord ?? NO_TERM, { isLeading: pod === this.leader });
  }

  private infoOf(pod: Pod, running: readonly Pod[]): ServerInfo {
    const { leader, data } = this;
    const offset = data.position?.offset ?? 0;
    const isLeader = pod === leader;
    return {
      role: pod === this.master ? 'master' : 'replica',
      master: isLeader && pod.isAttached ? 'feeder' : (leader ?? pod).address,
      linkUp: (isLeader ? this.link : leader) !== undefined,
      replicas: isLeader ? running.map(({ address }) => ({ address, offset, lagMs: 0, online: true })) : [],
      offset,
      keys: keysOf(data),
      priority: 100,
      loading: false,
      syncing: false,
      heardMs: 0,
      linkDownMs: 0,
      changes: 0,
      rewriting: false,
      replicationId: '',
    };
  }

  private choose(voters: readonly Pod[], isWritable: boolean): void {
    const isEmpty = !this.volumes.some(({ hasData }) => hasData);
    const candidates = voters.filter((pod) => (isEmpty || pod.volume.hasData) && pod.hold === undefined);
    if (candidates.length === 0) return;
    const epochOf = ({ volume }: Pod) => volume.epochRecord?.term.epoch ?? 0;
    const newest = Math.max(...candidates.map(epochOf));
    const leader = this.around.random.pick(candidates.filter((pod) => epochOf(pod) === newest));
    const epoch = this.elected.term.epoch + 1;
    const term = termOf(epoch, leader.ordinal, { isWritable });
    this.elected = { ...NO_TERM, promised: ballotOf(epoch, { isWritable }), term };
    this.leader = leader;
    this.around.log(`    ${this.name}-${leader.ordinal} is the ${isWritable ? 'master' : 'head'}`);
    if (isWritable) {
      this.data = asMaster(this.data, this.around.newId());
      const { unusedId: id, record } = leader.driver.observed;
      if (isEmpty) leader.driver.save({ phase: 'active', id, writer: record?.writer });
      leader.volume.hasData = true;
    }
    this.join(leader, isWritable);
  }

  private join(pod: Pod, isWritable: boolean): void {
    const { leader, elected } = this;
    const { volume } = pod;
    const mayStart = !pod.isRunning && pod.hold === undefined;
    const mayFollow = leader !== undefined && volume.epochRecord !== elected;
    if (!mayStart && !mayFollow) return;
    pod.isRunning ||= mayStart;
    if (leader && (pod.isRunning || isWritable)) volume.epochRecord = elected;
    if (leader && pod.isRunning) volume.hasData ||= leader.volume.hasData;
    this.touch();
  }

  private depose(): void {
    if (this.leader) this.leader.isAttached = false;
    if (this.elected.term.isWritable && this.leader?.phase === 'active') this.isFenced = false;
    this.leader = undefined;
    this.link = undefined;
  }
}
