import type { Divergence } from './exploration.js';

export interface KnownBug {
  /** The change that a copy lacks, for the table in docs/guarantees.md. */
  readonly change: string;
  readonly effect: string;
  /** The commands that applications may not send on the affected versions, because data would be lost. */
  readonly denied?: readonly string[];
  /** Whether an option of another command, which no ACL rule can deny, has the same effect. @default false */
  readonly isPartlyDenied?: boolean;
  matches(divergence: Divergence): boolean;
}

const lastCall = ({ calls }: Divergence) => calls.at(-1)?.join(' ') ?? '';
/** Matches a copy that differs in this item just after this call. */
const after =
  (call: RegExp, item = /./, copy: Divergence['copy'] = 'replica') =>
  (found: Divergence) =>
    found.copy === copy && call.test(lastCall(found)) && item.test(found.item);
/** Matches files that differ in this item at any time after this call. Only a bug with `denied` commands may use it. */
const inFiles = (call: RegExp, item: RegExp) => (found: Divergence) =>
  found.copy === 'files' && item.test(found.item) && found.calls.some((words) => call.test(words.join(' ')));

const OPTION_AS_KEY = /^HSETEX f?[nx]x /i;

/** The changes that some versions do not replicate or reload. Any other difference fails the test. */
export const KNOWN_BUGS = {
  'vector-update': {
    change: '`VADD` of an element that exists',
    effect: 'The old vector and attributes return',
    denied: ['vadd'],
    matches: after(/^VADD /),
  },
  'vector-cas': {
    change: '`VADD … CAS`',
    effect: 'The server crashes when it loads its files',
    denied: ['vadd'],
    matches: inFiles(/^VADD .* CAS/, /^all data$/),
  },
  'field-ttl': {
    change: 'A change to a hash field that has a TTL, if it is applied after that TTL',
    effect: 'The field is lost, or has another value',
    denied: ['hexpire', 'hpexpire', 'hsetex', 'hgetex'],
    matches: inFiles(/^H(PEXPIRE|SETEX|GETEX) /, / field /),
  },
  'repeated-field': {
    change: '`HSETEX` with the same field twice, if the hash is large or has a long value',
    effect: 'The server crashes at once',
    denied: ['hsetex'],
    matches: after(/^HSETEX .* FIELDS \d+ (?:\S* \S* )*(\S+) \S* (?:\S* \S* )*\1 /, /./, 'process'),
  },
  'empty-node': {
    change: 'A trim that leaves only deleted entries in a node of a stream',
    effect: 'No server can load the next rewritten file or full sync',
    denied: ['xdel', 'xdelex', 'xackdel'],
    isPartlyDenied: true,
    matches: inFiles(/^X(TRIM|ADD) .*(MINID|MAXLEN)/, /^all data$/),
  },
  'option-as-key': {
    change: '`HSETEX` on a key that is named `nx`, `xx`, `fnx` or `fxx`',
    effect:
      "The replicas reject it, which is [reported and repaired](runbooks.md#redissentinelcommandrejected). The master's file can be unloadable until its next rewrite",
    matches: (found) => after(OPTION_AS_KEY)(found) || after(OPTION_AS_KEY, /^all data$/, 'files')(found),
  },
  'repeated-option': {
    change: '`MSETEX` or `HSETEX` with a repeated option for the TTL',
    effect: 'The replicas reject it too',
    matches: after(/^[MH]SETEX .* ([EP]X(?:AT)?) \S+ \1 /),
  },
  bitfield: {
    change: '`BITFIELD … OVERFLOW FAIL`, if every operation fails',
    effect:
      'The zero bytes that it has added are missing. A `RENAME` of such a new key is [reported](runbooks.md#redissentinelcommandrejected)',
    matches: after(/^BITFIELD .* FAIL /),
  },
  deliveries: {
    change: '`XREADGROUP` of pending entries',
    effect: 'Their delivery counts and idle times are those of the first delivery',
    matches: after(/^XREADGROUP /, / deliveries$/),
  },
  'entries-read': {
    change: "A group's count of read entries, after `XGROUP SETID … ENTRIESREAD`. On Redis 7.2, after any read",
    effect: '`XINFO GROUPS` reports another lag',
    matches: (found) =>
      after(/^X(READGROUP|CLAIM) /, / counters$/)(found) ||
      (found.item.endsWith(' counters') && /expected (.*\[)\d+(\].*), found \1null\2$/.test(found.description)),
  },
  consumers: {
    change: 'A consumer that a read or claim creates without giving it an entry',
    effect: 'The idle consumer is missing until its next command',
    matches: after(/^X(READGROUP|CLAIM|AUTOCLAIM) /, / consumers$/),
  },
  references: {
    change: '`XDELEX … DELREF` of an entry that is already deleted',
    effect: 'Its ID is pending again',
    matches: after(/^XDELEX .* DELREF /, / (pending entries|deliveries)$/),
  },
  trim: {
    change: 'A trim with `MINID ~`, and `DELREF` or `ACKED`',
    effect: 'Some trimmed entries return',
    matches: after(/^X(TRIM|ADD) (?=.* ~ )(?=.* (DELREF|ACKED))/),
  },
  'acked-trim': {
    change: 'A trim with `ACKED`, when the files are loaded',
    effect: 'Other acknowledged entries are trimmed',
    matches: after(/^X(TRIM|ADD) .* ACKED/, /^db\d+ stream:\d+$/, 'files'),
  },
  sort: {
    change: '`SORT … BY … ALPHA STORE`, if weights are equal or missing',
    effect: 'The stored list has another order, or other elements with `LIMIT`',
    matches: after(/^SORT .* BY .* ALPHA .*STORE /),
  },
  'lex-range': {
    change: "`ZREMRANGEBYLEX` on members with different scores, for which the engines' manuals promise no result",
    effect: 'Other members are removed',
    matches: after(/^ZREMRANGEBYLEX /),
  },
  'two-replies': {
    change: '`SET … GET` with a malformed digest for `IFDEQ` or `IFDNE`',
    effect: 'Nothing is lost, but the client gets two replies',
    matches: after(/^SET .* IFD(EQ|NE) /, /./, 'replies'),
  },
} satisfies Record<string, KnownBug>;

export type BugName = keyof typeof KNOWN_BUGS;

/** Returns the bug that explains a divergence, or undefined if it is new. */
export function bugOf(divergence: Divergence): BugName | undefined {
  return (Object.keys(KNOWN_BUGS) as BugName[]).find((name) => KNOWN_BUGS[name].matches(divergence));
}
