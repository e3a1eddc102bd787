import { headAmong, type IncarnationRecord, type IncarnationStatus, isRestoring } from '../../../contract/receiving.js';
import {
  hasCutOver,
  isSameWriter,
  isSiteRecord,
  type Migration,
  newestWriter,
  promoted,
  type RecordedMigration,
  type WriterRecord,
} from '../../../contract/writer.js';

/** The record of which side accepts writes, for the migration in the topology file. */
export type MoverRecord = WriterRecord & { readonly migration: RecordedMigration };

export interface ResolvedOwnership {
  readonly kind: 'known';
  /** The ID of the topology's data set, which changes when the topology is recreated. */
  readonly id: string;
  readonly record: MoverRecord;
  /** Whether the topology is read-only, and the external Redis is the side that accepts writes. */
  readonly isReceiving: boolean;
  /** The replication ID of the external Redis that a read-only topology has copied. */
  readonly origin?: string;
  /** The ordinal of the server that receives the data. Undefined during an election, and after the promotion. */
  readonly head?: number;
  /**
   * The ordinals of the agents that must reply before a pending cutover can be aborted. If one of them did not reply,
   * the mover could miss a commit that only that agent has stored.
   */
  readonly witnesses: readonly number[];
}

type AgentState = IncarnationRecord & Pick<IncarnationStatus, 'head'>;

export type Ownership =
  | ResolvedOwnership
  | { readonly kind: 'unknown'; readonly reason: string }
  /** The topology has data that did not come from this source. The mover must not change either side. */
  | { readonly kind: 'independent' };

/**
 * Determines which side accepts writes. A read-only topology without a record is new or has lost its volumes, so the
 * external Redis is the writer, even with `migrateTo`.
 * @param agents the stored state of each server's agent, by ordinal; undefined if the agent did not reply
 */
export function ownershipOf(agents: readonly (AgentState | undefined)[], migration: Migration): Ownership {
  const isMajority = ({ length }: readonly unknown[]) => length > agents.length / 2;
  const withId = (id?: string) => agents.flatMap((agent) => (id !== undefined && agent?.id === id ? [agent] : []));
  const id = agents.find((agent) => isMajority(withId(agent?.id)))?.id;
  if (id === undefined) {
    return unknown(
      "Too few of the topology's servers are available; a majority is needed. If they are still starting, wait.",
    );
  }
  const members = withId(id);
  const stored = newestWriter(members);
  const holders = members.filter(({ writer }) => !stored || isSameWriter(stored, writer));
  const isActive = holders.some(({ phase }) => phase === 'active');
  if (!isMajority(holders) || !(isActive || isReadOnly(members, holders))) {
    return unknown('The topology is starting, or is changing its role.');
  }
  if (members.some(isRestoring) || (stored?.role === 'active' && !isActive))
    return unknown('The topology is being restored.');
  if (!isActive && isSiteRecord(stored)) return unknown("The topology is a read-only site. Add 'standbyOf' again.");
  // The record only applies to the address that the writes were moved to. A server at another address may hold unrelated
  // data.
  const earlier = stored?.migration;
  const isSame = earlier?.direction === migration.direction && earlier.external === migration.external;
  if (stored && earlier && !isSame && !isActive && hasCutOver(stored) && !stored.isPending) {
    const key = earlier.direction === 'from' ? 'migrateFrom' : 'migrateTo';
    return unknown(
      `A cutover has moved the topology's writes to ${earlier.external}. Set '${key}' to that address again.`,
    );
  }
  const { version = 0, term = 0 } = stored ?? {};
  const record: MoverRecord =
    stored && earlier && (isSame || stored.isPending)
      ? { ...stored, migration: earlier }
      : { version, term, role: isActive ? 'active' : 'standby', migration: { ...migration, id, startTerm: term } };
  if (isActive && migration.direction === 'from' && !hasCutOver(record) && !record.isPending)
    return { kind: 'independent' };
  const head = isActive ? undefined : headAmong(agents);
  // A promotion is final once two servers have recorded it. Among three servers, no other head can be elected after that.
  const needsAll = head === undefined || agents.length > 3;
  const witnesses = [...agents.keys()].filter((ordinal) => needsAll || agents[ordinal]?.head === head);
  const origin = agents[head ?? -1]?.load?.source;
  return { kind: 'known', id, record, isReceiving: !isActive, origin, head, witnesses };
}

/** A member that has not copied a demotion yet may be the master, so the topology is not read-only until it has. */
function isReadOnly(members: readonly AgentState[], holders: readonly AgentState[]): boolean {
  return holders.every(({ phase }) => phase === 'receiving') && members.every(({ phase }) => phase !== 'active');
}

function unknown(reason: string): Ownership {
  return { kind: 'unknown', reason };
}

export function pending({ record, origin = record.migration.origin }: ResolvedOwnership): MoverRecord {
  return { ...record, version: record.version + 1, migration: { ...record.migration, origin }, isPending: true };
}

export function aborted({ isPending: _, ...record }: MoverRecord): MoverRecord {
  return { ...record, version: record.version + 1 };
}

/** The replication IDs of the external Redis and of the topology, once a cutover has verified that their data is equal. */
export type VerifiedCopy = Pick<WriterRecord, 'follows' | 'verifiedIn'>;

/** Returns the record after a cutover. */
export function committed(record: MoverRecord, { follows, verifiedIn }: VerifiedCopy = {}): MoverRecord {
  const { version, term, role, migration } = record;
  if (role !== 'active') return { ...promoted(record), migration };
  return {
    version: version + 1,
    role: follows === undefined ? 'fenced' : 'demoted',
    term: term + 1,
    migration,
    follows,
    verifiedIn,
  };
}
