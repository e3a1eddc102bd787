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

/** What certificates are to an agent: a pod's files and connections, or the simulation of them. */
export interface RenewalHost {
  readonly plan: Pick<Plan, 'hasServer' | 'hasSentinel' | 'sentinels' | 'nearest'>;
  readonly sentinelRuns: boolean;
  /** The own Sentinel tells addresses in the place of names. */
  readonly tellsAddresses: boolean;
  /** ms of the agent's clock. */
  now(): number;
  /** Looks at the mounted files, and puts what is valid in force. @returns the id of the certificate in force */
  refresh(now: number): string;
  /** The own server reads the certificate in force, while it runs. */
  loadCertificate(): void;
  /** With which certificate the own server runs, and each Sentinel, in the order of the plan. */
  askCertificates(done: (server: string | undefined, sentinels: readonly SentinelCertificate[]) => void): void;
  endSentinel(): void;
  say(event: AgentEvent): void;
}

/** Follows the mounted certificate, and has carried out what is decided (decide/renewal.ts). */
export class RenewalDriver {
  why = 'not looked at yet';
  private memory = newRenewalMemory();
  private readonly looks = new Rhythm(RENEWAL_LOOK_MS);
  private looking = false;
  private lookedAt = Number.NEGATIVE_INFINITY;
  private server?: string;
  private sentinels: readonly SentinelCertificate[] = [];

  /** @param decide @default - the decisions */
  constructor(
    private readonly host: RenewalHost,
    private readonly decide = realDecide,
  ) {}

  /** @returns when to look at it again */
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
