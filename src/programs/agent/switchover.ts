// A switchover request reaches the decision loop through a file in the pod's memory volume. It comes from
// `agent.cjs switchover`, which runs under `kubectl exec`, or from the signed HTTP request of a failover drill.

import { randomUUID } from 'node:crypto';
import { existsSync, linkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAgentStatus } from '../../contract/agent-status.js';
import {
  SWITCHOVER_EXPIRY_MS,
  SWITCHOVER_POLL_MS,
  SWITCHOVER_RESULT_TIMEOUT_MS,
  type SwitchoverRequest,
  type SwitchoverResult,
} from '../../contract/switchover.js';
import type { AgentSettings } from './config/agent-settings.js';
import type { ReceivedSwitchover } from './decide/observed-state.js';
import { readText, remove, writePrivate } from './files.js';
import { status } from './report/status.js';

const REQUEST_FILE = 'switchover.json';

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
  if (!storeSwitchoverRequest(settings.runDir, { id, epoch, to })) {
    return { id, outcome: 'refused', reason: 'an earlier switchover request is still pending' };
  }
  const started = performance.now();
  while (performance.now() - started < SWITCHOVER_RESULT_TIMEOUT_MS) {
    await sleep(SWITCHOVER_POLL_MS);
    const current = await status(settings).then(parseAgentStatus, () => undefined);
    const result = current?.switchovers?.find((each) => each.id === id);
    if (result) return result;
    if (performance.now() - started > SWITCHOVER_EXPIRY_MS && readText(path)?.includes(id)) {
      remove(path);
      return { id, outcome: 'refused', reason: 'the agent did not read the request in time' };
    }
  }
  throw new Error(
    `The agent reported no result within ${SWITCHOVER_RESULT_TIMEOUT_MS / 1000} s. It may have been restarted.`,
  );
}

/**
 * Reads the pending switchover request. The file is deleted, so that a restarted agent does not repeat the request. A
 * malformed file is ignored.
 */
export function takeSwitchoverRequest(runDir: string, realNow: number): ReceivedSwitchover | undefined {
  const path = join(runDir, REQUEST_FILE);
  // This check runs every second, and a failed read would create an exception each time.
  const text = existsSync(path) ? readText(path) : undefined;
  if (text === undefined) return undefined;
  try {
    remove(path);
    const stored = JSON.parse(text) as StoredRequest;
    if (!Number.isSafeInteger(stored.unixMs)) return undefined;
    return { ...parseSwitchoverRequest(stored), madeAt: realNow - Math.abs(Date.now() - stored.unixMs) };
  } catch {
    return undefined;
  }
}

/**
 * Validates a parsed JSON value.
 * @throws Error if the value is not a `SwitchoverRequest`
 */
export function parseSwitchoverRequest(value: unknown): SwitchoverRequest {
  const { id, epoch, to } = (value ?? {}) as SwitchoverRequest;
  if (typeof id === 'string' && [epoch, to ?? 0].every(Number.isSafeInteger)) return { id, epoch, to };
  throw new Error("'id' must be a string, and 'epoch' and 'to' must be whole numbers");
}

/** Creates the request's file atomically. Returns false if another request is pending. */
export function storeSwitchoverRequest(runDir: string, request: SwitchoverRequest): boolean {
  const path = join(runDir, REQUEST_FILE);
  const draft = `${path}.${randomUUID()}`;
  writePrivate(draft, JSON.stringify({ ...request, unixMs: Date.now() } satisfies StoredRequest));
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
