import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { signOrder } from '../../contract/order-signature.js';
import { DATA_DIR } from '../../contract/paths.js';
import {
  INCARNATION_PATH,
  type IncarnationStatus,
  isRestoring,
  type KeptDump,
  type LoadRecord,
  type OrderReply,
  type ReceiveOrder,
  SIGNATURE_HEADER,
} from '../../contract/receiving.js';
import { newDumpName } from '../../contract/replacement.js';
import { query, queryInfo } from '../../redis/client.js';
import type { Address, Endpoint } from '../../redis/endpoint.js';
import { type Info, keyCounts, type ReplicationPosition, totalKeys } from '../../redis/info.js';
import { agentRequest, sendRequest } from '../runtime/http.js';
import { leadingStatus } from '../runtime/leading-status.js';
import { retry } from '../runtime/retry.js';
import { dataMemory, memoryProblem } from './preflight.js';
import { LinkClosed } from './replica-link.js';

export interface ReceivingTopologyOptions {
  /** The agents' HTTP addresses, by ordinal. */
  readonly agents: readonly Address[];
  /** The servers, by ordinal. This property is read for each use, so a getter can return new credentials. */
  readonly servers: readonly Endpoint[];
  /**
   * The topology's password, which signs the requests to the agents. It is read again for each request. Undefined if
   * the topology has no password.
   */
  readonly password?: string;
}

type WithoutNonce<Order> = Order extends unknown ? Omit<Order, 'id' | 'nonce'> : never;
export type UnsignedOrder = WithoutNonce<ReceiveOrder>;

/** The timeout for a request to an agent. Agents reply within 4 seconds. */
const AGENT_TIMEOUT_MS = 6000;
const MAX_PROBLEM_LENGTH = 1000;

export const NO_HEAD = 'No server has been elected to receive the data yet. That needs a majority of the servers.';

/**
 * A client for the agents and servers of a topology that does not accept writes yet, because its data is being loaded.
 * Used by the programs that load the data: the mover, the restore Job and the bridge.
 */
export class ReceivingTopology {
  /**
   * The last reply from the head's agent. The next request includes the nonce from this reply. If another program
   * has sent a request in between, the nonce is outdated and the agent refuses the request.
   */
  private last?: IncarnationStatus;
  private foundHead?: number;

  /**
   * @param replaced the ID of the data set that an in-place restore replaces. `findHead` then ignores the agents that have
   *   not joined that restore, because their phase is that of an earlier data set.
   */
  constructor(
    private readonly options: ReceivingTopologyOptions,
    private readonly replaced?: string,
  ) {}

  /**
   * Asks the agents which server is the head, and returns the status of its agent. The other methods use that server
   * until the next call, so a load fails instead of continuing on another server.
   * @returns the status of any agent if the topology has been promoted
   * @throws Error - if there is no head yet
   */
  async findHead(): Promise<IncarnationStatus> {
    const { options, replaced } = this;
    const replies = options.agents.map(async (_, ordinal) => {
      const status = await this.status(ordinal);
      return replaced === undefined || status.load?.replaces?.id === replaced ? status : undefined;
    });
    const status = await leadingStatus(replies);
    if (!status) throw new Error(NO_HEAD);
    this.foundHead = status.head;
    this.last = undefined;
    return status;
  }

  /** The ordinal of the head at the last `findHead()`. */
  get headOrdinal(): number {
    if (this.foundHead === undefined) throw new Error(NO_HEAD);
    return this.foundHead;
  }

  /** Returns the server that replicates directly from the program that loads the data. */
  head(): Endpoint {
    return this.options.servers[this.headOrdinal] as Endpoint;
  }

  status(ordinal = this.headOrdinal): Promise<IncarnationStatus> {
    return this.exchange(ordinal);
  }

  /** Makes the head replicate from `feeder`, the program that loads the data, instead of from any earlier one. */
  async attach(feeder: Omit<Extract<UnsignedOrder, { order: 'attach' }>, 'order'>): Promise<IncarnationStatus> {
    this.last = await this.status();
    return this.orderHead({ order: 'attach', ...feeder });
  }

  record({ problem, ...load }: LoadRecord): Promise<IncarnationStatus> {
    return this.orderHead({ order: 'record', load: { ...load, problem: problem?.slice(0, MAX_PROBLEM_LENGTH) } });
  }

  /** Waits until all servers have applied and persisted the data, checks their copies, and returns the key count. */
  verify(expected: ExpectedCopy, options?: VerifyCopyOptions): Promise<number> {
    return verifyCopy(this.options.servers, expected, { ...options, head: this.headOrdinal });
  }

  /**
   * Asks the head's agent to promote the topology, so that it accepts writes. The promotion is final if the
   * returned phase is `active`. Repeat the call while the phase is `promoting`. If the call throws, the promotion may
   * still have happened.
   */
  promote(offset: number): Promise<IncarnationStatus> {
    return this.orderHead({ order: 'promote', offset });
  }

