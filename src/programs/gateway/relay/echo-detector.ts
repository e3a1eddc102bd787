import { ask } from '../../../redis/connection.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { LIMITS } from '../../../redis/parser.js';
import type { Session } from './session.js';

const MIN_INTERVAL_MS = 1000;
/**
 * Multiplied by the number of clients, this gives the interval between `CLIENT LIST` commands. The command blocks the
 * server for microseconds per client, so it takes far less than 1% of the server's time.
 */
const INTERVAL_PER_SESSION_MS = 10;
/** The size limit for the reply to `CLIENT LIST`. It is enough for 10,000 clients at about 500 bytes each. */
const LIST_LIMITS = { ...LIMITS, replyBytes: 8 * 1024 * 1024 };

/**
 * Finds the relay's clients that are replicas or run `MONITOR`. These clients receive a copy (an echo) of the commands
 * that the relay sends to confirm replies. Confirming an echo at once would cause another echo, in an endless loop.
 *
 * The relay cannot read encrypted requests, so this class asks the server with `CLIENT LIST`. It uses a separate
 * connection, because an oversized reply must not close a `ServerLink`.
 */
export class EchoDetector {
  private dueAt = 0;

  constructor(
    private readonly sessions: ReadonlySet<Session>,
    private readonly endpoint: () => Endpoint,
  ) {}

  /**
   * Updates `isEchoing` of all sessions in the background, unless that was done recently. A failure changes nothing.
   */
  check(): void {
    const now = performance.now();
    if (now < this.dueAt) return;
    this.dueAt = now + Math.max(MIN_INTERVAL_MS, this.sessions.size * INTERVAL_PER_SESSION_MS);
    this.update().catch(() => {});
  }

  private async update(): Promise<void> {
    const clients = await ask(this.endpoint(), ['CLIENT', 'LIST'], MIN_INTERVAL_MS, LIST_LIMITS);
    if (clients.kind !== 'reply') return;
    // A monitor has the flag O, and a replica the flag S.
    const matches = String(clients.reply).matchAll(/^id=\d+ addr=(\S+) .*? flags=\w*[OS]/gm);
    const echoing = new Set([...matches].map(([, address]) => address));
    for (const session of this.sessions) session.isEchoing = echoing.has(session.source);
  }
}
