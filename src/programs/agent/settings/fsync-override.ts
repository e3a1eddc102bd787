import type { TaskContext } from '../connections/task-context.js';
import { peerReports } from '../state/reports.js';

const COMMAND_TIMEOUT_MS = 2000;

/**
 * Sets `appendfsync always` while another pod runs the durable profile, as during a change of the profile. That pod's relay
 * waits for this server's fsync, which would otherwise delay each reply by a second or more.
 */
export class FsyncOverride {
  /** The ID of the server process that has been sent the override. */
  private run?: string;

  /** @param configured the policy in redis.conf */
  constructor(
    private readonly context: TaskContext,
    private readonly configured: string,
  ) {}

  /** Changes the server's policy if necessary. Returns the policy that it has once it has run the commands sent so far. */
  apply(): string {
    const { observed, transport } = this.context;
    const isNeeded = this.configured !== 'always' && peerReports(observed).some(({ holdsReplies }) => holdsReplies);
    const policy = isNeeded ? 'always' : this.configured;
    const run = isNeeded ? observed.server.run : undefined;
    if (run !== this.run && transport.localServer) {
      this.run = run;
      void transport.localServer.request(['CONFIG', 'SET', 'appendfsync', policy], COMMAND_TIMEOUT_MS);
    }
    return policy;
  }
}
