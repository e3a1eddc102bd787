import { parseArgs } from 'node:util';
import type { MoverEvent } from '../../contract/mover.js';
import type { Logger } from '../runtime/log.js';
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
  async carryOut(order: Order, log: Logger<MoverEvent>): Promise<void> {
    const { mover } = this;
    switch (order.word) {
      case 'status':
        return log({ event: 'status', status: mover.state, message: mover.state.text });
      case 'writer': {
        await this.idle;
        const writer = await mover.writer();
        return log({ event: 'writer', writer, message: `writer: ${writer}` });
      }
      case 'let-go':
        return mover.letGo(log);
      case 'send-away':
        return mover.sendAway();
      case 'check':
      case 'check-back':
        return this.check(order, log);
      default: {
        const cut = this.idle.then(() => this.cut(order, log));
        this.idle = cut.catch(() => {});
        return cut;
      }
    }
  }

  private async check(order: Order, log: Logger<MoverEvent>): Promise<void> {
    log({ event: 'progress', message: this.mover.state.text });
    await this.assertClear(order, log);
    if (order.extent === 0) return;
    const comparison = await this.mover.compare(order.extent);
    const text = describeComparison(comparison, order.extent);
    if (comparison.different.length === 0) return log({ event: 'progress', message: text });
    log({ event: 'obstacle', message: `in the way: ${text}` });
    throw new Error('nothing was changed; --compare 0 cuts over all the same');
  }

  private async cut(order: Order, log: Logger<MoverEvent>): Promise<void> {
    await this.assertClear(order, log);
    await this.mover.cutOver(log, order);
  }

  private async assertClear(order: Order, log: Logger<MoverEvent>): Promise<void> {
    const found = await this.mover.obstacles(order.word.endsWith('back') ? 'back' : 'in', order);
    for (const one of found) log({ event: 'obstacle', message: `in the way: ${one}` });
    if (found.length > 0) throw new Error('nothing was changed');
  }
}
