import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Migration, Party } from './decide/ownership.js';
import type { Checkpoint } from './decide/sync-plan.js';

/**
 * The Redis key in which the mover stores its checkpoint, the position from which copying resumes. The key is on the
 * master that holds the copy, and is written in the same transaction as the data. If a failover or restart loses data,
 * the checkpoint is therefore rolled back with it.
 */
export const MARKER_KEY = 'cdk8s-redis-sentinel:checkpoint';

/** The values that are signed together with a checkpoint, so that it is valid for only one migration and side. */
export interface MarkerScope extends Migration {
  /** The ID of the topology's data set, which changes when the topology is recreated. */
  readonly topology: string;
  readonly follower: Party;
  readonly epoch: number;
}

/**
 * Signs and verifies the checkpoint (the position from which copying resumes) in the Redis key `MARKER_KEY`.
 *
 * The checkpoint does not determine which side is copied to which. Only the agents store that.
 */
export class Marker {
  /** @param secret returns the signing key, which changes with the topology's password */
  constructor(
    private readonly scope: MarkerScope,
    private readonly secret: () => string,
  ) {}

  encode(checkpoint: Checkpoint): string {
    const { topology, direction, external, follower, epoch } = this.scope;
    const body = JSON.stringify({ topology, direction, external, follower, epoch, checkpoint });
    return `${createHmac('sha256', this.secret()).update(`marker ${body}`).digest('hex')} ${body}`;
  }

  /**
   * Returns the checkpoint in a value of `MARKER_KEY`, or undefined if the value was not signed for this migration and
   * side.
   */
  decode(value: unknown): Checkpoint | undefined {
    if (typeof value !== 'string') return undefined;
    try {
      const { checkpoint } = JSON.parse(value.slice(value.indexOf(' ')));
      return timingSafeEqual(Buffer.from(this.encode(checkpoint)), Buffer.from(value)) ? checkpoint : undefined;
    } catch {
      // The value is not JSON, or has the wrong length.
      return undefined;
    }
  }
}
