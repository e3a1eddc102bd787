import { TYPE } from './format.js';
import { elementsOf } from './listpack.js';
import { MalformedData } from './malformed.js';
import type { Parsing, Reader } from './reader.js';

export const FIELD_TTL_TYPES: readonly number[] = [
  TYPE.valkeyHashWithTtls,
  TYPE.hashWithTtls,
  TYPE.hashListpackWithTtls,
];

export interface FieldVisitor {
  count?(fields: number): void;
  /**
   * Called for each field of the hash.
   * @param expiresAt in milliseconds since 1970, or undefined if the field has no TTL
   */
  field(name: Buffer, value: Buffer, expiresAt: number | undefined): void;
}

export function* readHashFields(reader: Reader, type: number, visitor: FieldVisitor): Parsing<void> {
  const earliest = type === TYPE.valkeyHashWithTtls ? 0 : yield* reader.time();
  if (type === TYPE.hashListpackWithTtls) return visitListpack(yield* reader.string(), visitor);
  const count = yield* reader.length();
  visitor.count?.(count);
  for (let left = count; left > 0; left--) {
    // Redis stores the expiry time before the field, as (time - the hash's earliest expiry time + 1). Valkey stores the
    // absolute time after the field.
    const distance = type === TYPE.hashWithTtls ? yield* reader.length() : 0;
    const name = reader.stringNow() ?? (yield* reader.string());
    const value = reader.stringNow() ?? (yield* reader.string());
    if (type === TYPE.hashWithTtls) {
      visitor.field(name, value, distance > 0 ? earliest + distance - 1 : undefined);
    } else {
      const expiresAt = yield* reader.time();
      visitor.field(name, value, expiresAt >= 0 ? expiresAt : undefined);
    }
  }
}

function visitListpack(listpack: Buffer, visitor: FieldVisitor): void {
  const elements = [...elementsOf(listpack)];
  if (elements.length % 3 !== 0) throw new MalformedData('a hash has an incomplete field');
  visitor.count?.(elements.length / 3);
  for (let at = 0; at < elements.length; at += 3) {
    visitor.field(elements[at] as Buffer, elements[at + 1] as Buffer, Number(elements[at + 2]) || undefined);
  }
}
