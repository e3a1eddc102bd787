import type { Argument } from '../../../redis/encode.js';
import type { StreamWrite } from './stream-write.js';

/** The commands that have the same effect whether or not their keys exist. */
const OVERWRITES = new Set(['DEL', 'UNLINK', 'MSET', 'SETEX', 'PSETEX', 'RESTORE']);
const CHANGES_FIELD_TTLS = /^H(PERSIST|P?EXPIRE(AT)?|GETEX)$/;

/**
 * Detects writes whose key has already expired in the copy. The master that holds the copy expires keys by its own
 * clock. If a forwarded command arrives after its key has expired, it can have a different effect than on the original.
 * To detect this, `EXISTS` or `HEXISTS` (a probe) runs just before the write.
 */
export class ExpiryProbes {
  /** @param hasFieldTtls whether any hash has fields with a TTL */
  constructor(private hasFieldTtls: boolean) {}

  /**
   * Returns the `EXISTS` and `HEXISTS` commands to run just before a write. If one returns 0, the key or field may have
   * expired in the copy. All keys of that write must then be copied again.
   */
  before({ frame, database, keys }: StreamWrite): Argument[][] {
    const { name, args } = frame;
    const options = name === 'SET' ? args.slice(3) : [];
    const isOverwrite =
      name === 'SET' ? !options.some((arg) => /^(XX|KEEPTTL|IF..)$/i.test(String(arg))) : OVERWRITES.has(name);
    if (isOverwrite) return [];
    const exists = keys.filter((key) => key.database === database).map(({ key }) => ['EXISTS', key]);
    return [...exists, ...this.fieldsRead(name, args).map((field) => ['HEXISTS', args[1] as Buffer, field])];
  }

  private fieldsRead(name: string, args: readonly Buffer[]): Buffer[] {
    if (name === 'HINCRBY') return this.hasFieldTtls ? args.slice(2, 3) : [];
    if (name !== 'HSETEX' && !CHANGES_FIELD_TTLS.test(name)) return [];
    const keyword = args.findIndex((arg, index) => index > 1 && /^FIELDS$/i.test(String(arg)));
    const fields = args.slice(keyword + 2);
    const keepsTtl = args.slice(2, keyword).some((arg) => /^KEEPTTL$/i.test(String(arg)));
    this.hasFieldTtls ||= !keepsTtl;
    if (name !== 'HSETEX') return fields;
    const isConditional = keepsTtl || args.slice(2, keyword).some((arg) => /^FXX$/i.test(String(arg)));
    return this.hasFieldTtls && isConditional ? fields.filter((_, index) => index % 2 === 0) : [];
  }
}
