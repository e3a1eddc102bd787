import type { MigrationSide } from '../../contract/mover.js';
import { hasCutOver, type Migration } from '../../contract/writer.js';
import type { FeederOptions } from '../replication/feeder-settings.js';
import { CHECKPOINT_KEY, CheckpointSigner } from './checkpoint-signer.js';
import type { ResolvedOwnership } from './decide/ownership.js';
import { Fence } from './fence.js';
import { onEachServer, ServerConnection, type SideConnection } from './side.js';

export interface MoverOptions extends FeederOptions {
  readonly migration: Migration;
  /** The topology that the mover belongs to, and the external Redis in `migrateFrom` or `migrateTo`. */
  readonly sides: Readonly<Record<'topology' | 'external', SideConnection>>;
}

/** The roles of the two sides until the next cutover. The `writer` accepts writes, and the `follower` holds a copy. */
export class Roles {
  readonly writer: SideConnection;
  readonly follower: SideConnection;
  readonly writerName: MigrationSide;
  readonly followerName: MigrationSide;
  readonly fence: Fence;

  constructor(
    readonly options: MoverOptions,
    readonly ownership: ResolvedOwnership,
  ) {
    const { isReceiving } = ownership;
    const { topology, external } = options.sides;
    const isSource = isReceiving === (options.migration.direction === 'from');
    this.writer = isReceiving ? external : topology;
    this.follower = isReceiving ? topology : external;
    this.writerName = isSource ? 'source' : 'target';
    this.followerName = isSource ? 'target' : 'source';
    this.fence = new Fence(ownership.record.migration.id);
  }

  /** Signs and verifies the current copy's checkpoint, the position from which copying resumes. */
  get signer(): CheckpointSigner {
    const { migration, term } = this.ownership.record;
    return new CheckpointSigner({ ...migration, term }, () => this.options.topology.password ?? '');
  }

  /**
   * Restores the write permissions on the side that should accept writes, and deletes the mover's checkpoint key there.
   * Does nothing if no cutover has ever been started.
   */
  async openWriter(): Promise<void> {
    const { record, isReceiving } = this.ownership;
    if (record.version === 0) return;
    // The agents keep a demoted topology read-only. Its users need their permissions back for any later promotion.
    if (isReceiving && hasCutOver(record)) {
      await onEachServer(this.topologyServers(), async (server) => {
        if ((await server.info('replication')).get('role') !== 'master') await this.fence.lift(server);
      });
    }
    await this.writer.onServers((server) => this.fence.lift(server));
    await this.writer.onMaster(async (master) => {
      // The key can also belong to another migration, or hold any value that an application has written.
      const value = await master.ask('GET', CHECKPOINT_KEY).catch(() => null);
      if (this.signer.isOwn(value)) await master.ask('DEL', CHECKPOINT_KEY);
    });
  }

  /**
   * Whether the external Redis should accept writes, but a cutover that the topology has no record of has made it
   * read-only. That happens if the topology loses its volumes after a cutover.
   */
  async isWriterFenced(): Promise<boolean> {
    if (!this.ownership.isReceiving) return false;
    return (await this.writer.onMaster((master) => this.fence.others(master))).length > 0;
  }

  /** Restores the write permissions that other migrations have removed on the side that should accept writes. */
  async liftOtherFences(): Promise<void> {
    await this.writer.onServers(async (server) => {
      for (const id of await this.fence.others(server)) await new Fence(id).lift(server);
    });
    // This write also proves that the master accepts writes.
    await this.writer.onMaster((master) => master.ask('DEL', CHECKPOINT_KEY));
  }

  /** Connects to the topology's servers without its Sentinels, which normally do not run while it is read-only. */
  topologyServers(): ServerConnection[] {
    return this.options.topology.servers.map(ServerConnection.at);
  }

  /**
   * Throws if the source and the target are the same server. That happens after the source's Service has been pointed
   * at the target.
   */
  async assertDistinct(): Promise<void> {
    const idOf = (side: SideConnection) => side.onMaster(async (master) => (await master.info('server')).get('run_id'));
    const [writer, follower] = await Promise.all([idOf(this.writer), idOf(this.follower)]);
    if (writer === undefined || writer !== follower) return;
    const { direction, external } = this.options.migration;
    const key = direction === 'from' ? 'migrateFrom' : 'migrateTo';
    throw new Error(`The address ${external} reaches the topology itself. Correct or remove '${key}'.`);
  }
}
