import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CONFIRM_CHANNEL } from '../../../contract/agent-keys.js';
import type { ServerInfo } from '../../../contract/agent-status.js';
import { type CloseReason, RELAY_CLIENT_PREFIX, type RelayAccess } from '../../../contract/relay.js';
import type { Address } from '../../../redis/address.js';
import { Connection } from '../../../redis/connection.js';
import type { Endpoint, TlsConnectOptions } from '../../../redis/endpoint.js';
import { serverInfo } from '../../../redis/info.js';
import { describe, isList, type Outcome, type Reply } from '../../../redis/outcome.js';
import { confirmingPeers } from './confirming-peers.js';

/** The timeout of one `WAIT`, after which the acknowledgements are counted again. */
const WAIT_MS = 50;
/** The server's `timeout` setting would close an idle confirmer, and with it the sessions of all blocked clients. */
const KEEP_ALIVE_INTERVAL_MS = 1000;

/** Proof that all replies received before the confirmation began may be sent. */
export interface Confirmation {
  readonly role: ServerInfo['role'];
  /** Changes with the server's role and replication ID. A reply from another term may describe discarded data. */
  readonly term: string;
}

export class NotConfirmed extends Error {
  constructor(
    readonly reason: CloseReason,
    message: string,
  ) {
    super(message);
  }
}

/**
 * The relay's own connection to the server in its pod. It never reconnects, so all its confirmations come from one
 * server process.
 */
export class Confirmer {
  private readonly connection: Connection;
  private role?: ServerInfo['role'];

  constructor(
    server: Address,
    readonly access: RelayAccess,
    drainToken: string,
  ) {
    const setup = [
      ['CLIENT', 'NO-EVICT', 'ON'],
      ['CLIENT', 'SETNAME', RELAY_CLIENT_PREFIX + drainToken],
    ];
    this.connection = Connection.open(relayEndpoint(server, access), { setup });
    const keepAlive = setInterval(() => void this.connection.send(['ROLE']), KEEP_ALIVE_INTERVAL_MS).unref();
    void this.connection.closed.then(() => clearInterval(keepAlive));
  }

  get isClosed(): boolean {
    return this.connection.state === 'closed';
  }

  close(): void {
    this.connection.close();
  }

  /**
   * On a master, waits until enough peers have everything that it has done so far. On a replica, checks that it is
   * connected to its master.
   * @throws NotConfirmed if that is impossible. There is no timeout: `close()` aborts the wait.
   */
  async confirm(): Promise<Confirmation> {
    if (this.role !== 'master') {
      const { info, term } = this.parse(await this.connection.send(['INFO', 'replication']));
      if (info.role === 'replica' && !info.linkUp)
        throw new NotConfirmed('server-unavailable', 'this replica is not connected to a master');
      if (info.role === 'replica') return { role: 'replica', term };
    }
    return this.confirmAsMaster();
  }

  private async confirmAsMaster(): Promise<Confirmation> {
    const { connection } = this;
    const { peers, required } = this.access;
    const start = connection.send(['ROLE']);
    // WAIT only waits for what its own connection has replicated. SPUBLISH is replicated and changes no data.
    // Unlike PUBLISH, it does not reach `PSUBSCRIBE *`, whose message would need another confirmation, and so on forever.
    const published = connection.send(['SPUBLISH', CONFIRM_CHANNEL, '']);
    for (let awaited = required; ; ) {
      const waited = connection.send(['WAIT', String(awaited), String(WAIT_MS)]);
      const { info, term } = this.parse(await connection.send(['INFO', 'replication']));
      const role = replyOf(await start);
      if (info.role !== 'master' || !isList(role) || role[0] !== 'master')
        throw new NotConfirmed('role-changed', 'this server is no longer the master');
      replyOf(await published);
      if (confirmingPeers(info, peers, Number(role[1])) >= required) return { role: 'master', term };
      // If other replicas have satisfied WAIT, the next WAIT must block until one more has acknowledged.
      awaited = Math.max(required, Number(replyOf(await waited)) + 1);
    }
  }

  private parse(outcome: Outcome): { info: ServerInfo; term: string } {
    const text = String(replyOf(outcome));
    const info = serverInfo(text);
    const replicationId = /^master_replid:(\w+)/m.exec(text)?.[1];
    if (!info || !replicationId) throw new NotConfirmed('server-unavailable', 'INFO has no replication section');
    this.role = info.role;
    return { info, term: `${info.role} ${replicationId}` };
  }
}

/** Returns the server's endpoint with the relay's own credentials. */
export function relayEndpoint(server: Address, { user, password, tlsDir, timeoutMs }: RelayAccess): Endpoint {
  const tls = tlsDir === undefined ? undefined : loopbackTls(tlsDir);
  return { ...server, user, password, tls, connectTimeoutMs: timeoutMs };
}

function replyOf(outcome: Outcome): Reply {
  if (outcome.kind === 'reply') return outcome.reply;
  throw new NotConfirmed('server-unavailable', describe(outcome));
}

/** The server is in the same pod, so its certificate is not verified. Clients verify it through the relay. */
function loopbackTls(dir: string): TlsConnectOptions {
  const [cert, key] = ['tls.crt', 'tls.key'].map((file) => readFileSync(join(dir, file)));
  return { cert, key, rejectUnauthorized: false };
}
