/**
 * Creates a Secret with random passwords through the Kubernetes API, or adds the missing passwords to it. It changes no
 * existing password, and no Secret of another application.
 *
 * `SECRET_KEY` lists one or more keys, and each gets its own password. `LABELS` is JSON, and `ACCOUNT_DIR` holds the
 * ServiceAccount token. The exit code is 0 if the Secret has all keys afterwards, and 1 otherwise. Passwords are never
 * logged.
 */

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { withoutPruning } from '../../contract/gitops.js';
import type { LogEvent } from '../../contract/log.js';
import { type Labels, OWNER_KEY, TOPOLOGY, topologyOf } from '../../contract/names.js';
import { sendRequest } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import { readEnvironment } from '../runtime/settings.js';

/** The timeout for a Kubernetes API request. A request that takes longer has probably been lost. */
const API_TIMEOUT_MS = 20_000;

const log = createLogger<LogEvent & { readonly event: 'created' | 'extended' | 'exists' | 'failed' }>('create-secret');

interface ExistingSecret {
  readonly metadata: { readonly labels?: Labels; readonly resourceVersion: string };
  readonly data?: Readonly<Record<string, string>>;
}

interface ApiReply {
  readonly status?: number;
  readonly body: string;
}

function readSettings() {
  return readEnvironment(process.env, (read) => ({
    namespace: read.text('NAMESPACE'),
    name: read.text('SECRET_NAME'),
    keys: read.text('SECRET_KEY').split(' '),
    length: read.number('PASSWORD_LENGTH', 1),
    labels: read.text('LABELS'),
    account: read.path('ACCOUNT_DIR'),
    host: read.text('KUBERNETES_SERVICE_HOST'),
    port: read.port('KUBERNETES_SERVICE_PORT'),
  }));
}

type Settings = ReturnType<typeof readSettings>;

async function main(): Promise<void> {
  const settings = readSettings();
  const { namespace, name, keys, length } = settings;
  const labels: Labels = JSON.parse(settings.labels);
  const topology = labels[TOPOLOGY];
  const secret = `the Secret '${name}' in namespace '${namespace}'`;
  const wanted = { ...Object.fromEntries(keys.map((key) => [key, password(length)])), [OWNER_KEY]: topology };
  const created = await call(settings, 'POST', {
    apiVersion: 'v1',
    kind: 'Secret',
    // If Argo CD tracks objects by their instance label, it would otherwise prune this Secret.
    metadata: { name, labels, annotations: withoutPruning() },
    type: 'Opaque',
    stringData: wanted,
  });
  if (created.status === 201) return log({ event: 'created', message: `created ${secret}` });
  bodyOf(created, 409, `create the Secret '${name}'`);

  const found = bodyOf(await call(settings, 'GET'), 200, `return the Secret '${name}'`);
  const { metadata, data = {} } = JSON.parse(found) as ExistingSecret;
  if (!Object.hasOwn(data, OWNER_KEY) && topologyOf(metadata.labels) !== topology) {
    throw new Error(
      `${secret} was not generated for the topology '${topology}'. If another application owns it, give the topology another name. If it has this topology's password, set auth: Auth.fromSecret('${name}'), or add the key '${OWNER_KEY}' to it`,
    );
  }
  const missing = Object.entries(wanted).filter(([key]) => !Object.hasOwn(data, key));
  if (missing.length === 0) return log({ event: 'exists', message: `${secret} exists, and was left unchanged` });
  // With the version, the patch fails instead of overwriting a key that another Job has just added. The Job then retries.
  const patch = { metadata: { resourceVersion: metadata.resourceVersion }, stringData: Object.fromEntries(missing) };
  bodyOf(await call(settings, 'PATCH', patch), 200, `change the Secret '${name}'`);
  log({ event: 'extended', message: `added ${missing.map(([key]) => key).join(', ')} to ${secret}` });
}

async function call(settings: Settings, method: 'POST' | 'GET' | 'PATCH', body?: object): Promise<ApiReply> {
  const { host, port, namespace, name, account } = settings;
  const options = {
    host,
    port,
    path: `/api/v1/namespaces/${namespace}/secrets${method === 'POST' ? '' : `/${name}`}`,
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

/** @throws Error if the reply does not have the expected status */
function bodyOf({ status, body }: ApiReply, expected: number, action: string): string {
  if (status !== expected) throw new Error(`the Kubernetes API refused to ${action} (HTTP ${status}): ${reason(body)}`);
  return body;
}

/**
 * Returns a random password. It uses the 64 characters of base64url, which need no quoting in any configuration file.
 */
function password(length: number): string {
  return randomBytes(length).toString('base64url').slice(0, length);
}

/** Returns only the `reason` of an API error, because the full message may quote the password from the request. */
function reason(body: string): string {
  try {
    return String(JSON.parse(body).reason ?? 'no reason given');
  } catch {
    return 'the response is not JSON';
  }
}

main().catch((error: Error) => {
  log({ event: 'failed', message: error.message });
  process.exitCode = 1;
});
