import { derivedPassword } from '../../../redis/internal-users.js';
import { isList } from '../../../redis/outcome.js';
import { reportedAddress } from '../../../redis/sentinel.js';
import type { AgentContext } from '../agent-context.js';
import type { MutableSentinelState } from '../connections/drive/transport.js';
import { RESTART_CLAIM, type SentinelConnections } from '../connections/sentinel-connections.js';
import type { MemberAddress } from '../state/observed-state.js';

/** The timeout for commands that make a Sentinel save its configuration file. */
const ANNOUNCE_TIMEOUT_MS = 2000;
/** The epoch in a vote request that only reads a Sentinel's last vote. A Sentinel never votes in epoch 0. */
const NO_EPOCH = 0;
/** The run ID in a vote request that only reads a Sentinel's last vote. Any value except `*` works. */
const NO_CANDIDATE = 'none';

/** A Sentinel drops a peer that announces a new address, and cannot add it again with this port. */
const INVALID_PORT = -1;

/** Sends orders to the Sentinels. Commands go out in parallel, so a silent Sentinel does not delay the others. */
export class SentinelOrders {
  constructor(
    private readonly context: AgentContext,
    private readonly sentinels: SentinelConnections,
    private readonly seen: ReadonlyMap<MemberAddress, MutableSentinelState>,
    private readonly agentId: string,
  ) {}

  /**
   * Asks every Sentinel to vote for this agent as the leader of a failover, and stores the votes in the observed state.
   */
  requestVotes(epoch: number, number: number): void {
    this.askForLeader(epoch, this.agentId, number);
  }

  readVotes(number: number): void {
    this.askForLeader(NO_EPOCH, NO_CANDIDATE, number);
  }

  /**
   * Announces a master and its epoch to all Sentinels, using the hello message that Sentinels send to each other. Each
   * message names another Sentinel as its sender, because a Sentinel lists every sender as its peer.
   */
  announce(master: MemberAddress, epoch: number): void {
    const { plan } = this.context;
    const nearest = plan.sentinels.indexOf(plan.nearest);
    for (const [ordinal, address] of plan.sentinels.entries()) {
      const sender = ordinal === nearest ? (nearest + 1) % plan.sentinels.length : nearest;
      void this.sendHello(address, sender, master, epoch);
    }
  }

  setDownAfter(ms: number): void {
    const { settings, plan } = this.context;
    const command = ['SENTINEL', 'SET', settings.masterName, 'down-after-milliseconds', String(ms)];
    void this.sentinels.link(plan.nearest)?.request(command);
  }

  /** Shows the other agents that the local Sentinel restarts next, or withdraws that claim. */
  claimRestart(holds: boolean): void {
    void this.sentinels.link(this.context.plan.nearest)?.request(['CLIENT', 'SETNAME', holds ? RESTART_CLAIM : '']);
  }

  /**
   * Makes the local Sentinel reconnect by setting its passwords again. Sentinel resets its connections even if the
   * passwords are unchanged.
   */
  reconnect(): void {
    const { settings, plan, passwords } = this.context;
    void this.sentinels.link(plan.nearest)?.runAll(sentinelLoginCommands(settings.masterName, passwords.used));
  }

  private askForLeader(epoch: number, id: string, order: number): void {
    const { settings, plan, changed } = this.context;
    for (const address of plan.sentinels) {
      // A Sentinel votes only if the request names the master that it monitors.
      const view = this.seen.get(address)?.view;
      const master = view?.monitored ?? view?.master ?? plan.me;
      const port = this.sentinels.reportedBy(address).port || settings.redisPort;
      const ask = async (): Promise<void> => {
        const command = ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', master, String(port), String(epoch), id];
        const reply = await this.sentinels.link(address)?.replyTo(command, ANNOUNCE_TIMEOUT_MS);
        const [, leader, leaderEpoch] = reply && isList(reply) ? reply : [];
        const seen = this.seen.get(address);
        if (seen && typeof leader === 'string') seen.vote = { order, leader, epoch: Number(leaderEpoch) };
        changed();
      };
      void ask();
    }
  }

  /**
   * Sends a Sentinel hello message to the recipient `to`. The message contains host names if the recipient uses host
   * names, and IP addresses otherwise. The form matters because the recipient passes these addresses on to clients.
   */
  private async sendHello(to: MemberAddress, sender: number, master: MemberAddress, epoch: number): Promise<void> {
    const { settings, plan, memberNames } = this.context;
    const { masterName, redisPort, sentinelPort, tls } = settings;
    const link = this.sentinels.link(to);
    // During a TLS transition, the recipient may have restarted with the other form since this agent last polled it.
    const reply = tls?.transition && (await link?.replyTo(['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName]));
    const reported = reportedAddress(reply ?? null)?.host ?? this.sentinels.reportedBy(to).master;
    const host = memberNames.like(reported, plan.sentinels[sender] as MemberAddress);
    const rest = [plan.sentinelIds[sender], epoch, masterName, memberNames.like(reported, master), redisPort, epoch];
    // The Sentinel of a single server can only get a message in its own name. A second one removes that false peer.
    const ports = plan.sentinels[sender] === to ? [sentinelPort, INVALID_PORT] : [sentinelPort];
    const hellos = ports.map((port) => ['PUBLISH', '__sentinel__:hello', [host, port, ...rest].join(',')]);
    await link?.runAll(hellos, ANNOUNCE_TIMEOUT_MS);
  }
}

/** Returns the commands that set a Sentinel's password for the other Sentinels, and for the servers. */
export function sentinelLoginCommands(masterName: string, internalPassword: string): string[][] {
  const password = derivedPassword(internalPassword, 'sentinel');
  return [
    ['SENTINEL', 'CONFIG', 'SET', 'sentinel-pass', password],
    ['SENTINEL', 'SET', masterName, 'auth-pass', password],
  ];
}
