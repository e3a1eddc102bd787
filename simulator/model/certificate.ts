import type { SentinelCertificate } from '../../src/programs/agent/tls/decide/renewal.js';
import type { RenewalHost } from '../../src/programs/agent/tls/drive/renewal.js';
import { isStable } from './queries.js';
import type { Sentinel } from './sentinel.js';
import { StepHost } from './step-host.js';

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
