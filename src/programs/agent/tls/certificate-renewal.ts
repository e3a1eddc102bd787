import { isIP } from 'node:net';
import { join } from 'node:path';
import type { CertificateStatus } from '../../../contract/agent-status.js';
import { ask } from '../../../redis/connection.js';
import { replicaPeers } from '../../../redis/sentinel.js';
import { TLS_FILES } from '../../runtime/tls-files.js';
import { readText, stampOf } from '../common/files.js';
import { certificateFiles } from '../config/config-files.js';
import { AGENT_LIMITS, REQUEST_TIMEOUT_MS } from '../connections/link.js';
import type { TaskContext } from '../connections/task-context.js';
import { readCertificate } from '../secrets/certificate.js';
import { certificateIdIn, certificateRequirements, type TlsStore } from '../secrets/tls-store.js';
import { type AgentEvent, errorEvent, event } from '../state/events.js';
import type { PodConfig, RequestRestart } from '../state/observed-state.js';
import type { CertificatesInUse } from './decide/renewal.js';
import { RenewalDriver, type RenewalHost } from './drive/renewal.js';

const DAY_MS = 86_400_000;
/** The agent logs a daily warning once the certificate is this close to its expiry. */
const EXPIRY_WARNING_MS = 14 * DAY_MS;

/**
 * Applies a renewed certificate. `RenewalDriver` decides the steps, and this class runs those steps against the real
 * files, server and Sentinel.
 */
export class CertificateRenewal implements RenewalHost {
  private readonly driver = new RenewalDriver(this);
  private ignored?: string;
  private stamp = '';
  /** The replicas' addresses as the nearest Sentinel lists them. They are read only during a TLS transition. */
  private replicas: readonly string[] = [];
  private warnedAt = -Infinity;

  constructor(
    private readonly context: TaskContext,
    private readonly tlsStore: TlsStore,
    readonly requestRestart: RequestRestart,
  ) {
    this.stamp = this.readStamp();
  }

  get status(): CertificateStatus {
    return {
      why: this.driver.why,
      expires: new Date(this.tlsStore.current.expiresAt).toISOString(),
      days: Math.floor(((this.tlsStore.current.expiresAt - Date.now()) / DAY_MS) * 10) / 10,
      ...(this.ignored !== undefined && { ignored: this.ignored }),
    };
  }

  /** Checks for a renewed certificate if a check is due, and returns the time of the next check. */
  tick(now: number): number {
    return this.driver.tick(now);
  }

  // The following members implement `RenewalHost` for the driver.

  get plan(): PodConfig {
    return this.context.plan;
  }

  get sentinelRuns(): boolean {
    return this.context.observed.sentinel.state === 'running';
  }

  /**
   * Whether Sentinel still reports a server by IP address, although members now use hostnames. Only one Sentinel is
   * checked: this pod's, if it has one.
   */
  get announcesAddresses(): boolean {
    const { plan, memberNames, transport } = this.context;
    const { master } = transport.sentinels.reportedBy(plan.nearest);
    const all = master === undefined ? this.replicas : [master, ...this.replicas];
    return all.some((one) => isIP(one) !== 0 && isIP(memberNames.canonical(one)) === 0);
  }

  now(): number {
    return this.context.clock.now();
  }

  log(event: AgentEvent): void {
    this.context.log(event);
  }

  refresh(now: number): string {
    this.readFiles();
    this.warn(now);
    if (this.context.settings.tls?.transition) void this.readReplicas();
    return this.tlsStore.current.id;
  }

  private async readReplicas(): Promise<void> {
    this.replicas = replicaPeers(await this.context.transport.askSentinel('REPLICAS')).map(({ host }) => host);
  }

  private readFiles(): void {
    const stamp = this.readStamp();
    // Check a rejected certificate again even if it is unchanged, because its validity period may have begun.
    if (stamp === this.stamp && this.ignored === undefined) return;
    this.stamp = stamp;
    const { settings, log } = this.context;
    const { tls } = settings;
    if (!tls) return;
    const { value, fault } = readCertificate(tls.dir, certificateRequirements(settings, tls));
    if (!value) {
      if (fault !== this.ignored)
        log(event('certificate-ignored', { reason: fault }, '; the previous certificate stays in use'));
      this.ignored = fault;
      return;
    }
    this.ignored = undefined;
    if (value.id === this.tlsStore.current.id) return;
    try {
      this.tlsStore.activate(value);
      log(event('certificate-renewed', { id: value.id, expires: new Date(value.expiresAt).toISOString() }));
    } catch (error) {
      this.stamp = '';
      log(errorEvent(`certificate: ${(error as Error).message}`));
    }
  }

  private warn(now: number): void {
    const { expiresAt } = this.tlsStore.current;
    const leftMs = expiresAt - Date.now();
    if (leftMs > EXPIRY_WARNING_MS || now - this.warnedAt < DAY_MS) return;
    this.warnedAt = now;
    const days = Number((leftMs / DAY_MS).toFixed(1));
    this.context.log(event('certificate-expiring', { days, expires: new Date(expiresAt).toISOString() }));
  }

  /**
   * Makes the server load the current certificate. All three files are set in one command, so the server loads either
   * all of them or none.
   */
  async loadCertificate(): Promise<void> {
    const { plan, log, transport } = this.context;
    const files = Object.entries(certificateFiles(this.tlsStore.config.dir)).flat();
    const outcome = await transport.servers.link(plan.me)?.request(['CONFIG', 'SET', ...files]);
    if (outcome?.kind === 'error') log(errorEvent(`the server rejected the new certificate: ${outcome.message}`));
  }

  askCertificates(done: (inUse: CertificatesInUse) => void): void {
    // The configuration file shows the Sentinel's certificate even if the Sentinel cannot be reached.
    const config = readText(join(this.context.settings.dataDir, 'sentinel', 'sentinel.conf')) ?? '';
    const sentinel = certificateIdIn(/^tls-cert-file .*$/m.exec(config)?.[0] ?? '');
    void Promise.all([this.askServer(), this.isOwnAccepted()]).then(([server, isAccepted]) =>
      done({ server, sentinel, isSentinelUntrusted: !isAccepted }),
    );
  }

  private async askServer(): Promise<string | undefined> {
    const { plan, transport } = this.context;
    const link = plan.hasServer ? transport.servers.link(plan.me) : undefined;
    return certificateIdIn(String(await link?.replyTo(['CONFIG', 'GET', 'tls-cert-file'])));
  }

  /**
   * Whether other members accept the certificate of this pod's Sentinel. The check opens a new connection, because the
   * agent's usual connection to that Sentinel skips verification (see `tls-store.ts`).
   */
  private async isOwnAccepted(): Promise<boolean> {
    const { plan, settings, endpointOf } = this.context;
    if (!plan.hasSentinel) return true;
    const endpoint = endpointOf(plan.nearest, settings.sentinelPort);
    return (await ask(endpoint, ['PING'], REQUEST_TIMEOUT_MS, AGENT_LIMITS)).kind !== 'untrusted';
  }

  private readStamp(): string {
    const dir = this.context.settings.tls?.dir ?? '';
    return Object.values(TLS_FILES)
      .map((name) => stampOf(join(dir, name)))
      .join(' ');
  }
}