  /**
   * Sends `order` to the agent of server `ordinal`, as a signed request.
   * @param status the agent's latest status. Its ID and nonce are copied into the request.
   * @throws Error - if the agent refuses the order or does not reply
   */
  async order(ordinal: number, { id, nonce }: IncarnationStatus, order: UnsignedOrder): Promise<IncarnationStatus> {
    const reply = await this.exchange(ordinal, JSON.stringify({ ...order, id, nonce }));
    // A refused order also changes the nonce.
    if (this.last?.nonce === nonce) this.last = reply;
    if (reply.refusal !== undefined) throw new Error(reply.refusal);
    return reply;
  }

  private async orderHead(order: UnsignedOrder): Promise<IncarnationStatus> {
    this.last ??= await this.status();
    return this.order(this.headOrdinal, this.last, order);
  }

  private async exchange(ordinal: number, body?: string): Promise<OrderReply> {
    const { agents, password = '' } = this.options;
    const post =
      body === undefined ? {} : { method: 'POST', headers: { [SIGNATURE_HEADER]: signOrder(body, password) } };
    // The status is public, and is polled too often for a handshake each time.
    const tls = body === undefined ? undefined : this.options.servers[ordinal]?.tls;
    const options = { path: INCARNATION_PATH, timeout: AGENT_TIMEOUT_MS, ...post };
    const response = await sendRequest(agentRequest({ ...(agents[ordinal] as Address), tls }, options), body);
    const content = await text(response);
    if (response.headers['content-type'] === 'application/json') return JSON.parse(content) as OrderReply;
    throw new Error(`The agent of server ${ordinal} replied with status ${response.statusCode}: ${content.trim()}`);
  }
}

/** The data that the servers of a receiving topology must hold. */
export interface ExpectedCopy {
  /** The position in the replication stream that every server must have reached. */
  readonly position: ReplicationPosition;
  /** The result of {@link errorCount} for the head, from before the data was loaded. */
  readonly errors: number;
}

export interface VerifyCopyOptions {
  /**
   * The ordinal of the server that replicates from this program.
   * @default 0
   */
  readonly head?: number;
  /**
   * Whether it is enough that a majority of the servers, including the head, has the data.
   * @default false
   */
  readonly needsOnlyMajority?: boolean;
  readonly signal?: AbortSignal;
  /** Called after each poll with the reason for waiting. */
  onWait?(reason: string): void;
}

/** Thrown if the servers have applied all commands, but their data is wrong or too large. Waiting does not fix this. */
export class InvalidCopy extends Error {}

const FIRST_POLL_MS = 2;
const MAX_POLL_MS = 100;

/**
 * Returns how many replicated commands have failed on a server. A replica never replies to its master, so this counter
 * is the only sign of such a failure.
 */
export function errorCount(info: Info): number {
  return Number(info.get('unexpected_error_replies'));
}

/**
 * Makes the head count the replicated commands that fail, instead of exiting at the first one. The caller must check
 * {@link errorCount} before it reports the copy as complete. Call this after the head has connected, because its agent
 * restores the setting whenever the server gets a new master.
 */
export async function countFailedCommands(head: Endpoint): Promise<void> {
  await query(head, 'CONFIG', 'SET', 'propagation-error-behavior', 'ignore');
}

/**
 * Waits until all servers have applied and persisted the data, and then checks it.
 * @param servers the servers, by ordinal
 * @returns the number of keys
 * @throws InvalidCopy - if a command failed, a key count differs or the data exceeds `maxmemory`
 * @throws LinkClosed - if the head no longer replicates from this program
 */
export async function verifyCopy(
  servers: readonly Endpoint[],
  expected: ExpectedCopy,
  options: VerifyCopyOptions = {},
): Promise<number> {
  const { signal, onWait } = options;
  for (let delay = FIRST_POLL_MS; ; delay = Math.min(2 * delay, MAX_POLL_MS)) {
    const infos = await Promise.all(servers.map((server) => queryInfo(server).catch((error: Error) => error)));
    const head = infos[options.head ?? 0];
    if (!head || head instanceof Error) throw head;
    if (!isLinked(head, expected.position)) throw new LinkClosed('The receiving server has lost its replication link.');
    // The other servers exit at a failed command, so this check must not wait for them.
    checkNoFailures(errorCount(head) - expected.errors, infos.indexOf(head));
    const reasons = infos.map((info) => (info instanceof Error ? info.message : waitReason(info, expected.position)));
    const waiting = reasons.findIndex((reason) => reason !== undefined);
    const ready = infos.map((info, ordinal) => (reasons[ordinal] === undefined ? (info as Info) : undefined));
    const hasMajority = ready.includes(head) && ready.filter(Boolean).length > servers.length / 2;
    if (waiting < 0 || (options.needsOnlyMajority && hasMajority)) return checkCopy(head, ready);
    onWait?.(`Waiting for server ${waiting}: ${reasons[waiting]}`);
    await sleep(delay, undefined, { signal });
  }
}

