import { request } from 'node:http';
import { join } from 'node:path';
import { DRAIN_PATH, RELAY_ACCESS_FILE, type RelayAccess } from '../../contract/relay.js';
import type { AgentContext } from './agent-context.js';
import { loginOf } from './auth/accounts.js';
import { event } from './events.js';
import { replaceFile } from './files.js';

/** A relay that has not drained by then does not delay the switchover any longer. Its clients get errors instead. */
const DRAIN_TIMEOUT_MS = 100;
const WRITE_RETRY_MS = 1000;

/** Keeps the relay's access file up to date with the password and the certificate in force. */
export class RelayAccessWriter {
  private written?: string;
  private retryAt = -Infinity;

  constructor(private readonly context: AgentContext) {}

  /** Returns the time at which it must be called again. */
  tick(now: number): number {
    const text = JSON.stringify(this.access);
    if (text === this.written) return Infinity;
    if (now < this.retryAt) return this.retryAt;
    const path = join(this.context.settings.runDir, RELAY_ACCESS_FILE);
    try {
      replaceFile(path, text);
      this.written = text;
      return Infinity;
    } catch (error) {
      this.context.log(event('error', {}, `volume: cannot write ${path}: ${(error as Error).message}`));
      this.retryAt = now + WRITE_RETRY_MS;
      return this.retryAt;
    }
  }

  private get access(): RelayAccess {
    const { settings, plan, passwords, tlsStore } = this.context;
    return {
      ...loginOf(settings, 'gateway', passwords.used),
      tlsDir: tlsStore?.config.dir,
      peers: plan.servers.filter((server) => server !== plan.me),
      required: plan.minReplicas,
      timeoutMs: plan.downAfter,
    };
  }
}

/** Asks the relay to release the replies that it holds, and calls `done` once, whether or not that succeeded. */
export function drainRelay(host: string, port: number, done: () => void): void {
  const signal = AbortSignal.timeout(DRAIN_TIMEOUT_MS);
  request({ host, port, path: DRAIN_PATH, method: 'POST', agent: false, signal }, (response) => response.resume())
    .on('error', () => {})
    .once('close', done)
    .end();
}
