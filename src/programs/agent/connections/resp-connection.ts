import type { Outcome, Reply } from '../../../redis/outcome.js';
import type { PeerConnection, PeerConnectionEvents, RequestEnd } from './drive/transport.js';
import { Link, type LinkProps } from './link.js';

/** A query that the agent polls: its commands and the handler for the reply. */
export interface RespQuery {
  commands(): readonly (readonly string[])[];
  /**
   * Stores the reply to the query's last command in the observed state, and returns:
   * - `true` if the state was updated
   * - `'same'` if nothing relevant changed
   * - `'again'` to repeat the query at once
   * - `false` if the reply is unusable
   * @param earlier the replies to the preceding commands
   */
  take(reply: Reply, askedAt: number, earlier: readonly Reply[]): boolean | 'again' | 'same';
}

export class RespConnection implements PeerConnection<RespQuery> {
  readonly link: Link;

  constructor(props: Omit<LinkProps, 'onClosed'>, events: PeerConnectionEvents) {
    this.link = new Link({
      ...props,
      onReady: () => {
        events.onReady();
        props.onReady?.();
      },
      onClosed: (wasEstablished) => {
        if (wasEstablished) events.onLost();
      },
    });
  }

  get connectedSince(): number | undefined {
    return this.link.connectedSince;
  }

  ask(query: RespQuery, askedAt: number, done: (end: RequestEnd) => void): void {
    const commands = query.commands();
    const earlier: Reply[] = [];
    for (const [index, command] of commands.entries()) {
      const isLast = index === commands.length - 1;
      const take = (outcome: Outcome) => {
        if (isLast) done(endOf(outcome, (reply) => query.take(reply, askedAt, earlier)));
        else if (outcome.kind === 'reply') earlier.push(outcome.reply);
      };
      this.link.ask(command, take);
    }
  }

  abort(): void {
    this.link.abort();
  }
}

function endOf(outcome: Outcome, take: (reply: Reply) => boolean | 'again' | 'same'): RequestEnd {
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
      return outcome.isNotListening ? 'refused' : 'closed';
    default:
      return outcome.kind;
  }
}
