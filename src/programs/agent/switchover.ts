// `agent.cjs switchover` passes a request to the running agent through a file in the pod's memory volume. It runs under
// `kubectl exec`, so the API server authenticates the request and no network port needs to accept such requests.

import { randomUUID } from 'node:crypto';
import { linkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAgentStatus } from '../../contract/agent-status.js';
import { SWITCHOVER_EXPIRY_MS, type SwitchoverRequest, type SwitchoverResult } from '../../contract/switchover.js';
import type { AgentSettings } from './config/agent-settings.js';
import type { ReceivedSwitchover } from './decide/observed-state.js';
import { readText, remove, writePrivate } from './files.js';
import { status } from './report/status.js';

const REQUEST_FILE = 'switchover.json';
/** How long the subcommand waits for the result of a switchover. It exceeds the sum of the timeouts of all steps. */
const RESULT_TIMEOUT_MS = 40_000;
/**
 * How often the `switchover` subcommand polls the agent for the result. Each poll makes the agent serialize its status,
 * so polling more often could slow down the switchover.
 */
const RESULT_POLL_MS = 250;

type StoredRequest = SwitchoverRequest & { readonly unixMs: number };

/**
 * Asks this pod's agent for a switchover, and waits for the result.
 * @param args the expected epoch, and optionally the ordinal of the server to promote
 * @throws Error if the arguments are invalid, or the result is unknown
 */
export async function requestSwitchover(settings: AgentSettings, args: readonly string[]): Promise<SwitchoverResult> {
  if (!/^\d{1,15}( \d{1,3})?$/.test(args.join(' '))) throw new Error('usage: agent.cjs switchover EPOCH [ORDINAL]');
  const [epoch = 0, to] = args.map(Number);
  const id = randomUUID();
  const path = join(settings.runDir, REQUEST_FILE);
  if (!createFile(path, JSON.stringify({ id, epoch, to, unixMs: Date.now() } satisfies StoredRequest))) {
    return { id, outcome: 'refused', reason: 'an earlier switchover request is still pending' };
  }
  const started = performance.now();
  while (performance.now() - started < RESULT_TIMEOUT_MS) {
    await sleep(RESULT_POLL_MS);
    const current = await status(settings).then(parseAgentStatus, () => undefined);
    const result = current?.switchovers?.find((each) => each.id === id);
    if (result) return result;
    if (performance.now() - started > SWITCHOVER_EXPIRY_MS && readText(path)?.includes(id)) {
      remove(path);
      return { id, outcome: 'refused', reason: 'the agent did not read the request in time' };
    }
  }
  throw new Error(`The agent reported no result within ${RESULT_TIMEOUT_MS / 1000} s. It may have been restarted.`);
}

/**
 * Reads the pending switchover request. The file is deleted, so that a restarted agent does not repeat the request. A
 * malformed file is ignored.
 */
export function takeSwitchoverRequest(runDir: string, realNow: number): ReceivedSwitchover | undefined {
  const path = join(runDir, REQUEST_FILE);
  const text = readText(path);
  if (text === undefined) return undefined;
  try {
    remove(path);
    const { id, epoch, to, unixMs } = JSON.parse(text) as StoredRequest;
    const isValid = typeof id === 'string' && [epoch, to ?? 0, unixMs].every(Number.isSafeInteger);
    return isValid ? { id, epoch, to, madeAt: realNow - Math.abs(Date.now() - unixMs) } : undefined;
  } catch {
    return undefined;
  }
}

/** Creates a file atomically. Returns false if it exists. */
function createFile(path: string, text: string): boolean {
  const draft = `${path}.${process.pid}`;
  writePrivate(draft, text);
  try {
    linkSync(draft, path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    return false;
  } finally {
    remove(draft);
  }
}
