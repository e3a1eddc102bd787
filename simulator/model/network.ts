import type { EventQueue } from './events.js';
import { type ListeningPort, PacketFilter } from './packet-filter.js';
import type { Random } from './random.js';

/** One-way network latency between hosts, in milliseconds. */
export interface Latency {
  readonly typical: number;
  /** The latency of an occasional slow message. `lateShare` is the fraction of messages that are slow. */
  readonly late: number;
  readonly lateShare: number;
}

/** Packet loss and delay on a host's network link. */
export interface Impairment {
  /** The probability that a packet is lost, from 0 to 1. */
  readonly loss: number;
  /**
   * The added delay in each direction, in milliseconds. Each packet's delay is random, within a third of this value.
   */
  readonly delay: number;
}

interface Held {
  readonly run: () => void;
  /** Set if this is a connection attempt. `tried` is the time of the first SYN. */
  readonly connect?: { readonly from: number; readonly to: number; readonly tried: number };
}

/** The kind of connection between two hosts. Messages are ordered within a channel, but not across channels. */
export type Channel = 0 | 1 | 2;
export const COMMANDS: Channel = 0;
export const REPLICATION: Channel = 1;
export const REPORTS: Channel = 2;
const CHANNELS = 3;

/** The latency between containers of one pod, in milliseconds. */
const POD_LATENCY = 0.05;
/** Linux's initial retransmission timeouts for data and for SYN, in milliseconds. They double with each retry. */
const DATA_RTO_MS = 200;
const SYN_RTO_MS = 1000;
/**
 * The longest retransmission timeout at which a packet can be lost again, in milliseconds. In effect, a packet is lost
 * at most three times.
 *
 * More losses would be unrealistic, because in this model one late packet delays all connections between two hosts.
 */
const MAX_RTO_MS = 1000;

/**
 * A simulated TCP network between hosts. A partition does not lose messages, because TCP retransmits them with backoff.
 * They arrive after the partition heals, with a further delay of up to the partition's duration. A command can
 * therefore arrive long after its sender gave up.
 *
 * Simplified: all messages between two hosts arrive in the order sent, except that replication is ordered separately.
 * The kernel never drops a connection (in reality it does after about 15 minutes), and buffers never fill up.
 */
export class SimulatedNetwork {
  private readonly cuts: Uint8Array;
  private readonly cutAt: Float64Array;
  private readonly healedAt: Float64Array;
  private readonly resumesAt: Float64Array;
  private readonly lastArrival: Float64Array;
  private readonly held = new Map<number, Held[]>();
  /** Whether each host's address still routes to a pod that no longer exists. */
  private readonly lost: Uint8Array;
  /** The packet loss and delay currently injected, by host. */
  readonly impairments = new Map<number, Impairment>();
  readonly filter: PacketFilter;

  constructor(
    private readonly events: EventQueue,
    private readonly random: Random,
    private readonly latency: Latency,
    readonly hosts: number,
  ) {
    this.filter = new PacketFilter(events);
    this.cuts = new Uint8Array(hosts * hosts);
    this.cutAt = new Float64Array(hosts * hosts);
    this.healedAt = new Float64Array(hosts * hosts).fill(-1);
    this.resumesAt = new Float64Array(hosts * hosts);
    this.lastArrival = new Float64Array(CHANNELS * hosts * hosts);
    this.lost = new Uint8Array(hosts);
  }

  /** Whether packets pass in both directions. */
  connects(one: number, other: number): boolean {
    return this.cuts[one * this.hosts + other] === 0 && this.cuts[other * this.hosts + one] === 0;
  }

  /** Whether a connection that was opened at the time `since` currently carries data in both directions. */
  flows(one: number, other: number, since: number): boolean {
    return this.connects(one, other) && (one === other || this.passes(one, other, since));
  }

  private passes(one: number, other: number, since: number): boolean {
    const pair = one * this.hosts + other;
    return since > (this.healedAt[pair] as number) || this.events.now >= (this.resumesAt[pair] as number);
  }

  /**
   * Sends a message, and calls `run` when it arrives. `since` is when the connection was opened. Without `since`, the
   * connection is treated as opened before any partition.
   * @param listener The port that accepted the connection. Without it, the packet filter does not apply.
   * @param bytes The size of the message, if it is large enough to matter.
   */
  send(
    from: number,
    to: number,
    run: () => void,
    since = -1,
    channel: Channel = COMMANDS,
    listener?: ListeningPort,
    bytes = 0,
  ): void {
    if (listener && this.filter.isActive && from !== to)
      this.filter.send({ from, to, listener, since }, bytes, () => this.transmit(from, to, run, since, channel));
    else this.transmit(from, to, run, since, channel);
  }

  private transmit(from: number, to: number, run: () => void, since: number, channel: Channel): void {
    const pair = from * this.hosts + to;
    if (this.cuts[pair] !== 0 || !this.passes(from, to, since)) {
      this.hold(pair, { run });
      return;
    }
    const { now } = this.events;
    const queue = CHANNELS * pair + channel;
    const last = this.lastArrival[queue] as number;
    const at = Math.max(now + this.drawLatency(from === to) + this.impaired(from, to, DATA_RTO_MS), last);
    this.lastArrival[queue] = at;
    this.events.at(at, run);
  }

