import { onTestFinished } from 'vitest';
import type { Address } from '../../../src/programs/agent/decide/known.js';
import type { Needs } from '../../../src/programs/agent/decide/orders.js';
import { Peers } from '../../../src/programs/agent/drive/peers.js';
import { Results } from '../../../src/programs/agent/drive/results.js';
import { SocketWire } from '../../../src/programs/agent/observe/wire.js';
import type { TestContext } from './test-context.js';

/** Polls real servers and Sentinels for `needs`, as the agent does, until the test finishes. */
export function asking(context: TestContext, needs: Needs) {
  const now = () => context.clock.now();
  const wire = new SocketWire(context);
  /** Counts the `changed` and `unchanged` callbacks. */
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

/** Returns the state observed for an address, or throws if there is none. */
export function known<Seen>(all: ReadonlyMap<Address, Seen>, address: Address): Seen {
  const seen = all.get(address);
  if (seen === undefined) throw new Error(`${address} is not known`);
  return seen;
}
