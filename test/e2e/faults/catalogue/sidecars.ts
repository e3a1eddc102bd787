import type { Facts } from '../facts.js';
import type { CatalogueFault, Guarantees } from '../fault.js';
import { killed, silent, undisturbed } from './guarantees.js';

const HANG_SECONDS = 30;
/** A stall of more than 2 s puts a Sentinel into TILT mode. */
const TILT_SECONDS = 3;
/** The time from the request to the middle of a switchover, which takes about 0.1 s. */
const MIDST_SECONDS = 0.04;

const part = (name: 'sentinel' | 'agent'): readonly CatalogueFault[] => [
  {
    name: `${name} killed`,
    does: `Kills the ${name} process in the master's pod with SIGKILL.`,
    needs: 'agents',
    promises: undisturbed,
    inject: (target) => target.signal('KILL', name, target.master),
  },
  {
    name: `${name} hangs`,
    does: `Suspends the ${name} process in the master's pod with SIGSTOP for ${HANG_SECONDS} s.`,
    needs: 'agents',
    promises: undisturbed,
    async inject(target) {
      await target.signal('STOP', name, target.master);
      await target.lasts(HANG_SECONDS);
    },
    heal: (target) => target.signal('CONT', name, target.master),
  },
];

/**
 * Kubernetes does not restart containers in a terminating pod. Writes can stay paused while the preStop hook waits for
 * the dead agent, which costs availability but no data.
 */
const halfHandedOver = (): Guarantees => ({ ...undisturbed(), master: undefined, outage: 40_000, healthy: 90 });

/** The master moves to another pod, so the outage does not depend on when the kubelet restarts the gateway. */
const withoutGateway = ({ profile }: Facts): Guarantees | undefined =>
  profile === 'durable' ? { ...undisturbed(), master: undefined, outage: 5000 } : undefined;

export const SIDECARS: readonly CatalogueFault[] = [
  ...part('sentinel'),
  ...part('agent'),
  {
    name: 'gateway killed',
    does: "Kills the gateway process in the master's pod with SIGKILL.",
    needs: 'agents',
    promises: withoutGateway,
    async inject(target) {
      await target.signal('KILL', 'gateway', target.master);
      await target.replaced();
    },
  },
  {
    name: 'gateway hangs',
    does: "Suspends the gateway process in the master's pod with SIGSTOP until the kubelet restarts it.",
    needs: 'agents',
    promises: withoutGateway,
    async inject(target) {
      await target.signal('STOP', 'gateway', target.master);
      await target.replaced();
    },
  },
  {
    name: 'agent hangs then master killed',
    does: "Suspends the master's agent, and then kills the master. The failover must wait for down-after.",
    needs: 'agents',
    promises: silent,
    async inject(target) {
      await target.signal('STOP', 'agent', target.master);
      await target.signal('KILL', 'redis', target.master);
      await target.replaced();
    },
    heal: (target) => target.signal('CONT', 'agent', target.master),
  },
  {
    name: 'agent killed during a switchover',
    does: "Deletes the master's pod, and kills its agent in the middle of the switchover.",
    needs: 'agents',
    promises: halfHandedOver,
    async inject(target) {
      await target.killAgentAtSwitchover(MIDST_SECONDS);
      await target.delete(target.master);
    },
  },
  {
    name: 'Sentinels restarted twice then master killed',
    does: 'Kills all Sentinels twice, waiting for their restart each time, and then kills the master.',
    needs: 'agents',
    // The election may have to wait for the last Sentinel's restart back-off of 10 s.
    promises: (facts) => ({ ...killed(facts), outage: 30_000 }),
    async inject(target) {
      for (let round = 0; round < 2; round++) {
        await target.restartSentinels(60);
      }
      await target.signal('KILL', 'redis', target.master);
    },
  },
  {
    name: 'Sentinels stall then master killed',
    does: `Suspends all Sentinels for ${TILT_SECONDS} s so that they enter TILT mode, and then kills the master.`,
    needs: 'agents',
    // TILT lasts 5 s (3 s in the cache profile), and a Sentinel discards its earlier observations.
    promises: (facts) => ({ ...silent(facts), outage: facts.downAfter + 10_000 }),
    async inject(target) {
      await target.signal('STOP', 'sentinel', ...target.pods);
      await target.lasts(TILT_SECONDS);
      await target.signal('CONT', 'sentinel', ...target.pods);
      await target.signal('KILL', 'redis', target.master);
    },
    heal: (target) => target.signal('CONT', 'sentinel', ...target.pods),
  },
  {
    name: 'Sentinels crash when elected',
    does: 'Configures every Sentinel to crash if it wins an election, and then kills the master.',
    needs: 'agents',
    // Up to two leaders crash after their election. Each retry waits for twice failover-timeout (10 s).
    promises: (facts) => ({ ...killed(facts), outage: 60_000, goal: undefined, healthy: 90 }),
    async inject(target) {
      const order = ['SENTINEL', 'SIMULATE-FAILURE', 'crash-after-election'];
      for (const pod of target.pods) await target.inPod(pod, 'sentinel', 'ask-sentinel.sh', ...order);
      await target.signal('KILL', 'redis', target.master);
    },
  },
];
