import type { RunningEngine } from '../engine.js';
import type { Copier } from './copier.js';
import { encodeLength, encodeTime, STREAM_TYPES, TYPE } from './format.js';
import { FIELD_TTL_TYPES, readHashFields } from './hash-fields.js';
import { elementsOf } from './listpack.js';
import type { Parsing } from './reader.js';
import { checkModuleType, FIELD_TTLS, RELEASED_ENTRIES, refuseKey } from './refusals.js';
import { readModuleType, skipModuleFields, skipStream, skipValue } from './skip-value.js';

/**
 * Returns the RDB value type to which a value must be converted so that the target can load it. Returns `type` if no
 * conversion is needed.
 */
export function translatedType(type: number, target: RunningEngine): number {
  if (FIELD_TTL_TYPES.includes(type)) {
    if (!target.hasFieldTtls) return TYPE.hash;
    if (target.family === 'valkey') return TYPE.valkeyHashWithTtls;
    return type === TYPE.valkeyHashWithTtls ? TYPE.hashWithTtls : type;
  }
  if (type <= target.newestType) return type;
  if (STREAM_TYPES.includes(type)) return STREAM_TYPES.find((older) => older <= target.newestType) ?? type;
  return type === TYPE.setListpack ? TYPE.set : type;
}

/**
 * Copies a value, and rewrites it to its {@link translatedType}.
 * @throws Untranslatable - if that would lose data
 */
export function* translateValue(copier: Copier, key: Buffer, type: number, target: RunningEngine): Parsing<void> {
  const { reader } = copier;
  const newType = translatedType(type, target);
  if (type === TYPE.module) {
    checkModuleType(target, yield* readModuleType(reader), key);
    yield* skipModuleFields(reader);
  } else if (FIELD_TTL_TYPES.includes(type)) {
    if (newType === type) yield* readHashFields(reader, type, { field() {} });
    else yield* copier.drop(rewriteHash(copier, key, type, target));
  } else if (newType === type) {
    yield* skipValue(reader, type);
  } else if (type === TYPE.setListpack) {
    const members = [...elementsOf(yield* copier.drop(reader.string()))];
    copier.insert(encodeLength(members.length));
    for (const member of members) copier.insertString(member);
  } else {
    yield* skipStream(reader, type, function* (since, section) {
      if (since <= newType) yield* section;
      else if (yield* copier.drop(section)) throw refuseKey(target, key, RELEASED_ENTRIES);
    });
  }
}

function* rewriteHash(copier: Copier, key: Buffer, type: number, target: RunningEngine): Parsing<void> {
  const newType = translatedType(type, target);
  // Redis stores each field's expiry time as its distance from this base time, plus one. With a base time of 1, the
  // stored number equals the absolute time.
  if (newType === TYPE.hashWithTtls) copier.insert(encodeTime(1));
  yield* readHashFields(copier.reader, type, {
    count: (fields) => copier.insert(encodeLength(fields)),
    field(name, value, expiresAt) {
      if (newType === TYPE.hash && expiresAt !== undefined) throw refuseKey(target, key, FIELD_TTLS);
      if (newType === TYPE.hashWithTtls) copier.insert(encodeLength(expiresAt ?? 0));
      copier.insertString(name);
      copier.insertString(value);
      if (newType === TYPE.valkeyHashWithTtls) copier.insert(encodeTime(expiresAt ?? -1));
    },
  });
}
