import type { TaskContext } from '../connections/task-context.js';
import { mayServeReads } from './decide/reads.js';

const SETTING = 'replica-serve-stale-data';

/** The directive with which every server starts. The server replies MASTERDOWN until it has synced or is promoted. */
export const REFUSE_READS = `${SETTING} no`;

/** Applies the result of `mayServeReads()` to the local server. */
export class ReadAdmission {
  /** The last value that was sent, and the server process that it was sent to. */
  private sent?: { readonly run?: string; readonly mayServe: boolean };

  /** @param isElected returns whether the server is the master or the head */
  constructor(
    private readonly context: TaskContext,
    private readonly isElected: () => boolean,
  ) {}

  /** Changes the setting if necessary. No timer is needed, because a change in the server's INFO wakes the agent. */
  tick(): number {
    const { observed, transport } = this.context;
    const { server } = observed;
    const mayServe = mayServeReads(observed, this.isElected());
    const link = transport.localServer;
    const isSent = this.sent?.run === server.run && this.sent?.mayServe === mayServe;
    if (mayServe === undefined || isSent || !link) return Infinity;
    this.sent = { run: server.run, mayServe };
    link.ask(['CONFIG', 'SET', SETTING, mayServe ? 'yes' : 'no'], ({ kind }) => {
      if (kind !== 'reply') this.sent = undefined;
    });
    return Infinity;
  }
}
