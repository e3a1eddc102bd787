import { queryInfo } from '../../redis/client.js';
import { totalKeys } from '../../redis/info.js';
import type { ReplaceOptions } from '../replication/replace-data.js';
import { deferred } from '../runtime/deferred.js';
import { Task } from '../runtime/task.js';
import type { Roles } from './roles.js';
import type { SyncSession } from './sync/session.js';

export type DiscardOptions = Omit<ReplaceOptions, 'keys'>;

/**
 * One attempt to keep a migration's copy in sync with the side that accepts writes, which can be the source or the
 * target. The attempt lasts until something fails, or until a cutover swaps the roles of the two sides.
 */
export class Attempt {
  readonly task = new Task();
  /**
   * Which side accepts writes, and which holds the copy. Undefined until the mover has read this from the agents, and
   * has made sure that the first side is writable.
   */
  roles?: Roles;
  /** The running sync. Undefined unless the copy is complete and in sync. */
  session?: SyncSession;
  isCopying = false;
  /** The number of keys in the copy, and the copy's lag in bytes, at the last `measure()`. */
  measured = { keys: 0, behind: 0 };
  private readonly copying = deferred<void>();
  /** Resolves when a full sync starts. */
  readonly copyStarted = this.copying.promise;

  /** @param discard set if a user has asked to replace the copy */
  constructor(readonly discard?: DiscardOptions) {}

  onCopying(): void {
    this.isCopying = true;
    this.copying.resolve();
  }

  async measure(): Promise<void> {
    const { roles, session } = this;
    if (!roles || !(session || this.isCopying)) return;
    const head = roles.options.topology.servers[roles.ownership.head ?? -1];
    const follower = head ?? (await roles.follower.masterEndpoint());
    const writer = await roles.writer.onMaster((master) => master.info('replication'));
    const forwarded = session?.sync.offset ?? Number.POSITIVE_INFINITY;
    const behind = Math.max(0, Number(writer.get('master_repl_offset')) - forwarded);
    this.measured = { keys: totalKeys(await queryInfo(follower)), behind };
  }
}
