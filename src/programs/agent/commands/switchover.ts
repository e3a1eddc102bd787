// A switchover request reaches the decision loop through a file in the pod's memory volume. It comes from
// `agent.cjs switchover`, which runs under `kubectl exec`, or from the signed HTTP request of a failover drill.

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAgentStatus } from '../../../contract/agent-status.js';
import {
  SWITCHOVER_EXPIRY_MS,
  SWITCHOVER_POLL_MS,
  SWITCHOVER_RESULT_TIMEOUT_MS,
  type SwitchoverResult,
} from '../../../contract/switchover.js';
import { readText, remove } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { REQUEST_FILE, storeSwitchoverRequest } from '../election/switchover-request.js';
import { status } from '../report/status.js';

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
