import type { AgentContext } from '../agent-context.js';
import { event } from '../events.js';
import { Link } from '../observe/link.js';
import { serverLink } from '../observe/servers.js';

/** One more than Redis has by default. */
const DATABASE = '16';
/** The mark of earlier versions, which stayed there. */
export const OLD_MARK_KEY = 'agent:mark';

const ORDER_MS = 1000;

/**
 * Keeps the 17th database empty: a server with Redis' default of 16 refuses data that have one. Servers still have it, since
 * files and masters of earlier versions hold a mark there.
 *
 * The master's agent removes that with each mark of its own: in a rolling update, forth or back, it may come again. What a
 * client keeps there stays, and is told of.
 */
export class ExtraDatabase {
  private readonly link: Link;
  private selected = false;
  private used = false;

  constructor(private readonly context: AgentContext) {
    this.link = new Link({
      ...serverLink(context, context.settings.local, 'extra-database'),
      onClosed: () => {
        this.selected = false;
      },
    });
  }

  clear(): void {
    if (this.selected) {
      this.link.ask(['DEL', OLD_MARK_KEY], () => {}, ORDER_MS);
      this.link.ask(['DBSIZE'], (outcome) => outcome.kind === 'reply' && this.tell(Number(outcome.reply)), ORDER_MS);
      return;
    }
    this.link.ask(
      ['SELECT', DATABASE],
      ({ kind }) => {
        // In any other database that key would be somebody else's.
        if (kind !== 'reply') return;
        this.selected = true;
        this.clear();
      },
      ORDER_MS,
    );
  }

  private tell(keys: number): void {
    if (keys > 0 && !this.used) this.context.say(event('extra-database-used', { keys }));
    this.used = keys > 0;
  }
}
