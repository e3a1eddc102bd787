// A failover can close a connection after the server has executed a write. A client that resends that write runs it
// twice, and the application sees no error.
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { assert, describe, expect, it, onTestFinished } from 'vitest';
import { type Counting, foldersIn } from '../../e2e/clients/counting.js';
import { hasCurrentPython, inAsyncio, inDjango } from '../../e2e/clients/programs/current-python.js';
import { DOTNET_CLIENTS, inDotnet } from '../../e2e/clients/programs/dotnet.js';
import { inGlide, installedGlide } from '../../e2e/clients/programs/glide.js';
import { hasJava, inJedis, inLettuce, inRedisson, inSpring, SPRING_BOOTS } from '../../e2e/clients/programs/java.js';
import { inNode, inPlainNodeRedis } from '../../e2e/clients/programs/node.js';
import { hasPredis, inPhpRedis, inPlainPhp, PHPREDIS } from '../../e2e/clients/programs/php.js';
import { inRuby } from '../../e2e/clients/programs/ruby.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { PASSWORD, PORT, startServer, temporary } from '../../support/agent/engine.js';
import { Application, SLOW_START_MS } from '../topology/support/application.js';
import { WITH_DOWNLOAD } from './failovers.js';

const SENTINEL_PORT = 26379;
const RUBY_CLIENTS = foldersIn('RUBY_CLIENTS');

/** A proxy in front of a real server. It records each write of a counting program, and can drop the reply. */
class LossyProxy {
  readonly host = freshAddress();
  readonly writes: number[] = [];
  private drop?: (client: Socket, write: number) => void;

  async listen(serverHost: string): Promise<void> {
    const proxy = createServer((client) => this.forward(client, connect(PORT, serverHost)));
    onTestFinished(() => void proxy.close());
    await once(proxy.listen(PORT, this.host), 'listening');
  }

  /** Closes the connection of the next write, once the server has executed it. Returns the written number. */
  loseNextReply(close: 'end' | 'resetAndDestroy'): Promise<number> {
    return new Promise((resolve) => {
      this.drop = (client, write) => {
        client[close]();
        resolve(write);
      };
    });
  }

  private forward(client: Socket, server: Socket): void {
    let onReply = (reply: Buffer): unknown => client.write(reply);
    client.on('data', (request) => {
      const [, write] = /SET\r\n\$\d+\r\n\S*count\d*\r\n\$\d+\r\n(\d+)/i.exec(String(request)) ?? [];
      if (write !== undefined) {
        const { drop } = this;
        this.drop = undefined;
        this.writes.push(Number(write));
        if (drop) onReply = () => drop(client, Number(write));
      }
      server.write(request);
    });
    server.on('data', (reply: Buffer) => onReply(reply));
    client.on('error', () => {}).on('close', () => server.destroy());
    server.on('error', () => {}).on('close', () => client.destroy());
  }
}

/** Starts a Sentinel that announces the proxy as the master. */
async function startSentinel(proxy: LossyProxy, host: string): Promise<void> {
  const config = join(temporary(), 'sentinel.conf');
  const login = `requirepass ${PASSWORD}\nsentinel auth-pass mymaster ${PASSWORD}`;
  writeFileSync(config, `bind ${host}\nsentinel monitor mymaster ${proxy.host} ${PORT} 1\n${login}\n`);
  await startServer({ host, port: SENTINEL_PORT, config, sentinel: true });
}

/** Starts a program that can connect to the proxy directly, or through the Sentinel on `sentinelHost`. */
async function startClient(program: Counting, sentinelHost: string) {
  const proxy = new LossyProxy();
  await proxy.listen((await startServer()).host);
  const environment = { ...program.environment, REDIS_HOST: proxy.host, REDIS_PORT: String(PORT) };
  const input = { sentinels: [`${sentinelHost}:${SENTINEL_PORT}`], masterName: 'mymaster', password: PASSWORD };
  return { proxy, start: () => Application.start(input, { ...program, environment }) };
}

