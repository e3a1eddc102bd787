import { setTimeout as sleep } from 'node:timers/promises';
import type { AgentSettings } from '../config/agent-settings.js';
import { log, type WaitTracker } from '../report/log.js';
import { isValidFor, readCertificate } from '../secrets/certificate.js';
import type { KnownUsers } from '../secrets/known-users.js';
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
export async function awaitDefaultUser(
  knownUsers: KnownUsers,
  userPasswords: UserPasswords,
  waiting: WaitTracker,
): Promise<void> {
  for (;;) {
    // A change during the wait can name another key, or disable the default user.
    knownUsers.refresh();
    const unusable = userPasswords.users
      .filter(({ id, name }) => name === 'default' && userPasswords.hashesOf(id).length === 0)
      .map(({ file }) => readSecret(file))
      .find(({ value }) => value === undefined);
    if (!unusable) return;
    await waitForSecret(unusable, NO_SECRET, waiting);
  }
}

export async function awaitInternalPassword(settings: AgentSettings, waiting: WaitTracker): Promise<Passwords> {
  for (;;) {
    const secret = readSecret(settings.internalPasswordFile);
    const passwords = Passwords.load(settings.passwordsDir, secret);
    if (passwords) return passwords;
    await waitForSecret(secret, NO_INTERNAL_SECRET, waiting);
  }
}

/** Reports why a mounted Secret cannot be used, and waits until it is time to read it again. */
function waitForSecret({ missing, fault }: MountedPassword, ifMissing: string, waiting: WaitTracker): Promise<void> {
  if (missing) waiting.set('agent', ifMissing);
  else waiting.set('agent', `password: ${fault}`, 'error');
  return sleep(SECRET_RETRY_MS);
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
