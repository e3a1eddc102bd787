import type { IncomingMessage } from 'node:http';
import { isSameSignature, signOrder } from '../../../contract/order-signature.js';
import { SIGNATURE_HEADER } from '../../../contract/receiving.js';
import { USERS_PATH } from '../../../contract/users.js';
import { agentRequest, type HttpReply, jsonReply, sendRequest, textOf } from '../../runtime/http.js';
import type { AgentContext } from '../agent-context.js';
import { REQUEST_TIMEOUT_MS } from '../connections/link.js';
import type { SharedUsers } from '../secrets/known-users.js';
import type { MemberAddress } from '../state/observed-state.js';

/** A ConfigMap holds up to 1 MiB, and a message has each user's rules twice. */
const MAX_MESSAGE_BYTES = 3 * 1024 * 1024;

export type UsersEndpoint = Pick<AgentContext, 'settings' | 'passwords' | 'knownUsers'>;

/** Sends the pod's `SharedUsers` to each other agent after every change, and merges the replies. It is idle otherwise. */
export class UserExchange {
  private readonly acknowledged = new Map<MemberAddress, SharedUsers>();
  private readonly pending = new Set<MemberAddress>();

  constructor(private readonly context: AgentContext) {}

  /** Contacts the agents that have not acknowledged the current state. Call it again to retry. */
  send(): void {
    const { plan, knownUsers } = this.context;
    const { shared } = knownUsers;
    for (const peer of new Set([...plan.servers, ...plan.sentinels])) {
      if (peer === plan.me || this.pending.has(peer) || this.acknowledged.get(peer) === shared) continue;
      this.pending.add(peer);
      void this.exchange(peer, shared)
        .catch(() => {})
        .finally(() => this.pending.delete(peer));
    }
  }

  private async exchange(peer: MemberAddress, shared: SharedUsers): Promise<void> {
    const { context } = this;
    const body = JSON.stringify(shared);
    const request = agentRequest(context.endpointOf(peer, context.settings.agentPort), {
      path: USERS_PATH,
      method: 'POST',
      headers: { [SIGNATURE_HEADER]: sign(context, body, context.passwords.used) },
      signal: AbortSignal.timeout(2 * REQUEST_TIMEOUT_MS),
    });
    const reply = JSON.parse(await textOf(await sendRequest(request, body), MAX_MESSAGE_BYTES));
    if (merge(context, reply.body, reply.signature)) this.acknowledged.set(peer, shared);
  }
}

/** Handles another agent's `POST` to `USERS_PATH`. */
export async function serveUsers(request: IncomingMessage, endpoint?: UsersEndpoint): Promise<HttpReply> {
  if (!endpoint) return { status: 503, body: 'The agent is starting.' };
  try {
    if (!merge(endpoint, await textOf(request, MAX_MESSAGE_BYTES), String(request.headers[SIGNATURE_HEADER])))
      return { status: 401, body: 'The signature is invalid.' };
  } catch (error) {
    return { status: 400, body: `The users were not accepted: ${(error as Error).message}.` };
  }
  const body = JSON.stringify(endpoint.knownUsers.shared);
  return jsonReply({ body, signature: sign(endpoint, body, endpoint.passwords.used) });
}

/** Merges a message if it was signed with an internal password, and returns whether it was. */
function merge(endpoint: UsersEndpoint, body: string, signature: string): boolean {
  const { used, accepted = used } = endpoint.passwords;
  const isSigned = [used, accepted].some((key) => isSameSignature(signature, sign(endpoint, body, key)));
  if (isSigned) endpoint.knownUsers.merge(JSON.parse(body));
  return isSigned;
}

/** The signature names the topology, because the sites of a standby pair and restored copies share the password. */
function sign({ settings }: UsersEndpoint, body: string, password: string): string {
  return signOrder(`users ${settings.namespace}/${settings.topology} ${body}`, password);
}
