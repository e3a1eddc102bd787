import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { sendRequest } from '../../runtime/http.js';
import type { AgentSettings } from '../config/agent-settings.js';

const STATUS_TIMEOUT_MS = 3000;

/**
 * Fetches `/status` from this pod's agent. Callers run this inside the pod with `kubectl exec`, because a NetworkPolicy
 * may block the agent's port from outside the pod.
 */
export async function status({ local: host, agentPort: port }: AgentSettings): Promise<string> {
  return text(await sendRequest(request({ host, port, path: '/status?refresh', timeout: STATUS_TIMEOUT_MS })));
}
