/**
 * The timeout of one network operation, including the connection. A server that exceeds it is reported as a problem.
 */
export const OPERATION_TIMEOUT_MS = 3000;

/** The timeout of `WAIT`. Healthy replicas acknowledge within a few milliseconds. */
export const WAIT_TIMEOUT_MS = 2000;

/** The interval between polls while the Job waits for the topology. */
export const POLL_INTERVAL_MS = 500;

/**
 * How long a check retries before it reports a problem that may be temporary. An agent may make a Sentinel reconnect at
 * any time. Reconnecting takes 0.1 s, and a Sentinel checks each connection once a second.
 */
export const SETTLE_MS = 2000;

/** The interval at which the Job logs what it is waiting for, even if that has not changed. */
export const WAITING_NOTICE_MS = 15_000;

/** The deadline for all checks together, once the topology is ready. They normally take less than 2 s. */
export const CHECKS_TIMEOUT_MS = 60_000;

/**
 * The default for `verification.readyTimeout`. It leaves time to pull images, attach volumes and complete the first
 * full sync.
 * @default 300 s
 */
export const DEFAULT_READY_TIMEOUT_SECONDS = 300;

/**
 * The number of days for which a certificate must still be valid. Fewer days mean that it was not renewed in time,
 * because cert-manager renews a certificate when a third of its lifetime is left.
 */
export const MIN_VALIDITY_DAYS = 7;

/**
 * The default deadline of a failover drill, from its first write until the topology is healthy again. A switchover
 * takes 1 to 2 s, or about 20 s if it must be retried. An `observe` drill also waits for a person to cause the
 * failover.
 */
export const DRILL_LIMIT_SECONDS = { switchover: 60, observe: 300 } as const;

/**
 * The allowed range for a failover drill's deadline, in seconds. Even a healthy topology may need `min` to recover, and
 * a drill longer than `max` would write too many keys.
 */
export const DRILL_LIMIT_BOUNDS = { min: 10, max: 600 } as const;

/**
 * The default and maximum number of writing clients in a failover drill. Each connects to the master and to every
 * Sentinel.
 */
export const DRILL_WRITERS = { default: 4, max: 8 } as const;

/** The maximum writes per second of each client in a failover drill. Four clients measure an outage to within 5 ms. */
export const DRILL_RATE = 50;

/** The interval at which a failover drill polls the topology. It sets the precision of the measured recovery time. */
export const DRILL_POLL_MS = 200;

/**
 * The maximum number of writes in a failover drill, which take about 10 MB in Redis. A long drill writes at a lower
 * rate.
 */
export const DRILL_WRITES = 60_000;

/** The timeouts and durations of a failover drill's steps. */
export const DRILL_STEPS_MS = {
  /**
   * The timeout for the replicas to become eligible for promotion. Their agents need 1 to 2 s, and Sentinels poll every
   * 10 s.
   */
  promotable: 15_000,
  /** The timeout for every writer's first acknowledged write. */
  flowing: 10_000,
  /** The time for which the writers run before the switchover, and after the topology is healthy again. */
  steady: 1000,
  /** The timeout for the Sentinel to promote a replica or abort the failover. */
  promoted: 15_000,
  /** The timeout for reading all keys back, and for deleting them. */
  readBack: 30_000,
} as const;

/**
 * The extra time that a failover drill may take beyond its deadline, for its preparation, promotion and cleanup steps.
 */
export const DRILL_ALLOWANCE_MS =
  DRILL_STEPS_MS.promotable + DRILL_STEPS_MS.flowing + DRILL_STEPS_MS.promoted + 2 * DRILL_STEPS_MS.readBack;
