import type { IncomingMessage } from 'node:http';
import { isSameSignature, signSwitchover } from '../../../contract/order-signature.js';
import { SIGNATURE_HEADER } from '../../../contract/receiving.js';
import type { HttpReply } from '../../runtime/http.js';
import type { AgentContext } from '../agent-context.js';
import { hashOf } from '../auth/passwords.js';
import { readJson } from '../observe/incarnation-messages.js';
import { parseSwitchoverRequest, storeSwitchoverRequest } from '../observe/switchover-request.js';

export type SwitchoverEndpoint = Pick<AgentContext, 'settings' | 'passwords' | 'userPasswords'>;

/** Handles a signed `POST` to `SWITCHOVER_PATH`. */
export async function serveSwitchover(request: IncomingMessage, endpoint?: SwitchoverEndpoint): Promise<HttpReply> {
  if (!endpoint) return { status: 503, body: 'The agent is starting.' };
  try {
    const { text, value } = await readJson(request);
    if (!isSigned(text, String(request.headers[SIGNATURE_HEADER]), endpoint)) {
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

function isSigned(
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
