import { LEASE_CHANNEL } from '../../../contract/agent-keys.js';
import type { AgentContext } from '../agent-context.js';
import type { Order } from '../decide/orders.js';
import type { Results } from '../drive/results.js';
import { Link } from '../observe/link.js';
import { serverLink } from '../observe/servers.js';

/** More than a topology has: nobody ever confirms to so many, and WAIT waits for as long as it is told. */
const NEVER_SO_MANY = 999;
/** The end of a refusal is put off by so much more than needed, since each time takes a new connection, ms. */
const RELEASE_STEP_MS = 2500;

/** One renewal of the lease. */
interface Term {
  readonly link: Link;
  /** When it runs out at the latest, in real ms; Infinity until the server says that it has begun. */
  endsBy: number;
  isRevoked: boolean;
}

/**
 * Has the own server refuse writes by itself, unless it is told otherwise in time: behind a WAIT that nothing ends but its time lies
 * the command that does it, which the server carries out next. On another connection the one that ends the refusal waits likewise. So
 * it works where this agent hangs; where its process ends, its connections are closed with it, and nothing happens.
 *
 * A term is revoked by sending the opposite command after it: the server carries out both with no other client in between, and the
 * connection serves again. Closing it does the same, but a new one for each renewal takes twice the processor time, and with TLS a
 * handshake.
 */
export class Lease {
  private term?: Term;
  private readonly spare: Link[] = [];
  private release?: { readonly link: Link; readonly at: number };

  constructor(
    private readonly context: AgentContext,
    private readonly results: Results,
  ) {}

  hold({ ms, refuseMs, number }: Extract<Order, { do: 'hold-lease' }>): void {
    const before = this.term;
    const endsAt = this.now + ms;
    const standing = this.takeSpare();
    // The one before it goes on until this one holds.
    this.term = this.begin(standing ?? this.openInPlaceOf(before?.link), ms, number);
    if (standing && before) this.revoke(before, endsAt);
    if (!standing) this.addSpare();
    this.releaseAfter(ms + refuseMs);
  }

  /** @param mayWrite what it refused it takes again, as a replica that may be promoted */
  end(mayWrite: boolean): void {
    for (const link of [this.term?.link, this.release?.link, ...this.spare.splice(0)]) link?.giveUp();
    this.term = undefined;
    this.release = undefined;
    if (!mayWrite) return;
    const link = this.open();
    this.allow(link, () => link.giveUp());
  }

  private get now(): number {
    return this.context.clock.realNow();
  }

  private begin(link: Link, ms: number, number: number): Term {
    const term = { link, endsBy: Infinity, isRevoked: false };
    const begun = () => {
      term.endsBy = this.now + ms;
    };
    this.allow(link, begun, ['PUBLISH', LEASE_CHANNEL, this.context.plan.me]);
    wait(link, ms);
    demand(link, NEVER_SO_MANY, () => {
      if (!term.isRevoked) this.results.set(number, 'done');
    });
    return term;
  }

  private revoke(term: Term, nextEndsAt: number): void {
    const { link } = term;
    term.isRevoked = true;
    // One that a stalled server began late could end after the next, and would allow what that has refused.
    if (term.endsBy >= nextEndsAt || link.standingSince === undefined) link.giveUp();
    else this.allow(link, () => (this.term ? this.spare.push(link) : link.giveUp()));
  }

  private releaseAfter(ms: number): void {
    const { release, now } = this;
    if (release?.link.standingSince !== undefined && release.at >= now + ms) return;
    // Without room for it there is no lease, and the others leave this master to `down-after`.
    const link = this.openInPlaceOf(release?.link, () => this.end(false));
    wait(link, ms + RELEASE_STEP_MS);
    this.allow(link);
    this.release = { link, at: now + ms + RELEASE_STEP_MS };
  }

  private takeSpare(): Link | undefined {
    for (let link = this.spare.shift(); link; link = this.spare.shift()) {
      if (link.standingSince !== undefined) return link;
      link.giveUp();
    }
    return undefined;
  }

  private addSpare(): void {
    const link = this.open();
    link.ask(['PING'], () => {});
    this.spare.push(link);
  }

  /**
   * The old one is closed once the server has answered, or this one has come to nothing.
   * @param refused the server lives, and has no room for another client
   */
  private openInPlaceOf(old: Link | undefined, refused?: () => void): Link {
    const link = this.open();
    link.ask(['PING'], ({ kind }) => {
      old?.giveUp();
      if (kind !== 'reply' && kind !== 'silent') refused?.();
    });
    return link;
  }

  private open(): Link {
    return new Link(serverLink(this.context, this.context.settings.local, 'lease'));
  }

  private allow(link: Link, done?: () => void, unanswered?: readonly string[]): void {
    demand(link, this.context.plan.minReplicas, done, unanswered);
  }
}

function wait(link: Link, ms: number): void {
  link.ask(['WAIT', String(NEVER_SO_MANY), String(ms)], () => {});
}

/** How many replicas must be there for a write. */
function demand(link: Link, replicas: number, done?: () => void, unanswered?: readonly string[]): void {
  const command = ['CONFIG', 'SET', 'min-replicas-to-write', String(replicas)];
  link.ask(command, ({ kind }) => kind === 'reply' && done?.(), undefined, unanswered);
}
