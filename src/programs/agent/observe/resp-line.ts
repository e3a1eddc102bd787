import type { Outcome, Reply } from '../../../redis/outcome.js';
import type { End, Line, LineEvents } from '../drive/line.js';
import { Link, type LinkProps } from './link.js';

/** What a server or Sentinel is asked, as commands, and what is made of its answer. */
export interface Question {
  commands(): readonly (readonly string[])[];
  /** Carried out just before the first of them; no answer comes, which saves the agent from waking up for it. */
  readonly unanswered?: readonly string[];
  /**
   * The reply to the last command, and those to the ones before it.
   * @returns false where it cannot be understood; `again` where more must be asked before it can; `same` where it says what
   * the answer before it said
   */
  take(reply: Reply, askedAt: number, earlier: readonly Reply[]): boolean | 'again' | 'same';
}

/** The driver's line over a socket. Orders go over the same link. */
export class RespLine implements Line<Question> {
  readonly link: Link;

  constructor(props: Omit<LinkProps, 'onClosed'>, events: LineEvents) {
    this.link = new Link({
      ...props,
      onReady: () => {
        events.onReady();
        props.onReady?.();
      },
      onClosed: (stood) => {
        if (stood) events.onLost();
      },
    });
  }

  get standingSince(): number | undefined {
    return this.link.standingSince;
  }

  ask(question: Question, askedAt: number, done: (end: End) => void): void {
    const commands = question.commands();
    const earlier: Reply[] = [];
    for (const [index, command] of commands.entries()) {
      const isLast = index === commands.length - 1;
      const take = (outcome: Outcome) => {
        if (isLast) done(endOf(outcome, (reply) => question.take(reply, askedAt, earlier)));
        else if (outcome.kind === 'reply') earlier.push(outcome.reply);
      };
      this.link.ask(command, take, undefined, index === 0 ? question.unanswered : undefined);
    }
  }

  giveUp(): void {
    this.link.giveUp();
  }
}

function endOf(outcome: Outcome, take: (reply: Reply) => boolean | 'again' | 'same'): End {
  switch (outcome.kind) {
    case 'reply': {
      const taken = take(outcome.reply);
      if (typeof taken === 'string') return taken;
      return taken ? 'answered' : 'busy';
    }
    case 'error':
      return 'busy';
    case 'busy':
      return outcome.message.startsWith('BUSY ') ? 'script' : 'busy';
    case 'refused':
      return outcome.nobodyListens ? 'refused' : 'closed';
    default:
      return outcome.kind;
  }
}
