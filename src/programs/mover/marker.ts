import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Migration, Party } from './decide/ownership.js';
import type { Checkpoint } from './decide/sync-plan.js';

/**
 * The key that holds the checkpoint from which copying resumes, on the master that the mover copies to. It is written
 * in the same transaction as the data, so a failover or a restart of that master rolls both back together.
 */
export const MARKER_KEY = 'cdk8s-redis-sentinel:checkpoint';

/** The migration and the side for which a stored checkpoint is valid. */
export interface MarkerScope extends Migration {
  /** The topology's incarnation ID, which changes when the topology is recreated. */
  readonly topology: string;
  readonly follower: Party;
  readonly epoch: number;
}

/**
 * Signs and verifies the checkpoint in `MARKER_KEY`. The checkpoint only determines where copying resumes. The
 * direction of the copy comes from the agents' record.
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
