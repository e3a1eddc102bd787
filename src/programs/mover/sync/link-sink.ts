import { type Argument, encodeCommands } from '../../../redis/encode.js';
import type { ReplicaLink } from '../../replication/replica-link.js';
import type { Checkpoint } from '../decide/sync-plan.js';
import type { KeyCopy } from './key-reader.js';
import type { Sink, StreamWrite, TranslatedWrite } from './sink.js';

/**
 * Sends commands to the head over its replication link. A replica never expires keys by itself, so a delayed command
 * has the same effect there as it had on the source.
 */
export class LinkSink implements Sink {
  /**
   * The position in the source's replication stream up to which commands have been sent. Valid only while the link is
   * open.
   */
  checkpoint?: Checkpoint;

  constructor(readonly link: ReplicaLink) {
    link.keepAlive();
  }

  async apply(writes: readonly TranslatedWrite[], checkpoint: Checkpoint): Promise<ReadonlySet<StreamWrite>> {
    this.checkpoint = checkpoint;
    const parts = writes.flatMap(({ database, bytes }, index) =>
      database === writes[index - 1]?.database ? [bytes] : [encodeCommands([['SELECT', String(database)]]), bytes],
    );
    if (parts.length > 0)
      await this.link.write(Buffer.concat([encodeCommands([['MULTI']]), ...parts, encodeCommands([['EXEC']])]));
    return new Set();
  }

  async replace({ database, commands }: KeyCopy): Promise<undefined> {
    await this.send([['SELECT', String(database)], ...commands]);
  }

  send(commands: readonly (readonly Argument[])[]): Promise<void> {
    return this.link.write(encodeCommands(commands));
  }
}
