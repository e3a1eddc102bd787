import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Migration, Party } from './decide/ownership.js';
import type { Checkpoint } from './decide/sync-plan.js';

/**
 * The key in which a master that the mover writes to keeps its checkpoint. It is written in the same transaction as the
 * data, so a failover or a restart of that master rolls both back together.
 */
export const MARKER_KEY = 'cdk8s-redis-sentinel:checkpoint';

/** The migration and the side that a marker is valid for. */
export interface MarkerScope extends Migration {
  /** The topology's incarnation ID. */
  readonly topology: string;
  readonly follower: Party;
  readonly epoch: number;
}

/** Signs and verifies markers. A marker only says where to resume: the agents' record decides which side follows. */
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

  /** Returns undefined unless the value is a marker that was signed for this scope. */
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
