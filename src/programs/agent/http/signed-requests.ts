import type { IncomingMessage } from 'node:http';
import { isSameSignature, signOrder, signSwitchover } from '../../../contract/order-signature.js';
import { MAX_ORDER_BYTES, type OrderReply, SIGNATURE_HEADER } from '../../../contract/receiving.js';
import { derivedPassword } from '../../../redis/internal-users.js';
import { type HttpExchange, type HttpReply, jsonReply } from '../../runtime/http.js';
import type { AgentContext } from '../agent-context.js';
import { hashOf } from '../auth/passwords.js';
import { type IncarnationEndpoint, parseOrder, readJson } from '../observe/incarnation.js';
import { parseSwitchoverRequest, storeSwitchoverRequest } from '../observe/switchover-request.js';
import type { ActivePasswords } from '../render/directives.js';
import type { LongPolls } from './long-polls.js';

/**
 * How long the agent delays its reply to a long poll if nothing changes. Regular replies let the client notice a dead
 * agent.
 */
const LONG_POLL_MS = 2000;

/** Handles `GET` and `POST` of `/incarnation`. The protocol is described in `contract/receiving.ts`. */
export async function serveIncarnation(
  { request, query }: HttpExchange,
  endpoint: IncarnationEndpoint | undefined,
  longPolls: LongPolls,
): Promise<HttpReply> {
  if (!endpoint?.driver.status) return { status: 503, body: 'The agent has not inspected its volume yet.' };
  if (request.method === 'POST') return handleOrder(request, endpoint);
  const { driver } = endpoint;
  const after = query.get('after');
  const hasChanged = () => driver.status?.nonce !== after;
  if (!hasChanged()) await longPolls.hold(hasChanged, LONG_POLL_MS, request.socket);
  return jsonReply(driver.status);
}

async function handleOrder(request: IncomingMessage, { driver, passwords }: IncarnationEndpoint): Promise<HttpReply> {
  if (Number(request.headers['content-length']) > MAX_ORDER_BYTES) {
    return { status: 413, body: `The request body must not exceed ${MAX_ORDER_BYTES} bytes.` };
  }
  try {
    const { text, value } = await readJson(request);
    if (!isSignedOrder(text, String(request.headers[SIGNATURE_HEADER]), passwords)) {
      return { status: 401, body: "The signature is invalid. Sign the request body with the topology's password." };
    }
    const order = parseOrder(value);
    const reply = await new Promise<OrderReply>((resolve) => driver.submit(order, resolve));
    if (reply.refusal !== undefined) return { ...jsonReply(reply), status: 409 };
    return { ...jsonReply(reply), status: reply.phase === 'promoting' ? 202 : 200 };
  } catch (error) {
    return { status: 400, body: `The order is invalid: ${(error as Error).message}.` };
  }
}

/**
 * Whether the signature was made with a valid password. During a password rotation, the sender may have either the old
 * or the new one.
 */
function isSignedOrder(body: string, signature: string, { used, accepted }: ActivePasswords): boolean {
  const passwords = [used, accepted].filter((password) => password !== undefined);
  const keys = passwords.length === 0 ? [''] : passwords.flatMap((one) => [one, derivedPassword(one, 'replication')]);
  return keys.some((key) => isSameSignature(signature, signOrder(body, key)));
}

export type SwitchoverEndpoint = Pick<AgentContext, 'settings' | 'passwords' | 'userPasswords'>;

/** Handles a signed `POST` to `SWITCHOVER_PATH`. */
export async function serveSwitchover(request: IncomingMessage, endpoint?: SwitchoverEndpoint): Promise<HttpReply> {
  if (!endpoint) return { status: 503, body: 'The agent is starting.' };
  try {
    const { text, value } = await readJson(request);
    if (!isSignedSwitchover(text, String(request.headers[SIGNATURE_HEADER]), endpoint)) {
      const fix = "Check the Job's password. With ACL users, deploy the drill with the topology.";
      return { status: 401, body: `The signature is invalid. ${fix}` };
    }
    return storeSwitchoverRequest(endpoint.settings.runDir, parseSwitchoverRequest(value))
      ? { status: 202, body: 'The result will appear in /status.' }
      : { status: 409, body: 'An earlier switchover request is still pending.' };
  } catch (error) {
    return { status: 400, body: `The request was not accepted: ${(error as Error).message}.` };
  }
}

function isSignedSwitchover(
  body: string,
  signature: string,
  { settings, passwords, userPasswords }: SwitchoverEndpoint,
): boolean {
  const { used = '', accepted = used } = passwords;
  const drillUser = settings.users?.drillUser;
  const ofDrill = drillUser === undefined ? [] : (userPasswords?.hashesOf(drillUser) ?? []);
  const hashes = [hashOf(used), hashOf(accepted), ...ofDrill];
  return hashes.some((hash) => isSameSignature(signature, signSwitchover(settings.topology, body, hash)));
}
