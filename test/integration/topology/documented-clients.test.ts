// @module-tag long
import { describe, it } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Tls } from '../../../src/index.js';
import { inNode } from '../../e2e/clients/programs/node.js';
import { hasOpenssl } from '../../support/openssl.js';
import { Application, SECRET } from './support/application.js';
import { SENDS_NOTHING, sendsNothing } from './support/impostor.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** The faults that each snippet must survive. */
const FAULTS = [
  { fault: 'hangs', signal: 'SIGSTOP' },
  { fault: 'is killed, with an ACL user', signal: 'SIGKILL', user: 'counter' },
] as const;

describe.each(['ioredis', 'redis'] as const)('the snippet of docs/clients.md for %s', (name) => {
  it.each(FAULTS)(
    'writes to the next master when the first one $fault',
    async ({ signal, ...given }) => {
      const user = 'user' in given ? given.user : undefined;
      const { rehearsal, master } = user === undefined ? await healthyRehearsal() : await withUser(user);
      await Application.of(rehearsal, inNode(name, false), user).survives(rehearsal, master, signal);
    },
    90_000,
  );
});

describe.skipIf(!hasOpenssl()).each(['ioredis', 'redis'] as const)(
  'the snippet of docs/clients.md for %s with the options for TLS',
  (name) => {
    it('verifies names, and writes to the next master when the first one is killed', async () => {
      const { rehearsal, master } = await healthyRehearsal({ tls: Tls.fromSecret() });
      await Application.of(rehearsal, inNode(name, true)).survives(rehearsal, master, 'SIGKILL');
    }, 90_000);

    it(SENDS_NOTHING, () => sendsNothing(inNode(name, true)), 120_000);
  },
);

/** Starts a topology with one ACL user for the application. */
function withUser(name: string) {
  const auth = Auth.fromSecret(undefined, { users: [{ name, keys: ['count'] }] });
  return healthyRehearsal({ auth, verification: true }, { secret: SECRET });
}
