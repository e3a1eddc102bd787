import { setTimeout as sleep } from 'node:timers/promises';
import { GATEWAY_PORT } from '../../contract/ports.js';
import { RELAY_CLIENT_PREFIX } from '../../contract/relay.js';
import { DRILL_STEPS_MS } from '../../contract/verification-limits.js';
import { type Address, formatAddress, parseAddress } from '../../redis/address.js';
import { type Info, parseInfo } from '../../redis/info.js';
import type { Reply } from '../../redis/outcome.js';
import { type SentinelView, viewOf } from '../../redis/sentinel.js';
import { drainRelay } from '../runtime/drain-relay.js';
import { CheckConnection, isReplyError, withConnection } from './connection.js';
import { messageOf, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import { mastersOf, type Survey } from './survey.js';

const MAX_PAUSE_MS = 5000;

/**
 * The steps of a drill's switchover, as commands to the servers and Sentinels. Each request uses a new connection,
 * because a promotion closes existing ones.
 */
export class Participants {
  private readonly master: Address;
  private readonly replicas: readonly Address[];

  constructor(
    private readonly settings: ProgramSettings,
    survey: Survey,
  ) {
    const [name = ''] = mastersOf(survey);
    const servers = survey.servers.map(({ address }) => address);
    this.master = addressOf(name);
    this.replicas = servers.filter((address) => address !== name).map(addressOf);
  }

  /**
   * Pings every server and Sentinel.
   * @throws Unknown if any server or Sentinel does not reply
   */
  async assertAllRespond(): Promise<void> {
    const members = [...this.settings.sentinels, this.master, ...this.replicas];
    await Promise.all(members.map((address) => this.ask(address, 'PING'))).catch((error) => {
      throw new Unknown(`the switchover was refused, and the master was not moved: ${messageOf(error)}`);
    });
  }

  async downAfter(sentinel: Address): Promise<number> {
    return (await this.queryView(sentinel)).downAfterMs;
  }

  /**
   * Pauses writes on the master. The pause expires by itself if this process dies. In the `durable` profile, the
   * gateway is first asked to deliver the replies that it still holds, because it cannot get confirmations from the
   * replicas during the pause.
   */
  pause(ms: number): Promise<unknown> {
    return withConnection(CheckConnection.to(this.master, this.settings), async (master) => {
      const clients = this.settings.fronts ? String(await master.call('CLIENT', 'LIST')) : '';
      const token = new RegExp(` name=${RELAY_CLIENT_PREFIX}([\\w-]+) `).exec(clients)?.[1];
      if (token) await drainRelay({ host: this.master.host, port: GATEWAY_PORT }, token);
      return master.call('CLIENT', ...pauseArguments(ms));
    });
  }

  unpause(): Promise<unknown> {
    return this.ask(this.master, 'CLIENT', 'UNPAUSE').catch(() => {});
  }

  /**
   * Waits until all replicas have reached the master's offset. Returns an error message if time runs out. The replicas
   * are queried directly, because the offsets that the master reports for them can be a second old.
   */
  async awaitCatchUp(inTime: () => boolean): Promise<string | undefined> {
    const target = Number((await this.info(this.master)).get('master_repl_offset'));
    for (;;) {
      const infos = await Promise.all(this.replicas.map((one) => this.info(one)));
      const behind = this.replicas.filter((_, i) => {
        const linked = infos[i]?.get('master_link_status') === 'up';
        return !(linked && Number(infos[i]?.get('slave_repl_offset')) >= target);
      });
      if (!inTime())
        return `the switchover timed out; lagging replicas: ${behind.map(formatAddress).join(', ') || 'none'}`;
      if (behind.length === 0) return undefined;
      await sleep(10);
    }
  }

  /** Sends `SENTINEL FAILOVER`, and retries while time remains. Returns the error, or undefined on success. */
  async requestFailover(sentinel: Address, inTime: () => boolean): Promise<string | undefined> {
    for (;;) {
      try {
        await this.ask(sentinel, 'SENTINEL', 'FAILOVER', this.settings.masterName);
        return undefined;
      } catch (error) {
        if (!isReplyError(error) || !inTime()) return messageOf(error);
        await sleep(50);
      }
    }
  }

  /**
   * Waits for the promotion while keeping writes paused. Returns the new master, or undefined if no replica was
   * promoted.
   */
  async awaitPromotion(sentinel: Address, downAfter: number): Promise<Address | undefined> {
    const renewal = Math.min(MAX_PAUSE_MS, downAfter);
    // Renew the pause on a separate timer, because a query to a hung server can take longer than the pause.
    const renew = () => this.ask(this.master, 'CLIENT', ...pauseArguments(renewal)).catch(() => {});
    const renewing = setInterval(renew, renewal / 3);
    try {
      return await this.pollPromotion(sentinel, performance.now() + DRILL_STEPS_MS.promoted);
    } finally {
      clearInterval(renewing);
    }
  }

  private async pollPromotion(sentinel: Address, deadline: number): Promise<Address | undefined> {
    // Require two idle polls in a row, because the failover flag can clear just before the new role is seen.
    for (let idle = 0; idle < 2 && performance.now() < deadline; await sleep(20)) {
      const [seen, ...roles] = await Promise.all([
        this.queryView(sentinel).catch(() => undefined),
        ...this.replicas.map((one) => this.ask(one, 'ROLE').catch(() => [])),
      ]);
      const newMaster = this.replicas.find((_, i) => Array.isArray(roles[i]) && roles[i][0] === 'master');
      if (newMaster) return newMaster;
      // A Sentinel that does not reply may still be running the failover.
      const busy = seen === undefined || seen.master.flags.includes('failover_in_progress');
      idle = busy ? 0 : idle + 1;
    }
    return undefined;
  }

  /**
   * Makes the old master a replica of the new one, and disconnects its clients so that they find the new master.
   * Returns whether that succeeded. If it did not, the agent and the Sentinels demote the old master later, and the
   * drill detects any lost writes.
   */
  demote(newMaster: Address): Promise<boolean> {
    const request = withConnection(CheckConnection.to(this.master, this.settings), async (old) => {
      await old.call('REPLICAOF', newMaster.host, newMaster.port);
      await old.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    });
    return request.then(
      () => true,
      () => false,
    );
  }

  private async info(server: Address): Promise<Info> {
    return parseInfo(String(await this.ask(server, 'INFO', 'replication')));
  }

  private async queryView(sentinel: Address): Promise<SentinelView> {
    return viewOf(await this.ask(sentinel, 'SENTINEL', 'MASTER', this.settings.masterName));
  }

  private ask(address: Address, command: string, ...args: (string | number)[]): Promise<Reply> {
    const { settings } = this;
    const password = settings.sentinels.includes(address) ? settings.sentinelPassword : settings.password;
    return withConnection(CheckConnection.to(address, { ...settings, password }), (one) => one.call(command, ...args));
  }
}

function pauseArguments(ms: number): (string | number)[] {
  return ['PAUSE', Math.round(Math.min(ms, MAX_PAUSE_MS)), 'WRITE'];
}

function addressOf(text: string): Address {
  const address = parseAddress(text);
  if (address === undefined) throw new Unknown(`'${text}' is not an address`);
  return address;
}
