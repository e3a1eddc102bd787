import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SwitchoverRequest } from '../../../contract/switchover.js';
import { createFile, readText, remove } from '../common/files.js';
import type { ReceivedSwitchover } from '../state/observed-state.js';

export const REQUEST_FILE = 'switchover.json';

type StoredRequest = SwitchoverRequest & { readonly unixMs: number };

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
  const stored: StoredRequest = { ...request, unixMs: Date.now() };
  return createFile(join(runDir, REQUEST_FILE), JSON.stringify(stored));
}
