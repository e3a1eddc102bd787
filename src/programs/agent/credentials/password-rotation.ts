import type { PasswordStatus } from '../../../contract/agent-status.js';
import { ask } from '../../../redis/connection.js';
import { derivedPassword, internalLogin } from '../../../redis/internal-users.js';
import type { OutcomeKind } from '../../../redis/outcome.js';
import { replicaPeers, sentinelPeers, viewOf } from '../../../redis/sentinel.js';
import { AGENT_LIMITS, type Link, REQUEST_TIMEOUT_MS } from '../connections/link.js';
import type { TaskContext } from '../connections/task-context.js';
import { type MountedPassword, readSecret } from '../secrets/passwords.js';
import { isMemberSentinel, isMemberServer } from '../sentinel/membership.js';
import { type SentinelOrders, sentinelLoginCommands } from '../sentinel/sentinel-orders.js';
import { type AgentEvent, errorEvent } from '../state/events.js';
import type { PasswordProcess, PodConfig } from '../state/observed-state.js';
import type { PasswordStepName } from './decide/password.js';
import { PasswordDriver, type PasswordHost, type PasswordReply } from './drive/password.js';

type Command = readonly string[];

/**
 * Rotates the internal password. `PasswordDriver` decides the steps, and this class runs those steps against the real servers
 * and Sentinels.
 */
export class PasswordRotation implements PasswordHost {
  private readonly driver = new PasswordDriver(this);

  constructor(
    private readonly context: TaskContext,
    private readonly sentinelOrders: SentinelOrders,
  ) {}

  get status(): PasswordStatus {
    return this.driver.status;
  }

  /** Advances the rotation if a check is due, and returns the time of the next check. */
  tick(now: number): number {
    return this.driver.tick(now);
  }

  // The following members implement `PasswordHost` for the driver.

  get plan(): PodConfig {
    return this.context.plan;
  }

  get secret(): MountedPassword {
    return readSecret(this.context.settings.internalPasswordFile);
  }

  get active(): { readonly used: string; readonly accepted?: string } {
    const { used, accepted } = this.context.passwords;
    return { used, accepted };
  }

  get parts(): PasswordProcess[] {
    return processesOf(this.plan);
  }

  now(): number {
    return this.context.clock.now();
  }

  log(event: AgentEvent): void {
    this.context.log(event);
  }

  activate(used: string, accepted: string): boolean {
    try {
      this.context.passwords.activate(used, accepted);
      return true;
    } catch {
      const { passwordsDir } = this.context.settings;
      const text = `volume: the passwords in ${passwordsDir} cannot be written, so the previous password stays in use`;
      this.log(errorEvent(text));
      return false;
    }
  }

  reconnectSentinel(): void {
    this.sentinelOrders.reconnect();
  }

  apply(part: PasswordProcess, step: PasswordStepName, done: (isApplied: boolean) => void): void {
    const link = linkTo(this.context, part);
    const commands = this.commands(part, step);
    if (link && commands.length > 0) void link.runAll(commands).then(done);
    else done(link !== undefined);
  }

  private commands(part: PasswordProcess, step: PasswordStepName): Command[] {
    const { settings, accounts, passwords } = this.context;
    const commands = accounts.internalUserCommands(part);
    if (step === 'accept') return commands;
    if (part === 'server')
      return [...commands, ['CONFIG', 'SET', 'masterauth', derivedPassword(passwords.used, 'replication')]];
    return [...commands, ...sentinelLoginCommands(settings.masterName, passwords.used)];
  }

  askAll(password: string, done: (replies: readonly PasswordReply[]) => void): void {
    const { plan, settings, observed } = this.context;
    const master = observed.sentinels.get(plan.nearest)?.view?.master;
    const ask = async (host: string, port: number, isMaster: boolean): Promise<PasswordReply> => {
      return { who: `${host}:${port}`, kind: await this.ping(host, port, password), isMaster };
    };
    const asked = [
      ...plan.servers.map((host) => ask(host, settings.serverPort, host === master)),
      ...plan.sentinels.map((host) => ask(host, settings.sentinelPort, false)),
    ];
    void Promise.all(asked).then(done);
  }

  askMaster(password: string, done: (kind: OutcomeKind) => void): void {
    const { plan, settings, observed } = this.context;
    const master = observed.sentinels.get(plan.nearest)?.view?.master;
    if (master === undefined) done('silent');
    else void this.ping(master, settings.serverPort, password).then(done);
  }

  private async ping(host: string, port: number, password: string): Promise<OutcomeKind> {
    const { endpointOf } = this.context;
    const endpoint = { ...endpointOf(host, port), ...internalLogin('agent', password) };
    return (await ask(endpoint, ['PING'], REQUEST_TIMEOUT_MS, AGENT_LIMITS)).kind;
  }

  async askSeesPeerDown(done: (seesDown: boolean) => void): Promise<void> {
    const { context } = this;
    const ask = context.transport.askSentinel.bind(context.transport);
    const [master, replicas, sentinels] = await Promise.all([ask('MASTER'), ask('REPLICAS'), ask('SENTINELS')]);
    // The survey covers only members, and reconnecting cannot help with a foreign peer that has left.
    const members = [
      viewOf(master).master,
      ...replicaPeers(replicas).filter((peer) => isMemberServer(context, peer)),
      ...sentinelPeers(sentinels).filter((peer) => isMemberSentinel(context, peer)),
    ];
    done(context.plan.hasSentinel && members.some(({ flags }) => flags.includes('s_down')));
  }
}

export function processesOf({ hasServer, hasSentinel }: PodConfig): PasswordProcess[] {
  return [...(hasServer ? (['server'] as const) : []), ...(hasSentinel ? (['sentinel'] as const) : [])];
}

export function linkTo({ transport, plan }: TaskContext, part: PasswordProcess): Link | undefined {
  return part === 'server' ? transport.servers.link(plan.me) : transport.sentinels.link(plan.nearest);
}
