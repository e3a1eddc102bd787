import type { PlainServer } from './plain-server.js';

/** Writes every core data type, in both compact and large encodings. */
export async function fillWithAll(server: PlainServer): Promise<void> {
  const many = Array.from({ length: 2000 }, (_, index) => `element ${index} ${'x'.repeat(index % 70)}`);
  const ask = (...command: string[]) => server.ask(...command);
  await ask('SET', 'text', 'ä text, and more of it '.repeat(40));
  await ask('SET', 'number', '-123456');
  await ask('SET', 'expires', 'soon', 'PX', '3600000');
  await ask('RPUSH', 'list', 'one', '2', '-3000', '70000', '-5000000000', 'x'.repeat(100), 'y'.repeat(9000));
  await ask('RPUSH', 'long list', ...many);
  await ask('SADD', 'numbers', '1', '2', '70000');
  await ask('SADD', 'set', 'one', 'two', '3');
  await ask('SADD', 'large set', ...many);
  await ask('HSET', 'hash', 'one', '1', 'two', 'zwei');
  await ask('HSET', 'large hash', ...many.flatMap((text, index) => [text, `${index}`]));
  await ask('ZADD', 'sorted', '1', 'one', '-2.5', 'two', 'inf', 'three');
  await ask('ZADD', 'large sorted', ...many.flatMap((text, index) => [`${index / 7}`, text]));
  await server.lua("for entry = 0, 299 do r('XADD', 'stream', (entry + 1) .. '-0', 'field', entry) end");
  await ask('XGROUP', 'CREATE', 'stream', 'group', '0');
  await ask('XREADGROUP', 'GROUP', 'group', 'consumer', 'COUNT', '5', 'STREAMS', 'stream', '>');
  await ask('XDEL', 'stream', '7-0');
}

/** Returns the type, expiry time and value of every key, in a form that can be compared across engines. */
export async function contents(server: PlainServer): Promise<Record<string, unknown>> {
  const found: Record<string, unknown> = {};
  for (const key of (await server.ask('KEYS', '*')) as string[]) {
    const type = (await server.ask('TYPE', key)) as string;
    const expires = (await server.ask('PEXPIRETIME', key).catch(() => -1)) as number;
    found[key] = [type, expires, await valueIn(server, key, type)];
  }
  return found;
}

async function valueIn(server: PlainServer, key: string, type: string): Promise<unknown> {
  switch (type) {
    case 'string':
      return server.ask('GET', key);
    case 'list':
      return server.ask('LRANGE', key, '0', '-1');
    case 'set':
      return ((await server.ask('SMEMBERS', key)) as string[]).toSorted();
    case 'hash': {
      const flat = (await server.ask('HGETALL', key)) as string[];
      return flat.flatMap((field, index) => (index % 2 ? [] : [`${field}=${flat[index + 1]}`])).toSorted();
    }
    case 'zset': {
      // Engine versions format the same score differently.
      const flat = (await server.ask('ZRANGE', key, '0', '-1', 'WITHSCORES')) as string[];
      return flat.map((text, index) => (index % 2 ? Number(text) : text));
    }
    default: {
      const pending = await server.ask('XPENDING', key, 'group', '-', '+', '100');
      // Omit the idle time, which keeps changing.
      const owned = (pending as [string, string, number, number][]).map(([id, who, , times]) => [id, who, times]);
      return [await server.ask('XRANGE', key, '-', '+'), owned];
    }
  }
}
