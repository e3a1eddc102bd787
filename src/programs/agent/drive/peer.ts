import type { Contact } from '../decide/known.js';
import type { End, Line, LineEvents } from './line.js';
import { isDue } from './rhythm.js';

/** A question without an answer is given up after that, and the connection is opened again, ms. */
const GIVE_UP_MS = 5000;
/** Whoever is not connected is not asked more often, ms. */
export const RECONNECT_MS = 200;
/** Answered questions are not repeated sooner, however fresh the answer must be, ms. */
const MIN_PAUSE_MS = 3;

/** What is kept of the last question, in a form that changes. */
export interface MutableSeen {
  contact: Contact;
  askedAt: number;
  answeredAt?: number;
  pendingSince?: number;
  /** Since when it has said that it runs a script. */
  busySince?: number;
}

interface Asking<Question> {
  readonly question: Question;
  attemptAt: number;
  inFlight: boolean;
  /** When it is to be asked again, where that is soon enough to wait for. */
  dueAt: number;
}

export interface PeerProps<Question> {
  readonly line: (events: LineEvents) => Line<Question>;
  readonly seen: MutableSeen;
  /** By kind. */
  readonly questions: Readonly<Record<string, Question>>;
  /** ms of the agent's clock. */
  now(): number;
  /** Something is known that was not known before. */
  changed(): void;
  /** An answer has come that says what the one before it said. */
  unchanged(): void;
  /**
   * Only answers that are missing on a standing connection count as silence; one that cannot be had counts after
   * `GIVE_UP_MS`. Otherwise the time of connecting counts too.
   */
  readonly standingOnly?: boolean;
  /** Between two questions of one kind, ms. @default 3 */
  readonly minPause?: number;
  /** How long after an attempt to connect the next one is due, ms. @default 200 */
  readonly reconnectPause?: (now: number) => number;
  /** Its connection came to an end that nobody here brought about. */
  onLost?(): void;
}

/**
 * Someone who is asked again and again: questions of a few kinds, one of each at a time, on one standing connection. Keeps
 * what is known of the contact: how the last question ended, and since when one is open.
 */
export class Peer<Question> {
  private readonly line: Line<Question>;
  private readonly asking = new Map<string, Asking<Question>>();
  /** When the open questions were asked, from the oldest on. */
  private readonly open: number[] = [];
  /** Since when it has not answered, beyond the connections that were given up for it. */
  private silentSince?: number;
  private connectingSince?: number;

  constructor(private readonly props: PeerProps<Question>) {
    this.line = props.line({
      onReady: () => {
        this.connectingSince = undefined;
      },
      onLost: () => props.onLost?.(),
    });
    for (const kind in props.questions) {
      const question = props.questions[kind] as Question;
      this.asking.set(kind, { question, attemptAt: -Infinity, inFlight: false, dueAt: -Infinity });
    }
  }

  get seen(): MutableSeen {
    return this.props.seen;
  }

  /** It is connected and let in. */
  get isStanding(): boolean {
    return this.line.standingSince !== undefined;
  }

  /**
   * Asks, unless a question of that kind is open, or was asked within the last `age` ms. A kind that this peer does not know is
   * never due.
   * @returns when to look at it again
   */
  want(kind: string, age: number, now: number): number {
    const asking = this.asking.get(kind);
    if (!asking) return Number.POSITIVE_INFINITY;
    const interval = Math.max(age, this.isStanding ? (this.props.minPause ?? MIN_PAUSE_MS) : this.reconnectPause(now));
    if (!asking.inFlight) {
      const due = asking.attemptAt + interval;
      if (!isDue(due, age, now)) return due;
      this.ask(asking, now, true);
    }
    // Nobody looks at it again after an answer that changes nothing.
    asking.dueAt = asking.attemptAt + interval;
    return asking.dueAt > now ? asking.dueAt : Number.POSITIVE_INFINITY;
  }

  /** The next time it is wanted, it is asked, whatever is known. */
  expire(kind: string): void {
    const asking = this.asking.get(kind);
    if (asking) asking.attemptAt = -Infinity;
  }

