import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { signOrder } from '../../contract/order-signature.js';
import {
  HEAD_ORDINAL,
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
import { type ExpectedCopy, type VerifyCopyOptions, verifyCopy } from './verify-copy.js';

export interface ReceivingTopologyOptions {
  /** The agents' HTTP addresses, by ordinal. */
  readonly agents: readonly Address[];
  /** The servers, by ordinal. It is read for each use, so a getter can return new credentials. */
  readonly servers: readonly Endpoint[];
  /** The key that signs orders. It is read for each order. Undefined if the topology has no password. */
  readonly password?: string;
}

type WithoutNonce<Order> = Order extends unknown ? Omit<Order, 'id' | 'nonce'> : never;
export type UnsignedOrder = WithoutNonce<ReceiveOrder>;

/** Agents reply within 4 seconds. */
const AGENT_TIMEOUT_MS = 6000;
const MAX_PROBLEM_LENGTH = 1000;

/** A feeder's client for the agents and servers of a receiving topology. */
export class ReceivingTopology {
  /** The head's reply to this client's last order. Its nonce is stale if another feeder has sent an order since. */
  private last?: IncarnationStatus;

  constructor(private readonly options: ReceivingTopologyOptions) {}

  /** The server that replicates from the feeder. */
  head(): Endpoint {
    return this.options.servers[HEAD_ORDINAL] as Endpoint;
  }

  status(ordinal = HEAD_ORDINAL): Promise<IncarnationStatus> {
    return this.exchange(ordinal);
  }

  /** Makes the head replicate from the feeder. It takes over from any other feeder. */
  async attach(feeder: Omit<Extract<UnsignedOrder, { order: 'attach' }>, 'order'>): Promise<IncarnationStatus> {
    this.last = await this.status();
    return this.orderHead({ order: 'attach', ...feeder });
  }

  record({ problem, ...load }: LoadRecord): Promise<IncarnationStatus> {
    return this.orderHead({ order: 'record', load: { ...load, problem: problem?.slice(0, MAX_PROBLEM_LENGTH) } });
  }

  /** See {@link verifyCopy}. */
  verify(expected: ExpectedCopy, options?: VerifyCopyOptions): Promise<number> {
    return verifyCopy(this.options.servers, expected, options);
  }

  /**
   * Orders the promotion. It is final if the returned phase is `active`; repeat the call while it is `promoting`.
   * After an error, the outcome may be unknown.
   */
  promote(offset: number): Promise<IncarnationStatus> {
    return this.orderHead({ order: 'promote', offset });
  }

  /**
   * Sends an order to one agent.
   * @param after the status whose ID and nonce the order repeats
   * @throws Error - if the agent refuses the order or does not reply
   */
  async order(ordinal: number, { id, nonce }: IncarnationStatus, order: UnsignedOrder): Promise<IncarnationStatus> {
    const reply = await this.exchange(ordinal, JSON.stringify({ ...order, id, nonce }));
    // A refused order also changes the nonce.
    if (ordinal === HEAD_ORDINAL && this.last?.nonce === nonce) this.last = reply;
    if (reply.refusal !== undefined) throw new Error(reply.refusal);
    return reply;
  }

  private async orderHead(order: UnsignedOrder): Promise<IncarnationStatus> {
    this.last ??= await this.status();
    return this.order(HEAD_ORDINAL, this.last, order);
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
