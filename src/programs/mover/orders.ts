import { parseArgs } from 'node:util';
import { DEFAULT_SAMPLE, describeComparison, type Extent } from './compare.js';
import type { Mover } from './mover.js';

const WORDS = ['check', 'cutover', 'check-back', 'back', 'let-go', 'send-away', 'status', 'writer'] as const;

/** What a person orders. */
export interface Order {
  readonly word: (typeof WORDS)[number];
  /** Of a check; 0: nothing is compared. */
  readonly extent: Extent;
  readonly areWritersStopped: boolean;
}

type Say = (line: string) => void;

/** @throws Error - with what is allowed */
export function parseOrder(args: readonly string[]): Order {
  const options = { compare: { type: 'string' }, 'writers-stopped': { type: 'boolean' } } as const;
  const { positionals, values } = parseArgs({ args: [...args], options, allowPositionals: true });
  const word = WORDS.find((one) => one === positionals.join(' '));
  if (!word) throw new Error(`an order must be one of ${WORDS.join(', ')}, got '${positionals.join(' ')}'`);
  const { compare = String(DEFAULT_SAMPLE), 'writers-stopped': areWritersStopped = false } = values;
  if (!/^(all|\d+)$/.test(compare)) throw new Error(`--compare must be a number of keys or 'all', got '${compare}'`);
  return { word, extent: compare === 'all' ? compare : Number(compare), areWritersStopped };
}

/** Carries orders out. Cuts take turns, and go on when whoever gave the order has left. */
export class Orders {
  /** Resolves when no cut is under way that was ordered until now. */
  idle: Promise<void> = Promise.resolve();

  constructor(private readonly mover: Mover) {}

  /** @throws Error - where it was not done */
  async carryOut(order: Order, say: Say): Promise<void> {
    const { mover } = this;
    switch (order.word) {
      case 'status':
        return say(JSON.stringify(mover.state));
      case 'writer':
        await this.idle;
        return say(await mover.writer());
      case 'let-go':
        return mover.letGo(say);
      case 'send-away':
        return mover.sendAway();
      case 'check':
      case 'check-back':
        return this.check(order, say);
      default: {
        const cut = this.idle.then(() => this.cut(order, say));
        this.idle = cut.catch(() => {});
        return cut;
      }
    }
  }

  private async check(order: Order, say: Say): Promise<void> {
    say(this.mover.state.text);
    await this.assertClear(order, say);
    if (order.extent === 0) return;
    const comparison = await this.mover.compare(order.extent);
    const text = describeComparison(comparison, order.extent);
    if (comparison.different.length === 0) return say(text);
    say(`in the way: ${text}`);
    throw new Error('nothing was changed; --compare 0 cuts over all the same');
  }

  private async cut(order: Order, say: Say): Promise<void> {
    await this.assertClear(order, say);
    await this.mover.cutOver(say, order);
  }

  private async assertClear(order: Order, say: Say): Promise<void> {
    const found = await this.mover.obstacles(order.word.endsWith('back') ? 'back' : 'in', order);
    for (const one of found) say(`in the way: ${one}`);
    if (found.length > 0) throw new Error('nothing was changed');
  }
}
