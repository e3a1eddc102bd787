import type { PasswordProcess, PasswordStepName } from '../../src/programs/agent/credentials/decide/password.js';
import type { PasswordHost, PasswordReply } from '../../src/programs/agent/credentials/drive/password.js';
import type { StaleVotesObservation } from '../../src/programs/agent/sentinel/decide/stale-votes.js';
import type { StaleVotesHost } from '../../src/programs/agent/sentinel/drive/stale-votes.js';
import type { AgentEvent } from '../../src/programs/agent/state/events.js';
import type { SentinelCertificate } from '../../src/programs/agent/tls/decide/renewal.js';
import type { RenewalHost } from '../../src/programs/agent/tls/drive/renewal.js';
import type { OutcomeKind } from '../../src/redis/outcome.js';
import {
  type AgentProcess,
  COMMAND_TIMEOUT_MS,
  FILE_SIGNAL_DELAY_MS,
  type SimulatedConnection,
} from './agent-process.js';
import { once } from './events.js';
import type { Process } from './process.js';
import { flagsOfOthers, isStable, seesDown } from './queries.js';
import type { Sentinel } from './sentinel.js';

/**
 * The base class of the simulated I/O for an agent's periodic tasks: rotating passwords, renewing certificates and
 * clearing stale Sentinel votes.
 */
abstract class StepHost {
  constructor(protected readonly agent: AgentProcess) {}

  get plan() {
    return this.agent.plan;
  }

  get sentinelRuns(): boolean {
    return this.agent.pod.sentinelContainer.state === 'running';
  }

  now(): number {
    return this.agent.now();
  }

  log(event: AgentEvent): void {
    this.agent.log(event);
  }

  killSentinel(): void {
    const { agent } = this;
    const { sentinel } = agent.pod;
    if (sentinel === undefined) return;
    agent.world.checks.restarts(sentinel);
    agent.later(FILE_SIGNAL_DELAY_MS, () => sentinel.end());
  }

  protected get ownSentinel(): SimulatedConnection {
    return this.agent.sentinelConnection(this.plan.nearest);
  }
}

/**
 * The simulated I/O for the agent's real password rotation code. Simplified: servers and Sentinels share one Secret,
 * and there are no ACL users.
 */
export class SimulatedPassword extends StepHost implements PasswordHost {
  readonly parts: readonly PasswordProcess[];

  constructor(agent: AgentProcess) {
    super(agent);
    const { hasServer, hasSentinel } = agent.plan;
    this.parts = [...(hasServer ? (['server'] as const) : []), ...(hasSentinel ? (['sentinel'] as const) : [])];
  }

  get secret() {
    return { value: this.agent.pod.mounted.password };
  }

  get active() {
    return this.agent.pod.active.passwords;
  }

  activate(used: string, accepted: string): boolean {
    const { pod } = this.agent;
    pod.active = { ...pod.active, passwords: { used, accepted } };
    return true;
  }

  apply(part: PasswordProcess, step: PasswordStepName, done: (isApplied: boolean) => void): void {
    const { agent, active } = this;
    const { server, sentinel } = agent.pod;
    const process = (part === 'server' ? server : sentinel) as Process;
    const connection = part === 'server' ? agent.serverConnection(agent.plan.me) : this.ownSentinel;
    const { used, accepted } = active;
    const change = () => {
      if (step === 'use') {
        process.passwords = active;
        // A Sentinel reconnects to its instances when its password changes.
        if (process === sentinel) sentinel.reconnect();
      } else {
        process.passwords = {
          used: process.passwords.used,
          accepted: accepted === process.passwords.used ? used : accepted,
        };
      }
    };
    connection.command(change, (result) => done(result === 'done'));
  }

  reconnectSentinel(): void {
    const { sentinel } = this.agent.pod;
    sentinel?.receive(() => sentinel.reconnect());
  }

  askAll(password: string, done: (replies: readonly PasswordReply[]) => void): void {
    const { servers, sentinels } = this.agent.world;
    const asked: readonly Process[] = [...servers, ...sentinels];
    const replies: PasswordReply[] = [];
    const master = this.master;
    for (const process of asked) {
      this.ping(process, password, (kind) => {
        replies.push({ who: process.name, kind, isMaster: process === master });
        if (replies.length === asked.length) done(replies);
      });
    }
  }

