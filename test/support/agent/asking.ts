import { onTestFinished } from 'vitest';
import type { Address } from '../../../src/programs/agent/decide/known.js';
import type { Needs } from '../../../src/programs/agent/decide/orders.js';
import { Peers } from '../../../src/programs/agent/drive/peers.js';
import { Results } from '../../../src/programs/agent/drive/results.js';
import { SocketWire } from '../../../src/programs/agent/observe/wire.js';
import type { TestContext } from './test-context.js';

/** Asks real servers and Sentinels for what is needed again and again, as the driver does, until the test is over. */
export function asking(context: TestContext, needs: Needs) {
  const now = () => context.clock.now();
  const wire = new SocketWire(context);
  /** How often something new was known, and how often an answer told nothing new. */
  const told = { news: 0, repeats: 0 };
  const peers = new Peers({
    plan: context.plan,
    wire,
    now,
    changed: () => {
      told.news++;
    },
    unchanged: () => {
      told.repeats++;
    },
  });
  const timer = setInterval(() => {
    peers.tick(now());
    peers.want(needs, now());
  }, 5);
  onTestFinished(() => clearInterval(timer));
  return { wire, peers, told, now, results: new Results(now, () => {}) };
}

/** What is known of somebody who is known. */
export function known<Seen>(all: ReadonlyMap<Address, Seen>, address: Address): Seen {
  const seen = all.get(address);
  if (seen === undefined) throw new Error(`${address} is not known`);
  return seen;
}
