import type { IncarnationRecord, IncarnationStatus, OrderReply, ReceiveOrder } from '../../../../contract/receiving.js';
import { awaitsSentinels } from '../../sentinel/decide/passive.js';
import type {
  ImportSettings,
  MemberAddress,
  ObservedIncarnation,
  ObservedState,
  PeerReport,
} from '../../state/observed-state.js';
import { runningInfo } from '../../state/views.js';
import { headOf, isAttached, otherMembers } from '../decide/phase.js';

/**
 * The delay between status requests to another agent if long polling is not possible: the last request failed, or its
 * reply had no nonce.
 */
const REQUEST_RETRY_MS = 250;

/**
 * Gives `IncarnationDriver` access to the volume, the network and random IDs. The pod provides the real ones, and the
 * simulator provides a model.
 */
export interface IncarnationHost {
  readonly imports: ImportSettings;
  /** The phase and incarnation that were stored on the volume when the agent started. */
  readonly stored?: IncarnationRecord;
  randomId(): string;
  /**
   * Writes the record to the volume, and calls `done` once the record is on disk or writing has failed. Records are
   * written in order.
   */
  save(record: IncarnationRecord, done: (isSaved: boolean) => void): void;
  /**
   * Requests the status of another member's agent. Calls `done` without a status if the request fails or times out.
   * @param after the nonce from the previous reply. The other agent replies when its nonce changes, or after 2 s.
   */
  fetch(member: MemberAddress, after: string | undefined, done: (status?: IncarnationStatus) => void): void;
}

interface Watch {
  isOpen: boolean;
  retryAt: number;
  nonce?: string;
}

/**
 * Tracks the incarnation and the import phase (such as `receiving` or `active`) of this pod and its peers. It also
 * holds the pending order from the process that imports data.
 */
export class IncarnationDriver {
  readonly observed: { -readonly [K in keyof ObservedIncarnation]: ObservedIncarnation[K] };
  private readonly peers = new Map<MemberAddress, PeerReport>();
  private readonly watches = new Map<MemberAddress, Watch>();
  private nonce: string;
  private openSaves = 0;
  private replyToFeeder?: (reply: OrderReply) => void;

  /** @param changed called when the state has changed, so that the decision functions run again */
  constructor(
    private readonly host: IncarnationHost,
    private readonly observedState: () => ObservedState,
    private readonly now: () => number,
    private readonly changed: () => void,
  ) {
    const { imports, stored: record } = host;
    this.nonce = host.randomId();
    this.observed = { ...imports, record, isSaving: false, unusedId: host.randomId(), peers: this.peers };
  }

  /**
   * The reply to `GET /incarnation`: the incarnation, and whether this pod is importing data (`receiving`) or is
   * `active`. A change is reported only once it is saved to the volume. Undefined until the volume has such a record.
   */
  get status(): IncarnationStatus | undefined {
    const { record } = this.observed;
    if (!record) return undefined;
    const observed = this.observedState();
    const lacksSentinel = observed.plan.hasSentinel && observed.sentinel.state !== 'waiting';
    const chain = { head: headOf(observed), attached: isAttached(observed, runningInfo(observed)), lacksSentinel };
    const cutover = awaitsSentinels(observed) && { awaitsSentinels: true };
    return { version: 1, ...record, ...(record.phase === 'receiving' && chain), ...cutover, nonce: this.nonce };
  }

  /**
   * Queues an order from the process that imports data, for the decision loop to execute. The caller must have verified
   * the order's signature, and checked that `status` is defined.
   */
  submit(order: ReceiveOrder, reply: (reply: OrderReply) => void): void {
    if (this.observed.pending) {
      reply({ ...(this.status as IncarnationStatus), refusal: 'Another order is being executed.' });
      return;
    }
    const hasCurrentNonce = order.nonce === this.nonce;
    // A replayed order leaves the nonce unchanged, so it cannot invalidate the next order of the legitimate sender.
    if (hasCurrentNonce) this.nonce = this.host.randomId();
    this.observed.pending = { order, receivedAt: this.now(), hasCurrentNonce };
    this.replyToFeeder = reply;
    this.changed();
  }

  reply(refusal: string | undefined): void {
    const { replyToFeeder } = this;
    if (this.observed.pending?.order.order === 'allow-start' && !refusal) this.observed.startAllowedAt = this.now();
    this.observed.pending = undefined;
    this.replyToFeeder = undefined;
    replyToFeeder?.({ ...(this.status as IncarnationStatus), refusal });
  }

  save(record: IncarnationRecord): void {
    const { observed, host } = this;
    this.openSaves++;
    observed.isSaving = true;
    observed.unusedId = host.randomId();
    host.save(record, (isSaved) => {
      observed.isSaving = --this.openSaves > 0;
      if (isSaved) {
        observed.record = record;
        this.nonce = host.randomId();
      }
      this.changed();
    });
  }

  /**
   * Long-polls the status of each other member's agent. Only one request per member is open at a time, so that replies
   * cannot arrive out of order.
   * @param isNeeded if false, polling stops and the stored replies are dropped, because they would become stale
   * @returns the time at which to call this method again
   */
  watchPeers(isNeeded: boolean, now: number): number {
    let next = Number.POSITIVE_INFINITY;
    if (!isNeeded) {
      this.watches.clear();
      this.peers.clear();
      return next;
    }
    for (const member of otherMembers(this.observedState().plan)) {
      const watch = this.watches.get(member) ?? { isOpen: false, retryAt: now };
      this.watches.set(member, watch);
      if (watch.isOpen) continue;
      if (watch.retryAt <= now) this.request(member, watch, now);
      else next = Math.min(next, watch.retryAt);
    }
    return next;
  }

  private request(member: MemberAddress, watch: Watch, askedAt: number): void {
    watch.isOpen = true;
    this.host.fetch(member, watch.nonce, (status) => {
      if (this.watches.get(member) !== watch) return;
      watch.isOpen = false;
      watch.nonce = status?.nonce || undefined;
      if (!watch.nonce) watch.retryAt = this.now() + REQUEST_RETRY_MS;
      if (status) {
        const { phase, id, load, promotedOffset, promotedIn, writer } = status;
        this.peers.set(member, { record: { phase, id, load, promotedOffset, promotedIn, writer }, askedAt });
      } else this.peers.delete(member);
      this.changed();
    });
  }
}
