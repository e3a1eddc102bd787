import { ask } from '../../redis/connection.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { parseInfo } from '../../redis/info.js';
import { describe, isList, type Reply } from '../../redis/outcome.js';
import { type Discovery, type ReplicaPeer, replicaPeers, type SentinelView, viewOf } from '../../redis/sentinel.js';
import type { RehearsalEndpoints } from './endpoints.js';

/** The timeout for polling a process that may be hung. It is short, because the caller polls again. */
const POLL_TIMEOUT_MS = 1000;
/** The timeout for a command that is sent only once. On a busy machine, connecting alone can take over a second. */
export const COMMAND_TIMEOUT_MS = 5000;

export type Role = 'master' | 'replica' | 'down';

/** One Sentinel's view of the master. */
export interface SentinelReport {
  /** The master's pod name, or its host if it is not a known pod. Undefined if the Sentinel does not reply. */
  readonly master?: string;
  /** The configuration epoch, or -1 if the Sentinel does not reply. */
  readonly configEpoch: number;
  readonly view?: SentinelView;
}

/** Overrides for the credentials of a client. @default - the credentials in the Secret */
export interface ClientLogin {
  readonly user?: string;
  readonly password?: string;
  /** Whether to connect with TLS. @default - true if the topology uses TLS */
  readonly tls?: boolean;
}

/** Builds the connection settings for a client that discovers the master through the Sentinels. */
export function discoveryOf(
  endpoints: RehearsalEndpoints,
  connectTimeoutMs: number,
  login: ClientLogin = {},
): Discovery {
  const { user = endpoints.user, password, tls = true } = login;
  const { masterName, sentinels } = endpoints;
  const sentinelPort = endpoints.frontPort ?? endpoints.sentinelPort;
  const to = (host: string, port: number): Endpoint => {
    const configured = port === sentinelPort ? endpoints.sentinelPassword : endpoints.password;
    return {
      host,
      port,
      user,
      password: password ?? configured,
      tls: tls ? endpoints.tls : undefined,
      connectTimeoutMs,
    };
  };
  return {
    masterName,
    sentinels: () => sentinels.map((pod) => to(endpoints.addressOf(pod), sentinelPort)),
    server: to,
  };
}

/** Sends commands as the administrator directly to the server or Sentinel of a locally emulated pod. The methods take the pod's name. */
export class RehearsalView {
  constructor(private readonly endpoints: RehearsalEndpoints) {}

  redis(pod: string, ...command: string[]): Promise<Reply> {
    return this.ask(pod, this.endpoints.serverPort, command);
  }

  sentinel(pod: string, ...command: string[]): Promise<Reply> {
    return this.ask(pod, this.endpoints.sentinelPort, command);
  }

  /** The role that a server reports, or `down` if it does not reply in time. */
  async role(pod: string, timeoutMs = POLL_TIMEOUT_MS): Promise<Role> {
    const reply = await this.ask(pod, this.endpoints.serverPort, ['ROLE'], timeoutMs).catch(() => undefined);
    if (reply === undefined || !isList(reply)) return 'down';
    return reply[0] === 'master' ? 'master' : 'replica';
  }

  async info(pod: string, section = 'everything'): Promise<Record<string, string>> {
    return Object.fromEntries(parseInfo(String(await this.redis(pod, 'INFO', section))));
  }

  async sentinelView(pod: string): Promise<SentinelReport> {
    const command = ['SENTINEL', 'MASTER', this.endpoints.masterName];
    const reply = await this.ask(pod, this.endpoints.sentinelPort, command, POLL_TIMEOUT_MS).catch(() => undefined);
    if (reply === undefined) return { configEpoch: -1 };
    const view = viewOf(reply);
    const { host } = view.master;
    const master = this.endpoints.podAt(host) ?? host;
    return { master, configEpoch: view.configEpoch, view };
  }

