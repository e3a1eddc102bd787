import { NODE_IMAGE } from '../../kube/images.js';
import { alternatives, type EntriesOf, either, flagOr, mapping, optionsOf } from '../../schema/mappings.js';
import { duration } from '../../schema/quantities.js';
import { count, text } from '../../schema/value-kind.js';
import type { Violation } from '../../schema/violation.js';
import {
  Drill,
  type DrillOptions,
  type VerificationOptions,
  verificationViolations,
} from '../../verification/verification-options.js';
import { imageRules } from './engine.js';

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
    },
    'verification: { readyTimeout: 10m }',
  ),
};

export function resolveVerification({ verification }: VerificationProps): VerificationSettings {
  return { verification: optionsOf(verification) };
}

export function* verificationRules({ verification }: VerificationSettings): Generator<Violation> {
  if (!verification) return;
  for (const { path, message } of verificationViolations(verification))
    yield { path: ['verification', ...path], message };
  yield* imageRules(['verification', 'image'], verification.image, 'node:24');
}
