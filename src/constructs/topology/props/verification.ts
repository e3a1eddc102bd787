import type { Duration } from 'cdk8s';
import { NODE_IMAGE } from '../../kube/images.js';
import { type EntriesOf, either, flagOr, mapping, ways } from '../../schema/mappings.js';
import { duration } from '../../schema/quantities.js';
import { count, named, text } from '../../schema/values.js';
import { Drill, type DrillProps } from '../../verification/drill.js';
import { verificationFaults } from '../../verification/verification-faults.js';
import { VerificationHook } from '../../verification/verification-hook.js';
import { fault, type Violation } from '../violation.js';
import { isImage } from './engine.js';

/** How the verification's Job runs. */
export interface VerificationOptions {
  /**
   * Tests a failover under load after the checks have passed.
   * @default - no drill; the Job only writes its own keys
   */
  readonly drill?: Drill;
  /**
   * Makes Argo CD or Flux run the verification Job again on deployment.
   * @default - the Job runs when it is first applied, and again when its spec changes
   */
  readonly hook?: VerificationHook;
  /** The image of the verification Job. It must contain Node.js 20 or newer. @default - the agents' image */
  readonly image?: string;
  /** The time that the Job waits for the topology to become ready, in whole seconds. @default Duration.minutes(5) */
  readonly readyTimeout?: Duration;
  /**
   * The time after which Kubernetes deletes the finished Job, in whole seconds. A GitOps tool then creates the Job
   * again.
   * @default - the Job and its result are kept
   */
  readonly ttl?: Duration;
}

/** The props about verification. */
export interface VerificationProps {
  /**
   * Creates a Job that connects like an application and checks that the topology is healthy.
   * @default false
   */
  readonly verification?: boolean | VerificationOptions;
}

export interface VerificationSettings {
  /** Absent: there is none. */
  readonly verification?: VerificationOptions;
}

/** `Drill` in a topology file. */
interface DrillFields {
  /** Makes the Job trigger a switchover. No acknowledged write may be lost. */
  readonly switchover?: DrillProps;
  /** Makes the Job wait for a failover that you cause. Writes that no replica confirmed may be lost. */
  readonly observe?: DrillProps;
}

const drillKeys = (example: string) => mapping<DrillProps>({ limit: duration('1m'), writers: count(4) }, example);

const drill = ways<DrillFields, object, Drill>(
  { switchover: drillKeys('switchover: { limit: 1m }'), observe: drillKeys('observe: { limit: 5m }') },
  {},
  ({ switchover, observe }) => (switchover ? Drill.switchover(switchover) : Drill.observe(observe)),
);

export const verificationKeys: EntriesOf<VerificationProps> = {
  verification: flagOr<VerificationOptions>(
    {
      drill: either({ switchover: Drill.switchover(), observe: Drill.observe() }, drill),
      hook: named({ argo: VerificationHook.argoPostSync(), flux: VerificationHook.fluxForce() }),
      image: text(NODE_IMAGE),
      readyTimeout: duration('5m'),
      ttl: duration('1h'),
    },
    'verification: { hook: argo }',
  ),
};

export function resolveVerification({ verification = false }: VerificationProps): VerificationSettings {
  return { verification: verification === true ? {} : verification || undefined };
}

export function* verificationRules({ verification }: VerificationSettings): Generator<Violation> {
  if (!verification) return;
  for (const { path, message } of verificationFaults(verification)) yield { path: ['verification', ...path], message };
  if (verification.image !== undefined && !isImage(verification.image)) {
    yield fault(
      ['verification', 'image'],
      "'verification.image' must be an image as it is pulled",
      verification.image,
      'write it as registry.example.com/node:24',
    );
  }
}
