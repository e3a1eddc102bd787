import type { EventEmitter } from 'node:events';
import type { IncomingMessage, Server } from 'node:http';
import { type AgentStatus, formatAgentStatus } from '../../../contract/agent-status.js';
import { isSameSignature, signOrder, signSwitchover } from '../../../contract/order-signature.js';
import { INCARNATION_PATH, MAX_ORDER_BYTES, type OrderReply, SIGNATURE_HEADER } from '../../../contract/receiving.js';
import { SWITCHOVER_PATH } from '../../../contract/switchover.js';
import { USERS_PATH } from '../../../contract/users.js';
import { VERIFICATION_USER } from '../../../redis/internal-users.js';
import { within } from '../../../redis/timer.js';
import {
  type HttpExchange,
  type HttpReply,
  type HttpServerOptions,
  jsonReply,
  metricsReply,
  probeReply,
  serveHttp,
} from '../../runtime/http.js';
import type { AgentContext } from '../agent-context.js';
import { listenHostOf } from '../config/agent-settings.js';
import type { ActivePasswords } from '../config/config-files.js';
import { serveUsers, type UsersEndpoint } from '../credentials/user-exchange.js';
import { parseSwitchoverRequest, storeSwitchoverRequest } from '../election/switchover-request.js';
import { TEST_WRITE_TIMEOUT_MS } from '../health/workload.js';
import type { IncarnationEndpoint } from '../receiving/incarnation.js';
import { parseOrder, readJson } from '../receiving/parse.js';
import { hashOf } from '../secrets/passwords.js';
import { type NotReady, READINESS, type ReadinessKind } from '../state/readiness.js';

/**
 * The agent's HTTP endpoints. No endpoint returns a secret. All are read-only, except for signed `POST` requests to
 * `/incarnation`, `/switchover` and `/users`.
 */
export interface AgentEndpoints {
  /** Returns why the agent should be restarted, or undefined if it is healthy. */
  livez(): string | undefined;
  /** Returns why the pod's other containers must not start yet, or undefined if they may. */
  startedz(): string | undefined;
  /** Returns why the pod is not ready in the given role, or undefined if it is ready. */
  readyz(of: ReadinessKind): NotReady | undefined;
  /** Returns what the `/incarnation` handler needs, or undefined until the agent has started. */
  incarnation(): IncarnationEndpoint | undefined;
  /** Returns what the `/switchover` and `/users` handlers need, or undefined until the agent has started. */
  context(): (SwitchoverEndpoint & UsersEndpoint) | undefined;
  /** Measures the workload and the volume again. Resolves when that is done, or after `timeoutMs`. */
  refresh(timeoutMs: number): Promise<unknown>;
  metrics(): string;
  status(): AgentStatus;
}

export interface HttpProps extends Pick<HttpServerOptions, 'certificate'> {
  readonly port: number;
  /** The value of the `bind` directive. Only the first address is used, and `*` means all addresses. */
  readonly bind: string;
  readonly endpoints: AgentEndpoints;
  readonly longPolls: LongPolls;
}

/** How long a scrape waits for new measurements. The next scrape reports those that take longer. */
const SCRAPE_WAIT_MS = 200;
/** How long `/status?refresh` waits for new measurements. It is long enough to report a test write that times out. */
const STATUS_WAIT_MS = TEST_WRITE_TIMEOUT_MS + 100;

/** Starts the agent's HTTP server. Rejects if it cannot listen. */
export function serveEndpoints({ port, bind, endpoints, longPolls, certificate }: HttpProps): Promise<Server> {
  const incarnation = (exchange: HttpExchange) => serveIncarnation(exchange, endpoints.incarnation(), longPolls);
  const switchover = ({ request }: HttpExchange) => serveSwitchover(request, endpoints.context());
  const users = ({ request }: HttpExchange) => serveUsers(request, endpoints.context());
  const status = () => ({ status: 200, body: formatAgentStatus(endpoints.status()), contentType: 'application/json' });
  return serveHttp({
    port,
    host: listenHostOf(bind),
    certificate,
    signedPost: { [INCARNATION_PATH]: incarnation, [SWITCHOVER_PATH]: switchover, [USERS_PATH]: users },
    get: {
      [INCARNATION_PATH]: incarnation,
      '/livez': () => probeReply(endpoints.livez()),
      '/startedz': () => probeReply(endpoints.startedz()),
      '/readyz': (exchange) => readyz(exchange, endpoints),
      '/metrics': () => endpoints.refresh(SCRAPE_WAIT_MS).then(() => metricsReply(endpoints.metrics())),
      '/status': ({ query }) => (query.has('refresh') ? endpoints.refresh(STATUS_WAIT_MS).then(status) : status()),
    },
  });
}

function readyz({ query }: HttpExchange, endpoints: AgentEndpoints): HttpReply {
  const of = READINESS.find((part) => part === query.get('of'));
  if (!of) return { status: 400, body: `'of' must be one of ${READINESS.join(', ')}, got '${query.get('of') ?? ''}'` };
  return probeReply(endpoints.readyz(of)?.reason);
}

/**
 * How long the agent delays its reply to a long poll if nothing changes. Regular replies let the client notice a dead
 * agent.
 */
const LONG_POLL_MS = 2000;

/** Handles `GET` and `POST` of `/incarnation`. The protocol is described in `contract/receiving.ts`. */
async function serveIncarnation(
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
      return { status: 401, body: 'The signature is invalid. Sign the request body with the internal password.' };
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
 * Whether the signature was made with the internal password. During a password rotation, the sender may have either
 * the old or the new one.
 */
function isSignedOrder(body: string, signature: string, { used, accepted = used }: ActivePasswords): boolean {
  return [used, accepted].some((key) => isSameSignature(signature, signOrder(body, key)));
}

export type SwitchoverEndpoint = Pick<AgentContext, 'settings' | 'passwords' | 'userPasswords'>;

/** Handles a signed `POST` to `SWITCHOVER_PATH`. */
async function serveSwitchover(request: IncomingMessage, endpoint?: SwitchoverEndpoint): Promise<HttpReply> {
  if (!endpoint) return { status: 503, body: 'The agent is starting.' };
  try {
    const { text, value } = await readJson(request);
    if (!isSignedSwitchover(text, String(request.headers[SIGNATURE_HEADER]), endpoint)) {
      return { status: 401, body: "The signature is invalid. Check the Job's password." };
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
  const { used, accepted = used } = passwords;
  const hashes = [hashOf(used), hashOf(accepted), ...userPasswords.hashesOf(VERIFICATION_USER)];
  return hashes.some((hash) => isSameSignature(signature, signSwitchover(settings.topology, body, hash)));
}

/** HTTP requests that are held until their result changes (long polling). */
export class LongPolls {
  private readonly checks = new Set<() => void>();

  get size(): number {
    return this.checks.size;
  }

  /** Waits until `recheck()` finds that the result has changed, the timeout expires, or the client's socket closes. */
  async hold(hasChanged: () => boolean, timeoutMs: number, socket: EventEmitter): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const check = () => hasChanged() && resolve();
    this.checks.add(check);
    socket.once('close', resolve);
    await within(timeoutMs, promise);
    this.checks.delete(check);
  }

  recheck(): void {
    for (const check of this.checks) check();
  }
}
