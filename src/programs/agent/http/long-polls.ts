import type { NotReady } from '../report/readiness.js';

/** HAProxy's current view of this server, which it sends with every health check (`http-check send-state`). */
export type ProxyState =
  | 'up'
  /** Up, but a recent check has failed. */
  | 'failing'
  /** Draining (`http-check disable-on-404`): the server gets no new connections. */
  | 'stopping'
  | 'down';

/**
 * The longest time that the agent delays its reply to a proxy's health check (long polling). It is short, so that the
 * proxy notices a dead agent quickly.
 */
export const HOLD_MS = 250;

/**
 * The longest time that the agent delays its reply to a health check with `unsure=404`. Proxies use these checks only
 * to remember the last known master, not to detect a dead agent, so a long delay is safe and saves requests.
 *
 * The value must stay below the HTTP server's idle timeout of 5 s.
 */
export const LONG_HOLD_MS = 4000;

/**
 * Parses the `X-Haproxy-Server-State` header, such as `UP 2/4; name=…`. Returns undefined if the request is not from
 * HAProxy.
 */
export function parseProxyState(header: string | readonly string[] | undefined): ProxyState | undefined {
  const [, state, health, full] = /^(UP|NOLB|DOWN)\b(?: (\d+)\/(\d+))?/.exec(String(header ?? '')) ?? [];
  switch (state) {
    case 'UP':
      return health === full ? 'up' : 'failing';
    case 'NOLB':
      return 'stopping';
    case 'DOWN':
      return 'down';
    default:
      return undefined;
  }
}

/**
 * Returns the HTTP status for HAProxy's health check, or undefined to hold the request (delay the reply). A request is
 * held while HAProxy's view of the server is correct, so that HAProxy learns of a change immediately instead of at its
 * next check.
 *
 * | HAProxy's view | Server is ready | Server is definitely not ready | Readiness is unknown |
 * |---|---|---|---|
 * | Up | Hold the request | Return 404 (no new connections) | Return 503 |
 * | Failing | Return 200 | Return 404 | Return 503 |
 * | Stopping | Return 200 | Return 503 | Return 503 |
 * | Down | Return 200 | Hold the request | Hold the request |
 *
 * HAProxy marks a server as down and closes its sessions only after several 503s in a row. A restarted agent that has
 * no state yet therefore does not disturb clients.
 */
export function statusFor(proxyState: ProxyState, why: NotReady | undefined): number | undefined {
  if (!why) return proxyState === 'up' ? undefined : 200;
  if (proxyState === 'down') return undefined;
  return why.certain && proxyState !== 'stopping' ? 404 : 503;
}

interface HeldRequest {
  /** Replies to the request if its result has changed. Returns whether a reply was sent. */
  readonly attempt: () => boolean;
  readonly timer: NodeJS.Timeout;
}

/** HTTP requests that are held until their result changes (long polling). */
export class LongPolls {
  private readonly waiting = new Set<HeldRequest>();

  get size(): number {
    return this.waiting.size;
  }

  /**
   * Delays the reply to a request. Returns a function that drops the request without a reply.
   * @param tryReply called on every `recheck()`; returns true once it has replied
   * @param onTimeout called if there was no reply within `forMs`
   */
  hold(tryReply: () => boolean, onTimeout: () => void, forMs = HOLD_MS): () => void {
    const timer = setTimeout(() => {
      this.waiting.delete(one);
      onTimeout();
    }, forMs);
    const one: HeldRequest = { attempt: tryReply, timer };
    this.waiting.add(one);
    return () => this.end(one);
  }

  recheck(): void {
    for (const one of this.waiting) if (one.attempt()) this.end(one);
  }

  /** Removes a held request and cancels its timeout, so that no second reply is sent. */
  private end(one: HeldRequest): void {
    clearTimeout(one.timer);
    this.waiting.delete(one);
  }
}
