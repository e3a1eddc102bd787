import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { BufferBudget } from '../../../../src/programs/gateway/net/wire.js';
import type { WaitResult } from '../../../../src/programs/gateway/release/host.js';
import { liveMemory } from '../../../support/live-memory.js';
import { ScriptedHost } from './relay-host.js';
import { requests, ScriptedSession } from './scripted-session.js';

const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`;
const list = (...values: string[]) => `*${values.length}\r\n${values.join('')}`;
const info = (port: number) => bulk(`# Replication\r\nrole:slave\r\nmaster_port:${port}\r\n`);
const role = (port: number) => list(bulk('slave'), bulk('host'), `:${port}\r\n`, bulk('connected'), ':5\r\n');
const [OK, QUEUED, VALUE] = ['+OK\r\n', '+QUEUED\r\n', bulk('value')];
const PUSH = `>2\r\n${bulk('invalidate')}${list(bulk('key'))}`;
const JOB = list(bulk('jobs'), bulk('job'));
const HIDDEN_ROLE = list(bulk('master'), ':42\r\n', list());
const STATS = list(bulk('running_script'), list(bulk('name'), bulk('spin')));

const admitted = (budget?: BufferBudget) =>
  new ScriptedSession({ budget }).exchange(['HELLO 3', 'SET key value'], OK + OK);

/** Returns the text whole, cut in two at each byte, and cut at all bytes. */
function splitsOf(text: string): string[][] {
  return [...Array.from(text, (_, at) => [text.slice(0, at), text.slice(at)]), [...text]];
}

/** A request, the server's reply, and what the client must get if that differs. */
type Step = readonly [request: string, reply: string, delivered?: string];
const CONVERSATIONS: Readonly<Record<string, readonly Step[]>> = {
  'reads and writes': [
    ['GET key', VALUE],
    ['INCR counter', ':1\r\n'],
    ['MGET key other', list(VALUE, '_\r\n')],
    ['PING', '+PONG\r\n'],
  ],
  'a pop': [
    ['BLPOP jobs 0', JOB],
    ['', HIDDEN_ROLE, ''],
  ],
  discovery: [
    ['INFO', info(6380), info(6379)],
    ['GET saved', info(6380)],
    ['ROLE', role(6380), role(6379)],
  ],
  'discovery in a transaction': [
    ['MULTI', OK],
    ['GET saved', QUEUED],
    ['INFO', QUEUED],
    ['EXEC', list(info(6380), info(6380)), list(info(6380), info(6379))],
  ],
};

describe.each(Object.entries(CONVERSATIONS))('%s', (_, steps) => {
  const sent = requests(...steps.map(([request]) => request).filter((request) => request !== ''));

  it('reaches the server unchanged, however the requests are split', () => {
    for (const chunks of splitsOf(sent)) {
      const { client, server } = admitted();
      client.feed(...chunks);
      expect(server.takeWritten()).toBe(requests(...steps.map(([request]) => request || 'ROLE')));
    }
  });

  it('reaches the client with a push anywhere, however the replies are split, and frees its memory', async () => {
    const budget = new BufferBudget(2 ** 28);
    for (let position = 0; position <= steps.length; position++) {
      const all = steps.toSpliced(position, 0, ['', PUSH]);
      for (const chunks of splitsOf(all.map(([, reply]) => reply).join(''))) {
        const session = admitted(budget);
        session.client.feed(sent);
        session.server.feed(...chunks);
        expect(session.confirm()).toBe(all.map(([, reply, delivered = reply]) => delivered).join(''));
      }
    }
    await nextTurn();
    expect(budget.used).toBe(0);
  });
});

