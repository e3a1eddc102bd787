import type { Endpoint } from '../../../redis/endpoint.js';
import { isList, type Reply } from '../../../redis/outcome.js';
import { ByteClient, type Bytes, bufferOf } from '../byte-client.js';
import { isOwnKey, PROBE } from '../marker.js';
import { unlessWithheld } from '../refusal.js';

/** Tracking tells of a key, and not of its database. */
export const ANY_DATABASE = -1;

/** Of the keys that wait to be copied, bytes; each takes about KEY_OVERHEAD more than its name. */
const MAX_BYTES = 64 * 1024 * 1024;
const KEY_OVERHEAD = 64;

/** One write for each class of keyspace events; the event has the command's name. */
const PROBES = [
  ['set', 'x'],
  ['rpush', 'x'],
  ['sadd', 'x'],
  ['hset', 'x', 'x'],
  ['zadd', '0', 'x'],
  ['xadd', '*', 'x', 'x'],
] as const;

/**
 * Hears which keys of a server are written: by `CLIENT TRACKING`, which needs no configuration, or else by keyspace
 * notifications. Neither tells of SWAPDB or of what consumers do to a stream, and notifications do not tell of FLUSHALL.
 */
export class Changes {
  private readonly client: ByteClient;
  private readonly probed = new Set<string>();
  private keys = new Map<number, Set<Bytes>>();
  private bytes = 0;

  constructor(endpoint: Endpoint) {
    this.client = new ByteClient(endpoint, (channel, message) => this.hear(channel, message));
  }

  get size(): number {
    return [...this.keys.values()].reduce((sum, { size }) => sum + size, 0);
  }

  /**
   * @param server another connection to the same server
   * @throws Error - where it does not tell of all writes, with what to do
   */
  async listen(server: ByteClient): Promise<void> {
    if ((await this.track().catch(unlessWithheld)) !== null) return;
    await this.client.ask('PSUBSCRIBE', '__keyevent@*__:*');
    // CONFIG is withheld too, as a rule, so only a write shows what is turned on. Nobody else ever sees the key.
    const writes = PROBES.flatMap(([name, ...rest]) => [
      [name, PROBE, ...rest],
      ['del', PROBE],
    ]);
    await server.transaction(writes);
    await this.heardAll();
    if (writes.every(([name = '']) => this.probed.has(name))) return;
    throw new Error(
      'it refuses PSYNC and CLIENT TRACKING, and does not tell of all writes: set its parameter notify-keyspace-events to EA',
    );
  }

  /** The keys that were written since the last call and before this one, by database. */
  async take(): Promise<ReadonlyMap<number, ReadonlySet<Bytes>>> {
    await this.heardAll();
    const { keys } = this;
    this.keys = new Map();
    this.bytes = 0;
    return keys;
  }

  add(database: number, key: Bytes): void {
    const keys = this.keys.get(database) ?? new Set();
    if (keys.has(key) || isOwnKey(bufferOf(key))) return;
    this.keys.set(database, keys.add(key));
    this.bytes += key.length + KEY_OVERHEAD;
    if (this.bytes > MAX_BYTES) this.client.close(new Error('its keys are written faster than they are copied'));
  }

  close(): void {
    this.client.close();
  }

  private async track(): Promise<void> {
    const id = await this.client.ask('CLIENT', 'ID');
    await this.client.ask('CLIENT', 'TRACKING', 'ON', 'REDIRECT', String(id), 'BCAST');
    await this.client.ask('SUBSCRIBE', '__redis__:invalidate');
  }

  /** Twice, since tracking tells at the end of the server's turn, which may be behind the first answer. */
  private async heardAll(): Promise<void> {
    await this.client.ask('PING');
    await this.client.ask('PING');
  }

  private hear(channel: string, message: Reply): void {
    if (isList(message)) for (const key of message) this.add(ANY_DATABASE, String(key));
    const [, database, event] = /^__keyevent@(\d+)__:(.*)$/.exec(channel) ?? [];
    // A miss is a read, and may be this program's own.
    if (event === undefined || event === 'keymiss') return;
    if (message === PROBE) this.probed.add(event);
    else this.add(Number(database), String(message));
  }
}
