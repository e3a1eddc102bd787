import { setTimeout as sleep } from 'node:timers/promises';
import { parseInfo } from '../../../redis/info.js';
import type { AgentContext } from '../agent-context.js';
import type { ServerInfo } from '../state/observed-state.js';
import type { MutableServerState } from './drive/transport.js';
import { type ServerConnections, serverQueries } from './server-connections.js';

/** How long one call waits for a snapshot. A longer save continues, and a later call finds its result. */
const SAVE_WAIT_MS = 3000;
const SAVE_POLL_MS = 50;

/** Sends the pod's own server the requests that must be ordered with the agent's work on the volume. */
export class LocalServer {
  constructor(
    private readonly context: AgentContext,
    private readonly servers: ServerConnections,
  ) {}

  /** Returns an INFO that was requested after this call. */
  async info(): Promise<ServerInfo> {
    const seen: MutableServerState = { contact: 'answered', askedAt: 0, infoAt: 0 };
    const query = serverQueries(seen, this.context.memberNames, this.context.settings).info;
    query.take((await this.send('INFO', 'replication', 'persistence', 'keyspace', 'stats')) ?? null, 0, []);
    if (!seen.info) throw new Error('the server does not reply');
    return seen.info;
  }

  /** Resolves once `dump.rdb` has all of the server's data. The server must not be receiving writes. */
  async save(): Promise<void> {
    let isRequested = false;
    for (let waitedMs = 0; waitedMs < SAVE_WAIT_MS; waitedMs += SAVE_POLL_MS) {
      const info = parseInfo(String(await this.send('INFO', 'persistence')));
      const isIdle = info.get('rdb_bgsave_in_progress') === '0' && info.get('loading') === '0';
      if (isIdle && info.get('rdb_changes_since_last_save') === '0' && info.get('rdb_saves') !== '0') return;
      if (isIdle && !isRequested) await this.send('BGSAVE', 'SCHEDULE');
      isRequested ||= isIdle;
      await sleep(SAVE_POLL_MS);
    }
    throw new Error('the server has not saved a snapshot yet');
  }

  private async send(...command: string[]) {
    return this.servers.link(this.context.plan.me)?.replyTo(command);
  }
}
