import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CONFIRM_CHANNEL } from '../../../contract/agent-keys.js';
import type { RelayAccess } from '../../../contract/relay.js';
import type { Address } from '../../../redis/address.js';
import { ask, Connection } from '../../../redis/connection.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { parseInfo, replicasIn } from '../../../redis/info.js';
import { type Failure, isList, type Outcome } from '../../../redis/outcome.js';
import {
  RELAY_WAIT_MS,
  type RelayLink,
  type ReplicationView,
  type WaitCommand,
  type WaitResult,
} from '../drive/host.js';

/** How often a link sends a command, so that the server's `timeout` setting does not close it. */
const KEEP_ALIVE_INTERVAL_MS = 1000;
const INFO = ['INFO', 'replication'];

/** One of the relay's own connections to the pod's server. */
export class ServerLink implements RelayLink {
  private readonly connection: Connection;
  private hasWaitAof = true;

  constructor(endpoint: Endpoint) {
    const setName = ['CLIENT', 'SETNAME', 'relay-confirm'];
    this.connection = Connection.open(endpoint, { setup: [['CLIENT', 'NO-EVICT', 'ON'], setName] });
    // The name is the keep-alive, because a busy server refuses the first attempt to set it.
    const keepAlive = setInterval(() => void this.connection.send(setName), KEEP_ALIVE_INTERVAL_MS).unref();
    void this.connection.closed.then(() => clearInterval(keepAlive));
  }

  get isClosed(): boolean {
    return this.connection.state === 'closed';
  }

  close(): void {
    this.connection.close();
  }

  info(done: (view: ReplicationView | Failure) => void): void {
    void this.connection.send(INFO).then((outcome) => done(viewOf(outcome)));
  }

  publish(done: (failure?: Failure) => void): void {
    // PUBLISH would cause an endless loop: its message would reach clients that run `PSUBSCRIBE *`, and delivering it
    // would need another confirmation.
    const published = this.connection.send(['SPUBLISH', CONFIRM_CHANNEL, '']);
    void published.then((outcome) => done(outcome.kind === 'reply' ? undefined : outcome));
  }

  wait(command: WaitCommand, replicas: number, done: (result: WaitResult | Failure) => void): void {
    const { connection } = this;
    void Promise.all([
      connection.send([command, ...(command === 'WAITAOF' ? ['1'] : []), String(replicas), String(RELAY_WAIT_MS)]),
      // This WAITAOF does not block, so it describes the same replicas as INFO.
      this.hasWaitAof ? connection.send(['WAITAOF', '0', '0', '0']) : undefined,
      connection.send(INFO),
    ]).then(([waited, counts, info]) => done(waited.kind === 'reply' ? this.resultOf(counts, info) : waited));
  }

  private resultOf(counts: Outcome | undefined, info: Outcome): WaitResult | Failure {
    if (counts?.kind === 'error' && counts.message.startsWith('ERR unknown command')) this.hasWaitAof = false;
    if (!counts || !this.hasWaitAof) return viewOf(info);
    if (counts.kind !== 'reply') return counts;
    const [local, replicas] = isList(counts.reply) ? counts.reply : [];
    return { ...viewOf(info), fsynced: { locally: local === 1, replicas: Number(replicas) } };
  }
}

/** Returns the replication state of another pod's server, or undefined after any failure. */
export async function peerView(peer: Address, access: () => RelayAccess): Promise<ReplicationView | undefined> {
  try {
    const view = viewOf(await ask(relayEndpoint(peer, access(), true), INFO));
    return 'kind' in view ? undefined : view;
  } catch {
    return undefined;
  }
}

/** Returns the endpoint of a server. The certificate of the pod's own server is not verified. */
export function relayEndpoint(server: Address, access: RelayAccess, isPeer = false): Endpoint {
  const { user, password, tlsDir, timeoutMs } = access;
  const endpoint = { ...server, user, password, connectTimeoutMs: timeoutMs };
  if (tlsDir === undefined) return endpoint;
  const read = (file: string) => readFileSync(join(tlsDir, file));
  const trust = isPeer ? { ca: read('ca.crt') } : { rejectUnauthorized: false };
  return { ...endpoint, tls: { cert: read('tls.crt'), key: read('tls.key'), ...trust } };
}

function viewOf(outcome: Outcome): ReplicationView | Failure {
  if (outcome.kind !== 'reply') return outcome;
  const info = parseInfo(String(outcome.reply));
  const replicationId = info.get('master_replid');
  if (!replicationId) return { kind: 'error', message: 'INFO has no replication section' };
  return {
    role: info.get('role') === 'slave' ? 'replica' : 'master',
    replicationId,
    offset: Number(info.get('master_repl_offset')),
    // `second_repl_offset` is the first byte that does not belong to the previous stream.
    previous: { replicationId: info.get('master_replid2') ?? '', offset: Number(info.get('second_repl_offset')) - 1 },
    linkUp: info.get('master_link_status') === 'up',
    replicas: replicasIn(info),
  };
}
