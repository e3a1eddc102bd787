import { queryInfo, totalKeys } from '../replication/query.js';
import { deferred } from '../runtime/deferred.js';
import type { Roles } from './roles.js';
import type { SyncSession } from './sync/session.js';
import { Task } from './task.js';

/** One try at keeping the follower in sync. It lasts until something fails or a cutover changes the roles. */
export class Attempt {
  readonly task = new Task();
  /** Known once the agents have replied and the writer is open. */
  roles?: Roles;
  /** Set while the copy is complete and in sync. */
  session?: SyncSession;
  isCopying = false;
  /** The number of keys on the follower, and its lag in bytes, at the last measurement. */
  measured = { keys: 0, behind: 0 };
  private readonly copying = deferred<void>();
  /** Resolves when a full sync starts. */
  readonly copyStarted = this.copying.promise;

  /** @param isDiscarded a person has ordered that the follower's data be replaced */
  constructor(readonly isDiscarded: boolean) {}

  onCopying(): void {
    this.isCopying = true;
    this.copying.resolve();
  }

  /** Updates the figures that the status shows. */
  async measure(): Promise<void> {
    const { roles, session } = this;
    if (!roles || !(session || this.isCopying)) return;
    const [head] = roles.options.topology.servers;
    const follower = roles.ownership.isReceiving && head ? head : await roles.follower.masterEndpoint();
    const writer = await roles.writer.onMaster((master) => master.info('replication'));
    const forwarded = session?.sync.offset ?? Number.POSITIVE_INFINITY;
    const behind = Math.max(0, Number(writer.get('master_repl_offset')) - forwarded);
    this.measured = { keys: totalKeys(await queryInfo(follower)), behind };
  }
}
