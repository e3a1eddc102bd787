/**
 * The record of which side may accept writes. One side is a topology. The other side is the second site (`standbyOf`)
 * or an external Redis (`migrateFrom`, `migrateTo`).
 *
 * **Invariant: a topology accepts writes only while its newest record has the role `active`. Two sides that can reach
 * each other are never both active for longer than one poll, and only a forced promotion can make them so.**
 *
 * 1. The agents keep the record on their volumes, copy the newest one from each other, and enforce it. A topology with
 *    any other role consists only of replicas. The mover and the bridge only request changes.
 * 2. The record belongs to the topology, not to its data or its file. No restore, password or manifest changes it back.
 * 3. The writer term never decreases, and rises each time the writes move. A side becomes active only after the other side has
 *    become read-only, or because a user forces it.
 * 4. If two sides are active, `outranks` chooses the same winner on both, and needs no password. The loser is fenced,
 *    and keeps its data.
 * 5. A topology that may have another side starts read-only if it has lost its record.
 */

export const WRITER_ROLES = ['active', 'standby', 'demoted', 'fenced'] as const;

/**
 * The role of a topology in relation to the other side.
 *
 * - `active`: the topology accepts writes.
 * - `standby`: the topology is read-only, and replicates from the other side.
 * - `demoted`: a planned switch or a cutover has made the topology read-only.
 * - `fenced`: the topology is read-only because the other side was promoted by force. It may hold writes that the other
 *   side lacks.
 */
export type WriterRole = (typeof WRITER_ROLES)[number];

/** The migration that `migrateFrom` or `migrateTo` configures in the topology file. */
export interface Migration {
  readonly direction: 'from' | 'to';
  /** The address of the external Redis, as it is written in the topology file. */
  readonly external: string;
}

/** A migration for which a cutover has been started. */
export interface RecordedMigration extends Migration {
  /** The ID of the topology's data set at the first cutover. It names the mover's ACL users. */
  readonly id: string;
  /** The writer term before the first cutover. */
  readonly startTerm: number;
  /** The replication ID that the external Redis had when a cutover last started from there. */
  readonly origin?: string;
}

/** The record of whether a topology may accept writes. Agents keep it on their volumes; no configuration sets it. */
export interface WriterRecord {
  /** A counter that increases with each change. 0 means that there is no record yet. */
  readonly version: number;
  readonly role: WriterRole;
  /**
   * The writer term: a counter that increases each time the writes move from one side to the other, and never decreases.
   * It is unrelated to the `Term` of an election. The field's name is part of the stored and signed formats.
   */
  readonly term: number;
  /** The ID that two sites share. The writer terms of two sites are comparable only if the sites have the same ID. */
  readonly pair?: string;
  /** The migration, if the other side is an external Redis. */
  readonly migration?: RecordedMigration;
  /** Whether a cutover has started, and has been neither committed nor aborted. */
  readonly isPending?: boolean;
  /** The other site's incarnation, or the external Redis's replication ID. Only that data may replace this side's. */
  readonly follows?: string;
  /** The topology's replication ID when a cutover verified that the external Redis has all of the topology's writes. */
  readonly verifiedIn?: string;
  /**
   * A time in milliseconds since 1970. This site has every write that the active site accepted before that time. Saved
   * every 10 s.
   */
  readonly syncedAt?: number;
  /** Whether the topology was promoted without proof from the other site that it had received all writes. */
  readonly isForced?: boolean;
}

/** The part of a site's status that decides which of two active sites keeps accepting writes. */
export interface WriterClaim {
  /** The ID of the site's data set. */
  readonly id: string;
  readonly record: Pick<WriterRecord, 'role' | 'term' | 'pair'>;
  /** Whether a running server of the site has any key. */
  readonly hasData: boolean;
}

/**
 * Returns a positive number if `one` is the newer record of a topology. The writer term comes first, because a head
 * that was cut off may have stored versions that no other agent has seen. Those versions must not undo a later
 * promotion.
 */
export function compareWriters(one: WriterRecord, other: WriterRecord): number {
  const isActive = ({ role }: WriterRecord) => Number(role === 'active');
  return one.term - other.term || one.version - other.version || isActive(one) - isActive(other);
}

/** Whether two records are equal, whatever the order of their fields. */
export function isSameWriter(one: WriterRecord, other: WriterRecord | undefined): boolean {
  const names = Object.keys({ ...one, ...other, ...one.migration, ...other?.migration });
  return JSON.stringify(one, names) === JSON.stringify(other, names);
}

/** Returns the newest record that any of `members` has. The first one wins a tie. */
export function newestWriter(
  members: readonly ({ readonly writer?: WriterRecord } | undefined)[],
): WriterRecord | undefined {
  const records = members.flatMap((member) => member?.writer ?? []);
  return records.find((record) => records.every((other) => compareWriters(record, other) >= 0));
}

/** Whether `next` may replace `stored`. It may not if it was derived from another version, or lowers the writer term. */
export function isSuccessor(next: WriterRecord, stored: WriterRecord | undefined): boolean {
  return next.version === (stored?.version ?? 0) + 1 && next.term >= (stored?.term ?? 0);
}

/**
 * Returns the record of a topology that becomes writable by a cutover, by a restore or by hand. The restore of an active
 * topology moves no writes, so it keeps the writer term, and never outranks a forced promotion of the other site.
 */
export function promoted(record: WriterRecord): WriterRecord {
  const { version, role, term, pair, migration } = record;
  if (role === 'active') return { ...record, version: version + 1 };
  return { version: version + 1, role: 'active', term: term + 1, pair, migration, isForced: true };
}

/** Whether the record is that of one of two sites (`standbyOf`). */
export function isSiteRecord(record: WriterRecord | undefined): record is WriterRecord & { readonly pair: string } {
  return record?.pair !== undefined;
}

/** Whether the record's migration has moved the writes at least once. */
export function hasCutOver({ term, migration }: WriterRecord): boolean {
  return migration !== undefined && term > migration.startTerm;
}

/** Returns the address of the external Redis to which a cutover has moved the topology's writes, if there is one. */
export function movedTo(record: WriterRecord | undefined): string | undefined {
  return record && record.role !== 'active' && hasCutOver(record) ? record.migration?.external : undefined;
}

/**
 * Returns the ID for a new pair of sites. IDs sort by age.
 * @param now in ms since 1970
 */
export function newPair(incarnation: string, now: number): string {
  return `${String(now).padStart(14, '0')}-${incarnation}`;
}

/**
 * Whether `site` keeps accepting writes if both sites are active. Within a pair, the higher writer term wins, and then the
 * higher ID.
 *
 * If the pairs differ, one site has lost its record, so the terms prove nothing. A site that is empty, or is still
 * starting, then yields to a site that serves data. Otherwise the site with the newer pair yields.
 */
export function outranks(site: WriterClaim, other: WriterClaim): boolean {
  const [own, theirs] = [site.record, other.record];
  if (own.pair === theirs.pair) return own.term === theirs.term ? site.id > other.id : own.term > theirs.term;
  if (site.hasData !== other.hasData) return site.hasData;
  return theirs.pair === undefined || (own.pair !== undefined && own.pair < theirs.pair);
}
