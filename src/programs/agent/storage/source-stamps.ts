// A standby writes no stamps, but its AOF has those of the active site. All of its servers log them identically.

import type { IncarnationRecord } from '../../../contract/receiving.js';
import type { FilePosition } from '../protocol/position.js';
import { checkData, type DataSource } from './data-files.js';
import { readReceivedNote } from './received-note.js';

/** Returns the ID in the stamps that a standby receives. Undefined if the record is not a standby's. */
export function sourceStampId(record: IncarnationRecord | undefined): string | undefined {
  const writer = record?.writer;
  return writer?.role === 'standby' && !writer.migration ? writer.follows : undefined;
}

/** Returns the end of a standby's files. Undefined if they have no stamp of the active site. */
export async function lastSourceStamp(
  dataDir: string,
  source: DataSource | undefined,
): Promise<FilePosition | undefined> {
  const id = readReceivedNote(dataDir)?.markId;
  if (id === undefined || source?.format !== 'append-only') return undefined;
  const { position } = await checkData(source, '', id);
  return position.epoch > 0 ? position : undefined;
}
