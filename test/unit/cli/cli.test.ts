import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { run } from '../../../src/cli/cli/run.js';

// A command that is not refused must reach no cluster.
beforeEach(() => void vi.stubEnv('KUBECTL', 'false'));
afterEach(() => void vi.unstubAllEnvs());

test.each([
  'AUTH secret',
  '-n 1 auth shop secret',
  '-a secret PING',
  '--raw --pass secret PING',
  '-u redis://:secret@cache PING',
  'HELLO 3 AUTH shop secret',
  'MIGRATE other 6379 key 0 1000 AUTH secret',
  'ACL SETUSER shop on >secret',
  'CONFIG SET requirepass secret',
])('cli refuses to put the password of "%s" on a command line', async (command) => {
  await expect(run('cache', command.split(' '), {})).rejects.toThrow('contains a password');
});

test.each(['SENTINEL FAILOVER mymaster', '--raw sentinel failover mymaster', 'REPLICAOF NO ONE', '-n 1 FAILOVER'])(
  'cli refuses "%s", and names the command that loses no write',
  async (command) => {
    await expect(run('cache', command.split(' '), {})).rejects.toThrow('switchover cache');
  },
);

test.each([
  [['-d', '', 'REPLICAOF', 'NO', 'ONE'], 'switchover cache'],
  [['-D', '\n', 'FAILOVER'], 'switchover cache'],
  [['-d', ' ', 'AUTH', 'secret'], 'contains a password'],
  [['-d', ' ', '-a', 'secret'], 'contains a password'],
])('cli finds the command in %j', async (args, error) => {
  await expect(run('cache', args, {})).rejects.toThrow(error);
});

test.each(['--raw GET failover', '--json TYPE replicaof', '--scan --pattern failover', '--raw GET auth'])(
  'cli accepts "%s", in which the word is a key',
  async (command) => {
    await expect(run('cache', command.split(' '), {})).rejects.toThrow(/^kubectl get/);
  },
);
