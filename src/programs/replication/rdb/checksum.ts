import { crc64 } from './crc64.js';
import { CHECKSUM_BYTES, END_MARK_BYTES, OPCODE } from './format.js';
import { MalformedData } from './malformed.js';

/** Checks the checksum at the end of a dump without parsing the dump. */
export class TailChecksum {
  /**
   * The latest bytes, not yet hashed. At the end of the dump, these bytes hold the checksum and possibly the end marker
   * of a diskless sync.
   */
  private last: Buffer = Buffer.alloc(0);

  constructor(private checksum: Buffer) {}

  add(chunk: Buffer): Buffer {
    const bytes = Buffer.concat([this.last, chunk]);
    this.last = bytes.subarray(-(CHECKSUM_BYTES + END_MARK_BYTES));
    this.checksum = crc64([bytes.subarray(0, bytes.length - this.last.length)], this.checksum);
    return chunk;
  }

  check(): void {
    // Some versions of `redis-cli --rdb` leave the end mark of a diskless sync in the file.
    const hasEndMark = /^[0-9a-f]{40}$/.test(this.last.subarray(-END_MARK_BYTES).toString('latin1'));
    const bytes = hasEndMark ? this.last.subarray(0, -END_MARK_BYTES) : this.last;
    if (bytes.at(-CHECKSUM_BYTES - 1) !== OPCODE.end && !hasEndMark) throw new MalformedData('the dump is truncated');
    checkChecksum(bytes.subarray(-CHECKSUM_BYTES), crc64([bytes.subarray(0, -CHECKSUM_BYTES)], this.checksum));
  }
}

/**
 * Throws if a dump's stored checksum differs from the computed one. A stored checksum of zero is accepted, because it
 * means that the server has `rdbchecksum no`.
 */
export function checkChecksum(stored: Buffer, computed: Buffer): void {
  const isDisabled = stored.every((byte) => byte === 0);
  if (!isDisabled && !stored.equals(computed))
    throw new MalformedData('the dump is damaged: its checksum does not match');
}