  /** Opens a connection to a port, which the packet filter may block. Calls `run` on the target after the handshake. */
  connectTo(from: number, listener: ListeningPort, run: () => void): void {
    const to = listener.host;
    if (this.filter.drops(from, to, listener))
      this.filter.send({ from, to, listener, since: this.events.now }, 0, () => this.connect(from, to, run));
    else this.connect(from, to, run);
  }

  /** Opens a connection, and calls `run` on the target after the handshake. */
  connect(from: number, to: number, run: () => void): void {
    if (this.connects(from, to)) {
      const late = this.impaired(from, to, SYN_RTO_MS) + this.impaired(to, from, SYN_RTO_MS);
      this.events.after(3 * this.drawLatency(from === to) + late, run);
    } else {
      const pair = from * this.hosts + to;
      const blocked = this.cuts[pair] === 0 ? to * this.hosts + from : pair;
      this.hold(blocked, { run, connect: { from, to, tried: this.events.now } });
    }
  }

  private drawLatency(within: boolean): number {
    if (within) return POD_LATENCY;
    const { typical, late, lateShare } = this.latency;
    const draw = this.random.next();
    if (draw < lateShare) return late * (0.5 + this.random.next());
    return typical * (0.5 + draw);
  }

  /**
   * Returns the extra time that one packet takes because of injected packet loss and delay, in milliseconds. The
   * parameter `again` is the initial retransmission timeout.
   */
  private impaired(from: number, to: number, again: number): number {
    const { impairments, random } = this;
    const link = impairments.size === 0 || from === to ? undefined : (impairments.get(from) ?? impairments.get(to));
    if (!link) return 0;
    let late = link.delay * random.between(2 / 3, 4 / 3);
    for (let wait = again; wait <= MAX_RTO_MS && random.chance(link.loss); wait *= 2) late += wait;
    return late;
  }

  private hold(pair: number, held: Held): void {
    const list = this.held.get(pair);
    if (list === undefined) this.held.set(pair, [held]);
    else list.push(held);
  }

  /** Delays all messages on one connection for `ms` milliseconds. The other connections between the hosts keep working. */
  stall(from: number, to: number, channel: Channel, ms: number): void {
    const queue = CHANNELS * (from * this.hosts + to) + channel;
    this.lastArrival[queue] = Math.max(this.lastArrival[queue] as number, this.events.now + ms);
  }

  /** Blocks traffic in one direction. Each call must be undone by its own call of `heal()`. */
  cut(from: number, to: number): void {
    const pair = from * this.hosts + to;
    if (this.cuts[pair] === 0) this.cutAt[pair] = this.events.now;
    (this.cuts[pair] as number)++;
  }

  heal(from: number, to: number): void {
    const pair = from * this.hosts + to;
    (this.cuts[pair] as number)--;
    if (this.cuts[pair] !== 0) return;
    const { now } = this.events;
    const resumes = retransmittedAt(this.cutAt[pair] as number, now, DATA_RTO_MS) + POD_LATENCY;
    for (const direction of [pair, to * this.hosts + from]) {
      this.healedAt[direction] = now;
      // Held messages must not overtake messages that are still in flight.
      const inFlight = this.lastArrival.subarray(CHANNELS * direction, CHANNELS * (direction + 1));
      this.resumesAt[direction] = Math.max(resumes, this.resumesAt[direction] as number, ...inFlight);
      this.events.at(this.resumesAt[direction] as number, () => this.retransmit(direction));
    }
    const held = this.held.get(pair) ?? [];
    this.held.delete(pair);
    for (const { run, connect } of held) {
      if (connect === undefined) this.hold(pair, { run });
      else
        this.events.at(retransmittedAt(connect.tried, now, SYN_RTO_MS), () =>
          this.connect(connect.from, connect.to, run),
        );
    }
  }

  /** Delivers the held messages in order, unless another partition has postponed their retransmission. */
  private retransmit(pair: number): void {
    if (this.cuts[pair] !== 0 || this.events.now < (this.resumesAt[pair] as number)) return;
    const held = this.held.get(pair) ?? [];
    this.held.delete(pair);
    for (const { run } of held) run();
  }

  /** Discards a host's undelivered messages, because a pod that is gone retransmits nothing. */
  forgetFrom(host: number): void {
    this.filter.discard(({ from }) => from === host);
    for (const pair of this.held.keys()) if (Math.floor(pair / this.hosts) === host) this.held.delete(pair);
  }

  /** Makes a host's address drop incoming packets without a response, until `settle` is called. */
  lose(host: number): void {
    if (this.lost[host] !== 0) return;
    this.lost[host] = 1;
    for (let other = 0; other < this.hosts; other++) if (other !== host) this.cut(other, host);
  }

  /** Undoes `lose()`, so that packets reach the host again. Messages that were sent in the meantime are discarded. */
  settle(host: number): void {
    if (this.lost[host] === 0) return;
    this.lost[host] = 0;
    for (let other = 0; other < this.hosts; other++) {
      if (other === host) continue;
      this.held.delete(other * this.hosts + host);
      this.heal(other, host);
    }
  }
}

/**
 * Returns the time of a packet's first retransmission after a partition. The packet was sent at the time `first`, and
 * the partition ended at the time `healed`. The retransmission timeout starts at `interval` and doubles with each
 * retry.
 */
function retransmittedAt(first: number, healed: number, interval: number): number {
  for (let wait = interval; ; wait = 2 * wait + interval) if (first + wait >= healed) return first + wait;
}
