import type { MigrationSide } from '../../contract/mover.js';
import type { FeedServerOptions } from '../replication/feed-server.js';
import type { ReceivingTopologyOptions } from '../replication/receiving-topology.js';
import { type Migration, otherParty, type Party, type ResolvedOwnership } from './decide/ownership.js';
import { Fence } from './fence.js';
import { MARKER_KEY, Marker } from './marker.js';
import type { SideConnection } from './side.js';

export interface MoverOptions {
  readonly migration: Migration;
  readonly sides: Readonly<Record<Party, SideConnection>>;
  readonly topology: ReceivingTopologyOptions;
  /** The IP address at which the head reaches the mover to replicate from it. */
  readonly host: string;
  readonly feed: FeedServerOptions;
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
    const { writer } = ownership.record;
    const isSource = (writer === 'external') === (options.migration.direction === 'from');
    this.writer = options.sides[writer];
    this.follower = options.sides[otherParty(writer)];
    this.writerName = isSource ? 'source' : 'target';
    this.followerName = isSource ? 'target' : 'source';
    this.fence = new Fence(ownership.id);
  }

  /** Signs and verifies the current copy's checkpoint, the position from which copying resumes. */
  get marker(): Marker {
    const { migration, topology } = this.options;
    const { id, record } = this.ownership;
    const scope = { ...migration, topology: id, follower: otherParty(record.writer), epoch: record.epoch };
    return new Marker(scope, () => topology.password ?? '');
  }

  /**
   * Restores the write permissions on the side that should accept writes, and deletes the mover's checkpoint key there.
   * Does nothing if no cutover has ever been started.
   */
  async openWriter(): Promise<void> {
    const { id, record } = this.ownership;
    if (record.version === 0) return;
    await this.writer.onServers((server) => this.fence.lift(server));
    await this.writer.onMaster(async (master) => {
      // The key can also belong to another migration, or hold any value that an application has written.
      const value = await master.ask('GET', MARKER_KEY).catch(() => null);
      if (String(value).includes(id)) await master.ask('DEL', MARKER_KEY);
    });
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
