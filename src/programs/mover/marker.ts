import type { Position } from '../replication/replication.js';

/**
 * The key in which the side that follows keeps its position, written together with what it tells of: whatever a
 * failover or a crash undoes there, it undoes as well. The successor has it too once it takes writes of its own, so that nothing
 * is ever copied over these; it expires when no mover renews it.
 */
export const MARKER = 'cdk8s-redis-sentinel:follows';

/**
 * What it says: the data are as they were at that place of the other side's history, or they are being copied, or they follow
 * nobody any more. With `isOpening` a cut is under way: once the other side has a marker too, this one is void.
 */
export type Marker = (Position & { readonly isOpening?: boolean }) | 'copying' | 'independent';

/** Of a copy that was made key by key. It is in no server's history: whoever comes next copies all again. */
export const NO_POSITION: Position = { history: 'keys', offset: 0, database: 0 };

/** For so long a successor that was left alone is still known for one, s. */
const INDEPENDENT_SECONDS = 30 * 24 * 60 * 60;

/** What notes that a side follows nobody any more. */
export const BECOME_INDEPENDENT: readonly string[] = ['SET', MARKER, 'independent', 'EX', `${INDEPENDENT_SECONDS}`];

export function markerText(marker: Marker): string {
  if (typeof marker === 'string') return marker;
  return `${marker.isOpening ? 'opening' : 'following'} ${marker.history} ${marker.offset} ${marker.database}`;
}

/** What cannot be understood was written by somebody else: then the data are not ours to replace. */
export function parseMarker(text: string): Marker {
  const [word, history = '', offset, database] = text.split(' ');
  if (text === 'copying') return text;
  const isOpening = word === 'opening';
  if ((word !== 'following' && !isOpening) || !(Number(offset) >= 0) || !(Number(database) >= 0)) return 'independent';
  return { history, offset: Number(offset), database: Number(database), isOpening };
}

/** Written and deleted in one transaction, to see whether a server tells of writes. */
export const PROBE = 'cdk8s-redis-sentinel:probe';

/** The key with which agents mark the append-only files (`src/programs/agent/observe/append-only.ts`). */
const AGENT_MARK = 'redis-sentinel:agent:mark';
const OWN_KEYS = [MARKER, AGENT_MARK].map((key) => Buffer.from(key));

/** Whether a key is one of this project's own, and stays where it is. */
export function isOwnKey(key: Buffer): boolean {
  return OWN_KEYS.some((own) => own.length === key.length && own.equals(key));
}
