import type { Task } from '../runtime/task.js';
import { CommandFramer } from './framer.js';
import type { ReplicaLink } from './replica-link.js';
import type { SourceLink } from './source-link.js';
import { silencePublish } from './translate-command.js';

/**
 * Thrown if the source's replication stream cannot be passed on unchanged. The mover has to start a new full sync, and
 * translate the commands.
 */
export class NeedsTranslation extends Error {}

/**
 * Passes the source's replication stream on to a replica byte for byte, so both ends have the same replication offsets.
 */
export class StreamMirror {
  private isFrozen = false;

  /**
   * @param translated the names of commands that need translation, because the head would apply them incorrectly. If
   *   the source sends one of them, the sync stops with `NeedsTranslation`.
   */
  constructor(
    protected readonly source: SourceLink,
    private readonly head: ReplicaLink,
    private readonly translated: readonly string[],
    protected readonly task: Task,
  ) {
    task.spawn(this.forward());
  }

  get offset(): number {
    return this.head.offset;
  }

  freeze(): void {
    this.isFrozen = true;
  }

  private async forward(): Promise<void> {
    const { source, head, task } = this;
    const framer = new CommandFramer();
    try {
      for await (const chunk of source.stream()) {
        if (this.isFrozen) return;
        const frames = framer.push(chunk);
        for (const frame of frames) {
          if (this.translated.includes(frame.name)) throw new NeedsTranslation(`The source has sent ${frame.name}.`);
          silencePublish(frame);
        }
        await head.write(Buffer.concat(frames.map(({ bytes }) => bytes)));
        source.acknowledge(Math.max(0, head.acknowledged));
        task.notify();
      }
    } catch (error) {
      // Ignore errors after `freeze()`. They would close the link to the head, which the promotion needs even if the
      // source has failed.
      if (!this.isFrozen) throw error;
    }
  }
}
