import type { CatalogueFault, Guarantees } from '../fault.js';
import { DISTURBANCE_SECONDS } from './disturbances.js';
import { switchedOver, undisturbed } from './guarantees.js';

const LOOPS_PER_PROCESSOR = 4;

/** The client requests this value TIMES times. That makes 2 GB, the memory limit of the server's container. */
const LARGE_VALUE = 10_000_000;
const TIMES = 200;
const DEAF_SECONDS = 20;

/** Expects no failover and no lost write, but allows slow replies. */
const busy = (): Guarantees => ({ ...undisturbed(), outage: 5000 });

/** Faults that are caused by other pods or by clients. */
export const NEIGHBORS: readonly CatalogueFault[] = [
  {
    name: 'node of the master busy',
    does: `Runs a pod with ${LOOPS_PER_PROCESSOR} busy loops per CPU on the master's node for ${DISTURBANCE_SECONDS} s.`,
    needs: 'nothing',
    promises: busy,
    inject: (target) => target.busy(LOOPS_PER_PROCESSOR, DISTURBANCE_SECONDS),
    inspect: (target) => target.unsaid('agent', /server-killed|node-lost/),
  },
  {
    name: 'client does not read its answers',
    does: `A client requests a ${LARGE_VALUE / 1e6} MB value ${TIMES} times, and reads no reply for ${DEAF_SECONDS} s.`,
    needs: 'nothing',
    promises: undisturbed,
    async prepare(target) {
      const value = `redis.call('SET', 'large', string.rep('x', ${LARGE_VALUE}))`;
      await target.inPod(target.master, 'redis', 'ask.sh', 'EVAL', value, '0');
    },
    inject: (target) => target.deafClient('large', TIMES, DEAF_SECONDS),
    async tidy(target) {
      await target.inPod(target.master, 'redis', 'ask.sh', 'UNLINK', 'large');
    },
  },
  {
    name: 'maxclients reached then pod of the master deleted',
    does: "Sets maxclients to 1 so that the master refuses new connections, and then deletes the master's pod.",
    needs: 'nothing',
    // Clients that are already connected are not affected.
    promises: switchedOver,
    async inject(target) {
      await target.inPod(target.master, 'redis', 'ask.sh', 'CONFIG', 'SET', 'maxclients', '1');
      await target.delete(target.master);
    },
  },
];
