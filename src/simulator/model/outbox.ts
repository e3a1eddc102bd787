import type { Channel } from './network.js';
import type { SimulatedServer } from './server.js';

interface QueuedMessage {
  readonly to: number;
  readonly run: () => void;
  readonly since: number;
  readonly channel: Channel;
  next?: QueuedMessage;
}

/**
 * A queue that delays a server's outgoing messages until the writes of the current event loop iteration are on disk, as
 * `appendfsync always` does. The queue usually has only one or two messages, so it is a linked list, which uses less
 * memory than an array.
 */
export class Outbox {
  /** Whether this event loop iteration has written data. */
  wrote = false;
  private isOpen = false;
  private first?: QueuedMessage = undefined;
  private last?: QueuedMessage = undefined;

  constructor(private readonly server: SimulatedServer) {}

  /** Queues a message. Returns false if the outbox is not open; the caller must then send the message itself. */
  add(to: number, run: () => void, since = -1, channel: Channel): boolean {
    if (!this.isOpen) return false;
    const queued: QueuedMessage = { to, run, since, channel, next: undefined };
    if (this.last === undefined) this.first = queued;
    else this.last.next = queued;
    this.last = queued;
    return true;
  }

  /** Starts an event loop iteration. */
  open(): void {
    this.isOpen = true;
    this.wrote = false;
  }

  /** Ends the iteration and sends the queued messages. If data was written, the server first blocks for an fsync. */
  close(): void {
    this.isOpen = false;
    const { server, first } = this;
    this.first = undefined;
    this.last = undefined;
    const took = this.wrote ? server.file.force() : undefined;
    if (took === undefined) {
      this.flush(first);
      return;
    }
    const { branch, count, volume, life } = server;
    server.world.events.after(took, () => {
      if (!server.alive || server.life !== life) return;
      server.file.isSynced(volume, branch, count);
      if (server.stopped) server.receive(() => this.flush(first));
      else this.flush(first);
    });
    server.occupy(took);
  }

  private flush(first: QueuedMessage | undefined): void {
    const { network, host } = this.server;
    for (let message = first; message !== undefined; message = message.next) {
      network.send(host, message.to, message.run, message.since, message.channel);
    }
  }
}
