import type { AgentContext } from '../agent-context.js';
import type { ObservedState } from '../state/observed-state.js';
import type { SocketTransport } from './transport.js';

/** The context of a task that runs beside the decision loop. */
export interface TaskContext extends AgentContext {
  readonly transport: SocketTransport;
  /** The loop's state, which the loop updates in place. */
  readonly observed: ObservedState;
}
