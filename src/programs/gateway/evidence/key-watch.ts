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
];
/**
 * Tracking omits `SWAPDB`, which a script can run too. This is the cheapest command whose reply changes with each swap.
 * The entry for `CLIENT TRACKING` shows that the server keeps these statistics, and that they have not been reset.
 */
const SYNC = ['LATENCY', 'HISTOGRAM', 'swapdb', 'client|tracking'];

/**
 * Receives the changed keys through the server's support for client-side caching. The server reports them at the end of
 * each turn of its event loop, and so before its reply to a command that was sent after any reply of that turn.
 */
export class ServerKeyWatch implements KeyWatch {
  private readonly connection: Connection;
  private statistics?: string;
  /** The server could read a second command in the same turn as the first, so only one is outstanding. */
  private isSyncing = true;
  private waiting: ((isComplete: boolean) => void)[] = [];

  constructor(
    endpoint: Endpoint,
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
    this.waiting.push(done);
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
      this.syncWaiting();
      for (const done of waiting) done(statistics.includes('client|tracking'));
    });
  }
}
