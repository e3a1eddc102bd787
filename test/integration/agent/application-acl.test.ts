import { describe, expect, it } from 'vitest';
import type { ApplicationUser } from '../../../src/constructs/auth/auth.js';
import { applicationRules } from '../../../src/constructs/topology/acl.js';
import { STAMP_KEY } from '../../../src/contract/agent-keys.js';
import { INSTALLED, withServer } from '../../support/configured-server.js';

const CONTROL = ['__sentinel__:hello', 'redis-sentinel:agent:confirm'];
const SIMILAR = [
  'news',
  'a',
  '_',
  '__sentinel__:',
  '__sentinel__:hello2',
  'redis-',
  'agent:confirm',
  'redis-sentinel:agent:confirms',
];
const DENIED = /NOPERM|can't publish|no permissions/i;

function configOf(users: readonly ApplicationUser[], engine: 'redis' | 'valkey'): string {
  const props = { defaultUser: { servers: true, sentinels: 'same' }, engine } as const;
  return users.map((user) => `user ${user.name} on nopass ${applicationRules(user, props)}\n`).join('');
}

describe.each(INSTALLED)('a listed user on $kind', (engine) => {
  const users = [
    { name: 'shop' },
    { name: 'reader', keys: ['*'], commands: ['+@all', '-@pubsub'] },
    { name: 'blog', keys: ['blog:*'] },
  ];
  const config = configOf(users, engine.kind);
  const as = (user: string) => ['--user', user, '--pass', 'any', '--no-auth-warning'];

  it('can publish on every channel except the control channels, also from a script', () =>
    withServer(engine, config, async ({ ask }) => {
      const publish = (channel: string) => [
        ask(...as('shop'), 'PUBLISH', channel, 'x'),
        ask(...as('shop'), 'EVAL', 'return redis.call("PUBLISH", ARGV[1], "x")', '0', channel),
      ];
      for (const reply of CONTROL.flatMap(publish)) expect(reply).toMatch(DENIED);
      for (const channel of SIMILAR) expect(publish(channel), channel).toEqual(['0', '0']);
      expect(ask(...as('reader'), 'PUBLISH', 'news', 'x')).toMatch(DENIED);
      expect(ask('ACL', 'DRYRUN', 'shop', 'PSUBSCRIBE', 'news:*')).toBe('OK');
    }));

  it("can write every key except the agents' stamp, also from a script", () =>
    withServer(engine, config, async ({ ask }) => {
      const write = (key: string) => [
        ask(...as('shop'), 'SET', key, '1'),
        ask(...as('shop'), 'GETSET', key, '2'),
        ask(...as('shop'), 'EVAL', 'return redis.call("SET", ARGV[1], "3")', '0', key),
      ];
      for (const reply of write(STAMP_KEY)) expect(reply).toMatch(/NOPERM|can't access|no permissions/i);
      const prefixes = Array.from({ length: STAMP_KEY.length }, (_, length) => STAMP_KEY.slice(0, length));
      for (const key of ['', 'order', 'r', 'redis-', `${STAMP_KEY}s`])
        expect(write(key), key).toEqual(['OK', '1', 'OK']);
      for (const key of prefixes.flatMap((prefix) => [prefix, `${prefix}X`])) {
        expect(ask('ACL', 'DRYRUN', 'shop', 'INCR', key), key).toBe('OK');
      }
    }));

  it('can sort by a key pattern if SORT is granted', () =>
    withServer(engine, config, async ({ ask }) => {
      ask('RPUSH', 'list', 'a');
      expect(ask(...as('reader'), 'SORT', 'list', 'BY', 'weight:*')).toBe('a');
    }));

  it('can run scripts, but not the Lua debugger, which blocks or forks the server', () =>
    withServer(engine, config, async ({ ask }) => {
      for (const mode of ['SYNC', 'YES']) expect(ask(...as('shop'), 'SCRIPT', 'DEBUG', mode)).toMatch(DENIED);
      const sha = ask(...as('shop'), 'SCRIPT', 'LOAD', 'return 1');
      expect(ask(...as('shop'), 'EVALSHA', sha, '0')).toBe('1');
    }));

  it('has the data commands of the default user if it has all keys', () =>
    withServer(engine, config, async ({ ask }) => {
      for (const command of ['KEYS *', 'SORT list', 'FLUSHDB', 'FUNCTION LIST', 'CLIENT LIST'])
        expect(ask(...as('shop'), ...command.split(' ')), command).not.toMatch(DENIED);
      for (const command of ['CONFIG GET dir', 'MIGRATE 127.0.0.1 1 a 0 1', 'ACL LIST'])
        expect(ask(...as('shop'), ...command.split(' ')), command).toMatch(DENIED);
    }));

  it('can look up the modules and the last save', () =>
    withServer(engine, config, async ({ ask }) => {
      for (const user of ['shop', 'blog']) {
        expect(ask('ACL', 'DRYRUN', user, 'MODULE', 'LIST')).toBe('OK');
        expect(ask(...as(user), 'LASTSAVE')).toMatch(/^\d+$/);
      }
    }));

  it("can call another user's function with restricted keys, but cannot replace or delete it", () =>
    withServer(engine, config, async ({ ask }) => {
      const library = (result: number) =>
        `#!lua name=lib\nredis.register_function('f', function() return ${result} end)`;
      expect(ask('FUNCTION', 'LOAD', library(1))).toBe('lib');
      expect(ask(...as('blog'), 'FUNCTION', 'LOAD', 'REPLACE', library(2))).toMatch(DENIED);
      expect(ask(...as('blog'), 'FUNCTION', 'DELETE', 'lib')).toMatch(DENIED);
      expect(ask(...as('blog'), 'FCALL', 'f', '0')).toBe('1');
    }));
});

describe.each(INSTALLED)('users with their own keys on $kind', (engine) => {
  const users = [
    { name: 'shop', keys: ['shop:*', '%R~blog:public:*'] },
    { name: 'blog', keys: ['blog:*'], commands: ['+@all', '-@admin'] },
    { name: 'crawler', keys: ['crawler:*'], commands: ['+@read', '+scan', '+pubsub|channels'], channels: ['*'] },
  ];
  const config = configOf(users, engine.kind);

  it("can neither list nor change each other's keys and channels, unless they name the command", () =>
    withServer(engine, config, async ({ ask }) => {
      const as = (user: string, command: string) =>
        ask('--user', user, '--pass', 'any', '--no-auth-warning', ...command.split(' '));
      expect(as('crawler', 'SCAN 0')).toBe('0');
      expect(as('crawler', 'PUBSUB CHANNELS')).toBe('');
      for (const user of ['shop', 'blog']) {
        expect(as(user, `GEOADD ${user}:places 5 45 a`)).toBe('1');
        expect(as(user, `PUBLISH ${user}:news x`)).toBe('0');
        const commands = [
          ...['SCAN 0', 'RANDOMKEY', 'KEYS *', 'CLIENT TRACKING ON BCAST', 'FLUSHDB', 'FLUSHALL', 'SWAPDB 0 1'],
          ...['PUBSUB CHANNELS', 'PUBLISH crawler:news x', 'SPUBLISH crawler:news x'],
          `GEORADIUS ${user}:places 5 45 9 km STORE ${user}:near STORE crawler:near`,
        ];
        for (const command of commands) expect(as(user, command), `${user}: ${command}`).toMatch(DENIED);
        expect(ask('ACL', 'DRYRUN', user, 'PSUBSCRIBE', '*')).toMatch(DENIED);
      }
      // Read access to keys does not include their channels, on which a user could also publish.
      expect(as('shop', 'PUBLISH blog:public:news x')).toMatch(DENIED);
    }));
});
