import type { PasswordStatus } from '../../../contract/agent-status.js';
import type { OutcomeKind } from '../../../redis/outcome.js';
import type { Plan } from '../decide/known.js';
import {
  newPasswordMemory,
  type Part,
  type PasswordKnown,
  type PasswordOrder,
  type PasswordStepName,
  decidePassword as realDecide,
  type Survey,
} from '../decide/password.js';
import type { AgentEvent } from '../events.js';
import { Rhythm } from './rhythm.js';

/** The Secret's file is looked at so often, ms. */
const LOOK_MS = 1000;
/** A decision may follow at once from the one before: accept, then use. */
const MAX_STEPS = 4;

/** What a server or Sentinel said to a password. */
export interface PasswordAnswer {
  /** For people. */
  readonly who: string;
  readonly kind: OutcomeKind;
  /** It is the server that the nearest Sentinel names as master. */
  readonly isMaster: boolean;
}

/** What a Secret is to an agent: a pod's files and connections, or the simulation of them. */
export interface PasswordHost {
  readonly plan: Pick<Plan, 'ordinal' | 'downAfter'>;
  /** Those of this pod that take this password, or use it. */
  readonly parts: readonly Part[];
  /** What the mounted file holds. */
  readonly secret: PasswordKnown['secret'];
  readonly inForce: Pick<PasswordKnown, 'used' | 'accepted'>;
  /** ms of the agent's clock. */
  now(): number;
  /** For all that starts in this pod from now on. @returns whether it could be written down */
  putInForce(used: string, accepted: string): boolean;
  /** @param done told whether the part has carried it out */
  tell(part: Part, step: PasswordStepName, done: (isCarriedOut: boolean) => void): void;
  /** The own Sentinel makes its links again. */
  reconnectSentinel(): void;
  /** Asks all servers and Sentinels with this password, each on a connection of its own. */
  askAll(password: string, done: (answers: readonly PasswordAnswer[]) => void): void;
  /** Asks the master alone, likewise. */
  askMaster(password: string, done: (kind: OutcomeKind) => void): void;
  /** Whether the own Sentinel considers someone down. */
  askSeesDown(done: (seesDown: boolean) => void): void;
  say(event: AgentEvent): void;
}

/** Follows a Secret: knows what it holds and what all say to it, and has carried out what is decided (decide/password.ts). */
export class PasswordDriver {
  status: PasswordStatus = { state: 'rotating', text: 'not checked yet' };
  private memory = newPasswordMemory();
  private readonly told = new Map<Part, PasswordStepName>();
  private readonly telling = new Set<Part>();
  private survey?: Survey;
  private surveying = false;
  private readonly looks = new Rhythm(LOOK_MS);
  /** Grows with each change of the passwords in force: what was asked before it tells nothing any more. */
  private change = 0;

  /** @param decide @default - the decisions */
  constructor(
    private readonly host: PasswordHost,
    private readonly decide = realDecide,
  ) {}

  /** @returns when to look at it again */
  tick(now: number): number {
    if (this.looks.isUp(now)) this.run(true);
    return this.looks.due;
  }

  private run(look: boolean): void {
    const { host, told, survey } = this;
    const { plan, parts, secret } = host;
    const { ordinal, downAfter } = plan;
    let again = look;
    for (let step = 0; step < MAX_STEPS; step++) {
      const { used, accepted } = host.inForce;
      const known = { now: host.now(), ordinal, parts, downAfter, secret, used, accepted, told, survey };
      const { memory, orders, say = [], why, isStable } = this.decide(known, this.memory, again);
      const before = this.memory;
      this.memory = memory;
      this.status = { state: isStable ? 'stable' : 'rotating', text: why };
      for (const event of say) host.say(event);
      const put = orders.find((order) => order.do === 'put-in-force');
      if (!put) {
        for (const order of orders) this.carryOut(order);
        return;
      }
      if (!host.putInForce(put.used, put.accepted)) {
        this.memory = before;
        return;
      }
      this.change++;
      told.clear();
      again = false;
    }
  }

  private carryOut(order: PasswordOrder): void {
    if (order.do === 'tell') this.tell(order.part, order.step);
    else if (order.do === 'reconnect-sentinel') this.host.reconnectSentinel();
    else if (order.do === 'survey') this.ask(order.password);
  }

  private tell(part: Part, step: PasswordStepName): void {
    if (this.telling.has(part)) return;
    this.telling.add(part);
    const { change } = this;
    this.host.tell(part, step, (isCarriedOut) => {
      this.telling.delete(part);
      if (!isCarriedOut || change !== this.change) return;
      this.told.set(part, step);
      this.run(false);
    });
  }

  private ask(password: string): void {
    if (this.surveying) return;
    this.surveying = true;
    const { host, change } = this;
    const askedAt = host.now();
    host.askAll(password, (answers) => {
      const named = (...kinds: OutcomeKind[]) =>
        answers.filter(({ kind }) => kinds.includes(kind)).map(({ who }) => who);
      const end = (found: Pick<Survey, 'masterInsists' | 'seesDown'>) => {
        this.surveying = false;
        if (change !== this.change) return;
        const unanswered = named('silent', 'refused', 'untrusted');
        this.survey = { password, askedAt, refusers: named('denied'), unanswered, ...found };
        this.run(false);
      };
      const { used } = host.inForce;
      if (password === used) host.askSeesDown((seesDown) => end({ masterInsists: false, seesDown }));
      else if (answers.some(({ isMaster, kind }) => isMaster && kind === 'reply')) {
        host.askMaster(used, (kind) => end({ masterInsists: kind === 'denied', seesDown: false }));
      } else end({ masterInsists: false, seesDown: false });
    });
  }
}
