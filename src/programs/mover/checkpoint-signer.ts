import { createHmac, timingSafeEqual } from 'node:crypto';
import { RESERVED_PREFIX } from '../../contract/agent-keys.js';
import type { RecordedMigration } from '../../contract/writer.js';
import type { Checkpoint } from './decide/sync-plan.js';

/**
 * The Redis key in which the mover stores its checkpoint, the position from which copying resumes. The key is on the
 * external master, and is written in the same transaction as the data. If a failover or restart loses data,
 * the checkpoint is therefore rolled back with it.
 */
export const CHECKPOINT_KEY = `${RESERVED_PREFIX}mover:checkpoint`;

/** The values that are signed together with a checkpoint, so that it is valid for only one migration and writer term. */
export interface CheckpointScope extends RecordedMigration {
  readonly term: number;
}

/**
 * Signs and verifies the checkpoint (the position from which copying resumes) in the Redis key `CHECKPOINT_KEY`.
 *
 * The checkpoint does not determine which side is copied to which. Only the agents store that.
 */
export class CheckpointSigner {
  /** @param secret returns the signing key, which changes with the topology's password */
  constructor(
    private readonly scope: CheckpointScope,
    private readonly secret: () => string,
  ) {}

  /** The value of `CHECKPOINT_KEY` while the initial copy is running. */
  get incomplete(): string {
    return `copying ${this.scope.id}`;
  }

  /** Whether this migration has written the value, even if with an earlier password or in an earlier writer term. */
  isOwn(value: unknown): boolean {
    return value === this.incomplete || String(value).includes(`{"id":"${this.scope.id}",`);
  }

  encode(checkpoint: Checkpoint): string {
    const { id, direction, external, term } = this.scope;
    const body = JSON.stringify({ id, direction, external, term, checkpoint });
    return `${createHmac('sha256', this.secret()).update(`marker ${body}`).digest('hex')} ${body}`;
  }

  /**
   * Returns the checkpoint in a value of `CHECKPOINT_KEY`, or undefined if the value was not signed for this migration and
   * writer term.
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
