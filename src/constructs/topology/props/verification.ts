import { DRILL_LIMIT_BOUNDS, DRILL_LIMIT_SECONDS, DRILL_WRITERS } from '../../../contract/verification-limits.js';
import { NODE_IMAGE } from '../../kube/images.js';
import { alternatives, type EntriesOf, either, flagOr, mapping, optionsOf } from '../../schema/mappings.js';
import { duration, seconds } from '../../schema/quantities.js';
import { count, text } from '../../schema/value-kind.js';
import { isWithin, type Violation } from '../../schema/violation.js';
import { Drill, type DrillOptions, type VerificationOptions } from '../../verification/verification-options.js';
import { nodeImageRules } from './engine.js';

/** The props for the verification Job. */
export interface VerificationProps {
  /**
   * Creates a Job that connects like an application and checks that the topology is healthy.
   * @default false
   */
  readonly verification?: boolean | VerificationOptions;
}

export interface VerificationSettings {
  /** The options of the verification Job. Undefined if it is disabled. */
  readonly verification?: VerificationOptions;
}

/** The keys that represent the class `Drill` in a topology file. */
interface DrillFields {
  /** Makes the Job trigger a switchover. The Job fails if any acknowledged write is lost. */
  readonly switchover?: DrillOptions;
  /**
   * Makes the Job wait for a failover that you cause. A lost write fails the Job only if a replica had confirmed it.
   */
  readonly observe?: DrillOptions;
}

const drillKeys = (example: string) => mapping<DrillOptions>({ limit: duration('1m'), writers: count(4) }, example);

const drill = alternatives<DrillFields, object, Drill>(
  { switchover: drillKeys('switchover: { limit: 1m }'), observe: drillKeys('observe: { limit: 5m }') },
  {},
  ({ switchover, observe }) => (switchover ? Drill.switchover(switchover) : Drill.observe(observe)),
);

export const verificationKeys: EntriesOf<VerificationProps> = {
  verification: flagOr<VerificationOptions>(
    {
      drill: either({ switchover: Drill.switchover(), observe: Drill.observe() }, drill),
      image: text(NODE_IMAGE),
      readyTimeout: duration('5m'),
      ttl: duration('1h'),
      compareKeys: count(1000),
    },
    'verification: { readyTimeout: 10m }',
  ),
};

export function resolveVerification({ verification }: VerificationProps): VerificationSettings {
  return { verification: optionsOf(verification) };
}

const MAX_COMPARED_KEYS = 10_000;

const DURATIONS = [
  { prop: 'readyTimeout', min: 1, example: '5m', why: 'It limits how long the Job waits for the topology.' },
  { prop: 'ttl', min: 0, example: '1h', why: 'Kubernetes does not accept fractions of a second.' },
] as const;

export function* verificationRules({ verification }: VerificationSettings): Generator<Violation> {
  if (!verification) return;
  for (const { prop, min, example, why } of DURATIONS) {
    const value = verification[prop] && seconds(verification[prop]);
    if (value === undefined || (Number.isInteger(value) && value >= min)) continue;
    yield {
      path: ['verification', prop],
      message: `'${prop}' must be whole seconds, at least ${min}, got ${value} s. Use a value such as ${example}, or remove it. ${why}`,
    };
  }
  if (!isWithin(verification.compareKeys ?? 1, 1, MAX_COMPARED_KEYS)) {
    yield {
      path: ['verification', 'compareKeys'],
      message: `'compareKeys' must be a whole number from 1 to ${MAX_COMPARED_KEYS}, got ${verification.compareKeys}. Use a value such as 1000, or remove it. The comparison adds load to the master.`,
    };
  }
  if (verification.drill) yield* drillRules(verification.drill);
  yield* nodeImageRules(['verification', 'image'], verification.image);
}

function* drillRules(drill: Drill): Generator<Violation> {
  const path = ['verification', 'drill', drill.mode];
  const { min, max } = DRILL_LIMIT_BOUNDS;
  const limit = seconds(drill.limit);
  if (!isWithin(limit, min, max)) {
    yield {
      path: [...path, 'limit'],
      message: `'limit' must be whole seconds from ${min} to ${max} s, got ${limit} s. Choose a value in this range, or remove it to use ${DRILL_LIMIT_SECONDS[drill.mode]} s. A shorter limit leaves too little time to recover, and with a longer one the drill would write too many keys.`,
    };
  }
  if (!isWithin(drill.writers, 1, DRILL_WRITERS.max)) {
    yield {
      path: [...path, 'writers'],
      message: `'writers' must be a whole number from 1 to ${DRILL_WRITERS.max}, got ${drill.writers}. Remove it to use ${DRILL_WRITERS.default}. Each writer connects to the master and every Sentinel.`,
    };
  }
}
