/**
 * Creates a Secret with random passwords through the Kubernetes API, or adds the missing passwords to it. It changes no
 * existing password. `SECRET_KEY` lists one or more keys, and each gets its own password.
 *
 * With `USER_SECRETS`, it writes each user's own Secret instead.
 *
 * `LABELS` is JSON, and `ACCOUNT_DIR` holds the ServiceAccount token. The exit code is 0 if the Secrets have all keys
 * afterwards, and 1 otherwise.
 */

import { randomPassword } from '../../contract/users.js';
import { readEnvironment } from '../runtime/settings.js';
import { log, SecretApi } from './api.js';
import { writeUserSecrets } from './user-secrets.js';

async function main(): Promise<void> {
  const { USER_SECRETS: plan } = process.env;
  const { labels, generated, ...settings } = readEnvironment(process.env, (read) => ({
    namespace: read.text('NAMESPACE'),
    generated: !plan && {
      name: read.text('SECRET_NAME'),
      keys: read.text('SECRET_KEY').split(' '),
      length: read.number('PASSWORD_LENGTH', 1),
    },
    labels: read.text('LABELS'),
    account: read.path('ACCOUNT_DIR'),
    host: read.text('KUBERNETES_SERVICE_HOST'),
    port: read.port('KUBERNETES_SERVICE_PORT'),
  }));
  const api = new SecretApi({ ...settings, labels: JSON.parse(labels) });
  if (!generated) return writeUserSecrets(api, JSON.parse(plan ?? ''));
  const { name, keys, length } = generated;
  await api.write(name, new Map(keys.map((key) => [key, btoa(randomPassword(length))])), 'keep');
}

main().catch((error: Error) => {
  log({ event: 'failed', message: error.message });
  process.exitCode = 1;
});
