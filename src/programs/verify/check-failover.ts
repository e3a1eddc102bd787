import { parseAgentStatus } from '../../contract/agent-status.js';
import type { ConditionType } from '../../contract/conditions.js';
import { PEER_PORT } from '../../contract/ports.js';
import { OPERATION_TIMEOUT_MS, POLL_INTERVAL_MS, SETTLE_MS } from '../../contract/verification-limits.js';
import { parseAddress } from '../../redis/endpoint.js';
import { fetchText } from '../runtime/http.js';
import { retry } from '../runtime/retry.js';
import type { CheckContext } from './check.js';
import { messageOf, Unhealthy, Unknown } from './finding.js';
import { mastersOf } from './survey.js';

const OBSTACLES: readonly string[] = ['AgentsUnreachable', 'FailoverImpossible'] satisfies ConditionType[];

/** Checks with the master's agent that the other pods could replace the master now. */
export async function failoverPossible({ settings, survey }: CheckContext): Promise<string> {
  if (settings.servers === 1) return 'not checked: this topology has one server, and so no failover';
  const host = parseAddress(mastersOf(await survey())[0] ?? '')?.host;
  if (host === undefined) throw new Unknown('no Sentinel reports a master');
  // The agents of a pod that has just started take a moment to connect.
  return retry(() => askAgent(host, settings.agentPort), { delayMs: POLL_INTERVAL_MS, timeoutMs: SETTLE_MS });
}

async function askAgent(host: string, port: number | undefined): Promise<string> {
  const text = await fetchText({ host, port, path: '/status', timeout: OPERATION_TIMEOUT_MS }).catch((error) => {
    throw new Unknown(`the agent of the master ${host} does not reply: ${messageOf(error)}`);
  });
  const { conditions, known } = parseAgentStatus(text);
  if (!conditions || known?.servers[known.plan.me]?.info?.role !== 'master') {
    throw new Unknown(`the agent at ${host} does not report its server as master`);
  }
  const obstacles = conditions.filter(({ type }) => OBSTACLES.includes(type));
  if (obstacles.length === 0) return 'the other pods can replace the master';
  throw new Unhealthy(
    `that the master's agent reports "${obstacles.map(({ message }) => message).join(' ')}"`,
    'that the other pods can replace the master',
    `start all pods, and allow traffic between them, including port ${PEER_PORT}`,
  );
}
