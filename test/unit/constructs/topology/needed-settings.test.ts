import { expect, test } from 'vitest';
import { Auth, Engine, Profile, type RedisSentinelProps } from '../../../../src/index.js';
import { synth } from '../synth.js';

const withConfig =
  (redisConfig: RedisSentinelProps['redisConfig'], props: RedisSentinelProps = {}) =>
  () =>
    synth({ engine: Engine.valkey(), redisConfig, ...props });
const renaming = (line: string) => withConfig({ 'rename-command': ['FLUSHALL ""', line] });

test("no command that a component's ACL user may run can be renamed", () => {
  const auth = Auth.fromSecret(undefined, { users: [{ name: 'shop' }] });
  const backup = { schedule: '0 3 * * *', to: 's3:bucket' };
  const { objects } = synth({ engine: Engine.valkey(), auth, backup });
  const acl: string = objects.map(({ data }) => data?.['users.acl'] ?? '').join('');
  const components = acl.match(/^user (agent|gateway|replication|sentinel|backup) .*/gm) ?? [];
  const commands = new Set(components.join(' ').match(/(?<= \+)[a-z_]+/g));
  expect([...commands]).toEqual(expect.arrayContaining(['spublish', 'eval', 'psync', 'dump']));
  for (const command of commands) expect(renaming(`${command} ""`), command).toThrow('must not rename or disable');
});

test.each([
  ['ECHO ""', 'ECHO'],
  ['spublish secret-name', 'SPUBLISH'],
  ['"SPUBLISH" ""', 'SPUBLISH'],
  [`'WaitAof' ''`, 'WAITAOF'],
  ['SPUB"LISH" ""', 'SPUBLISH'],
  [String.raw`"\x53PUB\LISH" ""`, 'SPUBLISH'],
  // A server replicates and stores other commands as these.
  ['PEXPIREAT ""', 'PEXPIREAT'],
  ['UNLINK ""', 'UNLINK'],
  ['LPOP ""', 'LPOP'],
])('rename-command %s is refused', (line, command) => {
  expect(renaming(line)).toThrow(`must not rename or disable ${command}`);
});

test.each(['KEYS ""', '"FLUSHDB" ""', 'MONITOR secret-name'])('rename-command %s is accepted', (line) => {
  expect(renaming(line)).not.toThrow();
});

test.each([
  ['unixsocket', '/tmp/socket'],
  ['unixsocketperm', 0],
  ['unixsocketgroup', 'root'],
  ['tls-auth-clients-user', 'CN'],
  ['bio-aof-offload-enabled', true],
  ['rdma-port', 6390],
  ['repl-compression', 'lz4'],
  ['maxclients', 5],
])('%s %s is refused in every profile', (name, value) => {
  for (const profile of [Profile.DURABLE, Profile.CACHE])
    expect(withConfig({ [name]: value }, { profile })).toThrow(new RegExp(`redisConfig.*${name}`));
});

test('the harmless values of those directives are accepted', () => {
  const off = { 'tls-auth-clients-user': 'off', 'bio-aof-offload-enabled': false, 'repl-compression': false };
  expect(withConfig({ ...off, maxclients: 1000, 'repl-disable-tcp-nodelay': false })).not.toThrow();
});

test('replication may be delayed only if no reply waits for it', () => {
  for (const value of [true, 'YES', '"yes"']) {
    const delay = { 'repl-disable-tcp-nodelay': value };
    expect(withConfig(delay)).toThrow("must not enable 'repl-disable-tcp-nodelay' in the durable profile");
    expect(withConfig(delay, { profile: Profile.ASYNC })).not.toThrow();
  }
});
