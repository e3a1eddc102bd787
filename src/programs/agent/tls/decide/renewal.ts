import { CERTIFICATE_IN_USE } from '../../../../contract/agent-status.js';
import { type AgentEvent, event } from '../../state/events.js';
import type { BaseStep } from '../../state/orders.js';

export interface SentinelCertificate {
  /** The Sentinel's address, for messages. */
  readonly address: string;
  /**
   * The ID of the certificate that the Sentinel runs with, as reported by its pod's agent. Undefined if it is unknown.
   */
  readonly id?: string;
  /** Whether the Sentinel replies, has reached the master, considers no peer down and runs no failover. */
  readonly healthy: boolean;
  /**
   * Whether the TLS handshake with the Sentinel fails because a certificate is not trusted.
   * @default false
   */
  readonly untrusted?: boolean;
  /**
   * Whether the Sentinel is unreachable.
   * @default false
   */
  readonly away?: boolean;
}

export interface RenewalObservation {
  /** The current time, in milliseconds. */
  readonly now: number;
  /** The ID of the newest valid certificate in this pod. */
  readonly current: string;
  /** The time at which the agent last asked the local server and the Sentinels which certificates they use. */
  readonly polledAt: number;
  /** The ID of the certificate that the local server runs with. Undefined if it is not running or the ID is unknown. */
  readonly server?: string;
  readonly hasServer: boolean;
  readonly sentinels: readonly SentinelCertificate[];
  /** The index of this pod's Sentinel in `sentinels`. Undefined if the pod has none. */
  readonly own?: number;
  /**
   * Whether the local Sentinel reports a member by IP address although host names are required. A Sentinel can pick up
   * IP addresses from other Sentinels.
   */
  readonly announcesAddresses: boolean;
}

export interface RenewalMemory {
  /** The ID of the certificate that all of this pod's processes are known to use. */
  readonly settled?: string;
  /** The time of the last poll that was evaluated. */
  readonly polledAt: number;
  /**
   * The time at which it became the local Sentinel's turn to restart. Its turn comes when all other Sentinels are
   * healthy, and all Sentinels with lower ordinals use the new certificate.
   */
  readonly turnSince?: number;
  readonly killedAt?: number;
}

export type RenewalOrder =
  /** Makes the local server reload its certificate files. */
  | { readonly do: 'load' }
  /** Sends SIGKILL to the local Sentinel, which restarts with the new certificate. */
  | { readonly do: 'end-sentinel' }
  /** Polls the certificates of the local server and all Sentinels. */
  | { readonly do: 'poll' };

export type RenewalStep = BaseStep<RenewalMemory, RenewalOrder>;

/** The interval at which the certificate is checked. */
export const CERTIFICATE_POLL_MS = 5000;
/**
 * How long all Sentinels must be healthy before the next one is restarted with a new certificate. The wait lets the
 * previously restarted Sentinel get ready to vote.
 */
const HEALTHY_BEFORE_RESTART_MS = 10_000;
/**
 * How long the agent waits for another Sentinel to become healthy before it restarts the local Sentinel anyway. A
 * restart or a failover would have finished in this time.
 */
const UNHEALTHY_WAIT_MS = 30_000;
/**
 * The minimum interval between restarts of the local Sentinel. It is long because Kubernetes may delay restarting the
 * container.
 */
const MIN_RESTART_INTERVAL_MS = 60_000;

export function newRenewalMemory(): RenewalMemory {
  return { polledAt: Number.NEGATIVE_INFINITY };
}

/**
 * Puts a renewed TLS certificate into use without downtime. The kubelets update the mounted Secret in each pod at
 * different times. An invalid certificate is ignored (see certificate.ts). The agent uses a valid one at once, for its
 * own connections and for processes that start in its pod. Established connections are unaffected.
 *
 * A server reloads the certificate while running. A Sentinel cannot, so the Sentinels restart one at a time, in ordinal
 * order, which keeps a majority running.
 *
 * | Condition | Action |
 * |---|---|
 * | The local server and Sentinel both use the mounted certificate | None |
 * | The server uses an old certificate | Reload the certificate files |
 * | The Sentinel uses an old, trusted certificate, and another Sentinel is unreachable, considers a peer down or runs a failover | Wait |
 * | The Sentinel uses an old certificate, and a Sentinel with a lower ordinal has not renewed | Wait for its turn |
 * | It is this Sentinel's turn, and all other Sentinels have been healthy or untrusted for 10 s | Restart the Sentinel |
 * | The Sentinel's certificate is untrusted, and all reachable Sentinels with lower ordinals have had the new one for 30 s | Restart the Sentinel, whatever the health of the others |
 *
 * A Sentinel is untrusted if its certificate has expired, or its CA was replaced in one step. Only a restart fixes
 * that, so the other Sentinels do not wait for it to become healthy.
 *
 * An untrusted Sentinel restarts even if another Sentinel is unreachable. Waiting could deadlock, because the
 * unreachable Sentinel may be in a new pod that needs a trusted Sentinel in order to start.
 *
 * A Sentinel is also restarted if it reports IP addresses instead of host names. That breaks clients that verify host
 * names, and the Sentinel would eventually list a server twice. It can happen while TLS is being turned on or off, when
 * members are announced in both forms.
 *
 * | Condition | Action |
 * |---|---|
 * | The Sentinel reports IP addresses, and a Sentinel is unreachable, considers a peer down or runs a failover | Wait |
 * | The Sentinel reports IP addresses, and all have been healthy for 10 s, plus 10 s per ordinal | Restart the Sentinel |
 *
 * Limitation: two renewals within a minute may restart two Sentinels at the same time.
 */
