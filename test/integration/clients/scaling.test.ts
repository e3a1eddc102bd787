// @module-tag long
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { App } from 'cdk8s';
import { afterAll, describe, expect, it } from 'vitest';
import sharded from '../../../charts/sharded.js';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { Engine, Profile } from '../../../src/index.js';
import { GoRedis } from '../../e2e/clients/programs/go.js';
import { example } from '../../repository/docs/support/examples.js';
import { read } from '../../repository/docs/support/pages.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { acknowledged } from '../topology/support/master-terms.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { cliOf, startCluster, started } from './cluster.js';
import { run } from './run.js';

const KEYS = 300;
/** The Go client is downloaded and compiled first. */
const GO_TIMEOUT_MS = 900_000;

const folder = mkdtempSync(join(tmpdir(), 'scaling-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe.each(PROGRAMS)('$name', (program) => {
  it('loses no confirmed write in a switchover or a crash with I/O threads', async () => {
    const engine = program.name.startsWith('valkey') ? Engine.valkey() : undefined;
    const searchPath = [dirname(program.path), process.env.PATH].join(delimiter);
    const props = { engine, profile: Profile.DURABLE, ioThreads: 2, resources: { redis: { cpu: '2' } } };
    const { rehearsal, master } = await healthyRehearsal(props, { searchPath });
    expect(await rehearsal.view.redis(master, 'CONFIG', 'GET', 'io-threads')).toEqual(['io-threads', '2']);
    const writer = rehearsal.writer();
    await acknowledged(rehearsal, writer, 100);
    await rehearsal.deletePod(master);
    rehearsal.start([master]);
    rehearsal.killServer(await rehearsal.healthy());
    await rehearsal.healthy();
    await acknowledged(rehearsal, writer, 100);
    expect(await writer.report()).toMatchObject({ lost: 0 });
  }, 180_000);

  it('imports a master into a cluster of three, with the TTLs', async () => {
    const source = await started(program, []);
    await source.lua(`for i = 1, ${KEYS} do r('SET', 'key:' .. i, i, 'EX', 1000) end`);
    const nodes = await startCluster(program);
    const command = example('docs/scaling.md', 'cluster import', {
      'redis-cli': cliOf(program),
      importer: 'default',
      'NEW-CLUSTER:6379': `127.0.0.1:${nodes[0]?.port}`,
      'production-0:6379': `127.0.0.1:${source.port}`,
    });
    await run(['sh', '-c', `printf 'secret\\n' | ${command.trim()} -a secret`], folder);
    const counts = await Promise.all(nodes.map(async (node) => String(await node.ask('INFO', 'keyspace'))));
    const expiring = counts.map((text) => Number(/expires=(\d+)/.exec(text)?.[1]));
    expect(expiring.reduce((sum, count) => sum + count)).toBe(KEYS);
    expect(await source.ask('DBSIZE')).toBe(KEYS);
  }, 120_000);
});

it('a Ring spreads keys over charts/sharded.ts, and finds them after a shard has failed over', {
  timeout: GO_TIMEOUT_MS,
}, async ({ skip }) => {
  if (!(await GoRedis.of('v9.17.3', folder))) skip('go-redis is not available');
  writeFileSync(join(folder, 'ring.go'), ringProgram());
  await run(['go', 'build', '-o', 'ring', 'ring.go'], folder);

  const objects: KubeObject[] = sharded(new App()).toJson();
  const shards = await Promise.all(['a', 'b', 'c'].map((shard) => startShard(objects, shard)));
  const environment = Object.assign({}, ...shards.map((shard) => shard.environment));
  const ring = async (action: string) => (await run(['./ring', action], folder, environment)).stdout.trim();
  expect(await ring('set')).toBe(`${KEYS}`);
  for (const { rehearsal } of shards) {
    expect(await rehearsal.view.redis(await rehearsal.healthy(), 'DBSIZE')).toBeGreaterThan(KEYS / 6);
  }

  const rehearsal = shards[0]?.rehearsal as Rehearsal;
  const master = await rehearsal.healthy();
  await rehearsal.deletePod(master);
  rehearsal.start([master]);
  expect(await rehearsal.healthy()).not.toBe(master);
  expect(await ring('get')).toBe(`${KEYS}`);
});

/** Returns a program that sets or gets all keys through the documented Ring, and prints the number of successes. */
function ringProgram(): string {
  const [, snippet] = /```go\n(.*?)```/s.exec(read('docs/scaling.md')) ?? [];
  return `package main
    import ("context"; "fmt"; "net"; "os"; "strings"; "time"; "github.com/redis/go-redis/v9")
    func main() { if err := run(); err != nil { panic(err) } }
    func run() error {
      ${snippet}
      ctx, found := context.Background(), 0
      for n := range ${KEYS} {
        key := fmt.Sprint("key:", n)
        if os.Args[1] == "set" { cache.Set(ctx, key, key, 0) }
        if cache.Get(ctx, key).Val() == key { found++ }
      }
      fmt.Println(found)
      return nil
    }`;
}

/** Rehearses one topology of the chart, and returns the variables that `bind()` would set for it. */
async function startShard(objects: readonly KubeObject[], shard: string) {
  const rehearsal = await Rehearsal.create(
    objects.filter(({ metadata }) => metadata.name.startsWith(`shard-${shard}`)),
  );
  closeAfterTest(rehearsal);
  rehearsal.start();
  await rehearsal.healthy();
  const { endpoints } = rehearsal;
  const prefix = `SHARD_${shard.toUpperCase()}`;
  writeFileSync(join(folder, prefix), endpoints.password ?? '');
  const sentinels = endpoints.sentinels.map((pod) => `${endpoints.addressOf(pod)}:${endpoints.sentinelPort}`);
  const environment = {
    [`${prefix}_SENTINELS`]: sentinels.join(','),
    [`${prefix}_MASTER_NAME`]: endpoints.masterName,
    [`${prefix}_PASSWORD_FILE`]: join(folder, prefix),
  };
  return { rehearsal, environment };
}
