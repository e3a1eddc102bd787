import type { Plan } from '../decide/known.js';
import {
  newRenewalMemory,
  RENEWAL_LOOK_MS,
  type RenewalOrder,
  decideRenewal as realDecide,
  type SentinelCertificate,
} from '../decide/renewal.js';
import type { AgentEvent } from '../events.js';
import { Rhythm } from './rhythm.js';

/** The environment of the certificate renewal: a real pod or the simulation. */
export interface RenewalHost {
  readonly plan: Pick<Plan, 'hasServer' | 'hasSentinel' | 'sentinels' | 'nearest'>;
  readonly sentinelRuns: boolean;
  /** Whether the local Sentinel reports IP addresses instead of host names. */
  readonly tellsAddresses: boolean;
  /** The agent's clock, in milliseconds. */
  now(): number;
  /** Reads the mounted certificate and puts it in force if it is valid. Returns the ID of the certificate in force. */
  refresh(now: number): string;
  /** Makes the local server reload its certificate files. */
  loadCertificate(): void;
  /** Polls which certificates the local server and the Sentinels use. The Sentinels are listed by ordinal. */
  askCertificates(done: (server: string | undefined, sentinels: readonly SentinelCertificate[]) => void): void;
  endSentinel(): void;
  say(event: AgentEvent): void;
}

/** Runs the certificate renewal decision at a fixed interval and executes its orders. */
export class RenewalDriver {
  why = 'not checked yet';
  private memory = newRenewalMemory();
  private readonly looks = new Rhythm(RENEWAL_LOOK_MS);
  private looking = false;
  private lookedAt = Number.NEGATIVE_INFINITY;
  private server?: string;
  private sentinels: readonly SentinelCertificate[] = [];

  /**
   * @param decide replaces the decision function, for tests
   * @default - the real decisions
   */
  constructor(
    private readonly host: RenewalHost,
    private readonly decide = realDecide,
  ) {}

  /** Runs the decision if it is due, and returns the time of the next run. */
  tick(now: number): number {
    if (this.looks.isUp(now)) this.run(this.host.refresh(now));
    return this.looks.due;
  }

  private run(current: string): void {
    const { host, lookedAt, server, sentinels } = this;
    const { plan } = host;
    const own = plan.hasSentinel && host.sentinelRuns ? plan.sentinels.indexOf(plan.nearest) : undefined;
    const tellsAddresses = own !== undefined && host.tellsAddresses;
    const { hasServer } = plan;
    const known = { now: host.now(), current, lookedAt, server, hasServer, sentinels, own, tellsAddresses };
    const { memory, orders, say = [], why } = this.decide(known, this.memory);
    this.memory = memory;
    this.why = why;
    for (const event of say) host.say(event);
    for (const order of orders) this.carryOut(order);
  }

  private carryOut(order: RenewalOrder): void {
    if (order.do === 'load') this.host.loadCertificate();
    else if (order.do === 'end-sentinel') this.host.endSentinel();
    else this.look();
  }

  private look(): void {
    if (this.looking) return;
    this.looking = true;
    const askedAt = this.host.now();
    this.host.askCertificates((server, sentinels) => {
      this.looking = false;
      this.server = server;
      this.sentinels = sentinels;
      this.lookedAt = askedAt;
    });
  }
}
