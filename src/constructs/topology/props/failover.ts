import { Duration } from 'cdk8s';
import type { FailoverOptions, FailoverSettings, PollPeriods } from '../../agent/environment.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { duration, milliseconds } from '../../schema/quantities.js';
import { count, flag } from '../../schema/value-kind.js';
import { isWithin, type Violation } from '../../schema/violation.js';
import type { ProfileSettings } from './profile.js';

/** The props for failover. */
export interface FailoverProps {
  /**
   * Timeouts and other settings for failure detection and failover.
   * @default - set by the profile
   */
  readonly failover?: FailoverOptions;
}

export const failoverKeys: EntriesOf<FailoverProps> = {
  failover: mapping<FailoverOptions>(
    {
      downAfter: duration('3s'),
      failoverTimeout: duration('10s'),
      tiltPeriod: duration('5s'),
      detectNodeLoss: flag(),
      switchOverOnSlowDisk: flag(),
      parallelSyncs: count(1),
      pollPeriods: mapping<PollPeriods>(
        {
          info: duration('1s'),
          ask: duration('500ms'),
          ping: duration('500ms'),
        },
        'pollPeriods: { info: 1s }',
      ),
    },
    'failover: { downAfter: 3s }',
  ),
};

export function resolveFailover({ failover = {} }: FailoverProps, { profile }: ProfileSettings): FailoverSettings {
  const downAfter = failover.downAfter ?? profile.values.downAfter;
  return {
    downAfter,
    failoverTimeout: failover.failoverTimeout ?? Duration.seconds(10),
    tiltPeriod: failover.tiltPeriod ?? Duration.millis(Math.min(5000, 3 * milliseconds(downAfter))),
    detectNodeLoss: failover.detectNodeLoss ?? profile.values.isDurable,
    switchOverOnSlowDisk: failover.switchOverOnSlowDisk ?? true,
    parallelSyncs: failover.parallelSyncs ?? 1,
    pollPeriods: {
      info: failover.pollPeriods?.info ?? Duration.seconds(1),
      ask: failover.pollPeriods?.ask ?? Duration.millis(500),
      ping: failover.pollPeriods?.ping ?? Duration.millis(500),
    },
  };
}

interface Bound {
  /** The path of the prop below `failover`. */
  readonly path: readonly string[];
  readonly value: Duration;
  /** The smallest allowed value, in milliseconds. */
  readonly min: number;
  readonly max: number;
  readonly why: string;
}

export function* nodeLossRules({ detectNodeLoss, profile }: FailoverSettings & ProfileSettings): Generator<Violation> {
  const { name, isDurable } = profile.values;
  if (!detectNodeLoss || isDurable) return;
  yield {
    path: ['failover', 'detectNodeLoss'],
    message: `'detectNodeLoss' must be false in the ${name} profile. Set 'profile: durable', or remove 'detectNodeLoss' and lower 'downAfter' for a faster failover. Except in durable, the replaced master could still acknowledge writes.`,
  };
}

/** @param byProfile the violations of the profile's own, narrower limits on `downAfter` */
export function* failoverRules(settings: FailoverSettings, byProfile: readonly Violation[]): Generator<Violation> {
  yield* byProfile;
  // The bounds below would suggest values that the profile rejects.
  if (byProfile.some(({ path }) => path.at(-1) === 'downAfter')) return;
  const downAfter = milliseconds(settings.downAfter);
  const bounds: Bound[] = [
    {
      path: ['downAfter'],
      value: settings.downAfter,
      min: 500,
      max: 60_000,
      why: 'A shorter value mistakes a scheduling pause for a failure, and a longer value prolongs outages.',
    },
    {
      path: ['failoverTimeout'],
      value: settings.failoverTimeout,
      min: 3000,
      max: 180_000,
      why: 'A promotion takes 1 to 2 s, and a failed election is only retried after twice this timeout.',
    },
    {
      path: ['tiltPeriod'],
      value: settings.tiltPeriod,
      min: 1000,
      // Sentinel refuses to promote a replica that lost its link too early: more than 10 × downAfter before Sentinel
      // marked the master as down. TILT mode delays that marking, and so does the stall that caused it. Of the 10 ×
      // downAfter, 6 are allowed for TILT mode, and 4 for the stall.
      max: 6 * downAfter,
      why: "If TILT mode lasts more than 6 × 'downAfter', Sentinel may consider all replicas too outdated to promote.",
    },
    {
      path: ['pollPeriods', 'ping'],
      value: settings.pollPeriods.ping,
      min: 500,
      max: downAfter,
      why: 'Sentinel only promotes a replica that replied within the last 5 periods, so a very short period can block a failover.',
    },
    {
      path: ['pollPeriods', 'ask'],
      value: settings.pollPeriods.ask,
      min: 500,
      max: 1000,
      why: "After 5 periods, a Sentinel discards another Sentinel's report that the master is down.",
    },
    {
      path: ['pollPeriods', 'info'],
      value: settings.pollPeriods.info,
      min: 300,
      max: 10_000,
      why: "A period below this range only adds load, and the maximum is Sentinel's own default.",
    },
  ];
  // Other bounds depend on downAfter. If downAfter is invalid, only that error is reported.
  const broken = bounds.filter(({ value, min, max }) => !isWithin(milliseconds(value), min, max));
  for (const { path, value, min, max, why } of broken[0]?.path[0] === 'downAfter' ? broken.slice(0, 1) : broken) {
    yield {
      path: ['failover', ...path],
      message: `'${path.at(-1)}' must be ${min} to ${max} ms, got ${milliseconds(value)} ms. Choose a value in this range, or remove it. ${why}`,
    };
  }
  if (!Number.isInteger(settings.parallelSyncs) || settings.parallelSyncs < 1) {
    yield {
      path: ['failover', 'parallelSyncs'],
      message: `'parallelSyncs' must be a whole number of at least 1, got ${settings.parallelSyncs}. Remove it to use 1. With 0, no replica would follow the new master.`,
    };
  }
}
