import type { Contact } from '../decide/known.js';

/**
 * How a question ended:
 *
 *  - `answered`  it said something new
 *  - `same`      it said what it had said before
 *  - `again`     more must be asked before the answer can be understood
 *  - `script`    BUSY: it runs a script, a function or a module's command. Not LOADING, nor an error
 *  - `closed`    the connection ended before the answer came
 *
 * and the other kinds of `Contact`.
 */
export type End = 'same' | 'again' | 'script' | 'closed' | Exclude<Contact, 'unknown'>;

/**
 * A standing connection to one server or Sentinel: opened when the first question comes, opened again with the first question
 * after its end, never by itself. In a pod it is a socket, in the simulation a row of events.
 */
export interface Line<Question> {
  /** Since when it is let in, in ms of the agent's clock; undefined where it is not. */
  readonly standingSince: number | undefined;
  /** @param askedAt when, in ms of the agent's clock */
  ask(question: Question, askedAt: number, done: (end: End) => void): void;
  /** Closes it. What is open ends as `silent`. */
  giveUp(): void;
}

/** What a line tells whoever asks on it. */
export interface LineEvents {
  /** It was let in. */
  onReady(): void;
  /** It was let in, and came to an end that nobody here brought about. */
  onLost(): void;
}
