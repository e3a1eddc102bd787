import type { InteractiveSession } from '../scenarios/session.js';
import { collapsed, h } from './dom.js';

const MAX_ENTRIES = 200;

export class EventLog {
  private readonly list = h('ol', {
    class: 'events',
    tabindex: 0,
    'aria-label': 'Events, newest first',
  });
  readonly root = collapsed('Events', this.list);
  private shown = 0;

  clear(): void {
    this.shown = 0;
    this.list.replaceChildren();
  }

  show({ notes }: InteractiveSession): void {
    if (notes.length === this.shown) return;
    const fresh = notes.slice(this.shown);
    this.shown = notes.length;
    const items = fresh.slice(-MAX_ENTRIES).map(({ at, note: [who, what] }) => {
      const isFault = who === 'FAULT' || who === 'VIOLATION';
      return h('li', { class: isFault ? 'fault' : '' }, `${(at / 1000).toFixed(3)} ${who}: ${what}`);
    });
    this.list.prepend(...items.reverse());
    while (this.list.childElementCount > MAX_ENTRIES) this.list.lastElementChild?.remove();
  }
}
