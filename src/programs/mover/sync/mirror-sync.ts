import { StreamMirror } from '../../replication/stream-mirror.js';
import type { ServerConnection } from '../side.js';
import { offsetOfWriter, type Sync } from './session.js';

/** Copies a migration's writes without translating them. */
export class MirrorSync extends StreamMirror implements Sync {
  readonly keysBehind = 0;
  readonly refusals = [];

  async catchUp(writer: ServerConnection): Promise<void> {
    const offset = await offsetOfWriter(writer, this.source.position.replicationId);
    await this.task.until(() => this.offset >= offset);
  }
}
