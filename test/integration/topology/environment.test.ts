// @module-tag long
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { untilLogged } from './support/agent.js';
import { rehearsed } from './support/rehearsed.js';

const withPassword = (password: string) => ({
  auth: Auth.literal(password),
  allowInsecureAuth: true,
});

it('works with a password that contains quotes, spaces, backslashes, shell syntax and non-ASCII characters', async () => {
  const password = ` a # it's "quoted" \\n\\\\ $(id) \`id\` $HOME * ; & | <> pässwörd→\\ `;
  const rehearsal = await rehearsed(withPassword(password));
  rehearsal.start();
  await rehearsal.healthy();
  expect(rehearsal.endpoints.password).toBe(password);
  expect(await rehearsal.verify()).toMatchObject({ code: 0 });
});

it.each([
  ['a password that is empty', { secret: { password: '' } }, "the Secret's value is empty"],
  ['a password of two lines', { secret: { password: 'one\ntwo' } }, 'contains a line break'],
  ['a password that ends in a line break', { secret: { password: 'secret\n' } }, "'echo' adds a line break"],
  ['a Secret that lacks its key', { secret: {} }, "waiting the Secret's password is missing"],
  [
    'a Service that does not resolve',
    { environment: { SERVERS: 'no-such-service.invalid. 127.0.0.1 127.0.0.1' } },
    'names do not resolve: no-such-service.invalid.',
  ],
  ['an invalid environment variable', { environment: { QUORUM: 'two' } }, 'QUORUM must be a whole number'],
])('starts no server with %s, and logs the reason', async (_, environment, words) => {
  const rehearsal = await rehearsed({ auth: Auth.fromSecret() }, environment);
  rehearsal.start();
  await untilLogged(rehearsal, words);
  expect(await rehearsal.view.role('cache-0')).toBe('down');
  expect(rehearsal.log('cache-0', 'agent')).not.toContain('start-master');
});

it('starts no server on a volume that is not writable, and logs the reason', async () => {
  const blocker = await rehearsed();
  // A file instead of a folder makes writes fail, even for root.
  const path = join(blocker.folder, 'volume-blocker');
  writeFileSync(path, '', { mode: 0o700 });
  const rehearsal = await rehearsed({}, { environment: { DATA_DIR: path } });
  rehearsal.start();
  await untilLogged(rehearsal, 'cannot be written');
  expect(await rehearsal.view.role('cache-0')).toBe('down');
});
