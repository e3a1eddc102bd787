import { SWITCHOVER_RESULT_TIMEOUT_MS } from './switchover.js';

/** The timeout of one network operation, including the time to connect. A slower server is reported as a problem. */
export const OPERATION_TIMEOUT_MS = 3000;

/** The timeout of `WAIT`. Healthy replicas acknowledge within a few milliseconds. */
export const WAIT_TIMEOUT_MS = 2000;

/** The interval between polls while the Job waits for the topology. */
export const POLL_INTERVAL_MS = 500;

/** The interval between polls while the Job waits for a rolling update, which takes minutes. */
export const ROLLOUT_POLL_MS = 1000;

/**
 * How long a check retries before it reports a problem that may be temporary. For example, a Sentinel that is
 * reconnecting can appear disconnected for a second, because it checks each connection only once a second.
 */
export const SETTLE_MS = 2000;

/** How often the Job repeats the log message that explains why it is waiting, if the reason has not changed. */
export const WAITING_NOTICE_MS = 15_000;

/** The deadline for all checks together, once the topology is ready. They normally take less than 2 s. */
export const CHECKS_TIMEOUT_MS = 60_000;

/**
 * The default for `verification.readyTimeout`. It leaves time to pull images, attach volumes and complete the first
 * full sync.
 * @default 300 s
 */
export const DEFAULT_READY_TIMEOUT_SECONDS = 300;

/** Returns how often the Job may wait for `readyTimeout`: for each pod of a rolling update, and then for readiness. */
export function readyTimeoutCount(pods: number): number {
  return pods + 1;
}

/**
 * The minimum remaining validity of a certificate, in days. cert-manager renews a certificate when a third of its
 * lifetime is left, so a certificate this close to expiry was not renewed in time.
 */
export const MIN_VALIDITY_DAYS = 7;

/**
 * The default deadline of each kind of failover drill, counted from the first write until the topology is healthy
 * again. A switchover takes 1 to 2 s. An `observe` drill needs longer, because it
 * waits for a person to cause the failover.
 */
export const DRILL_LIMIT_SECONDS = { switchover: 60, observe: 300 } as const;

/**
 * The allowed range for a failover drill's deadline, in seconds. Even a healthy topology may need `min` seconds to
 * recover. A drill longer than `max` would write too many keys.
 */
export const DRILL_LIMIT_BOUNDS = { min: 10, max: 600 } as const;

/**
 * The default and maximum number of writing clients in a failover drill. Each connects to the master and to every
 * Sentinel.
 */
export const DRILL_WRITERS = { default: 4, max: 8 } as const;

/**
 * The maximum writes per second of each client in a failover drill. At this rate, four clients measure an outage to
 * within 5 ms.
 */
export const DRILL_RATE = 50;

/** The interval at which a failover drill polls the topology. It sets the precision of the measured recovery time. */
export const DRILL_POLL_MS = 200;

/**
 * The maximum number of writes in a failover drill. This many keys take about 10 MB in Redis. A long drill lowers its
 * write rate to stay within the limit.
 */
export const DRILL_WRITES = 60_000;

/** The timeouts and durations of a failover drill's steps. */
export const DRILL_STEPS_MS = {
  /**
   * How long the drill waits for the replicas to become eligible for promotion. Their agents need 1 to 2 s to make them
   * eligible, and the Sentinels can take another 10 s to notice.
   */
  promotable: 15_000,
  /** The timeout for every client's first acknowledged write. */
  flowing: 10_000,
  /** How long the clients write before the switchover, and how long they continue once the topology is healthy. */
  steady: 1000,
  /** The timeout for reading all keys back, and for deleting them. */
  readBack: 30_000,
} as const;

/**
 * The extra time that a failover drill may take beyond its deadline, for its preparation, promotion and cleanup steps.
 */
export const DRILL_ALLOWANCE_MS =
  DRILL_STEPS_MS.promotable + DRILL_STEPS_MS.flowing + SWITCHOVER_RESULT_TIMEOUT_MS + 2 * DRILL_STEPS_MS.readBack;
