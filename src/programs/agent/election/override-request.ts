// An override is an operator's choice of the next master. `cdkrs recover` writes it to a file in the pod's memory volume.

import { join } from 'node:path';
import { createFile, readText, remove } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { type AgentEvent, event } from '../state/events.js';
import type { AgentReport, ObservedState, Override } from '../state/observed-state.js';
import { isWritable, peerReports } from '../state/reports.js';
import { runningInfo } from '../state/views.js';
import { formatChecked, parseChecked } from '../storage/durable-files.js';
import { hasStagedFiles } from '../storage/staged-files.js';
import { whyNotForce } from './decide/forced-promotion.js';

/** How long an election may take to choose the server. Loading the data does not count. */
export const OVERRIDE_TIMEOUT_MS = 30_000;
/** How long the server's container may take to restart. The kubelet delays a restart by up to five minutes. */
const RESTART_TIMEOUT_MS = 360_000;

/** An override, with the situation in which the operator has asked for it. */
export interface StoredOverride extends Omit<Override, 'isStaged'> {
  readonly unixMs: number;
  /** The highest epoch that had a master or a head. */
  readonly epoch: number;
  /** The ordinals of the other agents that were connected. */
  readonly agents: readonly number[];
  /** The replication ID of the running server, which a full sync changes. */
  readonly replicationId?: string;
}

export function overridePath(runDir: string): string {
  return join(runDir, 'override.json');
}

/** Creates the request's file atomically. Returns false if another request is pending. */
export function storeOverride(runDir: string, request: StoredOverride): boolean {
  return createFile(overridePath(runDir), formatChecked(request));
}

/**
 * Passes an override to the decisions, and withdraws it once the situation has changed.
 *
 * **Invariant: an override never overrules a pod or a master that the operator could not see.** Either may have newer data.
 */
export class OverrideRequest {
  private request?: StoredOverride;
  private restartedAt = 0;

  /** @param onClosed called once a request has taken effect or has been withdrawn */
  constructor(
    private readonly settings: Pick<AgentSettings, 'runDir' | 'dataDir'>,
    private readonly log: (event: AgentEvent) => void,
    private readonly onClosed: () => void,
  ) {}

  poll(): void {
    const before = this.request;
    this.request = parseChecked(readText(overridePath(this.settings.runDir))) as StoredOverride | undefined;
    if (before && !this.request) this.onClosed();
    if (!before && this.request) this.log(event('promote', {}, 'An operator has chosen this server.'));
  }

  /** Returns the override that applies to the next pass of the decisions. */
  review(observed: ObservedState, own: AgentReport | undefined, unixMs = Date.now()): Override | undefined {
    const { request, settings } = this;
    if (!request || !own) return undefined;
    const terms = [own, ...peerReports(observed)].map(({ term }) => term);
    const isNew = ({ epoch, master, isWritable }: AgentReport['term']) =>
      isWritable && master !== undefined && epoch > request.epoch;
    const master = [observed.epochRecord?.term ?? own.term, ...terms].find(isNew)?.master;
    if (master === own.ordinal) return this.close();
    if (master !== undefined) return this.close(`Server ${master} has become the master.`);
    const isChosen = own.isPreparing && own.ballot.isWritable;
    const reason = isChosen ? undefined : this.whyObsolete(request, observed, own, unixMs);
    return reason ? this.close(reason) : { ...request, isStaged: hasStagedFiles(settings.dataDir) };
  }

  private whyObsolete(request: StoredOverride, observed: ObservedState, own: AgentReport, unixMs: number) {
    const returned = [...observed.agents.keys()].find((ordinal) => !request.agents.includes(ordinal));
    if (returned !== undefined) return `Server ${returned} has returned.`;
    const info = isWritable(observed) ? undefined : runningInfo(observed);
    if (info && info.replicationId !== request.replicationId) return 'The server has restarted or synced.';
    const isRestarting = request.loadsCopy && own.server === 'down';
    if (isRestarting && unixMs - request.unixMs < RESTART_TIMEOUT_MS) this.restartedAt = unixMs;
    const waitedMs = Math.abs(unixMs - Math.max(request.unixMs, this.restartedAt));
    if (waitedMs >= OVERRIDE_TIMEOUT_MS) return 'No election was possible.';
    return request.loadsCopy ? undefined : whyNotForce(own, peerReports(observed), request.acceptsEmpty);
  }

  private close(reason?: string): undefined {
    remove(overridePath(this.settings.runDir));
    this.request = undefined;
    this.onClosed();
    if (reason) this.log(event('order-refused', { order: 'promote' }, reason));
  }
}
