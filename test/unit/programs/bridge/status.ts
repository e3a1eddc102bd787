import type { SiteStatus } from '../../../../src/contract/site.js';
import type { WriterRecord } from '../../../../src/contract/writer.js';

export type SiteChanges = Partial<WriterRecord> & Partial<Omit<SiteStatus, 'version' | 'record'>>;

export const NO_CLAIM = { isPeerLost: false, now: 1 };

export const at = (offset: number, replicationId = 'stream') => ({ replicationId, offset });

/** A healthy site in term 1. `east` is active, and `west` is its standby. */
export function siteStatus(id: 'east' | 'west', changes: SiteChanges = {}): SiteStatus {
  const defaults =
    id === 'east' ? { role: 'active' as const } : { role: 'standby' as const, follows: 'east', syncedAt: 1 };
  const { version, role, term, pair, follows, syncedAt, isForced, migration, ...status } = {
    version: 1,
    term: 1,
    pair: 'P',
    ...defaults,
    ...changes,
  };
  const position = 'position' in status ? status.position : at(100);
  return {
    version: 1,
    id,
    record: { version, role, term, pair, follows, syncedAt, isForced, migration },
    servers: 3,
    hasMaster: role === 'active',
    isSettled: true,
    isLinked: true,
    keys: 10,
    heartbeats: [['stream', 1000]],
    position,
    commonPosition: position,
    ...status,
  };
}
