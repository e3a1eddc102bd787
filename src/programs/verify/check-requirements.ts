// Reports the requirements that the agents have found unmet. Their Services also route to pods that are not ready.
import { setTimeout as sleep } from 'node:timers/promises';
import { type AgentStatus, parseAgentStatus } from '../../contract/agent-status.js';
import { REQUIREMENTS, type Requirement } from '../../contract/requirements.js';
import { OPERATION_TIMEOUT_MS, POLL_INTERVAL_MS } from '../../contract/verification-limits.js';
import type { Address } from '../../redis/endpoint.js';
import { fetchText } from '../runtime/http.js';
import { retry } from '../runtime/retry.js';
import type { CheckContext } from './check.js';
import { messageOf, Unhealthy, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';

/** The interval between requests to the agents while the topology is not ready. */
const WATCH_INTERVAL_MS = 2000;
/** How long the check waits for an agent's result. An agent needs about 2 s for a good Sentinel, and 6 s for a bad one. */
const RESULT_TIMEOUT_MS = 10_000;

interface UnmetRequirement extends Requirement {
  /** The pod's name and the condition's message. */
  readonly found: string;
}

/** Checks that no agent reports an unmet requirement. Those that are tolerated are only listed. */
export async function requirementsMet({ settings: { memberAgents = [] } }: CheckContext): Promise<string> {
  const finalResult = async (agent: Address) => {
    const status = await statusOf(agent);
    if (!status.known || status.isTestingSentinel) throw new Unknown(`the agent of ${agent.host} has no result yet`);
    return unmetIn(agent, status);
  };
  const options = { delayMs: POLL_INTERVAL_MS, timeoutMs: RESULT_TIMEOUT_MS };
  const results = await Promise.allSettled(memberAgents.map((agent) => retry(() => finalResult(agent), options)));
  const unmet = valuesOf(results);
  assertNone(unmet.filter(({ finding }) => finding === 'error'));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
  const met = `all ${memberAgents.length} pods can use their volume, runtime and engine`;
  return unmet.length === 0 ? met : `${met}, with a warning: ${unmet.map(({ found }) => found).join(' ')}`;
}

/**
 * Runs `wait`, and interrupts it as soon as an agent reports that its pod cannot start. A pod of another revision is
 * ignored, because the rollout may be about to repair it.
 * @throws Unhealthy with that agent's reason
 */
export async function unlessStartIsBlocked<T>(
  { memberAgents = [], revisions }: ProgramSettings,
  stop: AbortSignal,
  wait: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const done = new AbortController();
  const watch = async (): Promise<never> => {
    for (;;) {
      await sleep(WATCH_INTERVAL_MS, undefined, { signal: done.signal });
      const results = memberAgents.map(async (agent) => {
        const status = await statusOf(agent);
        return revisions?.includes(status.revision ?? '') === false ? [] : unmetIn(agent, status);
      });
      assertNone(valuesOf(await Promise.allSettled(results)).filter(({ blocksStart }) => blocksStart));
    }
  };
  try {
    return await Promise.race([wait(AbortSignal.any([stop, done.signal])), watch()]);
  } finally {
    done.abort();
  }
}

/** @throws Unknown if the agent does not reply */
export async function statusOf({ host, port }: Address): Promise<AgentStatus> {
  const text = await fetchText({ host, port, path: '/status', timeout: OPERATION_TIMEOUT_MS }).catch((error) => {
    throw new Unknown(`the agent of ${host} does not reply: ${messageOf(error)}`);
  });
  return parseAgentStatus(text);
}

function unmetIn({ host }: Address, { conditions = [] }: AgentStatus): UnmetRequirement[] {
  const requirements: Partial<Record<string, Requirement>> = REQUIREMENTS;
  return conditions.flatMap(({ type, message }) => {
    const requirement = requirements[type];
    return requirement ? [{ ...requirement, found: `${host}: ${message}` }] : [];
  });
}

function valuesOf(results: readonly PromiseSettledResult<UnmetRequirement[]>[]): UnmetRequirement[] {
  return results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
}

function assertNone(unmet: readonly UnmetRequirement[]): void {
  if (unmet.length === 0) return;
  throw new Unhealthy(
    `that the agents report "${unmet.map(({ found }) => found).join(' ')}"`,
    'pods that meet docs/platforms.md#requirements',
    [...new Set(unmet.map(({ fix }) => fix))].join('; '),
  );
}
