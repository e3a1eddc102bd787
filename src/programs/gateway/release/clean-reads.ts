import type { RelayAccess } from '../../../contract/relay.js';
import { ChangedKeys, sizeOfKeys } from './changed-keys.js';
import type { KeyWatch, RelayHost, Witness } from './host.js';
import { afterCheck, isStillInTerm, type ReadEvidence, type Verdict } from './rules.js';

const TICK_MS = 100;
/** Reads whose check takes longer wait for a confirmation instead. */
const MAX_CHECK_MS = 250;
const LATE_WITNESS_MS = 10;
const RETRY_MS = 1000;
/** Watching the keys slows down writes, so it ends after this time or this many changes without a read. */
const IDLE_MS = 10_000;
const IDLE_CHANGES = 2000;
/** More checks at a time would save little waiting, and each costs system calls in every pod. */
const MAX_CHECKS = 2;
/** The memory for the keys of one check. Further reads wait for a confirmation. */
const MAX_CHECK_BYTES = 2 ** 20;

/** After `hold`, the reply needs a confirmation. */
export type ReadCallback = (verdict: Extract<Verdict, 'clean-read' | 'hold'>) => void;

interface Read {
  readonly keys: readonly string[];
  readonly done: ReadCallback;
}

interface Check {
  readonly reads: readonly Read[];
  readonly since: number;
}

/** The connections and the evidence of one period of watching. A failure discards all of it. */
interface Watch {
  readonly term: string;
  readonly required: number;
  readonly keys: KeyWatch;
  /** The fastest come first. */
  readonly witnesses: Witness[];
  readonly changed: ChangedKeys;
  readonly checks: Set<Check>;
  readonly unchecked: Read[];
  uncheckedBytes: number;
  /** When the last request was sent after which a majority was still in `term`. */
  witnessedAt: number;
  usedAt: number;
}

/**
 * Collects the evidence for `afterCheck`, which releases the reply to a read without any fsync. The server reports all
 * changed keys, including those of scripts, expiry and eviction, and the peers report their agents' terms.
 */
export class CleanReads {
  private watch?: Watch;
  private retryAt = -Infinity;
  private isScheduled = false;
  private changesSinceRead = 0;

  /** @param nextTicket returns the ticket of the first batch whose marker has not been sent yet */
  constructor(
    private readonly host: RelayHost,
    private readonly nextTicket: () => number,
  ) {}

  /** Checks a reply that has just arrived, and calls `done` later. Returns false instead if the check cannot succeed. */
  check(keys: readonly string[], access: RelayAccess, done: ReadCallback): boolean {
    this.changesSinceRead = 0;
    const watch = this.watch ?? this.start(access);
    if (!watch || watch.uncheckedBytes > MAX_CHECK_BYTES || watch.changed.includeAny(keys)) return false;
    watch.uncheckedBytes += sizeOfKeys(keys);
    if (watch.unchecked.push({ keys, done }) === 1) this.schedule();
    return true;
  }

  confirmed(ticket: number): void {
    this.watch?.changed.confirm(ticket);
  }

  /** Fails all checks. */
  stop(): void {
    const { watch } = this;
    if (!watch) return;
    this.watch = undefined;
    for (const connection of [watch.keys, ...watch.witnesses]) connection.close();
    for (const { done } of [...[...watch.checks].flatMap(({ reads }) => reads), ...watch.unchecked]) done('hold');
  }