  /** Gives up what is not answered, and says since when an answer is missing. @returns when to look at it again */
  tick(now: number): number {
    const [oldest] = this.open;
    const { seen, standingOnly } = this.props;
    if (oldest === undefined && this.silentSince === undefined && this.connectingSince === undefined) {
      seen.pendingSince = undefined;
      return Number.POSITIVE_INFINITY;
    }
    const standing = this.line.standingSince;
    if (oldest !== undefined && now - Math.max(oldest, standing ?? oldest) >= GIVE_UP_MS) {
      this.silentSince ??= this.pendingSince(now);
      this.line.giveUp();
    }
    seen.pendingSince = this.pendingSince(now);
    if (standingOnly && standing === undefined && this.connectingSince !== undefined) {
      const countsAsSilentAt = this.connectingSince + GIVE_UP_MS;
      // A time that has passed would have the driver wake up at once, again and again.
      if (countsAsSilentAt > now) return countsAsSilentAt;
    }
    return oldest === undefined ? Number.POSITIVE_INFINITY : Math.max(oldest, standing ?? oldest) + GIVE_UP_MS;
  }

  private reconnectPause(now: number): number {
    return this.props.reconnectPause?.(now) ?? RECONNECT_MS;
  }

  private pendingSince(now: number): number | undefined {
    if (this.silentSince !== undefined) return this.silentSince;
    const [oldest] = this.open;
    if (!this.props.standingOnly) return oldest;
    const standing = this.line.standingSince;
    if (standing !== undefined) return oldest === undefined ? undefined : Math.max(oldest, standing);
    if (this.connectingSince === undefined || now - this.connectingSince < GIVE_UP_MS) return undefined;
    return this.connectingSince + GIVE_UP_MS;
  }

  private ask(asking: Asking<Question>, now: number, mayAskAgain: boolean): void {
    asking.attemptAt = now;
    asking.inFlight = true;
    if (!this.isStanding) this.connectingSince ??= now;
    this.open.push(now);
    this.props.seen.pendingSince = this.pendingSince(now);
    this.line.ask(asking.question, now, (end) => {
      asking.inFlight = false;
      this.close(now);
      // After a connection that was closed, whether somebody listens there still is to be found out.
      if (end === 'again') this.ask(asking, this.props.now(), mayAskAgain);
      else if (end === 'closed' && mayAskAgain) this.ask(asking, this.props.now(), false);
      else this.conclude(asking, now, end);
    });
  }

  private close(askedAt: number): void {
    // Mostly it is the only one.
    if (this.open.length === 1) this.open.pop();
    else this.open.splice(this.open.indexOf(askedAt), 1);
  }

  private conclude(asking: Asking<Question>, askedAt: number, end: Exclude<End, 'again'>): void {
    const { seen, standingOnly } = this.props;
    const now = this.props.now();
    if (end === 'silent' && standingOnly) {
      // What connecting takes tells nothing of a server's health, up to a limit.
      if (this.connectingSince !== undefined && now - this.connectingSince < GIVE_UP_MS) {
        this.props.changed();
        return;
      }
    } else if (end === 'silent') {
      this.silentSince ??= askedAt;
    } else {
      this.silentSince = undefined;
      this.connectingSince = undefined;
    }
    seen.busySince = end === 'script' ? (seen.busySince ?? askedAt) : undefined;
    const contact = contactOf(end);
    const isNews = end !== 'same' || seen.contact !== contact;
    seen.contact = contact;
    seen.askedAt = askedAt;
    if (end !== 'silent') seen.answeredAt = now;
    seen.pendingSince = this.pendingSince(now);
    if (isNews || now >= asking.dueAt) this.props.changed();
    else this.props.unchanged();
  }
}

function contactOf(end: Exclude<End, 'again'>): Contact {
  if (end === 'same') return 'answered';
  // Whoever takes connections and closes them lives: a successor must not be chosen for that.
  return end === 'closed' || end === 'script' ? 'busy' : end;
}
