// Reads of clean keys, with real servers. The replica is stalled, so a reply that needs a confirmation never arrives.

import { rmSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CommandTable } from '../../../src/programs/gateway/resp/commands.js';
import { readCommandsIn } from '../../../src/programs/gateway/resp/key-specs.js';
import { Request } from '../../../src/programs/gateway/resp/request.js';
import type { RelaySettings } from '../../../src/programs/gateway/start-relay.js';
import { Connection } from '../../../src/redis/connection.js';
import { encode } from '../../../src/redis/encode.js';
import type { Reply } from '../../../src/redis/outcome.js';
import { freePort } from '../../support/free-port.js';
import { everyWrite } from '../engines/write-commands.js';
import { type PlainServer, type Program, RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import { PEER_A, relayTo, replicaOf, resume, server, stall, until } from './relayed-servers.js';

async function relays(master: PlainServer, settings: Partial<RelaySettings>) {
  const replica = await replicaOf(master, PEER_A);
  const readPort = await freePort();
  const peer = await relayTo(replica, {}, { host: PEER_A, readPort });
  const relayed = await relayTo(master, {}, { readPort, ...settings });
  for (const { termFile } of [peer, relayed]) writeFileSync(termFile, 'first');
  return { replica, peer, reader: await relayed.admitted(), ...relayed };
}

async function witnessed(program?: Program, settings: Partial<RelaySettings> = {}) {
  const master = await server(program);
  const relayed = await relays(master, settings);
  const { replica, reader } = relayed;
  /** Returns once all changes are confirmed, and the replica is stalled. */
  const settle = async () => {
    await resume(replica);
    await until(async () => {
      const before = relayed.metric('relay_clean_reads_total');
      await reader.send(['DBSIZE']);
      await reader.send(['GET', 'unused']);
      expect(relayed.metric('relay_clean_reads_total')).toBeGreaterThan(before);
    });
    await stall(replica);
  };
  await master.ask('MSET', 'key', 'old', 'other', 'value');
  await settle();
  return { master, settle, ...relayed };
}

describe.each(RELAYED_PROGRAMS)('$name', (program) => {
  it('a read waits only for changes of its own keys, whatever has made them', async () => {
    const { master, replica, reader, settle, admitted, isHeld } = await witnessed(program);
    const changes: Record<string, string[]> = {
      write: ['SET', 'key', 'new'],
      script: ['EVAL', "return redis.call('SET', 'key', 'scripted')", '0'],
      expiry: ['PEXPIRE', 'key', '1'],
    };
    await resume(replica);
    const second = await admitted();
    for (const [name, command] of Object.entries(changes)) {
      await settle();
      await master.ask(...command);
      const held = reader.send(['MGET', 'other', 'key']);
      expect(await isHeld(held), name).toBe(true);
      expect(await second.send(['GET', 'other']), name).toEqual({ kind: 'reply', reply: 'value' });
    }
  });

  it('other reads, a transaction of reads and a client with a cache wait only for their own keys too', async () => {
    const { master, replica, reader, settle, admitted, isHeld } = await witnessed(program);
    await master.ask('SADD', 'red', 'apple');
    await master.ask('SADD', 'round', 'apple');
    await master.ask('GEOADD', 'shops', '13', '52', 'a');
    await resume(replica);
    const reads = [
      ['SINTER red round'],
      ['SINTERCARD 2 red round LIMIT 1'],
      ['ZUNION 2 shops round'],
      ['SSCAN round 0'],
      ['MULTI', 'GET key', 'SCARD round', 'EXEC'],
      ['CLIENT TRACKING ON NOLOOP OPTIN', 'SMEMBERS round'],
    ];
    const clients = await Promise.all(reads.map(() => admitted()));
    const send = (index: number) =>
      Promise.all((reads[index] ?? []).map((line) => clients[index]?.send(line.split(' '))));
    await settle();
    await master.ask('SET', 'other', 'unconfirmed');
    expect(await reader.send(['GEOSEARCH', 'shops', 'FROMLONLAT', '13', '52', 'BYRADIUS', '1', 'km'])).toMatchObject({
      reply: ['a'],
    });
    for (const index of reads.keys()) expect((await send(index)).at(-1)).toMatchObject({ kind: 'reply' });
    await master.ask('SADD', 'round', 'ball');
    for (const index of reads.keys()) expect(await isHeld(send(index)), `${reads[index]}`).toBe(true);
  });

  it("the server's table gives no keys for a read that may depend on more, and the right ones for any other", async () => {
    const own = await server(program);
    const commands = new CommandTable();
    const reads = readCommandsIn((await own.ask('COMMAND')) as Reply);
    commands.learn(reads);
    const request = new Request();
    const keysOf = (words: string[]) => request.scan(Buffer.from(encode(words)), 0) && commands.keysOf(request);
    const uncertain = 'keys scan dbsize randomkey sort_ro eval_ro evalsha_ro fcall_ro xread xinfo xpending dump object';
    for (const name of [...uncertain.split(' '), 'pfcount', 'getex', 'georadius', 'memory'])
      expect(keysOf([name, '1', 'key']), name).toBeUndefined();
    const lookups = reads.filter(({ keys }) => keys).map(({ name }) => name);
    // Consumer groups change without a report, so a new read of streams needs a decision.
    expect(lookups.filter((name) => name.startsWith('x')).sort()).toEqual(['xlen', 'xrange', 'xrevrange']);
    const compared = new Set<string>();
    for (const name of lookups) {
      for (let count = 1; count <= 7; count++) {
        const words = [name, ...'2 a b c d e f'.split(' ').slice(0, count)];
        const keys = await own.ask('COMMAND', 'GETKEYS', ...words).catch(() => undefined);
        if (keys && compared.add(name)) expect(keysOf(words), words.join(' ')).toEqual(keys);
      }
    }
    expect(lookups.filter((name) => !compared.has(name))).toEqual([]);
    expect(lookups.length).toBeGreaterThan(60);
  });

  it('with I/O threads, a read is clean only if the engine reports changes in order', async () => {
    const engine = program.name.startsWith('valkey') ? 'valkey' : 'redis';
    const master = await server(program, { config: ['--io-threads', '2'] });
    const { reader, metric } = await relays(master, { engine, hasIoThreads: true });
    for (let count = 0; count < 30; count++) await reader.send(['GET', 'key']);
    expect(metric('relay_clean_reads_total') > 0).toBe(engine === 'redis');
  });

  it.each([
    ['a swap in a script', ['EVAL', "return redis.call('SWAPDB', 0, 1)", '0']],
    ['a flush', ['FLUSHALL']],
    ['an eviction', ['CONFIG', 'SET', 'maxmemory-policy', 'allkeys-random', 'maxmemory', '1']],
  ])('a missing key is held after %s', async (_, command) => {
    const { master, reader, isHeld } = await witnessed(program);
    await master.ask(...command);
    expect(await isHeld(reader.send(['GET', 'key']))).toBe(true);
  });

  it('the server reports every key whose value or TTL a write command changes', async () => {
    const { endpoint } = await server(program);
    const reported = new Set<string>();
    const onPush = ([, keys]: readonly unknown[]) => [keys].flat().map((key) => reported.add(String(key)));
    const watch = Connection.open(endpoint, {
      onPush,
      setup: [
        ['HELLO', '3'],
        ['CLIENT', 'TRACKING', 'ON', 'BCAST'],
      ],
    });
    const client = Connection.open(endpoint, { encoding: 'latin1' });
    const ask = async (...command: string[]) => ((await client.send(command)) as { reply?: unknown }).reply;
    const stateOf = async (key: string) => {
      // No lookup shows a stream's consumer groups.
      const value = (await ask('TYPE', key)) === 'stream' ? ask('XRANGE', key, '-', '+') : ask('DUMP', key);
      return [key, `${await value} ${await ask('PEXPIRETIME', key)}`] as const;
    };
    const snapshot = async () => new Map(await Promise.all(((await ask('KEYS', '*')) as string[]).map(stateOf)));
    await watch.send(['PING']);
    const unreported: string[] = [];
    let changes = 0;
    const dumps = { value: Buffer.alloc(0), functions: Buffer.alloc(0) };
    for (const command of everyWrite('k', dumps).filter(([name]) => name !== 'SELECT' && name !== 'FLUSHDB')) {
      const before = await snapshot();
      reported.clear();
      await client.send(command);
      await watch.send(['PING']);
      const after = await snapshot();
      const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
        (key) => before.get(key) !== after.get(key),
      );
      changes += changed.length;
      if (changed.some((key) => !reported.has(key))) unreported.push(String(command[0]));
    }
    for (const connection of [watch, client]) connection.close();
    expect(unreported).toEqual([]);
    expect(changes).toBeGreaterThan(90);
  });
});

