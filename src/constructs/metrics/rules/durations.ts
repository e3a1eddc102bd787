import type { MonitoredTopology } from '../monitored-topology.js';

/**
 * The minimum number of scrapes for which a condition must hold, so that one failed or unlucky scrape raises no alert.
 */
const MIN_SCRAPES = 3;
/** The minimum number of scrapes in the range of `rate()`. */
const MIN_RATE_SCRAPES = 4;

/** The times for which an alert's condition must hold before it fires, in seconds. */
export class AlertDurations {
  constructor(private readonly monitored: MonitoredTopology) {}

  /**
   * How long a problem with the master must last before an alert fires: 2 minutes, or more with a long `downAfter` or
   * scrape interval. A failover takes `downAfter` plus 1 to 2 s, and a switchover less than a second, but each pod's
   * metrics can be two scrapes old.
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
   * How long a problem with the whole topology must last before an alert fires: at least 15 minutes. This covers a
   * rolling update of five pods or moving a node's pods, during which one pod is always down.
   */
  get forTopology(): number {
    return this.atLeast(900);
  }

  /** Returns `seconds`, or the time of three scrapes if that is longer. */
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
