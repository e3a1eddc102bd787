import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import type { RelayAccess } from '../../../contract/relay.js';
import { Connection } from '../../../redis/connection.js';
import type { Address, Endpoint } from '../../../redis/endpoint.js';
import { type Failure, isList, type Outcome } from '../../../redis/outcome.js';
import {
  type FileSize,
  type PeerReply,
  RELAY_WAIT_MS,
  type RelayLink,
  type ReplicationView,
  type WaitCommand,
  type WaitResult,
} from '../release/host.js';
import { type AckRequester, MARKER, SET_NAME } from './ack-requester.js';

/** How often a link sends a command, so that the server's `timeout` setting does not close it. */
const KEEP_ALIVE_INTERVAL_MS = 1000;
const WAITS = { WAIT: ['WAIT'], WAITAOF: ['WAITAOF', '0'] } as const;
const INFO = ['INFO', 'replication'];
const INFO_WITH_FILE = [...INFO, 'persistence', 'cpu'];
const STREAM_FIELDS =
  /^role:(\w+)(.*?)^master_replid:(\w+).*?^master_replid2:(\w+).*?^master_repl_offset:(\d+).*?^second_repl_offset:(\S+)/ms;
const REPLICA_FIELDS = /^slave\d+:ip=(.*),port=(\d+),state=(\w+),offset=(\d+)/gm;
const SIZE_FIELDS = /^aof_current_size:(\d+).*?^aof_base_size:(\d+).*?^aof_buffer_length:(\d+)/ms;
/** The fields of `fileVersionOf`, in the server's order. It matches only if the file is on and is not being rewritten. */
const FILE_FIELDS = new RegExp(
  [
    'rdb_changes_since_last_save:(\\d+)',
    'rdb_last_save_time:(\\d+)',
    'aof_enabled:1',
    'aof_rewrite_in_progress:0',
    'aof_rewrite_scheduled:0',
    'aof_rewrites:(\\d+)',
    'aof_current_size:(\\d+)',
    'aof_buffer_length:(\\d+)',
    'used_cpu_sys_children:(\\S+)',
    'used_cpu_user_children:(\\S+)',
  ].join('\\r.*?\\n'),
  's',
);

/** One of the relay's own connections to the pod's server. */
export class ServerLink implements RelayLink {
  private readonly connection: Connection;
  /** Whether the archiver or the mover is attached. Either can satisfy `WAIT` before a peer has processed the writes. */
  private hasTools = true;

  constructor(
    path: string,
    private readonly access: RelayAccess,
    private readonly acks: AckRequester,
  ) {
    this.connection = Connection.open(localEndpoint(path, access), { setup: [['CLIENT', 'NO-EVICT', 'ON'], SET_NAME] });
    // The name is the keep-alive, because a busy server refuses the first attempt to set it.
    const keepAlive = setInterval(() => void this.connection.send(SET_NAME), KEEP_ALIVE_INTERVAL_MS).unref();
    void this.connection.closed.then(() => clearInterval(keepAlive));
  }

  get isClosed(): boolean {
    return this.connection.state === 'closed';
  }

  close(): void {
    this.connection.close();
  }

  info(done: (view: ReplicationView | Failure) => void, withFile: boolean): void {
    void this.connection.send(withFile ? INFO_WITH_FILE : INFO).then((outcome) => done(viewOf(outcome, this.access)));
  }

  publish(done: (failure?: Failure) => void): void {
    void this.connection.send(MARKER).then((outcome) => done(outcome.kind === 'reply' ? undefined : outcome));
  }

  wait(
    command: WaitCommand,
    replicas: number,
    done: (result: WaitResult | Failure) => void,
    expectsFsync: boolean,
  ): void {
    const { connection } = this;
    const limits = [String(replicas), String(RELAY_WAIT_MS)];
    const waiting = connection.send([...WAITS[command], ...limits]);
    // Sending the next step now saves a turn of the server's event loop. Its reply decides nothing.
    if (command === 'WAIT' && expectsFsync && !this.hasTools) void connection.send([...WAITS.WAITAOF, ...limits]);
    const outcomes = Promise.all([
      waiting,
      // This WAITAOF does not block, so it describes the same replicas as INFO.
      connection.send(['WAITAOF', '0', '0', '0']),
      connection.send(INFO),
    ]);
    this.acks.during(this.access, outcomes);
    void outcomes.then(([waited, counts, info]) =>
      done(waited.kind === 'reply' ? this.resultOf(counts, info) : waited),
    );
  }

  private resultOf(counts: Outcome, info: Outcome): WaitResult | Failure {
    if (counts.kind !== 'reply') return counts;
    const [local, replicas] = isList(counts.reply) ? counts.reply : [];
    const view = viewOf(info, this.access);
    if ('kind' in view) return view;
    this.hasTools = view.replicas.some(({ port }) => port === 0);
    return { ...view, fsynced: { locally: local === 1, replicas: Number(replicas) } };
  }
}

