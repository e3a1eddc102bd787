import type { CopyPosition, LaterWrites } from '../../../contract/recovery.js';
import type { FilePosition } from '../protocol/position.js';
import type { ByteRange } from './append-only.js';
import { STAMP_END_BYTES, StampScanner } from './stamps.js';

/** A range of an incremental file. It has no `path` if a salvage drops it. */
export type IncrementPart = ByteRange & { readonly path?: string };

/**
 * Measures the clients' writes that follow each of `ends`. A difference of replication offsets cannot do that, because
 * it includes Pub/Sub messages and stamps.
 * @param parts all parts of the incremental files, in order
 * @param id the ID of the data set
 */
export async function countLaterWrites(
  parts: readonly IncrementPart[],
  id: string | undefined,
  ends: readonly CopyPosition[],
): Promise<LaterWrites[]> {
  const counts = ends.map((end) => ({
    end,
    sharedBytes: Math.max(0, end.bytes - STAMP_END_BYTES),
    bytes: 0,
    isExact: false,
  }));
  const addWritesAfterStamp = ({ epoch, offset, bytes }: FilePosition) => {
    for (const count of counts) {
      const order = epoch - count.end.epoch || offset - count.end.offset;
      if (order < 0) continue;
      const written = Math.max(0, bytes - STAMP_END_BYTES);
      // The other copy's last writes end before the next stamp, unless damage hides that stamp from it.
      const shared = order === 0 || count.end.hasGap ? Math.min(written, count.sharedBytes) : 0;
      count.sharedBytes -= shared;
      count.bytes += written - shared;
      count.isExact ||= order === 0;
    }
  };
  const scanner = new StampScanner(id, addWritesAfterStamp);
  for (const part of parts) {
    if (part.path) await scanner.scan(part.path, part);
    else scanner.skip(part.end - part.start);
  }
  addWritesAfterStamp(scanner.position);
  return counts.map(({ bytes, isExact }) => ({ bytes, isExact }));
}