function isLinked(info: Info, { replicationId }: ReplicationPosition): boolean {
  return info.get('master_link_status') === 'up' && info.get('master_replid') === replicationId;
}

function waitReason(info: Info, position: ReplicationPosition): string | undefined {
  if (!isLinked(info, position)) return 'the full sync has not finished';
  if (!(Number(info.get('slave_repl_offset')) >= position.offset)) return 'it has not applied all commands';
  // After a full sync, a server has no append-only file until the rewrite has finished.
  if (info.get('aof_enabled') !== '1') return undefined;
  if (info.get('aof_last_bgrewrite_status') !== 'ok' || info.get('aof_last_write_status') !== 'ok') {
    return 'its append-only file cannot be written; check its volume';
  }
  const isRewriting = info.get('aof_rewrite_in_progress') === '1' || info.get('aof_rewrite_scheduled') === '1';
  return isRewriting ? 'it is rewriting its append-only file' : undefined;
}

function checkNoFailures(failed: number, ordinal: number): void {
  if (failed === 0) return;
  throw new InvalidCopy(
    `${failed} replicated commands failed. Search the log of server ${ordinal} for CRITICAL to see them.`,
  );
}

function checkCopy(head: Info, infos: readonly (Info | undefined)[]): number {
  const counts = (info: Info) => [...keyCounts(info)].map(([database, count]) => `db${database}=${count}`).join(' ');
  for (const [ordinal, info] of infos.entries()) {
    if (!info) continue;
    // While writes continue, only servers at the same offset can be compared.
    const isComparable = info.get('slave_repl_offset') === head.get('slave_repl_offset');
    if (isComparable && counts(info) !== counts(head)) {
      throw new InvalidCopy(
        `The key counts differ: server ${infos.indexOf(head)} has [${counts(head)}], and server ${ordinal} has [${counts(info)}].`,
      );
    }
    const problem = memoryProblem(dataMemory(info), info);
    if (problem) throw new InvalidCopy(problem);
  }
  return totalKeys(head);
}

export interface ReplaceOptions {
  /** The number of keys in the data that will replace the topology's. */
  readonly keys: number;
  readonly skipDump?: boolean;
  report(message: string): void;
}

const DUMP_POLL_MS = 100;
/** How long `BGSAVE` is retried. A server refuses it while another background save or AOF rewrite is running. */
const DUMP_START_TIMEOUT_MS = 60_000;

/**
 * Prepares a read-only topology for the replacement of its data. `restore`, `follow` and `cutover --discard` all call
 * this function before they start a full sync. It needs only the head, which a majority of the servers has elected as
 * the most up-to-date one. It changes no data, so it is safe to interrupt and to repeat.
 * @returns a sentence with the location of the dump, or undefined if no dump was needed
 * @throws Error - if the head's agent refuses to replace data with nothing, or the dump cannot be written
 */
export async function prepareReplacement(
  topology: ReceivingTopology,
  { keys, skipDump, report }: ReplaceOptions,
): Promise<string | undefined> {
  const status = await topology.findHead();
  const server = topology.headOrdinal;
  const send = async (file?: string) =>
    topology.order(server, await topology.status(), { order: 'replace', keys, file });
  await send();
  // After an interrupted restore, the head may already hold a part of the new data.
  const earlier = isRestoring(status) ? status.load?.replaces?.dump : undefined;
  if (earlier) return reportDump(earlier, report);
  const oldKeys = totalKeys(await queryInfo(topology.head()));
  if (skipDump || oldKeys === 0) return undefined;
  report(`Saving a dump of the ${oldKeys} keys on server ${server}.`);
  if (!(await saveDump(topology.head())))
    throw new Error(`Server ${server} could not write a dump, so its data was not replaced. Free space on its volume.`);
  const file = newDumpName(new Date().toISOString());
  await send(file);
  return reportDump({ server, file }, report);
}

function reportDump({ server, file }: KeptDump, report: ReplaceOptions['report']): string {
  const location = `Server ${server} keeps a dump of the replaced data in ${DATA_DIR}/redis/${file}.`;
  report(location);
  return location;
}

/** Makes the server write `dump.rdb`, and returns whether it has succeeded. */
export async function saveDump(server: Endpoint): Promise<boolean> {
  const before = await queryInfo(server);
  await retry(() => query(server, 'BGSAVE'), { delayMs: DUMP_POLL_MS, timeoutMs: DUMP_START_TIMEOUT_MS });
  let info = await queryInfo(server);
  for (; info.get('rdb_bgsave_in_progress') === '1'; info = await queryInfo(server)) await sleep(DUMP_POLL_MS);
  return info.get('rdb_last_bgsave_status') === 'ok' && info.get('run_id') === before.get('run_id');
}
