import type { Entry } from './entries.js';
import { Malformed, Reader } from './reader.js';
import { skipValue } from './values.js';

/** An answer to DUMP ends with its version and its checksum, bytes. */
export const DUMP_FOOTER = 10;

/** What an answer to DUMP holds, as an RDB file would have it. */
export function valueIn(dump: Buffer): Pick<Entry, 'type' | 'value' | 'parts'> {
  const type = dump.readUInt8();
  const value = dump.subarray(1, -DUMP_FOOTER);
  const reader = new Reader();
  reader.feed(value);
  const { done, value: parts } = skipValue(reader, type, 0).next();
  if (!done) throw new Malformed('an answer to DUMP ends too soon');
  return { type, value, parts };
}
