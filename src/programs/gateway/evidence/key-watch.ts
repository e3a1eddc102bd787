import type { EngineKind } from '../../../contract/engine/engine.js';
import { Connection } from '../../../redis/connection.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { isList } from '../../../redis/outcome.js';
import { LIMITS } from '../../../redis/parser.js';
import type { KeyWatch } from '../release/host.js';

/** A larger list of changed keys closes the connection. */
const MAX_REPORT_BYTES = 2 ** 20;
const SETUP = [
  ['HELLO', '3', 'SETNAME', 'relay-keys'],
  ['CLIENT', 'NO-EVICT', 'ON'],
  ['CLIENT', 'TRACKING', 'ON', 'BCAST'],
  ['CLIENT', 'GETREDIR'],
];
/**
 * Tracking omits `SWAPDB`, which a script can run too. This is the cheapest command whose reply changes with each swap.
 * The entry for `CLIENT GETREDIR` shows that the server keeps these statistics, and that they have not been reset.
 * Applications hardly use that command. If one does, all keys count as changed.
 */
const SYNC = ['LATENCY', 'HISTOGRAM', 'swapdb', 'client|getredir'];

/**
 * Returns how many commands in a row must get their replies before the server has certainly reported every earlier change.
 *
 * A server reports changed keys once in each turn of its event loop (`trackingBroadcastInvalidationMessages` in `beforeSleep`).
 * - Without I/O threads, a command that is sent after any reply of a turn is read in a later turn.
 * - With them, Redis 8 also runs commands after that report, so their changes follow the reply to a command of the next turn.
 *   It keeps a tracking client on its main thread (`isClientMustHandledByMainThread`), and so reads a second command in a later turn.
 * - Valkey's threads send a reply at once (`beforeNextClient`), and can read several commands in one turn. No number is certain.
 */
export function roundTripsPerSync(engine: EngineKind, hasIoThreads: boolean): number {
  if (!hasIoThreads) return 1;
  return engine === 'redis' ? 2 : Infinity;
}

/** Receives the changed keys through the server's support for client-side caching. */
export class ServerKeyWatch implements KeyWatch {
  private readonly connection: Connection;
  private statistics?: string;
  /** The server could read a second command in the same turn as the first, so only one is outstanding. */
  private isSyncing = true;
  private readonly waiting: { readonly done: (isComplete: boolean) => void; missing: number }[] = [];

  constructor(
    endpoint: Endpoint,
    private readonly roundTrips: number,
    private readonly changed: (keys?: readonly string[]) => void,
  ) {
    const connection = Connection.open(endpoint, {
      encoding: 'latin1',
      limits: { ...LIMITS, replyBytes: MAX_REPORT_BYTES },
      onPush: ([, keys = null]) => changed(isList(keys) ? (keys as string[]) : undefined),
    });
    this.connection = connection;
    void Promise.all(SETUP.map((command) => connection.send(command))).then((outcomes) => {
      if (outcomes.some(({ kind }) => kind !== 'reply')) connection.close();
      this.syncWaiting();
    });
  }

  sync(done: (isComplete: boolean) => void): void {
    this.waiting.push({ done, missing: this.roundTrips });
    if (!this.isSyncing) this.syncWaiting();
  }

  close(): void {
    this.connection.close();
  }

  private syncWaiting(): void {
    const waiting = this.waiting.splice(0);
    this.isSyncing = waiting.length > 0;
    if (!this.isSyncing) return;
    void this.connection.send(SYNC).then((outcome) => {
      const statistics = outcome.kind === 'reply' ? String(outcome.reply) : '';
      if (statistics !== this.statistics) this.changed();
      this.statistics = statistics;
      const isComplete = statistics.includes('client|getredir');
      for (const sync of waiting) sync.missing = isComplete ? sync.missing - 1 : 0;
      this.waiting.unshift(...waiting.filter(({ missing }) => missing > 0));
      this.syncWaiting();
      for (const { done, missing } of waiting) if (missing === 0) done(isComplete);
    });
  }
}
