import { once } from 'node:events';
import {
  type ClientRequest,
  createServer,
  request as httpRequest,
  type IncomingMessage,
  type RequestOptions,
  type Server,
  type ServerResponse,
} from 'node:http';
import type { Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { dial, type Endpoint } from '../../redis/endpoint.js';
import { limitConnections } from './connection-limit.js';
import { acceptOptionalTls } from './optional-tls.js';

export interface HttpReply {
  readonly status: number;
  readonly body: string;
  /**
   * The `Content-Type` header.
   * @default - plain text
   */
  readonly contentType?: string;
}

export interface HttpExchange {
  readonly path: string;
  readonly query: URLSearchParams;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

/** Returns the reply, or undefined if the handler writes the response itself. */
export type HttpHandler = (exchange: HttpExchange) => HttpReply | Promise<HttpReply> | undefined;

export interface HttpServerOptions {
  readonly port: number;
  /**
   * The address to listen on.
   * @default - all addresses
   */
  readonly host?: string;
  /**
   * Returns the current certificate, if there is one. The port then accepts TLS too. Probes and scrapes stay in plaintext.
   * @default - only plaintext
   */
  readonly certificate?: () => SecureContext | undefined;
  /** The GET handlers, by path. Any client can call them, so they must not change anything or return secrets. */
  readonly get: Readonly<Record<string, HttpHandler>>;
  /** The POST handlers, by path. Any client can call them, so they must authenticate the request themselves. */
  readonly signedPost?: Readonly<Record<string, HttpHandler>>;
  /**
   * Handles POST requests to paths that are not in `signedPost`. They have no timeout, and must be both from and to a
   * loopback address, because Istio's sidecar passes on the requests of other pods from 127.0.0.6.
   */
  readonly post?: HttpHandler;
}

/**
 * The maximum number of open connections. It leaves room for the kubelet, Prometheus and the proxies. Each proxy runs
 * up to three health checks at a time.
 */
const MAX_CONNECTIONS = 128;
const REQUEST_TIMEOUT_MS = 5000;
/**
 * The timeout for a request to a `signedPost` handler. An agent may take 4 s to reply, and longer when it is starved of
 * CPU.
 */
const SIGNED_POST_TIMEOUT_MS = 15_000;
const MAX_HEADER_BYTES = 8192;
const LOOPBACK = /^(::ffff:)?127\.|^::1$/;

export async function serveHttp(options: HttpServerOptions): Promise<Server> {
  const limits = { maxHeaderSize: MAX_HEADER_BYTES, connectionsCheckingInterval: 2 * REQUEST_TIMEOUT_MS };
  const server = createServer(limits, async (request, response) => {
    const [path = '/', query] = (request.url ?? '/').split('?', 2);
    const reply = await route(options, { path, query: new URLSearchParams(query), request, response });
    if (reply) sendReply(response, reply);
  });
  if (options.certificate) addTls(server, options.certificate);
  // A POST from this pod has no timeout, and is never interrupted.
  limitConnections(server, MAX_CONNECTIONS, (socket) => socket.timeout === 0);
  server.headersTimeout = REQUEST_TIMEOUT_MS;
  server.requestTimeout = REQUEST_TIMEOUT_MS;
  server.timeout = REQUEST_TIMEOUT_MS;
  await once(server.listen({ port: options.port, host: options.host }), 'listening');
  // A failed accept(), for example with EMFILE, must not stop the program.
  server.on('error', () => {});
  return server;
}

function addTls(server: Server, certificate: () => SecureContext | undefined): void {
  const [readHttp] = server.listeners('connection');
  const serve = (socket: Socket) => readHttp?.call(server, socket);
  server.removeAllListeners('connection').on('connection', (socket: Socket) => {
    const context = certificate();
    if (context) acceptOptionalTls(socket, context, serve);
    else serve(socket);
  });
}

function route({ get, signedPost = {}, post }: HttpServerOptions, exchange: HttpExchange): ReturnType<HttpHandler> {
  const { method, socket } = exchange.request;
  if (method === 'POST' && Object.hasOwn(signedPost, exchange.path)) {
    socket.setTimeout(SIGNED_POST_TIMEOUT_MS);
    return signedPost[exchange.path]?.(exchange);
  }
  if (method === 'POST' && post) {
    const isLocal = [socket.remoteAddress, socket.localAddress].every((address = '') => LOOPBACK.test(address));
    if (!isLocal) return { status: 403, body: 'POST is only accepted from this pod' };
    socket.setTimeout(0);
    return post(exchange);
  }
  if (method !== 'GET') return { status: 405, body: 'method not allowed' };
  const handler = Object.hasOwn(get, exchange.path) ? get[exchange.path] : undefined;
  return handler ? handler(exchange) : { status: 404, body: `not found; try ${Object.keys(get).join(', ')}` };
}

function sendReply(response: ServerResponse, { status, body, contentType }: HttpReply): void {
  response.writeHead(status, { 'Content-Type': contentType ?? 'text/plain; charset=utf-8', Connection: 'close' });
  response.end(body.endsWith('\n') ? body : `${body}\n`);
}

/** The reply to a probe: 503 with the problem, or 200 if there is none. */
export function probeReply(problem?: string): HttpReply {
  return { status: problem === undefined ? 200 : 503, body: problem ?? 'ok' };
}

export function metricsReply(body: string): HttpReply {
  return { status: 200, body, contentType: 'text/plain; version=0.0.4; charset=utf-8' };
}

export function jsonReply(value: unknown): HttpReply {
  return { status: 200, body: JSON.stringify(value), contentType: 'application/json' };
}

/**
 * Creates a request to an agent, on a connection of its own. With `tls`, nothing is sent before the agent's certificate
 * has been verified, because a signature would let its reader guess the password offline.
 */
export function agentRequest(agent: Pick<Endpoint, 'host' | 'port' | 'tls'>, options: RequestOptions): ClientRequest {
  const createConnection = () => dial(agent).setTimeout(options.timeout ?? 0);
  return httpRequest({ host: agent.host, port: agent.port, ...options, createConnection });
}

/** Sends a request and waits for the response headers. Rejects on an error, or when the request's `timeout` expires. */
export function sendRequest(request: ClientRequest, body?: string): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    request.on('timeout', () => request.destroy(new Error(`the request to ${request.host} timed out`)));
    request.on('error', reject).on('response', resolve).end(body);
  });
}

/** Serves the liveness probe, the status and the metrics of a program. */
export function serveStatus<Status>(port: number, status: () => Status, metricsOf: (status: Status) => string) {
  return serveHttp({
    port,
    get: {
      '/livez': () => probeReply(),
      '/status': () => jsonReply(status()),
      '/metrics': () => metricsReply(metricsOf(status())),
    },
  });
}

/** Reads a whole stream. @throws Error if it is longer than `maxBytes` */
export async function textOf(stream: AsyncIterable<Buffer>, maxBytes = Number.POSITIVE_INFINITY): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw new Error(`the file is larger than ${maxBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/** Sends a GET request, and returns the response's body, whatever its status code is. */
export async function fetchText(options: RequestOptions): Promise<string> {
  return textOf(await sendRequest(httpRequest(options)));
}
