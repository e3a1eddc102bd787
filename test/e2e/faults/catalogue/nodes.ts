import type { CatalogueFault } from '../fault.js';
import { numbered } from '../numbered.js';
import { isolated, silent, undisturbed } from './guarantees.js';

const ISOLATION_SECONDS = numbered('FAULT_SECONDS', 30);

export const NODES: readonly CatalogueFault[] = [
  {
    name: 'node of the master crashes',
    does: "Crashes the master's node, and starts the node again after the failover.",
    needs: 'nodes',
    // A pinned client would die with the master's node.
    pinned: false,
    // The recovery time includes the node's boot. Only `durable` detects a lost node before down-after by default.
    promises: (facts) => ({
      ...silent(facts),
      goal: facts.profile === 'durable' ? 1500 : facts.downAfter + 1500,
      healthy: 120,
    }),
    async inject(target) {
      await target.node('crash', target.master);
      await target.replaced();
    },
    heal: (target) => target.node('start', target.master),
  },
  {
    name: 'node of a replica crashes',
    does: "Crashes a replica's node, and starts the node again after 20 s.",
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
    does: `Cuts the master's node, including one client, off from the other nodes for ${ISOLATION_SECONDS} s.`,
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
    does: `Cuts a replica's node off from the other nodes for ${ISOLATION_SECONDS} s.`,
    needs: 'nodes',
    promises: undisturbed,
    async inject(target) {
      await target.node('isolate', target.replica);
      await target.lasts(ISOLATION_SECONDS);
    },
    heal: (target) => target.node('heal', target.replica),
  },
];
