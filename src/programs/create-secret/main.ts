/**
 * Creates a Secret with random passwords through the Kubernetes API. An existing Secret is left unchanged.
 *
 * `SECRET_KEY` lists one or more keys, and each gets its own password. `LABELS` is JSON, and `ACCOUNT_DIR` holds the
 * ServiceAccount token. The exit code is 0 if the Secret exists afterwards, and 1 otherwise. Passwords are never
 * logged.
 */

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { withoutPruning } from '../../contract/gitops.js';
import type { LogEvent } from '../../contract/log.js';
import { sendRequest } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import { readEnvironment } from '../runtime/settings.js';

/** The timeout for a Kubernetes API request. A request that takes longer has probably been lost. */
const API_TIMEOUT_MS = 20_000;

const log = createLogger<LogEvent & { readonly event: 'created' | 'exists' | 'failed' }>('create-secret');

async function main(): Promise<void> {
  const { namespace, name, keys, length, labels, account, host, port } = readEnvironment(process.env, (read) => ({
    namespace: read.text('NAMESPACE'),
    name: read.text('SECRET_NAME'),
    keys: read.text('SECRET_KEY').split(' '),
    length: read.number('PASSWORD_LENGTH', 1),
    labels: read.text('LABELS'),
    account: read.path('ACCOUNT_DIR'),
    host: read.text('KUBERNETES_SERVICE_HOST'),
    port: read.port('KUBERNETES_SERVICE_PORT'),
  }));
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    // If Argo CD tracks objects by their instance label, it would otherwise prune this Secret.
    metadata: { name, labels: JSON.parse(labels), annotations: withoutPruning() },
    type: 'Opaque',
    stringData: Object.fromEntries(keys.map((key) => [key, password(length)])),
  };
  const create = request({
    host,
    port,
    path: `/api/v1/namespaces/${namespace}/secrets`,
    method: 'POST',
    ca: readFileSync(`${account}/ca.crt`),
    headers: {
      authorization: `Bearer ${readFileSync(`${account}/token`, 'utf8').trim()}`,
      'content-type': 'application/json',
    },
    timeout: API_TIMEOUT_MS,
  });
  const response = await sendRequest(create, JSON.stringify(secret));
  const status = response.statusCode;
  const body = await text(response);
  if (status === 201) {
    log({ event: 'created', message: `created the Secret '${name}' in namespace '${namespace}'` });
  } else if (status === 409) {
    log({
      event: 'exists',
      message: `the Secret '${name}' exists in namespace '${namespace}', and was left unchanged`,
    });
  } else {
    throw new Error(`the Kubernetes API refused to create the Secret '${name}' (HTTP ${status}): ${reason(body)}`);
  }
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
