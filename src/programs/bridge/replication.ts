import type { BridgeEvent, BridgeStatus, SiteStatus } from '../../contract/site.js';
import type { ReceivingTopology } from '../replication/receiving-topology.js';
import type { Logger } from '../runtime/log.js';
import { Task } from '../runtime/task.js';
import { type ReplicationOptions, replicate } from './replicate.js';

/**
 * The initial delay before a failed full sync is retried. Retries must not be more frequent, because each one makes a
 * replica of the other site fork.
 */
const FIRST_RETRY_MS = 1000;
const MAX_RETRY_MS = 60_000;

/** Manages the standby's replication link to the other site, and tracks its state from one attempt to the next. */
export class Replication {
  phase: 'idle' | 'connecting' | 'full-sync' | 'streaming' = 'idle';
  /** Why the last attempt to replicate ended. Cleared when writes flow again. */
  private failure?: string;
  private task?: Task;
  private retryAt = 0;
  private retryMs = FIRST_RETRY_MS;

  constructor(
    private readonly options: ReplicationOptions,
    private readonly topology: ReceivingTopology,
    private readonly log: Logger<BridgeEvent>,
  ) {}

  /** Starts replicating in the background, unless replication is already running or the retry delay has not passed. */
  ensure(peer: SiteStatus): void {
    if (this.task || performance.now() < this.retryAt) return;
    const task = new Task();
    const enter = (phase: Replication['phase']) => {
      if (!task.signal.aborted) this.phase = phase;
    };
    this.task = task;
    enter('connecting');
    const onFullSync = () => {
      enter('full-sync');
      this.log({ event: 'full-sync', message: 'A partial resync is not possible.' });
    };
    const started = replicate(this.options, this.topology, { peer, task, onFullSync });
    task.spawn(
      started.then(() => {
        enter('streaming');
        this.failure = undefined;
        this.retryMs = FIRST_RETRY_MS;
      }),
    );
    void task.ended.then((reason) => this.onEnded(reason));
  }

  /**
   * Returns the state of the replication for the bridge's status.
   * @param role a sentence about the site's role
   */
  describe(role: string): Pick<BridgeStatus, 'state' | 'text'> {
    if (this.phase === 'streaming') return { state: 'following', text: role };
    const progress = this.phase === 'full-sync' ? 'A full sync is running.' : (this.failure ?? 'It is connecting.');
    return { state: 'syncing', text: `${role} ${progress}` };
  }

  stop(reason = 'The role of this site has changed.'): void {
    this.task?.stop(new Error(reason));
  }

  private onEnded({ message }: Error): void {
    if (this.phase === 'full-sync') {
      this.retryAt = performance.now() + this.retryMs;
      this.retryMs = Math.min(2 * this.retryMs, MAX_RETRY_MS);
    }
    this.task = undefined;
    this.phase = 'idle';
    this.failure = message;
  }
}
