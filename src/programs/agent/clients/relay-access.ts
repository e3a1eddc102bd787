import { join } from 'node:path';
import { RELAY_ACCESS_FILE, type RelayAccess } from '../../../contract/relay.js';
import { internalLogin } from '../../../redis/internal-users.js';
import type { AgentContext } from '../agent-context.js';
import { replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { dialsTls } from '../secrets/tls-store.js';
import { errorEvent } from '../state/events.js';

const WRITE_RETRY_MS = 1000;

/**
 * Writes the file from which the gateway sidecar reads how to connect to the server (`RelayAccess`). This class keeps
 * the file up to date with the current password and certificate.
 */
export class RelayAccessWriter {
  private written?: string;
  private retryAt = -Infinity;

  constructor(private readonly context: AgentContext) {}

  /** Writes the file if its content has changed. Returns when to call this method again. */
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
      this.context.log(errorEvent(`volume: cannot write ${path}: ${(error as Error).message}`));
      this.retryAt = now + WRITE_RETRY_MS;
      return this.retryAt;
    }
  }

  private get access(): RelayAccess {
    const { settings, plan, passwords, tlsStore, memberNames } = this.context;
    return {
      ...internalLogin('gateway', passwords.used),
      tlsDir: dialsTls(settings) ? tlsStore?.config.dir : undefined,
      peers: plan.servers.filter((server) => server !== plan.me),
      aliases: memberNames.aliases,
      required: plan.minReplicas,
      timeoutMs: plan.downAfter,
    };
  }
}

/**
 * Returns the ACL rules that apply to every user except the pod's own agent:
 * - In `durable`, they forbid role changes (rule 1 in docs/protocol.md).
 * - In `durable` on Valkey, they forbid `CLIENT CAPA`. After `CLIENT CAPA redirect`, a replica would send a client straight
 *   to the master, bypassing the gateway.
 */
export function commonAclRules({
  engine,
  gatewayPort,
  isDurable,
}: Pick<AgentSettings, 'engine' | 'gatewayPort' | 'isDurable'>): string[] {
  return [
    ...(isDurable ? ['-replicaof', '-slaveof', '-failover'] : []),
    ...(engine === 'valkey' && gatewayPort !== undefined ? ['-client|capa'] : []),
  ];
}
