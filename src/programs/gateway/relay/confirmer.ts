import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CONFIRM_CHANNEL } from '../../../contract/agent-keys.js';
import type { ServerInfo } from '../../../contract/agent-status.js';
import { type CloseReason, RELAY_CLIENT_PREFIX, type RelayAccess } from '../../../contract/relay.js';
import type { Address } from '../../../redis/address.js';
import { Connection } from '../../../redis/connection.js';
import type { Endpoint, TlsConnectOptions } from '../../../redis/endpoint.js';
import { parseInfo, replicasIn, serverInfo } from '../../../redis/info.js';
import { describe, isList, type Outcome, type Reply } from '../../../redis/outcome.js';
import { confirmingPeers } from './confirming-peers.js';

/** The timeout of one `WAIT` command. After each timeout, the replicas' acknowledgements are counted again. */
const WAIT_TIMEOUT_MS = 50;
/**
 * How often the relay sends a command to keep its own connection to the server open. Otherwise the server's `timeout`
 * setting would close that connection when it is idle. The relay would then disconnect all clients, including those
 * that wait in a blocking command.
 */
const KEEP_ALIVE_INTERVAL_MS = 1000;

/**
 * The result of a successful `Confirmer.confirm()`. The relay may now send all replies that it received before the
 * call.
 */
export interface Confirmation {
  readonly role: ServerInfo['role'];
  /**
   * The server's role and replication ID as one string. If this value changes, the replies that were received earlier
   * may describe data that the server has discarded.
   */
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
 * Checks that the replies of the pod's server are safe to send to clients. This class has its own connection to the
 * server and never reconnects, so all its results come from the same server process.
 */
export class Confirmer {
  private readonly connection: Connection;
  private role?: ServerInfo['role'];
  private hasWaitAof = true;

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
   * On a master, waits until it and enough of the topology's replicas have all writes on disk. On a replica,
   * checks that it is connected to its master.
   * @throws NotConfirmed if the check fails. There is no timeout: `close()` aborts the wait.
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
    // WAIT only covers writes from its own connection, so send SPUBLISH, which is replicated but changes no data.
    // PUBLISH would cause an endless loop: its message would reach clients that run `PSUBSCRIBE *`, and delivering it
    // would need another confirmation.
    const published = connection.send(['SPUBLISH', CONFIRM_CHANNEL, '']);
    // A replica reports its fsynced offset before it fsyncs the writes that arrived with the request, and then not for
    // a second. WAITAOF is therefore sent only after WAIT has shown that the peers have processed the writes.
    for (let wait = ['WAIT', String(required)]; ; ) {
      const waited = connection.send([...wait, String(WAIT_TIMEOUT_MS)]);
      // This WAITAOF does not block, so it describes the same replicas as INFO.
      const fsynced = this.hasWaitAof ? connection.send(['WAITAOF', '0', '0', '0']) : undefined;
      const listed = await connection.send(['INFO', 'replication']);
      const { info, term } = this.parse(listed);
      const role = replyOf(await start);
      if (info.role !== 'master' || !isList(role) || role[0] !== 'master')
        throw new NotConfirmed('role-changed', 'this server is no longer the master');
      replyOf(await published);
      const acknowledged = Number(replyOf(await waited)) || 0;
      const { own, foreign } = confirmingPeers(replicasIn(parseInfo(String(replyOf(listed)))), peers, Number(role[1]));
      // WAIT may have counted replicas that are not part of the topology. The next WAIT therefore asks for one more.
      if (own < required) wait = ['WAIT', String(Math.max(required, acknowledged + 1))];
      else if (this.isOnDisk(await fsynced, required + foreign)) return { role: 'master', term };
      else wait = ['WAITAOF', '1', String(required + foreign)];
    }
  }

  /** Evaluates the reply to `WAITAOF`. Redis 7.0 lacks that command, so an acknowledgement has to suffice there. */
  private isOnDisk(fsynced: Outcome | undefined, replicas: number): boolean {
    if (fsynced?.kind === 'error' && fsynced.message.startsWith('ERR unknown command')) this.hasWaitAof = false;
    if (!fsynced || !this.hasWaitAof) return true;
    const counts = replyOf(fsynced);
    return isList(counts) && counts[0] === 1 && Number(counts[1]) >= replicas;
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

export function relayEndpoint(server: Address, { user, password, tlsDir, timeoutMs }: RelayAccess): Endpoint {
  const tls = tlsDir === undefined ? undefined : loopbackTls(tlsDir);
  return { ...server, user, password, tls, connectTimeoutMs: timeoutMs };
}

function replyOf(outcome: Outcome): Reply {
  if (outcome.kind === 'reply') return outcome.reply;
  throw new NotConfirmed('server-unavailable', describe(outcome));
}

/**
 * Returns the TLS options for connecting to the server in this pod. The relay does not verify the server's certificate.
 * Clients verify it themselves, because their TLS connections pass through the relay.
 */
function loopbackTls(dir: string): TlsConnectOptions {
  const [cert, key] = ['tls.crt', 'tls.key'].map((file) => readFileSync(join(dir, file)));
  return { cert, key, rejectUnauthorized: false };
}