describe('without a confirmation, a client gets', () => {
  it.each<[string, string[], string]>([
    ['the value of a clean key', ['GET key'], VALUE],
    ['a pipeline of reads', ['GET key', 'MGET key other'], VALUE + list(VALUE, VALUE)],
    ['a transaction of reads', ['MULTI', 'GET key', 'GET other', 'EXEC'], OK + QUEUED + QUEUED + list(VALUE, VALUE)],
    ['a read for its cache', ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES', 'GET key'], OK + OK + VALUE],
    ['the state of a running function', ['FUNCTION STATS'], STATS],
    ['the other replies of a busy server', ['WATCH key', 'UNWATCH', 'SCRIPT KILL'], OK + OK + OK],
    ['the reply to a login', ['AUTH secret'], OK],
    ['a refusal', ['SET key value'], '-NOREPLICAS Not enough good replicas to write.\r\n'],
  ])('%s', (_, lines, replies) => {
    const session = admitted();
    session.client.feed(requests(...lines));
    session.server.feed(replies);
    expect(session.check('changed')).toBe(replies);
  });

  it.each<[string, string[], string, string]>([
    ['a write', ['SET key value'], '', OK],
    ['a read behind a write', ['SET key value', 'GET other'], '', OK + VALUE],
    ['a write behind a read', ['GET other', 'SET key value'], VALUE, OK],
    ['a changed key', ['GET key', 'MGET key changed'], VALUE, list(VALUE, VALUE)],
    ['a read of any keys', ['SCAN 0'], '', list(bulk('0'), list())],
    ['an unknown command', ['JSON.SET key $ 1'], '', OK],
    ['a push', ['GET key'], '', PUSH + VALUE],
    ['a write after a push', ['GET key', 'SET key value'], '', PUSH + VALUE + OK],
    [
      'a transaction with a write',
      ['MULTI', 'GET key', 'DEL key', 'EXEC'],
      OK + QUEUED + QUEUED,
      list(VALUE, ':1\r\n'),
    ],
    ['a transaction with a changed key', ['MULTI', 'GET changed', 'EXEC'], OK + QUEUED, list(VALUE)],
    ['a transaction whose watched key has changed', ['MULTI', 'GET key', 'EXEC'], OK + QUEUED, '*-1\r\n'],
    ['the same in RESP3', ['MULTI', 'GET key', 'EXEC'], OK + QUEUED, '_\r\n'],
    ["a script's QUEUED", ['EVAL script 0'], '', QUEUED],
    ['INFO, which peers take as proof', ['INFO'], '', info(1)],
    ['a write after a request without a reply', ['CLIENT REPLY SKIP', 'PING', 'SET key value'], '', OK],
    ['a write in the place of the reply to a wrong password', ['AUTH wrong', 'SET key value'], '', OK],
    [
      'a write after such a login and a push',
      ['AUTH wrong', 'PING', 'GET key', 'SET key value'],
      '',
      PUSH + OK + VALUE + OK,
    ],
  ])('no byte of %s, however it is split', (_, lines, allowed, held) => {
    for (const chunks of splitsOf(allowed + held)) {
      const session = admitted();
      session.client.feed(requests(...lines));
      session.server.feed(...chunks);
      const early = session.check('changed');
      expect(allowed.slice(0, early.length)).toBe(early);
      expect(early + session.confirm()).toBe(allowed + held);
    }
  });
});

it('holds a write whose reply follows a push and a login without a reply, after the push has left', () => {
  const session = admitted();
  session.client.feed(requests('AUTH wrong', 'GET key', 'SET key value'));
  session.server.feed(PUSH, VALUE);
  session.confirm();
  session.server.feed(OK);
  expect(session.check()).toBe('');
});

it.each(['\n', '$9\r\n', 'GET "a b"\r\n'])('finds the next request after the irregular line %j', (line) => {
  const { client, server } = admitted();
  const sent = line + requests('SET key *9');
  client.feed(sent);
  expect(server.takeWritten()).toBe(sent);
});

it('reports the offset of a pop, whatever pushes surround it', () => {
  const session = admitted().exchange(['BLPOP jobs 0'], PUSH + JOB + PUSH + HIDDEN_ROLE);
  expect(session.exchange(['BLPOP jobs 1'], `${PUSH}_\r\n${PUSH}${HIDDEN_ROLE}`).offsets).toEqual([42]);
});

it('puts the reply from a shared connection behind a push that has begun', () => {
  for (const [start = '', ...rest] of splitsOf(PUSH).slice(1)) {
    const session = Object.assign(admitted(), { isSharing: true });
    session.client.feed(requests('GET key'));
    session.server.feed(start);
    session.sharer?.sharedReply(VALUE);
    session.server.feed(...rest);
    expect(session.confirm()).toBe(PUSH + VALUE);
  }
});

it.each<[string, string[], string]>([
  ['CLIENT TRACKING', ['CLIENT TRACKING ON'], OK],
  ['SUBSCRIBE', ['SUBSCRIBE news'], `>3\r\n${bulk('subscribe')}${bulk('news')}:1\r\n`],
  ['CLIENT REPLY', ['CLIENT REPLY SKIP', 'PING'], ''],
  ['RESET', ['RESET'], '+RESET\r\n'],
  ['a login in a pipeline', ['PING', 'AUTH secret'], OK + OK],
])("gives the relay's ports after %s, and leaves stored values alone", (_, lines, replies) => {
  const reply = (port: number) => VALUE + info(port) + PUSH + OK + QUEUED + list(role(port)) + info(6380);
  for (const chunks of splitsOf(reply(6380))) {
    const session = admitted().exchange(lines, replies);
    session.client.feed(requests('GET key', 'INFO', 'MULTI', 'ROLE', 'EXEC', 'GET saved'));
    session.server.feed(...chunks);
    expect(session.confirm()).toBe(reply(6379));
  }
});

it.each([
  ['writes', 'INCR counter', ':1\r\n'],
  ['reads', 'GET key', VALUE],
  ['replies that need no confirmation', 'PING', '+PONG\r\n'],
])('the budget covers the memory of small held %s', async (_, line, reply) => {
  const replicas = [{ host: 'one', port: 6379, state: 'online', offset: 2 }];
  const fsynced = { locally: true, replicas: 1 };
  const master: WaitResult = { role: 'master', replicationId: 'id', offset: 1, linkUp: false, replicas, fsynced };
  const host = Object.assign(new ScriptedHost(), { reportsKeysInOrder: false });
  host.accept('first').reply(master).reply(master);
  const budget = new BufferBudget(2 ** 28);
  const sessions = Array.from({ length: 20 }, () => new ScriptedSession({ budget, relay: host.relay }));
  const send = ({ client, server }: ScriptedSession, request: string, text: string) => {
    client.feed(requests(request));
    server.takeWritten();
    server.feed(text);
    // Only the markers get replies, so each reply has a batch of its own.
    host.advance().reply(master, { link: 1 });
  };
  for (const session of sessions) send(session, 'SET key value', OK);
  // Until their writes have finished, the sessions of earlier tests are alive.
  await nextTurn();
  const before = liveMemory();
  for (let round = 0; round < 500; round++) {
    for (const session of sessions) send(session, line, reply);
    await nextTurn();
  }
  const after = liveMemory();
  expect(sessions.map(({ client }) => client.takeWritten()).join('')).toBe('');
  const growth = after.heapUsed + after.arrayBuffers - before.heapUsed - before.arrayBuffers;
  expect(growth).toBeLessThan(budget.used);
  expect(growth).toBeGreaterThan(budget.used / 20);
});

it('keeps the unanswered requests of a client within the budget', async () => {
  const session = new ScriptedSession({ budget: new BufferBudget(2 ** 16) }).exchange(['SET key value'], OK);
  for (let round = 0; round < 5000; round++) {
    session.client.feed(requests('GET key', 'PING', 'INCR counter'));
    await nextTurn();
  }
  expect(session.server.takeWritten()).toHaveLength(5000 * requests('GET key', 'PING', 'INCR counter').length);
  expect(session.budget.used).toBeLessThan(2 ** 14);
});
