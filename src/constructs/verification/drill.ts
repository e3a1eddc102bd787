import { Duration } from 'cdk8s';
import { DRILL_LIMIT_SECONDS, DRILL_WRITERS } from '../../contract/verification-limits.js';

/** How hard a drill is. */
export interface DrillProps {
  /**
   * The time from the drill's first write until the topology must be healthy again. It must be whole seconds, from 10 s
   * to 10 min.
   * @default - `1m` for `switchover`, and `5m` for `observe`
   */
  readonly limit?: Duration;
  /**
   * The number of concurrent writers, from 1 to 8. Each writes at most 50 times per second.
   * @default 4
   */
  readonly writers?: number;
}

/**
 * A failover tried out under load, after all checks found the topology healthy. Several clients write to keys of their own,
 * and every write that was acknowledged is read back at the end: it tells how long no write was acknowledged, and which
 * writes were lost. It refuses to begin while a server or a Sentinel is missing.
 *
 * It moves the master of a running topology: its clients are reconnected once.
 */
export class Drill {
  /** The Job itself has the master switched, with writes paused, so that none may be lost. */
  static switchover(props: DrillProps = {}): Drill {
    return new Drill('switchover', props);
  }

  /** The Job waits for a failover that somebody else causes. Writes that no replica confirmed may be lost in it. */
  static observe(props: DrillProps = {}): Drill {
    return new Drill('observe', props);
  }

  /** The longest outage that is still accepted. */
  readonly limit: Duration;
  /** How many clients write at the same time. */
  readonly writers: number;

  private constructor(
    /** Whether the drill starts a switchover or observes a failover that you cause. */
    readonly mode: 'switchover' | 'observe',
    props: DrillProps,
  ) {
    this.limit = props.limit ?? Duration.seconds(DRILL_LIMIT_SECONDS[mode]);
    this.writers = props.writers ?? DRILL_WRITERS.default;
  }
}
