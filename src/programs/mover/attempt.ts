import { MOVER_PHASES, MOVER_STATUS_VERSION, type MoverStatus } from '../../contract/mover.js';
import { hasCutOver } from '../../contract/writer.js';
import { queryInfo } from '../../redis/client.js';
import { totalKeys } from '../../redis/info.js';
import type { ReplaceOptions } from '../replication/receiving-topology.js';
import { flag, gauge, type MetricSample, renderMetrics } from '../runtime/metrics.js';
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
  private readonly copying = Promise.withResolvers<void>();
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

const STARTED_READ_ONLY =
  "The source is new or has lost its volumes, so it is read-only. To move the writes there, run 'cdkrs cutover --back'.";

/** Thrown if the topology has data that did not come from the source. */
export class Independent extends Error {
  constructor() {
    super("The topology has its own data, so the mover copies nothing. Remove 'migrateFrom'.");
  }
}

/**
 * Returns the mover's status for the CLI and for the metrics.
 * @param failure the error that ended the previous attempt to sync. Undefined if the mover stopped it on purpose.
 */
export function statusOf(attempt: Attempt, failure: Error | undefined): MoverStatus {
  const { session, measured } = attempt;
  const keysBehind = session?.sync.keysBehind ?? 0;
  return { version: MOVER_STATUS_VERSION, ...describePhase(attempt, failure), ...measured, keysBehind };
}

function describePhase(attempt: Attempt, failure: Error | undefined): Pick<MoverStatus, 'phase' | 'text'> {
  const { roles, session, isCopying, measured } = attempt;
  if (failure instanceof Independent) return { phase: 'independent', text: failure.message };
  if (roles && session) {
    const { sync, follower } = session;
    const { writerName, followerName } = roles;
    if (sync.refusals[0] !== undefined)
      return { phase: 'waiting', text: `The copy is incomplete. ${sync.refusals[0]}` };
    const lag = sync.offset === undefined ? `${sync.keysBehind} keys` : `${measured.behind} bytes`;
    const isOpen = !follower.isFenced && hasCutOver(roles.ownership.record);
    const hasNoRecord = writerName === 'target' && roles.ownership.record.term === 0;
    const notFenced = isOpen ? ` The ${followerName} cannot be made read-only, so do not write to it.` : '';
    const warning = hasNoRecord ? ` ${STARTED_READ_ONLY}` : notFenced;
    const text = `The ${writerName} accepts writes, and the ${followerName} is ${lag} behind.${warning}`;
    return { phase: writerName === 'source' ? 'following' : 'moved', text };
  }
  if (roles && isCopying) {
    const previous = failure ? ` The previous attempt failed: ${failure.message}` : '';
    return { phase: 'copying', text: `Copying to the ${roles.followerName}: ${measured.keys} keys so far.${previous}` };
  }
  return failure
    ? { phase: 'waiting', text: failure.message }
    : { phase: 'starting', text: 'Connecting to both sides.' };
}

export function metricsOf({ phase, behind, keysBehind, keys }: Omit<MoverStatus, 'version'>): string {
  const phases = MOVER_PHASES.map((name): MetricSample => [{ phase: name }, flag(name === phase)]);
  return renderMetrics('redis_sentinel_mover_', [
    gauge('phase', 'Which side accepts writes, and whether the other side is in sync.', phases),
    gauge('behind_bytes', 'Replication lag in bytes.', behind),
    gauge('behind_keys', 'Number of keys that have changed and still have to be copied.', keysBehind),
    gauge('copied_keys', 'Number of keys on the side that receives the copy.', keys),
  ]);
}
