// The drill's switchover. The master's agent performs it, exactly as it does for `cdkrs switchover`.

import { createHash, randomUUID } from 'node:crypto';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAgentStatus } from '../../contract/agent-status.js';
import { signSwitchover } from '../../contract/order-signature.js';
import { AGENT_PORT } from '../../contract/ports.js';
import { SIGNATURE_HEADER } from '../../contract/receiving.js';
import {
  SWITCHOVER_PATH,
  SWITCHOVER_POLL_MS,
  SWITCHOVER_RESULT_TIMEOUT_MS,
  type SwitchoverRequest,
  type SwitchoverResult,
} from '../../contract/switchover.js';
import { OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { type Address, formatAddress, parseAddress } from '../../redis/address.js';
import { fetchText, sendRequest } from '../runtime/http.js';
import { listed, messageOf, Unhealthy, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';
import { mastersOf, type Survey, takeSurvey } from './survey.js';

export interface DrillSwitchover {
  /** The time of the request, by `performance.now()`. */
  readonly orderedAt: number;
  readonly pausedMs: number;
}

/**
 * Asks the master's agent for a switchover, and waits for the result. The agent refuses if the master has changed since
 * `survey`.
 * @throws Unknown if a server, a Sentinel or the agent does not reply, or the agent rejects the signature
 * @throws Unhealthy if the agent refuses or aborts the switchover
 */
export async function switchOver(
  settings: ProgramSettings,
  survey: Survey,
  stop: AbortSignal,
): Promise<DrillSwitchover> {
  // A member may have failed since the survey, and a drill needs full redundancy.
  const { sentinels, servers } = await takeSurvey(settings);
  const lacking = [...sentinels, ...servers].flatMap(({ address, failure }) =>
    failure ? `${address}: ${failure}` : [],
  );
  if (lacking.length > 0) {
    throw new Unknown(`the switchover was refused, and the master was not moved: ${listed(lacking)}`);
  }
  stop.throwIfAborted();
  const [master = ''] = mastersOf(survey);
  const agent = { host: parseAddress(master)?.host ?? master, port: AGENT_PORT };
  const epoch = Math.max(...survey.sentinels.map(({ view }) => view?.configEpoch ?? 0));
  const id = randomUUID();
  const orderedAt = performance.now();
  await submit(settings, agent, { id, epoch }).catch((error) => {
    throw new Unknown(`the switchover request to the agent at ${formatAddress(agent)} failed: ${messageOf(error)}`);
  });
  const result = await awaitResult(agent, id, stop);
  if (result.outcome === 'switched') return { orderedAt, pausedMs: result.writesPausedMs };
  throw new Unhealthy(
    `the master's agent ${result.outcome} the switchover: ${result.reason}`,
    'a replica that has all writes to be promoted',
    "run cdk8s-redis-sentinel status, and read the log of the master's agent",
  );
}

async function submit({ topology, password = '' }: ProgramSettings, agent: Address, asked: SwitchoverRequest) {
  const body = JSON.stringify(asked);
  const passwordHash = createHash('sha256').update(password).digest('hex');
  const headers = { [SIGNATURE_HEADER]: signSwitchover(topology, body, passwordHash) };
  const options = { ...agent, method: 'POST', path: SWITCHOVER_PATH, headers, timeout: OPERATION_TIMEOUT_MS };
  const response = await sendRequest(request(options), body);
  const reply = await text(response);
  if (response.statusCode !== 202) throw new Error(reply.trim());
}

async function awaitResult(agent: Address, id: string, stop: AbortSignal): Promise<SwitchoverResult> {
  const deadline = performance.now() + SWITCHOVER_RESULT_TIMEOUT_MS;
  while (performance.now() < deadline) {
    await sleep(SWITCHOVER_POLL_MS, undefined, { signal: stop });
    const reply = fetchText({ ...agent, path: '/status', timeout: OPERATION_TIMEOUT_MS });
    const status = await reply.then(parseAgentStatus, () => undefined);
    const result = status?.switchovers?.find((each) => each.id === id);
    if (result) return result;
  }
  throw new Unknown(
    `the agent at ${formatAddress(agent)} reported no result within ${SWITCHOVER_RESULT_TIMEOUT_MS / 1000} s. It may have been restarted`,
  );
}