it('replies keep their order in a pipeline, and a clean read before a write does not wait for that write', async () => {
  const { replica, reader, isHeld } = await witnessed();
  const first = reader.send(['GET', 'other']);
  await first;
  const replies = [reader.send(['SET', 'key', 'new']), reader.send(['GET', 'other']), reader.send(['GET', 'key'])];
  expect(await isHeld(Promise.race(replies))).toBe(true);
  await resume(replica);
  expect(await Promise.all([first, ...replies])).toMatchObject(
    ['value', 'OK', 'value', 'new'].map((reply) => ({ reply })),
  );
});

it.each(['peer', 'own'])('a read is held once the %s agent has left the term', async (which) => {
  const { peer, termFile, reader, isHeld } = await witnessed();
  rmSync(which === 'peer' ? peer.termFile : termFile);
  expect(await isHeld(reader.send(['GET', 'key']))).toBe(true);
});

it('a read is held if the server keeps no statistics of SWAPDB', async () => {
  const { master, reader, isHeld } = await witnessed();
  await master.ask('CONFIG', 'SET', 'latency-tracking', 'no');
  await master.ask('CONFIG', 'RESETSTAT');
  expect(await isHeld(reader.send(['GET', 'key']))).toBe(true);
});

it('with maxReadStaleness, reads outlast the peers for that time', async () => {
  const { peer, reader, isHeld } = await witnessed(undefined, { maxStaleMs: 3000 });
  peer.relay.close();
  expect(await reader.send(['GET', 'key'])).toEqual({ kind: 'reply', reply: 'old' });
  await until(async () => expect(await isHeld(reader.send(['GET', 'key']))).toBe(true));
});

