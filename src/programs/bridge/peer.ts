import { checkVersion } from '../../contract/log.js';
import { CLAIM_COMMAND, SITE_COMMAND, SITE_STATUS_VERSION, type SiteStatus } from '../../contract/site.js';
import type { WriterClaim } from '../../contract/writer.js';
import { CommandFailed } from '../../redis/client.js';
import { ask } from '../../redis/connection.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { PolledConnection } from '../../redis/polled-connection.js';

/**
 * The timeout for a status request to the other site's bridge. That bridge needs an extra second to reply if one of its
 * site's pods is down.
 */
const PEER_TIMEOUT_MS = 3000;
/** How long nothing must reply at the other site's address before that site counts as lost. */
const PEER_LOST_MS = 30_000;

/** Polls the bridge of the other site, and keeps the last result. */
export class PeerSite {
  status?: SiteStatus;
  /** The other site's role and writer term, if that site refuses this site's password. */
  claim?: WriterClaim;
  isLoginRefused = false;
  /** Why `status` is undefined. */
  failure = 'It has not replied yet.';
  private readonly connection: PolledConnection;
  private repliedAt = performance.now();
  private lastPoll = Promise.resolve<SiteStatus | undefined>(undefined);

  constructor(private readonly endpoint: () => Endpoint) {
    this.connection = new PolledConnection(endpoint, PEER_TIMEOUT_MS);
  }

  /** Whether nothing has replied for 30 s. A site that refuses the login, or replies with an error, is not lost. */
  get isLost(): boolean {
    return performance.now() - this.repliedAt >= PEER_LOST_MS;
  }

  /**
   * Requests the status, after any pending request. The other bridge handles one request at a time.
   * @param ownId the ID of this site's data set
   */
  poll(ownId: string | undefined): Promise<SiteStatus | undefined> {
    this.lastPoll = this.lastPoll.then(() => this.fetchStatus(ownId));
    return this.lastPoll;
  }

  private async fetchStatus(ownId: string | undefined): Promise<SiteStatus | undefined> {
    let kind: CommandFailed['kind'] | undefined;
    try {
      const reply: SiteStatus = JSON.parse(await this.connection.ask(SITE_COMMAND));
      const status = checkVersion(reply, SITE_STATUS_VERSION);
      if (status.id === ownId) throw new Error("standbyOf.server is this site's own address.");
      this.status = status;
    } catch (error) {
      kind = error instanceof CommandFailed ? error.kind : undefined;
      this.status = undefined;
      this.failure = (error as Error).message;
    }
    if (kind !== 'refused' && kind !== 'silent') this.repliedAt = performance.now();
    this.isLoginRefused = kind === 'denied' || kind === 'untrusted';
    this.claim = kind === 'denied' ? await this.fetchClaim(ownId).catch(() => undefined) : undefined;
    return this.status;
  }

  close(): void {
    this.connection.close();
  }

  private async fetchClaim(ownId: string | undefined): Promise<WriterClaim | undefined> {
    const endpoint = { ...this.endpoint(), password: undefined, connectTimeoutMs: PEER_TIMEOUT_MS };
    const outcome = await ask(endpoint, [CLAIM_COMMAND], PEER_TIMEOUT_MS);
    if (outcome.kind !== 'reply') return undefined;
    const claim: WriterClaim = JSON.parse(String(outcome.reply));
    return claim.id !== ownId && Number.isInteger(claim.record.term) ? claim : undefined;
  }
}
