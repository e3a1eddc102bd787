import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { signOrder } from '../../contract/order-signature.js';
import {
  INCARNATION_PATH,
  type IncarnationStatus,
  type LoadRecord,
  type OrderReply,
  type ReceiveOrder,
  SIGNATURE_HEADER,
} from '../../contract/receiving.js';
import type { Address } from '../../redis/address.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { sendRequest } from '../runtime/http.js';
import { leadingStatus } from '../runtime/leading-status.js';
import { type ExpectedCopy, type VerifyCopyOptions, verifyCopy } from './verify-copy.js';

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
    const options = { ...agents[ordinal], path: INCARNATION_PATH, timeout: AGENT_TIMEOUT_MS, agent: false, ...post };
    const response = await sendRequest(request(options), body);
    const content = await text(response);
    if (response.headers['content-type'] === 'application/json') return JSON.parse(content) as OrderReply;
    throw new Error(`The agent of server ${ordinal} replied with status ${response.statusCode}: ${content.trim()}`);
  }
}
