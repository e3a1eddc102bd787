import { isList } from '../../../redis/outcome.js';
import type { AgentContext } from '../agent-context.js';
import { loginOf } from '../auth/accounts.js';
import { inPlaceOf } from '../decide/election.js';
import type { Address } from '../decide/known.js';
import type { Results } from '../drive/results.js';
import type { SentinelState } from '../drive/seen.js';
import type { Done } from '../observe/link.js';
import type { Sentinels } from '../observe/sentinels.js';
import { resultOf } from './result-of.js';

/** For one Sentinel, ms. */
const ORDER_MS = 1000;
/** A Sentinel writes its file before it answers, ms. */
const ANNOUNCE_MS = 2000;
/** In epoch 0 no vote is given: `IS-MASTER-DOWN-BY-ADDR` then only tells whom was voted for. */
const NO_EPOCH = 0;
const NOBODY = 'nobody';

/** Orders to the Sentinels. All are told at the same time, and nobody waits for one that does not answer. */
export class SentinelOrders {
  constructor(
    private readonly context: AgentContext,
    private readonly sentinels: Sentinels,
    private readonly seen: ReadonlyMap<Address, SentinelState>,
    private readonly results: Results,
  ) {}

  /** The votes are in what is known of each Sentinel. @param old in whose place; absent: of whom each names */
  askVotes(old: Address | undefined, epoch: number, number: number): void {
    this.askForLeader(old, epoch, this.context.plan.electorId, number);
  }

  askGivenVotes(old: Address, number: number): void {
    this.askForLeader(old, NO_EPOCH, NOBODY, number);
  }

  /**
   * That `master` is master in that epoch, in the message by which Sentinels tell each other. No Sentinel takes one from
   * itself: all but the nearest are told in its name, and that one in the name of another.
   */
  announce(master: Address, epoch: number, number: number | undefined): void {
    const { plan } = this.context;
    const nearest = plan.sentinels.indexOf(plan.nearest);
    const all = this.all(number);
    for (const [place, address] of plan.sentinels.entries()) {
      const sender = place === nearest ? (nearest + 1) % plan.sentinels.length : nearest;
      const message = this.hello(address, sender, master, epoch);
      this.tell(address, ['PUBLISH', '__sentinel__:hello', message], all, ANNOUNCE_MS);
    }
  }

  flush(number: number): void {
    this.tellAll(['SENTINEL', 'FLUSHCONFIG'], number, ANNOUNCE_MS);
  }

  setDownAfter(ms: number, of: 'all' | 'own', number?: number): void {
    const { settings, plan } = this.context;
    const command = ['SENTINEL', 'SET', settings.masterName, 'down-after-milliseconds', String(ms)];
    if (of === 'all') this.tellAll(command, number, ORDER_MS);
    else this.tell(plan.nearest, command, () => {}, ORDER_MS);
  }

  askFailover(): void {
    const { settings, plan } = this.context;
    this.tell(plan.nearest, ['SENTINEL', 'FAILOVER', settings.masterName], () => {}, ORDER_MS);
  }

  /** All links of the own Sentinel are recreated when a password is set, the same one too. */
  reconnect(): void {
    const { settings, plan, passwords, sentinelPasswords } = this.context;
    const login = (password?: string) => loginOf(settings, 'sentinel', password).password ?? '';
    // The one for the other Sentinels, the other for the servers; an empty one is none.
    const toSentinels = ['SENTINEL', 'CONFIG', 'SET', 'sentinel-pass', login(sentinelPasswords.used)];
    const toServers = ['SENTINEL', 'SET', settings.masterName, 'auth-pass', login(passwords.used)];
    for (const command of [toSentinels, toServers]) this.tell(plan.nearest, command, () => {}, ORDER_MS);
  }

  private askForLeader(old: Address | undefined, epoch: number, id: string, order: number): void {
    const { settings, plan, changed } = this.context;
    const all = this.all(order);
    for (const address of plan.sentinels) {
      const master = inPlaceOf(old, this.seen.get(address), plan.me);
      const port = (old === undefined && this.sentinels.namedBy(address).port) || settings.redisPort;
      const command = ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', master, String(port), String(epoch), id];
      const vote: Done = (outcome) => {
        const [, leader, leaderEpoch] = outcome.kind === 'reply' && isList(outcome.reply) ? outcome.reply : [];
        const seen = this.seen.get(address);
        if (seen && typeof leader === 'string') seen.vote = { order, leader, epoch: Number(leaderEpoch) };
        changed();
        all(outcome);
      };
      this.tell(address, command, vote, ORDER_MS);
    }
  }

  private tellAll(command: readonly string[], number: number | undefined, timeoutMs: number): void {
    const all = this.all(number);
    for (const address of this.context.plan.sentinels) this.tell(address, command, all, timeoutMs);
  }

  private tell(address: Address, command: readonly string[], done: Done, timeoutMs: number): void {
    this.sentinels.link(address)?.ask(command, done, timeoutMs);
  }

  /** Told how it ended with each of them. */
  private all(number: number | undefined): Done {
    const ended = this.results.ofSeveral(number, this.context.plan.sentinels.length);
    return (outcome) => ended(resultOf(outcome));
  }

  /** In the form in which that Sentinel calls them: it answers clients in the form that it was told. */
  private hello(to: Address, sender: number, master: Address, epoch: number): string {
    const { settings, plan, memberNames } = this.context;
    const told = this.sentinels.namedBy(to).master;
    const { masterName, redisPort, sentinelPort } = settings;
    const from = [
      memberNames.like(told, plan.sentinels[sender] as Address),
      sentinelPort,
      plan.sentinelIds[sender],
      epoch,
    ];
    return [...from, masterName, memberNames.like(told, master), redisPort, epoch].join(',');
  }
}
