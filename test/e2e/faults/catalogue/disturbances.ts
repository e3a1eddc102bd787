import type { Pod } from '../../cluster/support/objects.js';
import type { ClusterTarget } from '../cluster-target.js';
import type { CatalogueFault, Guarantees } from '../fault.js';
import { numbered } from '../numbered.js';
import { isolated, undisturbed } from './guarantees.js';

/** How long each disturbance lasts. */
export const DISTURBANCE_SECONDS = numbered('FAULT_SECONDS', 60);

/** A poor network has no outage limit, because replies wait for the replicas, and clients drop their connections. */
const AS_LONG_AS_IT_LASTS = DISTURBANCE_SECONDS * 1000;
/** In seconds. A pause is shorter than the 0.9 s after which the master's node can be considered lost. */
const AGENT_PAUSE = { pause: 0.7, between: 2.3 };
const NODE_PAUSE_SECONDS = 1;
/** 1 GB. */
const LARGE = { keys: 100_000, bytes: 10_000 };

/** Expects no failover and no lost write, but allows this outage in milliseconds. */
const slowed = (outage: number) => (): Guarantees => ({ ...undisturbed(), outage });

const lossy = (name: string, loss: number): CatalogueFault => ({
  name,
  does: `Drops ${loss}% of the packets from the servers' pods for ${DISTURBANCE_SECONDS} s.`,
  needs: 'agents',
  promises: slowed(AS_LONG_AS_IT_LASTS),
  async inject(target) {
    await target.poorNetwork({ loss }, DISTURBANCE_SECONDS);
    await target.lasts(DISTURBANCE_SECONDS);
  },
  inspect: (target) => target.unsaid('agent', /server-killed|node-lost/),
});

async function rewrite(target: ClusterTarget, pod: Pod): Promise<void> {
  await target.inPod(pod, 'redis', 'ask.sh', 'BGREWRITEAOF').catch((error: Error) => {
    if (!error.message.includes('already in progress')) throw error;
  });
}

/** Faults that slow the topology down without breaking any member. */
export const DISTURBANCES: readonly CatalogueFault[] = [
  lossy('one packet in 20 lost', 5),
  lossy('one packet in 5 lost', 20),
  {
    name: 'answers late by 300 ms',
    does: `Delays each packet from the servers' pods by 150 ms, with 50 ms of jitter, for ${DISTURBANCE_SECONDS} s.`,
    needs: 'agents',
    promises: slowed(AS_LONG_AS_IT_LASTS),
    async inject(target) {
      await target.poorNetwork({ delay: 150, jitter: 50 }, DISTURBANCE_SECONDS);
      await target.lasts(DISTURBANCE_SECONDS);
    },
    inspect: (target) => target.unsaid('agent', /server-killed|node-lost/),
  },
  {
    name: 'agents pause',
    does: `Suspends all agents for ${AGENT_PAUSE.pause} s every 3 s, for ${DISTURBANCE_SECONDS} s in total.`,
    needs: 'agents',
    promises: slowed(1000),
    async inject(target) {
      const times = Math.ceil(DISTURBANCE_SECONDS / (AGENT_PAUSE.pause + AGENT_PAUSE.between));
      await target.pause('agent', { times, ...AGENT_PAUSE }, ...target.pods);
      await target.lasts(DISTURBANCE_SECONDS);
    },
    inspect: (target) => target.unsaid('agent', /server-killed|node-lost/),
  },
  {
    name: 'node of the master pauses',
    does: "Isolates the master's node and suspends its pod for 1 s, like the live migration of a virtual machine.",
    needs: 'nodes',
    // The guarantees of an isolated master apply, whether or not it is replaced in that second.
    promises: (facts) => ({ ...isolated(facts), clingingClients: undefined }),
    async inject(target) {
      const parts = ['redis', 'sentinel', 'agent'] as const;
      await Promise.all([
        target.node('isolate', target.master),
        ...parts.map((part) => target.pause(part, { times: 1, pause: NODE_PAUSE_SECONDS, between: 0 }, target.master)),
      ]);
      await target.lasts(NODE_PAUSE_SECONDS);
    },
    heal: (target) => target.node('heal', target.master),
  },
  {
    name: 'files of 1 GB rewritten',
    does: `Makes every server repeatedly rewrite its 1 GB append-only file for ${DISTURBANCE_SECONDS} s.`,
    needs: 'nothing',
    // The large files would slow down the later faults on a shared topology.
    shape: {},
    promises: (facts) => (facts.persistent ? { ...undisturbed(), healthy: 300 } : undefined),
    async prepare(target) {
      await target.inPod(target.master, 'redis', 'fill.sh', String(LARGE.keys), String(LARGE.bytes));
    },
    async inject(target) {
      const end = Date.now() + DISTURBANCE_SECONDS * 1000;
      while (Date.now() < end) {
        await Promise.all(target.pods.map((pod) => rewrite(target, pod)));
        await target.lasts(5);
      }
    },
    inspect: (target) => target.unsaid('agent', /server-killed|node-lost/),
  },
];
