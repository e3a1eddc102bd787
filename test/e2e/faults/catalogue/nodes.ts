import type { CatalogueFault } from '../fault.js';
import { numbered } from '../numbered.js';
import { isolated, silent, undisturbed } from './guarantees.js';

const ISOLATION_SECONDS = numbered('FAULT_SECONDS', 30);

export const NODES: readonly CatalogueFault[] = [
  {
    name: 'node of the master crashes',
    does: "the master's node loses power, and comes back when another server is master",
    needs: 'nodes',
    // A pinned client would die with the master's node.
    pinned: false,
    // The recovery time includes the node's boot.
    promises: (facts) => ({ ...silent(facts), goal: facts.downAfter + 1500, healthy: 120 }),
    async inject(target) {
      await target.node('crash', target.master);
      await target.replaced();
    },
    heal: (target) => target.node('start', target.master),
  },
  {
    name: 'node of a replica crashes',
    does: "a replica's node loses power, and comes back after 20 s",
    needs: 'nodes',
    promises: () => ({ ...undisturbed(), healthy: 120 }),
    async inject(target) {
      await target.node('crash', target.replica);
      await target.lasts(20);
    },
    heal: (target) => target.node('start', target.replica),
  },
  {
    name: 'node of the master isolated',
    does: "the master's node, and a client on it, cannot reach the others for 30 s",
    needs: 'nodes',
    promises: isolated,
    async inject(target) {
      await target.node('isolate', target.master);
      await target.lasts(ISOLATION_SECONDS);
    },
    heal: (target) => target.node('heal', target.master),
  },
  {
    name: 'node of a replica isolated',
    does: 'a replica and its Sentinel cannot reach the others for 30 s',
    needs: 'nodes',
    promises: undisturbed,
    async inject(target) {
      await target.node('isolate', target.replica);
      await target.lasts(ISOLATION_SECONDS);
    },
    heal: (target) => target.node('heal', target.replica),
  },
];
