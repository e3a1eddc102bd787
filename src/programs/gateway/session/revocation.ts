import { createHash } from 'node:crypto';
import type { RevokedLogin } from '../../../contract/relay.js';
import type { Session } from './session.js';

/** Closes the sessions that have logged in with one of these passwords, or whose login is unknown. */
export function closeRevoked(sessions: Iterable<Session>, revoked: readonly RevokedLogin[]): void {
  const isRevoked = ([user, password = '']: readonly string[]) =>
    revoked.some(
      ({ name, hash }) => name === user && hash === createHash('sha256').update(password, 'latin1').digest('hex'),
    );
  for (const session of sessions) {
    const { credentials } = session;
    if (credentials ? isRevoked(credentials) : session.hasLoggedIn) session.close();
  }
}