  askMaster(password: string, done: (kind: OutcomeKind) => void): void {
    const { master } = this;
    if (master === undefined) done('silent');
    else this.ping(master, password, done);
  }

  private get master(): Process | undefined {
    const { driver, world, plan } = this.agent;
    return world.serverAt(driver.peers.sentinels.get(plan.nearest)?.view?.master ?? '');
  }

  /** Tests a password with a PING on a new connection. */
  private ping(process: Process, password: string, done: (kind: OutcomeKind) => void): void {
    const { agent } = this;
    const { network, events } = agent.world;
    const end = once(done);
    agent.later(COMMAND_TIMEOUT_MS, () => end('silent'));
    network.connectTo(agent.host, process, () => {
      const since = events.now;
      const reply = (kind: OutcomeKind) => agent.answered(process, since, () => end(kind));
      process.receive(
        () => {
          const handshake = process.handshake({ used: password });
          reply(handshake === 'in' ? 'reply' : handshake);
        },
        () => reply('refused'),
      );
    });
  }

  askSeesPeerDown(done: (seesDown: boolean) => void): void {
    const { sentinel } = this.agent.pod;
    if (sentinel === undefined) {
      done(false);
      return;
    }
    const read = () => seesDown(sentinel);
    this.ownSentinel.query(read, (seen = false) => done(seen));
  }
}

/**
 * The simulated I/O for the agent's real certificate renewal code. Simplified: a mounted certificate is always valid,
 * and servers and Sentinels are addressed only by host name.
 */
export class SimulatedCertificate extends StepHost implements RenewalHost {
  readonly announcesAddresses = false;

  refresh(): string {
    const { pod } = this.agent;
    const { certificate } = pod.mounted;
    if (certificate !== pod.active.certificate) pod.active = { ...pod.active, certificate };
    return certificate.id;
  }

  loadCertificate(): void {
    const { agent } = this;
    const { server, active } = agent.pod;
    agent.serverConnection(agent.plan.me).command(() => {
      if (server) server.certificate = active.certificate;
      agent.world.secrets.certificateLoaded();
    });
  }

  askCertificates(done: (server: string | undefined, sentinels: readonly SentinelCertificate[]) => void): void {
    const { agent } = this;
    const { plan, pod, world } = agent;
    const all: SentinelCertificate[] = [];
    let open = plan.sentinels.length + 1;
    let serverCertificate: string | undefined;
    const end = () => {
      if (--open === 0) done(serverCertificate, all);
    };
    for (const [place, address] of plan.sentinels.entries()) {
      this.askSentinel(address, world.sentinelAt(address) as Sentinel, (seen) => {
        all[place] = seen;
        end();
      });
    }
    const { server } = pod;
    if (server === undefined) {
      end();
      return;
    }
    const read = () => server.certificate.id;
    agent.serverConnection(plan.me).query(read, (id) => {
      serverCertificate = id;
      end();
    });
  }

  /**
   * Queries a Sentinel's health and certificate. The certificate's ID is reported only if the agent in that Sentinel's
   * pod is running.
   */
  private askSentinel(address: string, sentinel: Sentinel, done: (seen: SentinelCertificate) => void): void {
    const { agent } = this;
    const isOwn = sentinel.host === agent.host;
    const read = () => {
      const announcer = isOwn ? agent : agent.world.pods[sentinel.host]?.agent;
      const { id, expiresAt } = sentinel.certificate;
      const untrusted = isOwn && expiresAt <= agent.world.events.now;
      return { address, healthy: isStable(sentinel), id: announcer && id, untrusted };
    };
    agent.sentinelConnection(address).query(read, (seen, end) => {
      if (end === 'untrusted') done({ address, healthy: false, untrusted: true });
      else done(seen ?? { address, healthy: false, away: true });
    });
  }
}

export class SimulatedVotes extends StepHost implements StaleVotesHost {
  askVotes(done: (seen: Pick<StaleVotesObservation, 'seesMasterUp' | 'others'>) => void): void {
    const sentinel = this.agent.pod.sentinel as Sentinel;
    const read = () => ({ seesMasterUp: isStable(sentinel), others: flagsOfOthers(sentinel) });
    this.ownSentinel.query(read, (seen) => done(seen ?? { seesMasterUp: false, others: [] }));
  }
}
