import { Random } from './random.js';
import type { Server } from './server.js';
import type { World } from './world.js';

/** Of a pod or a process: the password that it uses towards others, and another that it takes too. */
export interface Passwords {
  readonly used: string;
  readonly accepted?: string;
}

export interface Certificate {
  readonly id: string;
  /** ms; whoever connects looks at it. */
  expiresAt: number;
}

/** The files of a pod that hold the Secrets. */
export interface Mounted {
  readonly password: string;
  readonly certificate: Certificate;
}

/** What a pod's processes start with. */
export interface Credentials {
  readonly passwords: Passwords;
  readonly certificate: Certificate;
}

/** A kubelet brings what has changed into its pods within that time, ms: in a cluster within a minute or two. */
export const MOUNTED_MS = 8000;

/** The topology's Secrets: a password, and a certificate. They change, and each kubelet brings that into its pod. */
export class Secrets {
  password = 'password-1';
  certificate: Certificate = { id: 'certificate-1', expiresAt: Number.POSITIVE_INFINITY };
  /** Since when no server shows an expired one, ms; Infinity: one does. */
  private trustedSince = Number.NEGATIVE_INFINITY;
  private readonly random: Random;
  private changes = 1;

  constructor(private readonly world: World) {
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
    this.bring();
  }

  renewCertificate(): void {
    this.certificate = { id: `certificate-${++this.changes}`, expiresAt: Number.POSITIVE_INFINITY };
    this.bring();
  }

  /** Whoever shows it is accepted by nobody who connects from now on. */
  expireCertificate(): void {
    this.certificate.expiresAt = this.world.events.now;
    this.trustedSince = Number.POSITIVE_INFINITY;
  }

  /** A server has loaded another one, or was started. */
  shown(): void {
    if (this.trustedSince !== Number.POSITIVE_INFINITY) return;
    const { servers, events } = this.world;
    const isExpired = ({ alive, certificate }: Server) => alive && certificate.expiresAt <= events.now;
    if (!servers.some(isExpired)) this.trustedSince = events.now;
  }

  /** For so long no server has shown an expired certificate, ms. */
  get trustedForMs(): number {
    return this.world.events.now - this.trustedSince;
  }

  private bring(): void {
    for (const pod of this.world.pods) this.bringInto(pod.host, this.random.between(0, MOUNTED_MS));
  }

  private bringInto(host: number, ms: number): void {
    const { events, network, pods, clientHost } = this.world;
    events.after(ms, () => {
      // A node that is cut off hears nothing of it.
      if (network.connects(host, clientHost)) pods[host]?.mount();
      else this.bringInto(host, 1000);
    });
  }
}

/** What is still as it was before a change, in words; nothing where all is over. Pods that stay broken do not count. */
export function whatIsOfBefore(world: World, lost: ReadonlySet<number>): string {
  const { password, certificate } = world.secrets;
  for (const { name, host, server, sentinel, inForce } of world.pods) {
    if (lost.has(host)) continue;
    if (inForce.passwords.used !== password) return `pod-${name} uses ${inForce.passwords.used}`;
    for (const process of [server, sentinel]) {
      if (process === undefined) continue;
      if (process.passwords.used !== password) return `${process.name} uses ${process.passwords.used}`;
      // No Sentinel is restarted for it while another is away.
      if (process === sentinel && lost.size > 0) continue;
      if (process.certificate.id !== certificate.id) return `${process.name} shows ${process.certificate.id}`;
    }
  }
  return '';
}

/** Who still counts the votes of a failover that is over. */
export function whoCountsOldVotes(world: World, lost: ReadonlySet<number>): string {
  if (lost.size > 0) return '';
  const counting = world.sentinels.find(
    ({ master, others }) => !master.subjectivelyDown && others.some((one) => one.saysDown),
  );
  return counting === undefined ? '' : counting.name;
}
