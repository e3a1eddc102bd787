import { RESERVED_PREFIX } from '../../../contract/agent-keys.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { isList, type Reply } from '../../../redis/outcome.js';
import { ByteClient, type Bytes } from '../byte-client.js';
import { nullIfUnavailable } from '../commands.js';

/** The database number for a changed key whose database is unknown. `CLIENT TRACKING` does not report databases. */
export const ANY_DATABASE = -1;

/** The memory limit for the keys that wait to be copied. */
const MAX_BYTES = 64 * 1024 * 1024;
const KEY_OVERHEAD_BYTES = 64;

const PROBE_KEY = `${RESERVED_PREFIX}mover:probe`;
const ADVICE = 'Set its parameter notify-keyspace-events to EA';

/**
 * The test writes that show whether keyspace notifications are enabled, one for each data type. Each write should cause
 * a notification that is named after its command.
 */
const PROBES = [
  ['set', 'x'],
  ['rpush', 'x'],
  ['sadd', 'x'],
  ['hset', 'x', 'x'],
  ['zadd', '0', 'x'],
  ['xadd', '*', 'x', 'x'],
] as const;

/**
 * Collects the names of the keys that are written on a server, with `CLIENT TRACKING` or with keyspace notifications.
 * Both methods miss `SWAPDB` and the progress of consumer groups. Keyspace notifications also miss `FLUSHALL`.
 */
export class ChangedKeys {
  private readonly client: ByteClient;
  /** How often each event was reported for the test key. */
  private readonly probed = new Map<string, number>();
  private usesNotifications = false;
  private keys = new Map<number, Set<Bytes>>();
  private bytes = 0;

  constructor(endpoint: Endpoint) {
    this.client = new ByteClient(endpoint, (channel, message) => this.onMessage(channel, message));
  }

  get size(): number {
    return [...this.keys.values()].reduce((sum, { size }) => sum + size, 0);
  }

  /**
   * Starts collecting the names of changed keys. Throws if the server does not report every write.
   * @param server a second connection to the server, for the test writes
   * @param mayProbe whether the mover may write a key to test keyspace notifications. True once a user has run
   *   `cutover`.
   */
  async listen(server: ByteClient, mayProbe: boolean): Promise<void> {
    if ((await this.track().catch(nullIfUnavailable)) !== null) return;
    if (!mayProbe) {
      throw new Error(
        `The source refuses PSYNC and CLIENT TRACKING. ${ADVICE}, and run 'cdkrs cutover --check'. The mover then tests the notifications with a temporary key, and starts the copy.`,
      );
    }
    await this.client.ask('PSUBSCRIBE', '__keyevent@*__:*');
    this.usesNotifications = true;
    await this.assertNotified(server);
  }

  /**
   * Tests that the server sends a keyspace notification for every kind of write, and throws if it does not. Does
   * nothing if `CLIENT TRACKING` is used instead.
   *
   * Call this again before a cutover, because the server's setting can change.
   */
  async assertNotified(server: ByteClient): Promise<void> {
    if (!this.usesNotifications) return;
    // A managed service that refuses CLIENT TRACKING also refuses CONFIG, so only a write shows which notifications are
    // enabled.
    const writes = PROBES.flatMap(([name, ...rest]) => [
      [name, PROBE_KEY, ...rest],
      ['del', PROBE_KEY],
    ]);
    const before = new Map(this.probed);
    await server.transaction(writes);
    await this.flush();
    if (writes.every(([name = '']) => this.probed.get(name) !== before.get(name))) return;
    throw new Error(`The source refuses PSYNC and CLIENT TRACKING, and does not report every write. ${ADVICE}.`);
  }

  /** Returns the keys that were written since the previous call, by database. */
  async take(): Promise<ReadonlyMap<number, ReadonlySet<Bytes>>> {
    await this.flush();
    const { keys } = this;
    this.keys = new Map();
    this.bytes = 0;
    return keys;
  }

  add(database: number, key: Bytes): void {
    const keys = this.keys.get(database) ?? new Set();
    if (keys.has(key)) return;
    this.keys.set(database, keys.add(key));
    this.bytes += key.length + KEY_OVERHEAD_BYTES;
    if (this.bytes > MAX_BYTES) this.client.close(new Error('Keys are written faster than the mover can copy them.'));
  }

  close(): void {
    this.client.close();
  }

  private async track(): Promise<void> {
    const id = await this.client.ask('CLIENT', 'ID');
    await this.client.ask('CLIENT', 'TRACKING', 'ON', 'REDIRECT', String(id), 'BCAST');
    await this.client.ask('SUBSCRIBE', '__redis__:invalidate');
  }

  /**
   * Waits until the server has reported all changes so far. This takes two round trips, because the server can send
   * `CLIENT TRACKING` messages just after the first reply, at the end of its event loop iteration.
   */
  private async flush(): Promise<void> {
    await this.client.ask('PING');
    await this.client.ask('PING');
  }

  private onMessage(channel: string, message: Reply): void {
    if (isList(message)) for (const key of message) this.add(ANY_DATABASE, String(key));
    const [, database, event] = /^__keyevent@(\d+)__:(.*)$/.exec(channel) ?? [];
    // A miss is caused by a read, which may be the mover's own.
    if (event === undefined || event === 'keymiss') return;
    if (message === PROBE_KEY) this.probed.set(event, (this.probed.get(event) ?? 0) + 1);
    else this.add(Number(database), String(message));
  }
}
