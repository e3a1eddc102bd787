import type { IncarnationRecord, ReceiveOrder } from '../../../../contract/receiving.js';
import { event } from '../../state/events.js';
import type { Order, PollNeeds, Step } from '../../state/orders.js';
import type { ReceivingState } from './phase.js';

/** How long an order from the process that imports data waits for its preconditions before it is refused. */
const PRECONDITION_TIMEOUT_MS = 2000;
const POLL_NEEDS: PollNeeds = { own: 0, servers: 0 };

export interface FeederOrderMemory {
  /** The command, such as REPLICAOF, that the agent sent for the pending order. `number` identifies its result. */
  readonly command?: { readonly number: number; readonly sentAt: number };
}

export type OrderStep = Step<FeederOrderMemory>;
export type OrderOf<Kind> = Extract<ReceiveOrder, { order: Kind }>;

export interface OrderContext {
  readonly observed: ReceivingState;
  readonly record: IncarnationRecord;
  readonly memory: FeederOrderMemory;
  readonly receivedAt: number;
  readonly nextNumber: () => number;
}

export function send({ observed, nextNumber }: OrderContext, order: (number: number) => Order): OrderStep {
  const number = nextNumber();
  return { ...poll({ command: { number, sentAt: observed.now } }, 'sending a command'), orders: [order(number)] };
}

export function waitOrRefuse({ observed, receivedAt }: OrderContext, order: ReceiveOrder, problem: string): OrderStep {
  return observed.now - receivedAt < PRECONDITION_TIMEOUT_MS ? poll({}, problem) : reply(order, problem);
}

export function poll(memory: FeederOrderMemory, why: string): OrderStep {
  return { memory, orders: [], needs: POLL_NEEDS, why, again: 20 };
}

export function reply({ order }: ReceiveOrder, refusal?: string): OrderStep {
  const log = [refusal ? event('order-refused', { order }, refusal) : event('order-accepted', { order })];
  return { memory: {}, orders: [{ do: 'reply-to-feeder', refusal }], needs: {}, why: refusal ?? 'done', log };
}
