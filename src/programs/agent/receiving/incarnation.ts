import { randomBytes } from 'node:crypto';
import { INCARNATION_PATH, type IncarnationRecord, type IncarnationStatus } from '../../../contract/receiving.js';
import { agentRequest, sendRequest } from '../../runtime/http.js';
import type { AgentContext } from '../agent-context.js';
import { readText } from '../common/files.js';
import type { ActivePasswords } from '../config/config-files.js';
import { errorEvent } from '../state/events.js';
import type { ImportSettings, MemberAddress } from '../state/observed-state.js';
import { FAILED_SAVE_DELAY_MS } from '../state/orders.js';
import { formatChecked, readStateFile } from '../storage/durable-files.js';
import { incarnationPath, writeIncarnation } from '../storage/incarnation-file.js';
import type { IncarnationDriver, IncarnationHost } from './drive/incarnation.js';
import { parseRecord, parseStatus, readJson } from './parse.js';

/** The timeout for a request to another agent, which may delay its reply to a long poll by up to 2 s. */
const REQUEST_TIMEOUT_MS = 3000;

/**
 * Reads the topology's phase and incarnation from a data volume. Returns undefined if the volume has no such record.
 * @throws Error if the file exists but is unreadable or invalid, because guessing the phase could lose data
 */
export function readIncarnation(dataDir: string): IncarnationRecord | undefined {
  const path = incarnationPath(dataDir);
  try {
    const stored = readStateFile(path);
    return stored && parseRecord(stored);
  } catch (error) {
    throw new Error(
      `volume: ${path} is unreadable (${(error as Error).message}). See the runbook 'A damaged state file'.`,
    );
  }
}

/**
 * Stores the topology's phase and incarnation on the pod's volume, and fetches those of the other agents
 * over HTTP.
 */
export class PodIncarnation implements IncarnationHost {
  readonly imports: ImportSettings;
  readonly stored?: IncarnationRecord;

  /**
   * @param enqueue queues a write to the volume. The write runs after all earlier writes, and before any later start of
   *   the server.
   */
  constructor(
    private readonly context: AgentContext,
    private readonly enqueue: (job: () => Promise<void>) => void,
  ) {
    this.imports = context.settings.imports;
    this.stored = readIncarnation(context.settings.dataDir);
  }

  randomId(): string {
    return randomBytes(8).toString('hex');
  }

  save(record: IncarnationRecord, done: (isSaved: boolean) => void): void {
    const path = incarnationPath(this.context.settings.dataDir);
    const text = formatChecked(record);
    this.enqueue(() =>
      writeIncarnation(this.context.settings.dataDir, record).then(
        () => done(true),
        (error: Error) => {
          this.context.log(errorEvent(`volume: ${path} cannot be written: ${error.message}`));
          // If only a later step failed, the file has the new record. A restarted agent would use it, so this agent
          // must too.
          setTimeout(() => done(readText(path) === text), FAILED_SAVE_DELAY_MS);
        },
      ),
    );
  }

  fetch(member: MemberAddress, after: string | undefined, done: (status?: IncarnationStatus) => void): void {
    this.requestStatus(member, after).then(done, () => done());
  }

  private async requestStatus(
    member: MemberAddress,
    after: string | undefined,
  ): Promise<IncarnationStatus | undefined> {
    const { endpointOf, settings } = this.context;
    const agent = endpointOf(member, settings.agentPort);
    const path = after === undefined ? INCARNATION_PATH : `${INCARNATION_PATH}?after=${after}`;
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
    const response = await sendRequest(agentRequest(agent, { path, signal }));
    if (response.statusCode === 200) return parseStatus((await readJson(response)).value);
    response.resume();
    return undefined;
  }
}

export interface IncarnationEndpoint {
  readonly driver: Pick<IncarnationDriver, 'status' | 'submit'>;
  readonly passwords: ActivePasswords;
}
