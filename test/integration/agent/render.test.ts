import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { redisTemplate, sentinelTemplate, type TemplateFacts } from '../../../src/constructs/agent/config-templates.js';
import type { TlsConfig } from '../../../src/programs/agent/config/config-files.js';
import {
  identity,
  readSentinelConf,
  redisConf,
  sentinelConf,
} from '../../../src/programs/agent/config/config-files.js';
import { hashOf } from '../../../src/programs/agent/secrets/passwords.js';
import { ask } from '../../../src/redis/connection.js';
import { fieldsOf } from '../../../src/redis/sentinel.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { hasEngine, PORT, startServer, temporary } from '../../support/agent/engine.js';
import { TEMPLATE_FACTS } from '../../support/agent/template-facts.js';

const SENTINEL_PORT = 26379;
const AWKWARD = String.raw` it's "quoted" # \a\\ $HOME pässwörd→`;
const LOGIN = { user: 'default', password: AWKWARD };
const DEFAULT_USER = `user default on #${hashOf(AWKWARD)} #${hashOf('other')} ~* &* +@all`;

/** Writes a config file, by default in a folder with a space in its name. */
function written(text: string, dir = join(temporary(), 'a folder')) {
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, 'file.conf'), text);
  return { dir, config: join(dir, 'file.conf') };
}

describe.each(['redis', 'valkey'])('with %s', (engine) => {
  const options = { engine, skip: !hasEngine(engine) };

  it.skipIf(options.skip)(
    'a server accepts the rendered config, with special characters in passwords, and starts sealed',
    async () => {
      const me = freshAddress();
      const dir = join(temporary(), 'a "folder"');
      mkdirSync(dir);
      const text = redisConf({
        busyReplyMs: 1500,
        template: redisTemplate(TEMPLATE_FACTS, 'databases 16\n'),
        bind: me,
        port: PORT,
        dir,
        pidFile: join(dir, 'redis.pid'),
        me,
        auth: { password: AWKWARD, userLines: [DEFAULT_USER] },
        login: LOGIN,
      });
      const { config } = written(text);
      const server = await startServer({ engine, host: me, config, password: AWKWARD });
      for (const password of [AWKWARD, 'other']) {
        expect(await ask({ host: me, port: PORT, password }, ['PING'])).toEqual({ kind: 'reply', reply: 'PONG' });
      }
      expect((await ask({ host: me, port: PORT, password: 'wrong' }, ['PING'])).kind).toBe('denied');
      expect(await server.redis('CONFIG', 'GET', 'masterauth')).toEqual(['masterauth', AWKWARD]);
      expect(await server.redis('CONFIG', 'GET', 'dir')).toEqual(['dir', dir]);
      expect(await server.redis('CONFIG', 'GET', 'replica-priority')).toEqual(['replica-priority', '0']);
      expect(await server.redis('ROLE')).toEqual(['slave', me, 1, expect.any(String), -1]);
    },
  );

  it.skipIf(options.skip)(
    'a Sentinel accepts the rendered config, starts with all its peers, and writes a file that can be parsed',
    async () => {
      const [me = '', second = '', third = ''] = [freshAddress(), freshAddress(), freshAddress()];
      const dir = temporary();
      const sentinelIds = [0, 1, 2].map((place) => identity('shop', 'cache', place));
      const text = sentinelConf({
        template: sentinelTemplate(
          TEMPLATE_FACTS,
          'sentinel down-after-milliseconds mymaster 60000\nsentinel resolve-hostnames no\n',
        ),
        bind: me,
        port: SENTINEL_PORT,
        redisPort: PORT,
        socket: join(dir, 'sentinel.sock'),
        dir,
        masterName: 'mymaster',
        me,
        servers: [me, second, third],
        sentinels: [me, second, third],
        sentinelIds,
        auth: { userLines: [DEFAULT_USER] },
        serverLogin: LOGIN,
        sentinelLogin: LOGIN,
        master: second,
        configEpoch: 7,
        leaderEpoch: 8,
        currentEpoch: 9,
      });
      const { config } = written(text, dir);
      const sentinel = await startServer({
        engine,
        host: me,
        port: SENTINEL_PORT,
        config,
        sentinel: true,
        password: AWKWARD,
      });
      const fields = fieldsOf(await sentinel.redis('SENTINEL', 'MASTER', 'mymaster'));
      expect(Object.fromEntries(fields)).toMatchObject({
        ip: second,
        'config-epoch': '7',
        'num-other-sentinels': '2',
        'num-slaves': '2',
        quorum: '2',
      });
      expect(await sentinel.redis('SENTINEL', 'MYID')).toBe(sentinelIds[0]);
      expect((await ask({ host: me, port: SENTINEL_PORT, password: 'other' }, ['PING'])).kind).toBe('reply');
      await sentinel.redis('SENTINEL', 'FLUSHCONFIG');
      const remembered = { master: second, configEpoch: 7, leaderEpoch: 8, currentEpoch: 9 };
      expect(readSentinelConf(readFileSync(config, 'utf8'), 'mymaster')).toEqual(remembered);
    },
  );
});

