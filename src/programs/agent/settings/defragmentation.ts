import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEFRAGMENTATION_SINCE } from '../../../contract/engine/directives.js';
import { isAtLeast } from '../../../contract/versions/version.js';
import { parseInfo } from '../../../redis/info.js';
import type { Link } from '../connections/link.js';
import type { TaskContext } from '../connections/task-context.js';
import { event } from '../state/events.js';

const RETRY_MS = 5000;

/**
 * Turns on active defragmentation in each server process, unless redis.conf sets `activedefrag`. The directive is not in
 * that file by default, because builds with the system's allocator, such as Debian's, would refuse to start.
 */
export class Defragmentation {
  private readonly isConfigured: boolean;
  /** The last server process that has replied to the request, or that is too old for it. */
  private settledRun?: string;
  private retryAt = -Infinity;

  constructor(private readonly context: TaskContext) {
    this.isConfigured = /^activedefrag /m.test(readFileSync(join(context.settings.configDir, 'redis.conf'), 'utf8'));
  }

  /** Sends the request to a new server process. The agent polls that process anyway, so no timer is needed. */
  tick(now: number): number {
    const { run } = this.context.observed.server;
    const link = this.context.transport.localServer;
    if (!this.isConfigured && run !== this.settledRun && now >= this.retryAt && link) {
      this.retryAt = now + RETRY_MS;
      void this.enable(link).then((isSettled) => {
        if (isSettled) this.settledRun = run;
      });
    }
    return Infinity;
  }

  /** Returns false if the request must be repeated. */
  private async enable(link: Link): Promise<boolean> {
    const { engine } = this.context.settings;
    const info = await link.replyTo(['INFO', 'server']);
    const version = parseInfo(String(info)).get(`${engine}_version`);
    if (version === undefined) return false;
    const since = DEFRAGMENTATION_SINCE[engine];
    if (!isAtLeast(version, since)) return this.giveUp(`it can crash versions before ${since}`);
    const outcome = await link.request(['CONFIG', 'SET', 'activedefrag', 'yes']);
    if (outcome.kind !== 'error' || outcome.message.startsWith('BUSY')) return outcome.kind === 'reply';
    return this.giveUp(outcome.message);
  }

  private giveUp(reason: string): true {
    this.context.log(event('defragmentation-off', { reason }));
    return true;
  }
}