async function expectWriteAfter({ written, failed }: Application, last: number): Promise<void> {
  const progress = () => ((written.at(-1) ?? 0) > last ? 'writes' : failed.slice(-5).join('\n'));
  await expect.poll(progress, { timeout: SLOW_START_MS }).toBe('writes');
}

async function expectErrorWithoutResend(program: Counting): Promise<void> {
  const sentinelHost = freshAddress();
  const { proxy, start } = await startClient(program, sentinelHost);
  await startSentinel(proxy, sentinelHost);
  const application = start();
  await expectWriteAfter(application, 0);
  expect(proxy.writes, 'the writes that the proxy has recognized').not.toEqual([]);
  for (const close of ['end', 'resetAndDestroy'] as const) {
    const lost = await proxy.loseNextReply(close);
    await expectWriteAfter(application, lost);
    expect(proxy.writes.filter((write) => write === lost)).toHaveLength(1);
    expect(application.failed).toContainEqual(expect.stringMatching(`^failed ${lost} `));
  }
}

describe('a write whose reply is lost runs once, and fails with an error', () => {
  it.each([
    ['ioredis', () => inNode('ioredis', false)],
    ['node-redis', () => inNode('redis', false)],
    ['node-redis without Sentinel', inPlainNodeRedis],
  ])('with %s', (_, program) => expectErrorWithoutResend(program()));

  it
    .skipIf(!hasJava)
    .for([
      ['Jedis', () => inJedis('sidecar')] as const,
      ['Lettuce', () => inLettuce('sidecar')] as const,
      ['Redisson', () => inRedisson('sidecar')] as const,
      ...SPRING_BOOTS.map((version) => [`Spring Boot ${version}`, () => inSpring(version, 'sidecar')] as const),
    ])('with %s (Java 25 and Maven)', { ...WITH_DOWNLOAD, tags: 'long' }, async ([, program]) =>
    expectErrorWithoutResend(await program()),
  );

  it.skipIf(!hasCurrentPython).for([['redis-py', inAsyncio] as const, ['Django', () => inDjango('cache')] as const])(
    'with %s (Python 3.15)',
    { ...WITH_DOWNLOAD, tags: 'long' },
    async ([, program]) => expectErrorWithoutResend(await program()),
  );

  it('with Valkey Glide', { ...WITH_DOWNLOAD, tags: 'long' }, async () => {
    const folder = await installedGlide();
    assert(folder, 'npm could not install Valkey Glide');
    await expectErrorWithoutResend(inGlide(folder));
  });

  it.skipIf(!hasPredis)('with predis (php-predis)', () => expectErrorWithoutResend(inPlainPhp()));

  it.skipIf(!PHPREDIS)('with phpredis (php-redis)', () => expectErrorWithoutResend(inPhpRedis()));

  it.skipIf(RUBY_CLIENTS.length === 0)('with redis-rb (ruby and RUBY_CLIENTS)', { tags: 'long' }, async () => {
    for (const folder of RUBY_CLIENTS) await expectErrorWithoutResend(inRuby(folder));
  });

  it.skipIf(DOTNET_CLIENTS.length === 0)(
    'with StackExchange.Redis (dotnet and DOTNET_CLIENTS)',
    { ...WITH_DOWNLOAD, tags: 'long' },
    async () => {
      for (const folder of DOTNET_CLIENTS) await expectErrorWithoutResend(await inDotnet(folder, 'sidecar'));
    },
  );
});

it('node-redis connects although its first search for the master fails', async () => {
  const sentinelHost = freshAddress();
  const { proxy, start } = await startClient(inNode('redis', false), sentinelHost);
  const application = start();
  await application.printed(/redis: /);
  await startSentinel(proxy, sentinelHost);
  await expectWriteAfter(application, 0);
});
