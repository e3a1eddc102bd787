import type { Server } from 'node:http';
import { type AgentStatus, formatAgentStatus } from '../../../contract/agent-status.js';
import { INCARNATION_PATH } from '../../../contract/receiving.js';
import { SWITCHOVER_PATH } from '../../../contract/switchover.js';
import { type HttpExchange, type HttpReply, metricsReply, probeReply, serveHttp } from '../../runtime/http.js';
import { listenHostOf } from '../config/agent-settings.js';
import type { IncarnationEndpoint } from '../observe/incarnation.js';
import { TEST_WRITE_TIMEOUT_MS } from '../observe/workload.js';
import { type NotReady, READINESS, type ReadinessKind } from '../report/readiness.js';
import type { LongPolls } from './long-polls.js';
import { type SwitchoverEndpoint, serveIncarnation, serveSwitchover } from './signed-requests.js';

/**
 * The agent's HTTP endpoints. No endpoint returns a secret. All are read-only, except for signed `POST` requests to
 * `/incarnation` and `/switchover`.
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
  /** Returns what the `/switchover` handler needs, or undefined until the agent has started. */
  switchover(): SwitchoverEndpoint | undefined;
  /** Measures the workload and the volume again. Resolves when that is done, or after `timeoutMs`. */
  refresh(timeoutMs: number): Promise<unknown>;
  metrics(): string;
  status(): AgentStatus;
}

export interface HttpProps {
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
export function serveEndpoints({ port, bind, endpoints, longPolls }: HttpProps): Promise<Server> {
  const incarnation = (exchange: HttpExchange) => serveIncarnation(exchange, endpoints.incarnation(), longPolls);
  const switchover = ({ request }: HttpExchange) => serveSwitchover(request, endpoints.switchover());
  const status = () => ({ status: 200, body: formatAgentStatus(endpoints.status()), contentType: 'application/json' });
  return serveHttp({
    port,
    host: listenHostOf(bind),
    signedPost: { [INCARNATION_PATH]: incarnation, [SWITCHOVER_PATH]: switchover },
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