  private start(access: RelayAccess): Watch | undefined {
    const { host } = this;
    const now = host.now();
    if (now < this.retryAt || !host.reportsKeysInOrder) return undefined;
    this.retryAt = now + RETRY_MS;
    // All keys start as changed, so a read is safe only after a marker that was sent from now on. That marker's
    // confirmation also proves that the server is the master of this term.
    const term = host.term();
    if (term === undefined) return undefined;
    const changed = new ChangedKeys();
    this.watch = {
      term,
      required: access.required,
      keys: host.watchKeys(access, (keys) => {
        changed.add(keys, this.nextTicket());
        this.changesSinceRead += keys?.length ?? 0;
      }),
      witnesses: access.peers.map((peer) => host.connectWitness(peer)),
      changed,
      checks: new Set(),
      unchecked: [],
      uncheckedBytes: 0,
      witnessedAt: -Infinity,
      usedAt: now,
    };
    this.tick(this.watch);
    return this.watch;
  }

  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    this.host.defer(() => {
      this.isScheduled = false;
      const { watch } = this;
      if (watch && watch.unchecked.length > 0 && watch.checks.size < MAX_CHECKS) this.run(watch);
    });
  }

  private run(watch: Watch): void {
    const { host } = this;
    const check = { reads: watch.unchecked.splice(0), since: host.now() };
    const evidence = { isReported: false, isOwnTerm: false, isWitnessed: false, isWitnessedRecently: false };
    const isRecent = () => host.now() - watch.witnessedAt < host.maxStaleMs;
    let hasAsked = false;
    const witness = () => {
      hasAsked = true;
      this.askPeers(watch, (isProven) => {
        evidence.isWitnessed = isProven;
        proceed(isProven);
      });
    };
    const proceed = (hasSucceeded: boolean) => {
      if (this.watch !== watch) return;
      evidence.isWitnessedRecently = !hasAsked && isRecent();
      if (!hasSucceeded) this.fail();
      else if (evidence.isReported && (evidence.isWitnessed || evidence.isWitnessedRecently))
        this.finish(watch, check, evidence);
      else if (!hasAsked) witness();
    };
    watch.usedAt = check.since;
    watch.uncheckedBytes = 0;
    watch.checks.add(check);
    if (!isRecent()) witness();
    watch.keys.sync((isComplete) => {
      evidence.isReported = isComplete;
      evidence.isOwnTerm = host.term() === watch.term;
      proceed(isComplete && evidence.isOwnTerm);
    });
  }

  /**
   * Asks the fastest peers, and the others too if those fail or are late. Calls `done` once.
   * @param count the number of peers to ask at first
   */
  private askPeers(watch: Watch, done: (isProven: boolean) => void, count = watch.required): void {
    const { witnesses, term, required } = watch;
    const sentAt = this.host.now();
    const terms: (string | undefined)[] = [];
    const unasked = [...witnesses];
    let isProven = false;
    const askOthers = () => {
      if (!isProven && this.watch === watch) for (const witness of unasked.splice(0)) ask(witness);
    };
    const ask = (witness: Witness) =>
      witness.ask((reported) => {
        if (isProven) return;
        terms.push(reported);
        if (reported === term) witnesses.unshift(...witnesses.splice(witnesses.indexOf(witness), 1));
        isProven = isStillInTerm(terms, term, required);
        if (isProven) watch.witnessedAt = Math.max(watch.witnessedAt, sentAt);
        if (isProven || terms.length === witnesses.length) done(isProven);
        else if (reported !== term) askOthers();
      });
    for (const witness of unasked.splice(0, count)) ask(witness);
    if (unasked.length > 0) this.host.after(LATE_WITNESS_MS, askOthers);
  }

  private finish(watch: Watch, check: Check, evidence: ReadEvidence): void {
    let released = 0;
    watch.checks.delete(check);
    for (const { keys, done } of check.reads) {
      const verdict = afterCheck(evidence, watch.changed.includeAny(keys));
      if (verdict === 'clean-read') released++;
      done(verdict);
    }
    this.host.report.readClean(released);
    if (watch.unchecked.length > 0) this.schedule();
  }

  private fail(): void {
    this.retryAt = this.host.now() + RETRY_MS;
    this.stop();
  }

  private tick(watch: Watch): void {
    const { host } = this;
    host.after(Math.min(TICK_MS, host.maxStaleMs / 2 || TICK_MS), () => {
      if (this.watch !== watch) return;
      const [oldest] = watch.checks;
      if (oldest && host.now() - oldest.since >= MAX_CHECK_MS) this.fail();
      else if (host.now() - watch.usedAt >= IDLE_MS || this.changesSinceRead > IDLE_CHANGES) this.stop();
      else {
        // This renews `witnessedAt`, keeps all connections open, and finds the fastest peers.
        this.askPeers(watch, () => {}, Infinity);
        this.tick(watch);
      }
    });
  }
}
