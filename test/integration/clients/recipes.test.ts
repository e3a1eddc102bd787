// @module-tag long
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { MASTER_PROXY_PORT } from '../../../src/contract/ports.js';
import { Profile } from '../../../src/index.js';
import { read } from '../../repository/docs/support/pages.js';
import { temporary } from '../../support/agent/engine.js';
import { barePair, engineOf, SOON, untilInfo } from '../engines/support.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { hasHaproxy, RehearsedProxy } from '../topology/support/proxy.js';
import { healthyRehearsal, objectsOf } from '../topology/support/rehearsed.js';
import { run } from './wait-programs.js';

const GLIDE = '@valkey/valkey-glide';

/** Returns the first code block below a heading of docs/clients.md. */
function recipe(heading: string): string {
  return /```\w+\n(.*?)\n```/s.exec(read('docs/clients.md').split(`# ${heading}\n`)[1] ?? '')?.[1] ?? '';
}

it.for(PROGRAMS.filter((program) => engineOf(program).isAtLeast('7.2')))(
  'the recipe for WAITAOF confirms a write from disk on $name',
  async (program, { annotate }) => {
    const { master, replica, client } = await barePair(program, '--appendonly', 'yes', '--appendfsync', 'always');
    await master.ask('CONFIG', 'SET', 'appendonly', 'yes', 'appendfsync', 'always');
    await client.ask('WAITAOF', '1', '1', '0');
    await untilInfo(master, 'aof_rewrite_in_progress:0');
    const commands = recipe('Confirm a write from disk').split('\n');
    const send = async (lines: string[]) =>
      (await Promise.all(lines.map((line) => client.execute(line.split(' '))))).at(-1);
    const median = async (lines: string[]) => {
      const results = [];
      while (results.length < 7) {
        const startedAt = performance.now();
        results.push({ reply: await send(lines), ms: Math.round(performance.now() - startedAt) });
      }
      return results.sort((one, other) => one.ms - other.ms)[3];
    };
    const [fast, slow] = [await median(commands), await median(commands.filter((line) => !line.startsWith('WAIT ')))];
    await annotate(`${fast?.ms} ms, and ${slow?.ms} ms without WAIT`);
    expect(fast?.reply).toEqual([1, 1]);
    await replica.ask('CONFIG', 'SET', 'appendonly', 'no');
    expect(await send(commands)).toEqual([1, 0]);
  },
);

it.skipIf(!hasHaproxy)(
  'the recipe for Valkey Glide follows a switchover and a crash',
  { timeout: 300_000 },
  async ({ skip }) => {
    const folder = temporary();
    await run(['npm', 'install', '--ignore-scripts', '--prefix', folder, `${GLIDE}@2.5.2`], folder).catch(() =>
      skip('Valkey Glide is not available'),
    );
    const props = { access: { master: true }, profile: Profile.STRICT };
    const { rehearsal, master } = await healthyRehearsal(props);
    const { password } = rehearsal.endpoints;
    const proxy = await RehearsedProxy.of(objectsOf(props), rehearsal);
    proxy.start();
    await expect.poll(() => proxy.ask(['PING'], MASTER_PROXY_PORT, password), SOON).toMatchObject({ reply: 'PONG' });
    const code = recipe('Valkey Glide')
      .replace('6379', `${MASTER_PROXY_PORT}`)
      .replace('production-master', proxy.address);
    const connect = compileFunction(`return (async () => { ${code} return cache; })()`, ['GlideClient', 'password']);
    const cache = await connect(createRequire(join(folder, 'main.js'))(GLIDE).GlideClient, password);
    onTestFinished(() => cache.close());
    const expectWriteOn = async (pod: string) => {
      await expect.poll(() => cache.set('master', pod), SOON).toBe('OK');
      expect(await rehearsal.view.redis(pod, 'GET', 'master')).toBe(pod);
    };

    await expectWriteOn(master);
    // This blocks for longer than the recipe's `requestTimeout`.
    expect(await cache.blpop(['jobs'], 4)).toBeNull();
    await rehearsal.view.sentinel(master, 'SENTINEL', 'FAILOVER', rehearsal.endpoints.masterName);
    await expectWriteOn(await rehearsal.masterOtherThan(master));
    const second = await rehearsal.healthy();
    rehearsal.killServer(second);
    await expectWriteOn(await rehearsal.masterOtherThan(second));
  },
);