describe('the state in sentinel.conf', () => {
  it('is empty if the file is missing or monitors another master name', () => {
    const nothing = { master: undefined, configEpoch: 0, leaderEpoch: 0, currentEpoch: 0 };
    expect(readSentinelConf(undefined, 'mymaster')).toEqual(nothing);
    expect(
      readSentinelConf('sentinel monitor other 10.0.0.1 6379 2\nsentinel config-epoch other 5', 'mymaster'),
    ).toEqual(nothing);
  });
});

const TLS_CONFIG = { dir: '/run/tls.0123456789abcdef', clients: 'optional' } as const;

/** Returns the lines of the rendered server and Sentinel configs. */
function rendered(tls?: TlsConfig): string[][] {
  const facts: TemplateFacts = {
    ...TEMPLATE_FACTS,
    auth: { servers: false, sentinels: 'same' },
    tls: tls && { clients: tls.clients, transition: tls.transition?.stage },
  };
  const server = {
    busyReplyMs: 1500,
    template: redisTemplate(facts, ''),
    bind: '127.0.0.1',
    port: PORT,
    dir: '/data',
    pidFile: '/run/pid',
    me: 'cache-0.shop',
    auth: { userLines: [] },
    login: LOGIN,
  };
  const sentinel = {
    ...{
      template: sentinelTemplate(facts, ''),
      bind: '127.0.0.1',
      port: SENTINEL_PORT,
      redisPort: PORT,
      socket: '/run/sentinel.sock',
      dir: '/data',
      masterName: 'mymaster',
    },
    ...{
      me: 'cache-0.shop',
      servers: ['cache-0.shop'],
      sentinels: ['cache-0.shop'],
      sentinelIds: ['a'],
      master: 'cache-0.shop',
    },
    ...{
      auth: { userLines: [] },
      serverLogin: LOGIN,
      sentinelLogin: LOGIN,
      configEpoch: 1,
      leaderEpoch: 1,
      currentEpoch: 1,
    },
  };
  return [redisConf({ ...server, tls }), sentinelConf({ ...sentinel, tls })].map((text) => text.split('\n'));
}

it('with TLS, the plaintext port is disabled', () => {
  for (const [index, lines] of rendered(TLS_CONFIG).entries()) {
    expect(lines.filter((line) => line.startsWith('port '))).toEqual(['port 0']);
    expect(lines).toContain(`tls-port ${[PORT, SENTINEL_PORT][index]}`);
    expect(lines).toContain('tls-replication yes');
    expect(lines).toContain('tls-protocols "TLSv1.2 TLSv1.3"');
    expect(lines).toContain('tls-auth-clients optional');
    expect(lines).toContain('tls-key-file "/run/tls.0123456789abcdef/tls.key"');
  }
  for (const lines of rendered()) expect(lines.join('\n')).not.toContain('tls');
});

it.each([
  ['accept', 'no'],
  ['prefer', 'yes'],
] as const)(
  'in the TLS transition stage %s, the engines listen on two ports and announce their usual port',
  (stage, replication) => {
    const transition = { stage, redis: { plain: 1, tls: 2 }, sentinel: { plain: 3, tls: 4 } };
    const [server = [], sentinel = []] = rendered({ ...TLS_CONFIG, transition });
    expect(server).toEqual(expect.arrayContaining(['port 1', 'tls-port 2', `replica-announce-port ${PORT}`]));
    expect(sentinel).toEqual(
      expect.arrayContaining(['port 3', 'tls-port 4', `sentinel announce-port ${SENTINEL_PORT}`]),
    );
    for (const lines of [server, sentinel]) {
      expect(lines).toContain(`tls-replication ${replication}`);
      expect(lines.filter((line) => /^(tls-)?port /.test(line))).toHaveLength(2);
    }
  },
);
