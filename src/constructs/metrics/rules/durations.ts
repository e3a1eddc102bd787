import type { MonitoredTopology } from '../monitored-topology.js';

/**
 * The minimum number of scrapes for which a condition must hold, so that one failed or unlucky scrape raises no alert.
 */
const MIN_SCRAPES = 3;
/** The minimum number of scrapes in the range of `rate()`. */
const MIN_RATE_SCRAPES = 4;

/** The `for` durations of the alerts, in seconds: how long a condition must hold before its alert fires. */
export class AlertDurations {
  constructor(private readonly monitored: MonitoredTopology) {}

  /**
   * How long a problem with the master must last before an alert fires: 2 minutes, or longer if `downAfter` or the
   * scrape interval is long. This keeps a normal failover from raising an alert. A failover takes `downAfter` plus 1 to
   * 2 s, and the metrics can take two more scrapes to show the new master.
   */
  get forMaster(): number {
    const { downAfter, interval } = this.monitored;
    return roundUp(Math.max(120, MIN_SCRAPES * interval + 2 * downAfter));
  }

  /**
   * How long a problem with one pod must last before an alert fires: at least 5 minutes. Replacing a pod takes less
   * than 2 minutes if its image is on the node.
   */
  get forPod(): number {
    return this.atLeast(300);
  }

  /**
   * How long a problem with the whole topology must last before an alert fires: at least 15 minutes. That is enough
   * time for a rolling update of five pods, or for moving a node's pods. One pod is always down during these
   * operations, which must not raise an alert.
   */
  get forTopology(): number {
    return this.atLeast(900);
  }

  /** Returns `seconds` or three scrape intervals, whichever is longer. */
  atLeast(seconds: number): number {
    return Math.max(seconds, MIN_SCRAPES * this.monitored.interval);
  }

  /** The time range for PromQL's `rate()`, in seconds. */
  get window(): number {
    return Math.max(300, MIN_RATE_SCRAPES * this.monitored.interval);
  }
}

function roundUp(seconds: number): number {
  return Math.ceil(seconds / 30) * 30;
}
