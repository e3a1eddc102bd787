import { parseInfo } from '../../../redis/info.js';
import { describe, type Outcome } from '../../../redis/outcome.js';
import type { AgentContext } from '../agent-context.js';
import type { ServerConnections } from '../connections/server-connections.js';
import { event } from '../state/events.js';
import { makeRoomForSnapshot, noteNoSnapshot, noteSnapshot } from '../storage/restart-note.js';
import type { EngineContainer } from './container.js';

const MIB = 2 ** 20;
/**
 * Matches the INFO of a server that has or had hash fields with a TTL. A restarted server may resume only if it gets the
 * same data by applying the missed writes late. Redis 8.8 does not for such fields: it ignores a replicated HPERSIST, and
 * restarts HINCRBY at 0, once the field's old TTL has passed.
 */
const USES_FIELD_TTLS = /subexpiry=[1-9]|^cmdstat_h(p?expire|setex|getex)/m;
const UNFINISHED =
  'the server was killed before it had saved a snapshot. If that happens in every update, raise pod.terminationGracePeriod';

/** The server's container, and how its runs have ended. */
interface ServerLifecycle {
  readonly redis: EngineContainer;
  hasExitedCleanly(token: string): boolean;
}

/**
 * Makes a stopping replica save a snapshot, from which its next start can resume replication (see engine/decide/start.ts).
 *
 * The server saves the snapshot on SIGTERM, after its last write to the AOF, and does not exit if that fails. An exit
 * status of 0 therefore proves that both files have the same data.
 */
export class RestartSnapshot {
  /** The run of the server that will save a snapshot. */
  private requestedToken?: string;

  constructor(
    private readonly context: AgentContext,
    private readonly servers: ServerConnections,
    private readonly lifecycle: ServerLifecycle,
  ) {}

  /**
   * Configures the server to save a snapshot on SIGTERM, or records why it will not.
   * @param obstacle the reason against a snapshot that the decision has found, if any
   */
  async request(obstacle: string | undefined): Promise<void> {
    const { settings, log } = this.context;
    const token = this.lifecycle.redis.runningToken;
    // A server that is configured with snapshots saves and loads them by itself.
    if (!settings.persistent || settings.snapshots || token === undefined) return;
    const reason = obstacle ?? (await this.configure(token));
    if (reason !== undefined) log(event('snapshot-skipped', {}, reason));
    await noteNoSnapshot(settings.dataDir, reason ?? UNFINISHED);
  }

  /** Marks the snapshot as usable if the server has saved it. Call this after the server's exit. */
  async finish(): Promise<void> {
    const { settings, log } = this.context;
    if (!this.requestedToken) return;
    if (!this.lifecycle.hasExitedCleanly(this.requestedToken)) return log(event('snapshot-skipped', {}, UNFINISHED));
    await noteSnapshot(settings.dataDir);
    log(event('snapshot-saved'));
  }

  /** Returns the reason if the server will not save a snapshot. */
  private async configure(token: string): Promise<string | undefined> {
    const reply = await this.send(['INFO', 'memory', 'replication', 'keyspace', 'commandstats']);
    if (reply.kind !== 'reply') return `INFO failed: ${describe(reply)}`;
    if (this.context.settings.engine === 'redis' && USES_FIELD_TTLS.test(String(reply.reply)))
      return 'hash fields have TTLs, and Redis can lose late changes to such fields';
    const info = parseInfo(String(reply.reply));
    const freeBytes = await makeRoomForSnapshot(this.context.settings.dataDir);
    // A snapshot is smaller than the same data in memory.
    const [needed, free] = [Number(info.get('used_memory')) / MIB, freeBytes / MIB];
    if (free < needed)
      return `a snapshot needs up to ${Math.ceil(needed)} MiB, but the volume has ${Math.floor(free)} MiB free. Enlarge the volume`;
    const outcome = await this.send(['CONFIG', 'SET', 'shutdown-on-sigterm', 'save']);
    if (outcome.kind !== 'reply') return `CONFIG SET failed: ${describe(outcome)}`;
    this.requestedToken = token;
    return undefined;
  }

  private async send(command: readonly string[]): Promise<Outcome> {
    return this.servers.link(this.context.plan.me)?.request(command) ?? { kind: 'silent', afterMs: 0 };
  }
}