export function decideRenewal(observed: RenewalObservation, memory: RenewalMemory): RenewalStep {
  const { current, polledAt, now } = observed;
  if (memory.settled === current && !observed.announcesAddresses)
    return { memory, orders: [], why: CERTIFICATE_IN_USE };
  if (polledAt <= memory.polledAt) {
    return { memory, orders: [{ do: 'poll' }], why: 'checking which processes use the certificate' };
  }
  const polled: RenewalMemory = { ...memory, polledAt };
  const orders: RenewalOrder[] = [{ do: 'poll' }];
  const log: AgentEvent[] = [];
  const isServerCurrent = !observed.hasServer || observed.server === current;
  if (observed.hasServer && observed.server !== undefined && !isServerCurrent) orders.unshift({ do: 'load' });
  const own = observed.own === undefined ? undefined : observed.sentinels[observed.own];
  const isSentinelCurrent = own === undefined || (own.id === current && !observed.announcesAddresses);
  if (isSentinelCurrent) {
    if (!isServerCurrent) return { memory: polled, orders, log, why: 'the server is loading the certificate' };
    return {
      memory: { settled: current, polledAt },
      orders: [],
      log: [event('certificate-in-use', { id: current })],
      why: CERTIFICATE_IN_USE,
    };
  }
  if (own.id === undefined)
    return { memory: polled, orders, log, why: 'it is not known yet which certificate the local Sentinel uses' };
  const { killedAt } = memory;
  if (killedAt !== undefined && now - killedAt < MIN_RESTART_INTERVAL_MS)
    return { memory: polled, orders, log, why: 'the local Sentinel is restarting' };
  const blocker = restartBlocker(observed, observed.own as number);
  if (blocker !== undefined) return { memory: { ...polled, turnSince: undefined }, orders, log, why: blocker };
  const turnSince = memory.turnSince ?? polledAt;
  // An agent cannot see whether other Sentinels report IP addresses, so the ordinal staggers those restarts.
  const turnMs =
    own.id === current ? HEALTHY_BEFORE_RESTART_MS * (1 + (observed.own as number)) : HEALTHY_BEFORE_RESTART_MS;
  const areHealthy = observed.sentinels.every((one, ordinal) => ordinal === observed.own || isHealthy(one));
  const steadyMs = areHealthy ? turnMs : UNHEALTHY_WAIT_MS;
  if (polledAt - turnSince < steadyMs)
    return { memory: { ...polled, turnSince }, orders, log, why: 'the local Sentinel restarts next' };
  const reason = own.id === current ? 'announces-ip-addresses' : 'new-certificate';
  return {
    memory: { ...polled, turnSince: undefined, killedAt: now },
    orders: [{ do: 'end-sentinel' }, ...orders],
    log: [event('sentinel-killed', { reason, id: current })],
    why: 'the local Sentinel is restarting',
  };
}

function restartBlocker({ sentinels, current }: RenewalObservation, own: number): string | undefined {
  const isAccepted = sentinels[own]?.untrusted !== true;
  // With the old certificate the local Sentinel may reach no peer, which only its restart repairs.
  const isExempt = (ordinal: number) => ordinal === own && sentinels[ordinal]?.id !== current;
  const unhealthy = sentinels.find((one, ordinal) => !isHealthy(one) && !isExempt(ordinal));
  if (unhealthy && isAccepted) return `waiting until ${unhealthy.address} replies and reports no member as down`;
  const before = sentinels.slice(0, own).find(({ id, away }) => id !== current && (isAccepted || !away));
  return before && `the local Sentinel is waiting for ${before.address} to restart first`;
}

/**
 * Whether a Sentinel is healthy enough for the others to restart. A Sentinel with an untrusted certificate counts as
 * healthy, because waiting for it is pointless: it recovers only through its own restart.
 */
function isHealthy({ healthy, untrusted }: SentinelCertificate): boolean {
  return healthy || untrusted === true;
}
