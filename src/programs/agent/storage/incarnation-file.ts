// The file that holds the topology's phase, incarnation and writer record.

import { join } from 'node:path';
import type { IncarnationRecord } from '../../../contract/receiving.js';
import type { AgentContext } from '../agent-context.js';
import { event } from '../state/events.js';
import { repairStateFile, writeStateFile } from './durable-files.js';

/** Durably replaces both copies of the volume's record. */
export function writeIncarnation(dataDir: string, record: IncarnationRecord): Promise<void> {
  return writeStateFile(incarnationPath(dataDir), record);
}

/** Restores the second copy of the volume's record, or the first, if it is damaged. Call it before any other write. */
export async function repairIncarnation(dataDir: string, log: AgentContext['log']): Promise<void> {
  const file = incarnationPath(dataDir);
  // A failure is not fatal: `readIncarnation` reports two damaged copies, and one intact copy is enough.
  if (await repairStateFile(file).catch(() => false)) log(event('state-repaired', { files: file }));
}

export function incarnationPath(dataDir: string): string {
  return join(dataDir, 'incarnation.json');
}