  async replicasSeenBy(pod: string): Promise<ReplicaPeer[]> {
    return replicaPeers(await this.sentinel(pod, 'SENTINEL', 'REPLICAS', this.endpoints.masterName));
  }

  /** The pod whose server reports the master role. Undefined unless there is exactly one. */
  async master(timeoutMs = POLL_TIMEOUT_MS): Promise<string | undefined> {
    const { servers } = this.endpoints;
    const roles = await Promise.all(servers.map((pod) => this.role(pod, timeoutMs)));
    const masters = servers.filter((_, index) => roles[index] === 'master');
    return masters.length === 1 ? masters[0] : undefined;
  }

  /**
   * Lists the reasons why the topology is not healthy. The list is empty if all of these hold:
   * - Exactly one server is the master, and all others replicate from it with their link up.
   * - Every Sentinel reports that master as up, and has discovered all replicas and other Sentinels.
   * - Every Sentinel considers every replica eligible for promotion. This takes a second or two after the link is up,
   *   and until then no replica could replace a failed master.
   * - All pods are ready.
   */
  async problems(): Promise<string[]> {
    const { servers, sentinels } = this.endpoints;
    const master = await this.master();
    if (!master) {
      const roles = await Promise.all(servers.map(async (pod) => `${pod} ${await this.role(pod)}`));
      return [`expected exactly one master, found: ${roles.join(', ')}`];
    }
    const others = servers.filter((pod) => pod !== master);
    const found = await Promise.all([
      ...sentinels.map((pod) => this.sentinelProblem(pod, master)),
      ...others.map((pod) => this.replicaProblem(pod, master)),
    ]);
    if (found.flat().length > 0) return found.flat();
    const pods = [...new Set([...servers, ...sentinels])];
    const ready = await Promise.all(pods.map((pod) => this.endpoints.ready(pod)));
    return pods.filter((_, index) => !ready[index]).map((pod) => `${pod} is not ready`);
  }

  private async sentinelProblem(pod: string, master: string): Promise<string[]> {
    const { servers, sentinels } = this.endpoints;
    const { master: named = 'no server', view } = await this.sentinelView(pod);
    if (!view) return [`the Sentinel of ${pod} does not reply`];
    const flags = view.master.flags.join(',');
    const wrong = view.otherSentinelCount !== sentinels.length - 1 || view.replicaCount !== servers.length - 1;
    if (named !== master || flags !== 'master' || wrong) {
      const known = `${view.otherSentinelCount} other Sentinels and ${view.replicaCount} replicas`;
      return [`the Sentinel of ${pod} reports ${named} as master (${flags}), and lists ${known}`];
    }
    const ineligible = (await this.replicasSeenBy(pod)).filter(
      (one) => one.flags.join(',') !== 'slave' || one.priority === 0,
    );
    return ineligible.map(
      (one) => `the Sentinel of ${pod} would not promote ${one.host}: ${one.flags.join(',')}, priority ${one.priority}`,
    );
  }

  private async replicaProblem(pod: string, master: string): Promise<string[]> {
    const info = await this.info(pod, 'replication').catch(() => ({}) as Record<string, string>);
    if (this.endpoints.podAt(info.master_host ?? '') === master && info.master_link_status === 'up') return [];
    return [
      `${pod} is not a connected replica of ${master}: its link to ${info.master_host} is ${info.master_link_status ?? 'unknown'}`,
    ];
  }

  private async ask(pod: string, port: number, command: string[], timeoutMs = COMMAND_TIMEOUT_MS): Promise<Reply> {
    const tls = this.endpoints.tlsOf(pod);
    const outcome = await ask(
      { host: this.endpoints.addressOf(pod), port, ...this.endpoints.adminOf(pod), tls },
      command,
      timeoutMs,
    );
    if (outcome.kind === 'reply') return outcome.reply;
    throw new Error(`${command[0]} to ${pod}: ${describe(outcome)}`);
  }
}
