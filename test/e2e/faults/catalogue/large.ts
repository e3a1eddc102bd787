import type { CatalogueFault } from '../fault.js';
import { killed, undisturbed } from './guarantees.js';

/** Freeing such a set synchronously takes a server at least 2 s. Its hash table doubles at 8.4 million members. */
const MEMBERS = 10_000_000;
/** The longest acceptable outage while the key expires, in milliseconds. */
const UNNOTICED = 500;

/** The number of connected clients. */
const CLIENTS = 1500;
const SECONDS = 25;

export const LARGE: readonly CatalogueFault[] = [
  {
    name: 'master with 1,500 clients killed',
    does: `Kills a master that has 256Mi of memory and ${CLIENTS} clients. All clients reconnect at once.`,
    needs: 'agents',
    shape: { memory: 0.25 },
    promises: killed,
    async inject(target) {
      const crowd = target.crowd(CLIENTS, SECONDS);
      await target.lasts(SECONDS / 3);
      await target.signal('KILL', 'redis', target.master);
      const connected = await crowd;
      if (connected < CLIENTS) throw new Error(`${connected} of ${CLIENTS} clients are connected`);
    },
    async inspect(target) {
      for (const pod of target.pods) {
        const stats = await target.inPod(pod, 'redis', 'ask.sh', 'INFO', 'stats');
        const [evicted] = /evicted_clients:[1-9]\d*/.exec(stats) ?? [];
        if (evicted) throw new Error(`${pod.metadata.name}: ${evicted}`);
      }
      const promotions = await target.logged('agent', /"event":"elected"/);
      if (promotions.length !== 1) throw new Error(`Expected one failover, found [${promotions.join(', ')}]`);
    },
  },
  {
    name: 'key of 10 million members expires',
    does: 'Fills a sorted set with 10 million members, and then expires the key.',
    needs: 'nothing',
    shape: { memory: 4 },
    promises: () => ({ ...undisturbed(), outage: UNNOTICED }),
    async inject(target) {
      await target.inPod(target.master, 'redis', 'fill-set.sh', 'large', String(MEMBERS));
      await target.inPod(target.master, 'redis', 'ask.sh', 'PEXPIRE', 'large', '1');
      // A new master would have the same key.
      await target.lasts(15);
    },
    inspect: (target) => target.unsaid('agent', /server-killed/),
  },
];
