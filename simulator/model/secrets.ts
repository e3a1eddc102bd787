import type { SimulationEnvironment } from './environment.js';
import type { CertificateModel, Credentials } from './process.js';
import { Random } from './random.js';
import type { SimulatedServer } from './server.js';

/** The contents of the Secrets that are mounted in a pod. */
export interface Mounted {
  readonly password: string;
  readonly certificate: CertificateModel;
}

/**
 * The longest simulated time until a changed Secret appears in a pod, in milliseconds. On a real cluster, this takes up
 * to a minute or two.
 */
export const MAX_MOUNT_DELAY_MS = 8000;

interface SecretsWorld extends SimulationEnvironment {
  readonly servers: readonly SimulatedServer[];
  readonly pods: readonly { readonly host: number; mount(): void }[];
}

/** The password and certificate Secrets. A change reaches each pod after a random delay that differs by pod. */
export class SimulatedSecrets {
  password = 'password-1';
  certificate: CertificateModel = { id: 'certificate-1', expiresAt: Number.POSITIVE_INFINITY };
  /**
   * The start of the current period in which all running servers have a valid certificate. It is Infinity while any
   * server has an expired certificate.
   */
  private trustedSince = Number.NEGATIVE_INFINITY;
  private readonly random: Random;
  private changes = 1;

  constructor(private readonly world: SecretsWorld) {
    this.random = new Random(world.setting.seed, 'secrets');
  }

  get mounted(): Mounted {
    return { password: this.password, certificate: this.certificate };
  }

  get credentials(): Credentials {
    return { passwords: { used: this.password }, certificate: this.certificate };
  }

  changePassword(password = `password-${++this.changes}`): void {
    this.password = password;
    this.propagate();
  }

  renewCertificate(): void {
    this.certificate = { id: `certificate-${++this.changes}`, expiresAt: Number.POSITIVE_INFINITY };
    this.propagate();
  }

  /** Makes the current certificate expire now, for every process that uses it. */
  expireCertificate(): void {
    this.certificate.expiresAt = this.world.events.now;
    this.trustedSince = Number.POSITIVE_INFINITY;
  }

  /** Updates `trustedSince` after a server has loaded a certificate. */
  certificateLoaded(): void {
    if (this.trustedSince !== Number.POSITIVE_INFINITY) return;
    const { servers, events } = this.world;
    const isExpired = ({ alive, certificate }: SimulatedServer) => alive && certificate.expiresAt <= events.now;
    if (!servers.some(isExpired)) this.trustedSince = events.now;
  }

  /** How long all running servers have had a valid certificate, in milliseconds. */
  get trustedForMs(): number {
    return this.world.events.now - this.trustedSince;
  }

  private propagate(): void {
    for (const pod of this.world.pods) this.propagateTo(pod.host, this.random.between(0, MAX_MOUNT_DELAY_MS));
  }

  private propagateTo(host: number, ms: number): void {
    const { events, network, pods, clientHost } = this.world;
    events.after(ms, () => {
      // The kubelet of a partitioned node cannot fetch the Secret, so retry later.
      if (network.connects(host, clientHost)) pods[host]?.mount();
      else this.propagateTo(host, 1000);
    });
  }
}
