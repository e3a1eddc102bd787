import type { ServerFile } from './server-file.js';
import type { QueuedMessage, ServerState } from './server-state.js';

/**
 * A queue that delays a server's outgoing messages until the writes of the current event loop iteration are on disk, as
 * `appendfsync always` does.
 */
export class Outbox {
  /** Whether this event loop iteration has written data. */
  wrote = false;
  /** The messages of this event loop iteration. Undefined between iterations. */
  private queued?: QueuedMessage[] = undefined;

  constructor(private readonly server: ServerState & { readonly file: ServerFile }) {}

  /** Queues a message if the outbox is open, and otherwise sends it at once. */
  send(message: QueuedMessage): void {
    if (this.queued) this.queued.push(message);
    else this.flush([message]);
  }

  /** Starts an event loop iteration. */
  open(): void {
    this.queued = [];
    this.wrote = false;
  }

  /** Ends the iteration and sends the queued messages. If data was written, the server first blocks for an fsync. */
  close(): void {
    const { server, queued = [] } = this;
    this.queued = undefined;
    const took = this.wrote ? server.file.force() : undefined;
    if (took === undefined) {
      this.flush(queued);
      return;
    }
    const { branch, count, volume, life } = server;
    server.world.events.after(took, () => {
      if (!server.alive || server.life !== life) return;
      server.file.isSynced(volume, branch, count);
      if (server.stopped) server.receive(() => this.flush(queued));
      else this.flush(queued);
    });
    server.occupy(took);
  }

  private flush(messages: readonly QueuedMessage[]): void {
    const { network, host } = this.server;
    for (const { to, run, since, channel, listener, bytes } of messages)
      network.send(host, to, run, since, channel, listener, bytes);
  }
}
