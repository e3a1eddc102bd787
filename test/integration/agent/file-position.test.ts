import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { listFiles } from '../../../src/programs/agent/storage/append-only.js';
import { checkIncrements } from '../../../src/programs/agent/storage/increments.js';
import { stampCommands } from '../../../src/programs/agent/storage/stamps.js';
import { AOF_DIR } from '../../../src/redis/aof-manifest.js';
import { Connection } from '../../../src/redis/connection.js';
import { temporary } from '../../support/agent/engine.js';
import { PlainServer, PROGRAMS, type Program } from '../mover/support/plain-server.js';

type Command = readonly string[];

const LOGS = ['a', 'b', 'c', 'd', 'e'];
const TIMEOUT_MS = 20_000;

/** Each of these reads updates the cached cardinality of a HyperLogLog, which a replica logs like a write. */
const READS: readonly Command[] = [
  ['pfcount', 'a'],
  ...[['MULTI'], ['PFCOUNT', 'b'], ['PfCount', 'c'], ['EXEC']],
  ['EVAL', "redis.call('PFCOUNT', 'd') redis.call('PFCOUNT', 'e')", '0'],
  ['PUBLISH', 'news', 'local'],
];
/** A replica that has served `READS` logs only the SET of this transaction. The other replica logs all of it. */
const WRITES: readonly Command[] = [['MULTI'], ['PFCOUNT', 'a'], ['SET', 'key', 'value'], ['EXEC']];

it.each(PROGRAMS)(
  'replicas with the same writes have the same position, whatever reads they have served ($name)',
  async (program) => {
    const master = await start(program, []);
    const following = ['--replicaof', `127.0.0.1 ${master.server.port}`];
    const [reader, other] = [await start(program, following), await start(program, following)];
    for (const { server } of [reader, other]) {
      const isSynced = /aof_enabled:1\r\naof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0.*master_link_status:up/s;
      await vi.waitUntil(async () => isSynced.test(String(await server.ask('INFO'))), TIMEOUT_MS);
    }
    const write = (commands: readonly Command[]) => master.send([...commands, ['WAIT', '2', `${TIMEOUT_MS}`]]);

    await write([...stampCommands({ epoch: 1, offset: 1, id: 'own' }), ...LOGS.map((key) => ['PFADD', key, 'x'])]);
    await reader.send(READS);
    const before = await other.position();
    expect(await reader.position()).toEqual(before);

    await write(WRITES);
    const after = await other.position();
    expect(after.bytes).toBeGreaterThan(before.bytes);
    expect(await reader.position()).toEqual(after);
  },
  60_000,
);

async function start(program: Program, config: readonly string[]) {
  const data = temporary();
  const persistence = ['--dir', data, '--appendonly', 'yes', '--appendfsync', 'always'];
  const server = await PlainServer.start(program, { config: [...persistence, ...config] });
  const connection = Connection.open(server.endpoint);
  onTestFinished(() => {
    connection.close();
    return server.remove();
  });
  return {
    server,
    async send(commands: readonly Command[]) {
      for (const command of commands)
        expect(await connection.send(command, 2 * TIMEOUT_MS)).toMatchObject({ kind: 'reply' });
    },
    async position() {
      // A server writes its AOF before it sends any reply.
      await server.ask('PING');
      const folder = join(data, AOF_DIR);
      return (await checkIncrements(folder, (await listFiles(folder)).increments, 'own')).position;
    },
  };
}
