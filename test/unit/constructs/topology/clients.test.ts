// @module-tag slow
import { once } from 'node:events';
import { createConnection, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { Duration, Size } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { clientLimits, memoryBudget } from '../../../../src/constructs/server/memory-budget.js';
import { RedisConfig } from '../../../../src/constructs/server/redis-config.js';
import { INSTALLED, withServer } from '../../../support/configured-server.js';

const MEMORY = Size.mebibytes(256);

describe.each(INSTALLED)('a $kind $version server with 256Mi of memory', (engine) => {
  const configuration = new RedisConfig({
    engine,
    memory: MEMORY,
    maxmemoryPolicy: 'noeviction',
    fsync: 'none',
    minReplicasToWrite: 0,
    maxLag: Duration.seconds(0),
  }).render();
  const { atOnce, largestValue } = clientLimits(memoryBudget(MEMORY.toMebibytes() * 2 ** 20), engine);

  test('accepts the budgeted number of simultaneous clients without evicting any', async () => {
    await withServer(engine, configuration, async ({ ask, socket }) => {
      const clients = await Promise.all(Array.from({ length: atOnce }, () => connected(socket)));
      await Promise.all(clients.map((client) => answered(client, 'SET key value\r\n')));
      const stats = ask('INFO', 'stats');
      for (const client of clients) client.destroy();
      expect(stats).toMatch(/^evicted_clients:0\r?$/m);
      expect(stats).toMatch(/^rejected_connections:0\r?$/m);
    });
  });

  test('stores and returns the largest allowed value, and rejects a larger one', async () => {
    await withServer(engine, configuration, async ({ socket }) => {
      const client = await connected(socket);
      expect(await answered(client, set(largestValue))).toBe('+OK\r\n');
      expect((await answered(client, 'GET large\r\n', largestValue)).length).toBeGreaterThan(largestValue);
      // The server rejects the length before it has received the value.
      expect(await answered(client, set(largestValue + 1).slice(0, 100))).toContain('invalid bulk length');
      client.destroy();
    });
  });
});

function set(bytes: number): string {
  return `*3\r\n$3\r\nSET\r\n$5\r\nlarge\r\n$${bytes}\r\n${'x'.repeat(bytes)}\r\n`;
}

async function connected(path: string): Promise<Socket> {
  const client = createConnection(path).setEncoding('latin1');
  try {
    await once(client, 'connect');
    return client;
  } catch (error) {
    // A Unix socket returns EAGAIN while its listen backlog is full.
    if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    await setTimeout(10);
    return connected(path);
  }
}

/** Sends a command, and returns the reply once it is complete and longer than `longerThan` bytes. */
function answered(client: Socket, command: string, longerThan = 0): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = '';
    const take = (chunk: string) => {
      text += chunk;
      if (text.length <= longerThan || !text.endsWith('\r\n')) return;
      client.off('data', take).off('close', close);
      resolve(text);
    };
    const close = () => reject(new Error(`the connection ended after ${text.length} bytes`));
    client.on('data', take).once('close', close).write(command);
  });
}
