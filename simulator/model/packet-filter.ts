import type { EventQueue, ScheduledEvent } from './events.js';

/** A pod's listening ports, named after their processes. `agent` is the port for the agents' reports. */
export type PortName = 'server' | 'sentinel' | 'gateway' | 'agent';

/** The end of a connection that accepted it. */
export interface ListeningPort {
  readonly host: number;
  readonly port: PortName;
}

/** One direction of a TCP connection. */
export interface Flow {
  readonly from: number;
  readonly to: number;
  readonly listener: ListeningPort;
  /** The time at which the connection was opened, which distinguishes it from others to the same port. */
  readonly since: number;
}

/** A fault that affects only some packets. Traffic within a pod is never affected. */
export type PacketRule =
  /** Drops all packets of the connections to a port. */
  | ({ readonly kind: 'port' } & ListeningPort)
  /** Drops full-sized packets, like a path with a wrong MTU. */
  | { readonly kind: 'size'; readonly from: number; readonly to: number }
  /** Limits the bandwidth of each connection. */
  | { readonly kind: 'rate'; readonly from: number; readonly to: number; readonly bytesPerSecond: number };

/** The size from which a message needs a full-sized packet, as the replies to INFO and SENTINEL REPLICAS do. */
export const FULL_PACKET_BYTES = 1400;

interface SendQueue {
  readonly flow: Flow;
  messages: { readonly bytes: number; readonly transmit: () => void }[];
  /** The timer for the end of the first message's transmission. */
  timer?: ScheduledEvent;
  isClosed?: boolean;
}

/**
 * Applies `PacketRule`s. As in TCP, a message that is dropped or throttled delays all later messages of its flow.
 *
 * Simplified: flows do not compete for bandwidth, and a flow resumes as soon as its rule is removed.
 */
export class PacketFilter {
  private rules: readonly PacketRule[] = [];
  private readonly queues = new Map<string, SendQueue>();

  constructor(private readonly events: EventQueue) {}

  get isActive(): boolean {
    return this.rules.length > 0;
  }

  /** Adds the rules, and returns a function that removes them. */
  add(rules: readonly PacketRule[]): () => void {
    this.rules = [...this.rules, ...rules];
    return () => {
      this.rules = this.rules.filter((rule) => !rules.includes(rule));
      for (const queue of this.queues.values()) this.drain(queue);
    };
  }

  /** Whether a message of this size cannot pass now. */
  drops(from: number, to: number, listener: ListeningPort, bytes = 0): boolean {
    return this.transmissionMs(from, to, listener, bytes) === Infinity;
  }

  /** Calls `transmit` once the rules have let this message and all earlier ones of its flow pass. */
  send(flow: Flow, bytes: number, transmit: () => void): void {
    const waiting = this.queues.size > 0 ? this.queues.get(keyOf(flow)) : undefined;
    if (waiting?.isClosed && bytes > 0) return;
    if (!waiting && this.transmissionMs(flow.from, flow.to, flow.listener, bytes) === 0) {
      transmit();
      return;
    }
    const queue = waiting ?? { flow, messages: [] };
    this.queues.set(keyOf(flow), queue);
    if (queue.messages.push({ bytes, transmit }) === 1) this.drain(queue);
  }

  /** Discards the unsent data of the matching flows, because their sender has closed them or exited. */
  discard(matches: (flow: Flow) => boolean): void {
    for (const queue of this.queues.values()) {
      if (!matches(queue.flow)) continue;
      queue.timer?.cancel();
      queue.messages = [];
      queue.isClosed = true;
    }
  }

  private drain(queue: SendQueue): void {
    const { flow, messages } = queue;
    queue.timer?.cancel();
    while (messages[0]) {
      const ms = this.transmissionMs(flow.from, flow.to, flow.listener, messages[0].bytes);
      if (ms === Infinity) return;
      if (ms > 0) {
        queue.timer = this.events.after(ms, () => {
          messages.shift()?.transmit();
          this.drain(queue);
        });
        return;
      }
      messages.shift()?.transmit();
    }
    if (!queue.isClosed) this.queues.delete(keyOf(flow));
  }

  private transmissionMs(from: number, to: number, { host, port }: ListeningPort, bytes: number): number {
    let ms = 0;
    for (const rule of this.rules) {
      if (rule.kind === 'port') {
        if (from !== to && rule.host === host && rule.port === port) return Infinity;
      } else if (rule.from === from && rule.to === to) {
        if (rule.kind === 'rate') ms = Math.max(ms, (1000 * bytes) / rule.bytesPerSecond);
        else if (bytes >= FULL_PACKET_BYTES) return Infinity;
      }
    }
    return ms;
  }
}

function keyOf({ from, to, listener, since }: Flow): string {
  return `${from} ${to} ${listener.port} ${since}`;
}
