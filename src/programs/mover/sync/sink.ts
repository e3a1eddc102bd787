import { type Argument, encodeCommands } from '../../../redis/encode.js';
import type { Reply } from '../../../redis/outcome.js';
import { CommandFramer } from '../../replication/framer.js';
import { quoteKey } from '../../replication/rdb/refusals.js';
import type { ReplicaLink } from '../../replication/replica-link.js';
import { type ByteClient, errorIn, ServerError } from '../byte-client.js';
import { CHECKPOINT_KEY, type CheckpointSigner } from '../checkpoint-signer.js';
import type { Checkpoint, EvictionCount } from '../decide/sync-plan.js';
import type { ExpiryProbes } from './expiry-probes.js';
import type { KeyCopy } from './key-reader.js';
import type { StreamWrite, TranslatedWrite } from './stream-write.js';

/** Applies commands to the side that holds the copy. */
export interface Sink {
  /**
   * Applies the writes and saves the checkpoint (the position from which copying resumes) in one atomic step. Returns
   * the writes that may have had a different effect on the copy than on the original.
   */
  apply(writes: readonly TranslatedWrite[], checkpoint: Checkpoint): Promise<ReadonlySet<StreamWrite>>;
  /** Replaces a key in the copy. Returns the server's error if it refuses the value. */
  replace(copy: KeyCopy): Promise<string | undefined>;
}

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

/**
 * Sends commands to a master as an ordinary client. Each transaction also stores the checkpoint (the position from
 * which copying resumes) in the key `CHECKPOINT_KEY`.
 */
export class MasterSink implements Sink {
  /** @param client a connection that already watches `CHECKPOINT_KEY`, so that a write by another client is detected */
  constructor(
    private readonly client: ByteClient,
    private readonly signer: CheckpointSigner,
    private readonly probes: ExpiryProbes,
    private readonly evictions: EvictionCount,
  ) {}

  async apply(writes: readonly TranslatedWrite[], checkpoint: Checkpoint): Promise<ReadonlySet<StreamWrite>> {
    // CHECKPOINT_KEY is deleted first, so that SWAPDB cannot move it to another database.
    const commands: Argument[][] = [
      ['SELECT', '0'],
      ['DEL', CHECKPOINT_KEY],
    ];
    const checks = writes.map((write, index) => {
      if (write.database !== (writes[index - 1]?.database ?? 0)) commands.push(['SELECT', String(write.database)]);
      const start = commands.length;
      for (const probe of this.probes.before(write)) commands.push(probe);
      const probesEnd = commands.length;
      commands.push(...commandsOf(write));
      return { write, start, probesEnd, end: commands.length };
    });
    commands.push(
      ['SELECT', '0'],
      ['SET', CHECKPOINT_KEY, this.signer.encode({ ...checkpoint, evictions: this.evictions })],
    );
    const replies = await this.execute(commands);
    const suspects = checks.filter(({ write, start, probesEnd, end }) => {
      const error = errorIn(replies.slice(start, end));
      if (error !== undefined && write.keys.length === 0) throw new Error(`${write.frame.name} failed: ${error}`);
      return error !== undefined || replies.slice(start, probesEnd).includes(0);
    });
    return new Set(suspects.map(({ write }) => write));
  }

  async replace({ database, key, commands }: KeyCopy): Promise<string | undefined> {
    // Skip CHECKPOINT_KEY. Every transaction overwrites it anyway, and it is watched, so writing it here would cancel the
    // next transaction.
    if (database === 0 && String(key) === CHECKPOINT_KEY) return undefined;
    try {
      await Promise.all([['SELECT', String(database)], ...commands].map((command) => this.client.execute(command)));
      return undefined;
    } catch (error) {
      if (error instanceof ServerError) return `The key ${quoteKey(key)} cannot be copied. ${error.message}`;
      throw error;
    }
  }

  private async execute(commands: readonly Argument[][]): Promise<readonly Reply[]> {
    const { client } = this;
    const [replies] = await Promise.all([client.tryTransaction(commands), client.ask('WATCH', CHECKPOINT_KEY)]);
    if (replies === null) throw new Error(`Another client has changed the key ${CHECKPOINT_KEY}.`);
    // Commands after a failed SELECT have run in the wrong database.
    const failed = commands.findIndex(([name], index) => name === 'SELECT' && errorIn(replies[index] ?? null));
    if (failed < 0) return replies;
    await client.ask('DEL', CHECKPOINT_KEY);
    throw new Error(`The destination of the copy has no database ${commands[failed]?.[1]}.`);
  }
}

function commandsOf({ frame, bytes }: TranslatedWrite): Buffer[][] {
  return bytes === frame.bytes ? [frame.args] : new CommandFramer().push(bytes).map(({ args }) => args);
}
