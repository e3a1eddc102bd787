import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { withoutPruning } from '../../contract/gitops.js';
import type { LogEvent } from '../../contract/log.js';
import { type Labels, OWNER_KEY, TOPOLOGY, topologyOf } from '../../contract/names.js';
import { sendRequest } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';

/** The timeout for a Kubernetes API request. A request that takes longer has probably been lost. */
const API_TIMEOUT_MS = 20_000;

export const log = createLogger<LogEvent & { readonly event: 'created' | 'extended' | 'exists' | 'failed' }>(
  'create-secret',
);

interface ExistingSecret {
  readonly metadata: { readonly labels?: Labels; readonly resourceVersion: string };
  readonly data?: Readonly<Record<string, string>>;
}

interface ApiReply {
  readonly status?: number;
  readonly body: string;
}

export interface ApiSettings {
  readonly host: string;
  readonly port: number;
  readonly namespace: string;
  /** The directory with the ServiceAccount's token. */
  readonly account: string;
  /** The labels of the Secrets, which name the topology. */
  readonly labels: Labels;
}

/** Reads and writes the Secrets of one namespace. It changes no Secret of another application, and logs no value. */
export class SecretApi {
  constructor(private readonly settings: ApiSettings) {}

  /** Returns a Secret, or undefined if it does not exist. */
  async get(name: string): Promise<ExistingSecret | undefined> {
    const reply = await this.call('GET', name);
    return reply.status === 404 ? undefined : JSON.parse(bodyOf(reply, 200, `return the Secret '${name}'`));
  }

  /**
   * Creates a Secret, or adds to it.
   * @param values the keys and their values, in base64
   * @param existing what happens to a key that has another value
   */
  async write(name: string, values: ReadonlyMap<string, string>, existing: 'keep' | 'replace'): Promise<void> {
    const { namespace, labels } = this.settings;
    const topology = labels[TOPOLOGY] ?? '';
    const secret = `the Secret '${name}' in namespace '${namespace}'`;
    const wanted = [...values, [OWNER_KEY, btoa(topology)] as const];
    const created = await this.call('POST', '', {
      apiVersion: 'v1',
      kind: 'Secret',
      // If Argo CD tracks objects by their instance label, it would otherwise prune this Secret.
      metadata: { name, labels, annotations: withoutPruning() },
      type: 'Opaque',
      data: Object.fromEntries(wanted),
    });
    if (created.status === 201) return log({ event: 'created', message: `created ${secret}` });
    bodyOf(created, 409, `create the Secret '${name}'`);

    const found = bodyOf(await this.call('GET', name), 200, `return the Secret '${name}'`);
    const { metadata, data = {} } = JSON.parse(found) as ExistingSecret;
    if (!Object.hasOwn(data, OWNER_KEY) && topologyOf(metadata.labels) !== topology) {
      throw new Error(
        `${secret} was not generated for the topology '${topology}'. If another application owns it, give the topology another name. If it has this topology's password, set auth: Auth.fromSecret('${name}'), or add the key '${OWNER_KEY}' to it`,
      );
    }
    const changed = wanted.filter(
      ([key, value]) => !Object.hasOwn(data, key) || (existing === 'replace' && data[key] !== value),
    );
    if (changed.length === 0) return log({ event: 'exists', message: `${secret} exists, and was left unchanged` });
    // With the version, the patch fails instead of overwriting a key that another Job has just added. The Job then retries.
    const patch = { metadata: { resourceVersion: metadata.resourceVersion }, data: Object.fromEntries(changed) };
    bodyOf(await this.call('PATCH', name, patch), 200, `change the Secret '${name}'`);
    log({ event: 'extended', message: `added ${changed.map(([key]) => key).join(', ')} to ${secret}` });
  }

  private async call(method: 'POST' | 'GET' | 'PATCH', name: string, body?: object): Promise<ApiReply> {
    const { host, port, namespace, account } = this.settings;
    const options = {
      host,
      port,
      path: `/api/v1/namespaces/${namespace}/secrets${name && `/${name}`}`,
      method,
      ca: readFileSync(`${account}/ca.crt`),
      headers: {
        authorization: `Bearer ${readFileSync(`${account}/token`, 'utf8').trim()}`,
        'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
      },
      timeout: API_TIMEOUT_MS,
      agent: false,
    };
    const response = await sendRequest(request(options), body && JSON.stringify(body));
    return { status: response.statusCode, body: await text(response) };
  }
}

/** @throws Error if the reply does not have the expected status */
function bodyOf({ status, body }: ApiReply, expected: number, action: string): string {
  if (status !== expected) throw new Error(`the Kubernetes API refused to ${action} (HTTP ${status}): ${reason(body)}`);
  return body;
}

/** Returns only the `reason` of an API error, because the full message may quote the password from the request. */
function reason(body: string): string {
  try {
    return String(JSON.parse(body).reason ?? 'no reason given');
  } catch {
    return 'the response is not JSON';
  }
}