it('the keys of unanswered reads count towards the budget, and stay within it', async () => {
  const bufferBytes = 2 ** 20;
  const { master, replica, admitted, heldBytes } = await witnessed(undefined, { bufferBytes });
  await resume(replica);
  const clients = await Promise.all(Array.from({ length: 100 }, () => admitted()));
  const keys = Array.from({ length: 100 }, (_, index) => `a-rather-long-key-${index}`);
  for (const client of clients) {
    void client.send(['BLPOP', 'empty', '0']);
    for (let count = 0; count < 10; count++) void client.send(['MGET', ...keys]);
  }
  await until(async () => expect(await master.ask('INFO', 'clients')).toContain('blocked_clients:100'));
  await until(() => expect(heldBytes()).toBeGreaterThan(bufferBytes / 2));
  expect(heldBytes()).toBeLessThan(2 * bufferBytes);
  for (const client of clients) client.close();
  await until(() => expect(heldBytes()).toBe(0));
});

it('the relay itself replies to only a few pipelined requests for its term', async () => {
  const { client } = await witnessed();
  const connection = client();
  const replies = await Promise.all(Array.from({ length: 20 }, () => connection.send(['RELAY.TERM'])));
  expect(replies[0]).toEqual({ kind: 'reply', reply: 'first' });
  expect(replies.at(-1)).toMatchObject({ kind: 'error' });
});
