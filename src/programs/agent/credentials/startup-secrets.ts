import { setTimeout as sleep } from 'node:timers/promises';
import type { AgentSettings } from '../config/agent-settings.js';
import { log, type WaitTracker } from '../report/log.js';
import { isValidFor, readCertificate } from '../secrets/certificate.js';
import { type MountedPassword, Passwords, readSecret } from '../secrets/passwords.js';
import { certificateRequirements, dialsTls, TlsStore } from '../secrets/tls-store.js';
import type { UserPasswords } from '../secrets/user-passwords.js';
import { errorEvent } from '../state/events.js';

/** The interval at which a missing or invalid Secret is read again at startup. */
const SECRET_RETRY_MS = 500;

/** The messages that are logged while the agent waits for a Secret. */
const NO_SECRET =
  "the Secret's password is missing. Create the Secret, or add the key that is set in auth ('password' by default). The kubelet mounts the password within two minutes";
const NO_INTERNAL_SECRET =
  "the internal password is missing. Create the Secret of internalSecret (NAME-internal-auth by default) with the keys 'password' and 'verification'. With standbyOf, copy it from the other site";

/** Waits for the passwords of the default user, so that a pod to which no application can log in does not become ready. */
export async function awaitDefaultUser(userPasswords: UserPasswords, waiting: WaitTracker): Promise<void> {
  for (const { id, file } of userPasswords.users.filter(({ name }) => name === 'default')) {
    await awaitSecret(file, NO_SECRET, waiting, ({ value }) => value ?? userPasswords.hashesOf(id)[0]);
  }
}

export function awaitInternalPassword(settings: AgentSettings, waiting: WaitTracker): Promise<Passwords> {
  const load = (secret: MountedPassword) => Passwords.load(settings.passwordsDir, secret);
  return awaitSecret(settings.internalPasswordFile, NO_INTERNAL_SECRET, waiting, load);
}

/** Reads a mounted Secret until `use` returns a result. */
async function awaitSecret<T>(
  file: string,
  ifMissing: string,
  waiting: WaitTracker,
  use: (secret: MountedPassword) => T | undefined,
): Promise<T> {
  for (;;) {
    const secret = readSecret(file);
    const result = use(secret);
    if (result !== undefined) return result;
    if (secret.missing) waiting.set('agent', ifMissing);
    else waiting.set('agent', `password: ${secret.fault}`, 'error');
    await sleep(SECRET_RETRY_MS);
  }
}

/**
 * Waits until a valid certificate is mounted. Neither the server nor the Sentinel starts until then, and there is no
 * fallback to plaintext. Returns undefined without TLS.
 */
export async function awaitCertificate(settings: AgentSettings, waiting: WaitTracker): Promise<TlsStore | undefined> {
  const { tls, runDir, local } = settings;
  if (!tls) return undefined;
  for (;;) {
    const { value, fault = '', missing } = readCertificate(tls.dir, certificateRequirements(settings, tls));
    if (value) {
      const exporterCannotConnect = settings.exporter !== undefined && dialsTls(settings) && !isValidFor(value, local);
      if (exporterCannotConnect)
        log(
          errorEvent(`certificate: it does not include ${local}, so this pod's exporter cannot connect to the server`),
        );
      return new TlsStore({ tls, runDir, local }, value);
    }
    waiting.set('agent', `tls: ${fault}`, missing ? 'waiting' : 'error');
    await sleep(SECRET_RETRY_MS);
  }
}
