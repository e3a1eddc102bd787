import {
  headAmong,
  type IncarnationRecord,
  type IncarnationStatus,
  type MigrationRecord,
} from '../../../contract/receiving.js';

/**
 * One side of a migration: the topology that the mover belongs to, or the external Redis in `migrateFrom` or
 * `migrateTo`.
 */
export type Party = 'topology' | 'external';

/** The migration that `migrateFrom` or `migrateTo` configures in the topology file. */
export interface Migration {
  readonly direction: 'from' | 'to';
  /** The address of the external Redis, as it is written in the topology file. */
  readonly external: string;
}

/**
 * The record of which side of a migration accepts writes. The agents store it on their volumes, where applications
 * cannot change it.
 */
export interface WriterRecord extends MigrationRecord, Migration {
  readonly writer: Party;
  /** A number that identifies the last completed cutover. It is 0 before the first cutover. */
  readonly epoch: number;
  /**
   * Whether a cutover from `writer` to the other side has started, and its result is not known yet. The cutover may
   * already have been committed.
   */
  readonly isPending: boolean;
}

export interface ResolvedOwnership {
  readonly kind: 'known';
  /** The ID of the topology's data set, which changes when the topology is recreated. */
  readonly id: string;
  readonly record: WriterRecord;
  readonly isReceiving: boolean;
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
 * Determines which side accepts writes.
 * @param agents the stored state of each server's agent, by ordinal; undefined if the agent did not reply
 */
export function ownershipOf(agents: readonly (AgentState | undefined)[], migration: Migration): Ownership {
  const withId = (id?: string) => agents.flatMap((agent) => (id !== undefined && agent?.id === id ? [agent] : []));
  const id = agents.find((agent) => withId(agent?.id).length > agents.length / 2)?.id;
  if (id === undefined) {
    return {
      kind: 'unknown',
      reason:
        "Too few of the topology's servers are available; a majority is needed. If they are still starting, wait.",
    };
  }
  const members = withId(id);
  const isActive = members.some(({ phase }) => phase === 'active');
  if (!isActive && (migration.direction === 'to' || members.some(({ phase }) => phase !== 'receiving'))) {
    return { kind: 'unknown', reason: 'The topology is starting, or has not been promoted yet.' };
  }
  const record = currentRecord(members, isActive, migration);
  if (isActive && migration.direction === 'from' && record.epoch === 0) return { kind: 'independent' };
  // The agents' record only applies to the address that the writes were moved to. A server at another address may hold
  // unrelated data.
  if (record.epoch > 0 && !record.isPending && !isSameMigration(record, migration)) {
    const key = record.direction === 'from' ? 'migrateFrom' : 'migrateTo';
    return {
      kind: 'unknown',
      reason: `A cutover has moved the topology's writes to ${record.external}. Set '${key}' to that address again.`,
    };
  }
  const head = isActive ? undefined : headAmong(agents);
  // A promotion is final once two servers have recorded it. Among three servers, no other head can be elected after that.
  const needsAll = head === undefined || agents.length > 3;
  const witnesses = [...agents.keys()].filter((ordinal) => needsAll || agents[ordinal]?.head === head);
  return { kind: 'known', id, record, isReceiving: !isActive, head, witnesses };
}

function currentRecord(members: readonly IncarnationRecord[], isActive: boolean, migration: Migration): WriterRecord {
  const [newest] = members
    .flatMap(({ migration }) => (migration ? [migration as WriterRecord] : []))
    .sort((one, other) => other.version - one.version);
  const writer = migration.direction === 'from' ? 'external' : 'topology';
  const initial: WriterRecord = { ...migration, version: newest?.version ?? 0, writer, epoch: 0, isPending: false };
  if (!newest) return initial;
  // The first cutover into a topology is committed by promoting the topology, not by updating the record.
  const isPromoted = isActive && newest.isPending && newest.direction === 'from' && newest.epoch === 0;
  const record = isPromoted ? committed(newest) : newest;
  // Editing the file must not make a topology writable again after its writes have moved elsewhere.
  return isSameMigration(record, migration) || record.writer === 'external' ? record : initial;
}

function isSameMigration(one: Migration, other: Migration): boolean {
  return one.direction === other.direction && one.external === other.external;
}

export function pending(record: WriterRecord, migration: Migration): WriterRecord {
  return { ...record, ...migration, version: record.version + 1, isPending: true };
}

export function aborted(record: WriterRecord): WriterRecord {
  return { ...record, version: record.version + 1, isPending: false };
}

export function committed(record: WriterRecord): WriterRecord {
  const { version, writer } = record;
  return { ...record, version: version + 2, writer: otherParty(writer), epoch: version, isPending: false };
}

export function otherParty(party: Party): Party {
  return party === 'topology' ? 'external' : 'topology';
}
