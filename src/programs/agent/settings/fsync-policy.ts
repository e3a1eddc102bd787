import type { TaskContext } from '../connections/task-context.js';
import { peerReports } from '../state/reports.js';

const COMMAND_TIMEOUT_MS = 2000;
const RETRY_MS = 200;

/**
 * Owns the server's `appendfsync`. No acknowledged write depends on it, because a relay counts only proven fsyncs.
 *
 * | Condition | Policy |
 * |---|---|
 * | The server is the master, its relay fsyncs the file, and no stamp is being written | `no` |
 * | Another pod runs `durable`, as during a change of the profile. Its relay waits for this server's fsync | `always` |
 * | Otherwise | That of `redis.conf` |
 */
export class FsyncPolicy {
  /** The last policy that was sent, and the server process that it was sent to. `policy` is undefined after a failure. */
  private sent?: { readonly run?: string; policy?: string; done: Promise<unknown> };
  private retryAt = -Infinity;
  private stamps = 0;

  /**
   * @param configured the policy in redis.conf
   * @param isLeftToRelay whether the server is the master, and its relay fsyncs the file
   */
  constructor(
    private readonly context: TaskContext,
    private readonly configured: string,
    private readonly isLeftToRelay: () => boolean,
  ) {}

  /** Changes the policy if necessary. Returns the one that the server has after the commands sent so far, if that is known. */
  apply(): string | undefined {
    const { observed, transport, clock, plan } = this.context;
    const { run } = observed.server;
    const policy = this.wanted;
    // An earlier agent process may have left another policy in a durable master.
    const initial = plan.isDurable ? undefined : this.configured;
    const current = this.sent && this.sent.run === run ? this.sent.policy : initial;
    if (current === policy || !transport.localServer || run === undefined || clock.now() < this.retryAt) return current;
    const request = transport.localServer.request(['CONFIG', 'SET', 'appendfsync', policy], COMMAND_TIMEOUT_MS);
    const sent: FsyncPolicy['sent'] = {
      run,
      policy,
      done: request.then(({ kind }) => {
        if (kind === 'reply' || !sent) return;
        sent.policy = undefined;
        this.retryAt = clock.now() + RETRY_MS;
      }),
    };
    this.sent = sent;
    return policy;
  }

  /**
   * Writes a stamp that the server fsyncs before any replica gets it. After a power cut, a master whose file lacks a replica's
   * stamp would look like one whose file was shortened. That fsync also makes a server exit if its disk has failed.
   */
  async withServerFsync(writeStamp: () => Promise<void>): Promise<void> {
    this.stamps++;
    this.apply();
    await this.sent?.done;
    // A busy server refuses the change. It would refuse the stamp too, unless its script had just ended.
    if (!this.context.plan.isDurable || this.sent?.policy === 'always') await writeStamp();
    this.stamps--;
    this.apply();
  }

  private get wanted(): string {
    if (this.stamps === 0 && this.isLeftToRelay()) return 'no';
    if (this.configured === 'always') return 'always';
    return peerReports(this.context.observed).some(({ isDurable }) => isDurable) ? 'always' : this.configured;
  }
}
