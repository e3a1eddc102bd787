import { join } from 'node:path';
import { TERM_FILE } from '../../../contract/relay.js';
import { readText, remove, replaceFile } from '../common/files.js';
import { termInForce } from '../protocol/rules.js';
import type { EpochRecord } from '../protocol/state.js';

/**
 * Rule 11: shows the gateway which term the agent is in. Call it before the record is written.
 * @throws Error if the file may still show an earlier term
 */
export function publishTerm(runDir: string, record: EpochRecord | undefined): void {
  const path = join(runDir, TERM_FILE);
  const term = record && termInForce(record);
  if (term !== undefined && term === readText(path)) return;
  remove(path);
  try {
    if (term !== undefined) replaceFile(path, term);
  } catch {
    // Without the file, reads only take longer. A full directory must not stop an election.
  }
}
