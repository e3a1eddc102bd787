import type { Reply } from '../../../redis/outcome.js';
import { valueIn } from '../../replication/rdb/dump.js';
import { type Abilities, abilitiesOf, commandsFor } from '../../replication/rdb/restore.js';
import { type ByteClient, type Bytes, bufferOf } from '../byte-client.js';
import { pairsOf } from '../digest.js';
import { type Expiry, expiryAt, GONE, NEVER } from '../expiry.js';
import { unlessWithheld } from '../refusal.js';

/** How large a value is shows only when it comes, so each batch is sized by the one before it. */
const BATCH_BYTES = 2 * 1024 * 1024;
const MAX_BATCH = 250;

/** Makes keys of the target what they are at the source now, in a form that the target reads. */
export class Copier {
  /** Of the keys that were copied, by database. */
  readonly streams = new Map<number, Set<Bytes>>();
  private batch = 1;

  static async between(source: ByteClient, target: ByteClient): Promise<Copier> {
    return new Copier(source, target, await expiryAt(source), abilitiesOf(await target.info('server')));
  }

  private constructor(
    private readonly source: ByteClient,
    private readonly target: ByteClient,
    private readonly expiry: Expiry,
    private readonly abilities: Abilities,
  ) {}

  /** One that is gone at the source is removed. */
  async copy(database: number, keys: readonly Bytes[]): Promise<void> {
    await Promise.all([this.source.select(database), this.target.select(database)]);
    for (let done = 0; done < keys.length; ) {
      const some = keys.slice(done, done + this.batch);
      const sizes = await Promise.all(some.map((key) => this.copyKey(database, key)));
      const fitting = Math.ceil((some.length * BATCH_BYTES) / sizes.reduce((sum, size) => sum + size, 1));
      this.batch = Math.min(fitting, 2 * this.batch, MAX_BATCH);
      done += some.length;
    }
  }

  async copyFunctions(): Promise<void> {
    const [wanted, there] = await Promise.all([librariesOf(this.source), librariesOf(this.target)]);
    for (const name of there.keys()) if (!wanted.has(name)) await this.target.ask('FUNCTION', 'DELETE', name);
    for (const [name, code] of wanted) {
      if (there.get(name) !== code) await this.target.ask('FUNCTION', 'LOAD', 'REPLACE', bufferOf(code));
    }
  }

  /** @returns the size of its value, bytes */
  private async copyKey(database: number, name: Bytes): Promise<number> {
    const key = bufferOf(name);
    // A write between the two is heard of, and the key is copied again.
    const [dump, time] = await Promise.all([this.source.ask<Bytes | null>('DUMP', key), this.expiry(key)]);
    const expiresAt = time === NEVER ? undefined : time;
    const entry = dump === null || time === GONE ? undefined : { database, key, expiresAt, ...valueIn(bufferOf(dump)) };
    if (entry?.parts) this.streams.set(database, (this.streams.get(database) ?? new Set<Bytes>()).add(name));
    else this.streams.get(database)?.delete(name);
    const commands = entry ? [...commandsFor(entry, this.abilities)] : [];
    // The other commands add to what is there.
    if (!['SET', 'RESTORE'].includes(String(commands[0]?.[0]))) commands.unshift(['UNLINK', key]);
    await Promise.all(commands.map((command) => this.target.ask(...command))).catch((error: Error) => {
      throw new Error(`the key '${key}' of database ${database}: ${error.message}`);
    });
    return dump?.length ?? 0;
  }
}

/** Their code by their names; none before Redis 7. */
async function librariesOf(server: ByteClient): Promise<Map<string, Bytes>> {
  const listed = await server.ask<Reply[][]>('FUNCTION', 'LIST', 'WITHCODE').catch(unlessWithheld);
  const libraries = (listed ?? []).map((flat) => new Map(pairsOf(flat)));
  return new Map(libraries.map((one) => [String(one.get('library_name')), String(one.get('library_code'))]));
}
