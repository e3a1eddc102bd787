import { tmpdir } from 'node:os';
import { onTestFinished, vi } from 'vitest';
import { freePort } from '../../support/free-port.js';
import { PlainServer, type Program } from '../mover/support/plain-server.js';
import { run } from './run.js';

export async function started(program: Program, config: readonly string[]): Promise<PlainServer> {
  const server = await PlainServer.start(program, { password: 'secret', config });
  onTestFinished(() => server.remove());
  return server;
}

export async function startCluster(program: Program): Promise<PlainServer[]> {
  const start = async () => started(program, ['--cluster-enabled', 'yes', '--cluster-port', `${await freePort()}`]);
  const nodes = [await start(), await start(), await start()];
  const addresses = nodes.map(({ port }) => `127.0.0.1:${port}`);
  await run([cliOf(program), '-a', 'secret', '--cluster', 'create', ...addresses, '--cluster-yes'], tmpdir());
  for (const node of nodes) {
    await vi.waitUntil(async () => String(await node.ask('CLUSTER', 'INFO')).includes('cluster_state:ok'), 30_000);
  }
  return nodes;
}

export function cliOf({ path }: Program): string {
  return path.replace(/-server$/, '-cli');
}
