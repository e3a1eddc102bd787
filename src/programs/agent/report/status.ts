import { fetchText } from '../../runtime/http.js';
import type { AgentSettings } from '../config/agent-settings.js';

const STATUS_TIMEOUT_MS = 3000;

/**
 * Fetches `/status` from this pod's agent. Callers run this inside the pod with `kubectl exec`, because a NetworkPolicy
 * may block the agent's port from outside the pod.
 */
export async function status({ local: host, agentPort: port }: AgentSettings): Promise<string> {
  return fetchText({ host, port, path: '/status?refresh', timeout: STATUS_TIMEOUT_MS });
}
