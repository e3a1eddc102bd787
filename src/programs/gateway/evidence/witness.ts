import { TERM_COMMAND } from '../../../contract/relay.js';
import { Connection } from '../../../redis/connection.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import type { Witness } from '../release/host.js';

const RECONNECT_MS = 1000;
const IDLE_TIMEOUT_MS = 3000;
/** A peer that has this many requests outstanding gets no further ones. */
const MAX_PENDING = 4;

/** A connection to the relay of a peer, which replies with its agent's term without asking its server. */
export class PeerWitness implements Witness {
  private connection?: Connection;
  private reconnectAt = -Infinity;

  /** @param endpoint may throw, for example while a certificate is being replaced */
  constructor(private readonly endpoint: () => Endpoint) {}

  ask(done: (term?: string) => void): void {
    const outcome = this.connect()?.send([TERM_COMMAND]);
    void Promise.resolve(outcome).then((one) => done(one?.kind === 'reply' ? String(one.reply) : undefined));
  }

  close(): void {
    this.connection?.close();
  }

  private connect(): Connection | undefined {
    if (this.connection && this.connection.state !== 'closed') return this.connection;
    if (performance.now() < this.reconnectAt) return undefined;
    this.reconnectAt = performance.now() + RECONNECT_MS;
    try {
      this.connection = Connection.open(this.endpoint(), { maxPending: MAX_PENDING, idleTimeoutMs: IDLE_TIMEOUT_MS });
      return this.connection;
    } catch {
      return undefined;
    }
  }
}