/** Asks another pod's relay for the state of its server. */
export async function askPeer(peer: PeerAddress, access: () => RelayAccess): Promise<PeerReply> {
  let connection: Connection | undefined;
  try {
    const settings = access();
    const { timeoutMs } = settings;
    connection = Connection.open(peerEndpoint(peer, settings));
    const view = viewOf(await connection.send(INFO, timeoutMs), settings);
    if ('kind' in view) return view.kind === 'silent' ? 'silent' : 'down';
    if (view.role !== 'master') return view;
    // A relay holds the reply to INFO only on a connection that has sent a command for data, which ECHO counts as.
    const [echo, info] = await Promise.all([['ECHO', ''], INFO].map((one) => connection?.send(one, timeoutMs)));
    const confirmed = echo?.kind === 'reply' && info ? viewOf(info, settings) : undefined;
    return confirmed && !('kind' in confirmed) ? confirmed : 'unconfirmed';
  } catch {
    return 'down';
  } finally {
    connection?.close();
  }
}

/**
 * Runs a client's `WAIT` or `WAITAOF` for everything that the server has written so far. Returns the number of replicas
 * in the reply, Infinity if that includes all peers, and 0 after a failure.
 */
export async function countReplicas(
  path: string,
  access: () => RelayAccess,
  args: readonly string[],
  signal: AbortSignal,
): Promise<number> {
  let connection: Connection | undefined;
  signal.addEventListener('abort', () => connection?.close());
  try {
    const settings = access();
    connection = Connection.open(localEndpoint(path, settings));
    if ((await connection.send(MARKER)).kind !== 'reply') return 0;
    const outcome = await connection.send(args);
    const replicas = outcome.kind === 'reply' ? Number([outcome.reply].flat().at(-1)) : 0;
    return replicas >= settings.peers.length ? Infinity : replicas;
  } catch {
    return 0;
  } finally {
    connection?.close();
  }
}

/** Returns the endpoint of the pod's own server. */
export function localEndpoint(path: string, access?: RelayAccess): Endpoint {
  const { user, password, timeoutMs } = access ?? {};
  return { host: path, port: 0, path, user, password, connectTimeoutMs: timeoutMs };
}

/** The address of a peer's relay. With TLS, `host` is a name. */
export interface PeerAddress extends Address {
  /** The address that the agent has saved for `host`. With it, a connection needs no DNS. */
  readonly ip?: string;
}

export function peerEndpoint(
  { host, port, ip = host }: PeerAddress,
  { user, password, tlsDir, timeoutMs }: RelayAccess,
): Endpoint {
  const endpoint = { host: ip, port, user, password, connectTimeoutMs: timeoutMs };
  if (tlsDir === undefined) return endpoint;
  const read = (file: string) => readFileSync(join(tlsDir, file));
  const servername = isIP(host) === 0 ? host : undefined;
  return { ...endpoint, tls: { servername, cert: read('tls.crt'), key: read('tls.key'), ca: read('ca.crt') } };
}

/** Parses only the needed fields. With the general parser, INFO takes about 7% of the relay's CPU time. */
function viewOf(outcome: Outcome, { aliases }: RelayAccess): ReplicationView | Failure {
  if (outcome.kind !== 'reply') return outcome;
  const info = String(outcome.reply);
  const [, role, links = '', replicationId, previousId = '', offset, secondOffset] = STREAM_FIELDS.exec(info) ?? [];
  if (!replicationId) return { kind: 'error', message: 'INFO has no replication section' };
  const fileVersion = fileVersionOf(info);
  return {
    role: role === 'slave' ? 'replica' : 'master',
    replicationId,
    offset: Number(offset),
    // `second_repl_offset` is the first byte that does not belong to the previous stream.
    previous: { replicationId: previousId, offset: Number(secondOffset) - 1 },
    fileVersion,
    fileSize: fileSizeOf(info, fileVersion === undefined),
    linkUp: links.includes('master_link_status:up'),
    replicas: replicasOf(links, aliases),
  };
}

/** Avoids `matchAll`, which copies the expression and takes twice as long. */
function replicasOf(links: string, aliases: RelayAccess['aliases']): ReplicationView['replicas'] {
  const replicas = [];
  for (let match = REPLICA_FIELDS.exec(links); match; match = REPLICA_FIELDS.exec(links)) {
    const [, host = '', port, state = '', offset] = match;
    replicas.push({ host: aliases?.[host] ?? host, port: Number(port), state, offset: Number(offset) });
  }
  return replicas;
}

/** @param mayBeUnlisted INFO does not distinguish the rewrite that creates the first file from any other */
function fileSizeOf(info: string, mayBeUnlisted: boolean): FileSize | undefined {
  const [, written, base, buffered] = SIZE_FIELDS.exec(info) ?? [];
  if (written === undefined) return undefined;
  return { bytes: Number(written) + Number(buffered), includesBase: base !== '0', mayBeUnlisted };
}

/**
 * The file only grows between two rewrites, so its size and the number of rewrites identify its content. `CONFIG
 * RESETSTAT` resets that number, and a snapshot resets the count of changes. The version therefore also has the CPU time
 * of the server's child processes, which each rewrite increases and no command resets.
 */
function fileVersionOf(info: string): string | undefined {
  const match = FILE_FIELDS.exec(info);
  if (!match) return undefined;
  const [, changes, savedAt, rewrites, written, buffered, systemSeconds, userSeconds] = match;
  return `${Number(written) + Number(buffered)} ${rewrites} ${changes} ${savedAt} ${systemSeconds} ${userSeconds}`;
}
