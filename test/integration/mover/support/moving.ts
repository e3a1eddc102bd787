import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { MoverStatus } from '../../../../src/contract/mover.js';
import { Mover } from '../../../../src/programs/mover/mover.js';
import { Side } from '../../../../src/programs/mover/side.js';
import type { Endpoint } from '../../../../src/redis/endpoint.js';
import { PlainServer, type Program } from './plain-server.js';

/** A server, or the way to one. */
interface Reachable {
  readonly endpoint: Endpoint;
}

/** Runs until the test is over. */
export async function server(
  program: Program | undefined,
  password: string,
  config?: readonly string[],
): Promise<PlainServer> {
  if (!program) throw new Error('there is no redis-server');
  const one = await PlainServer.start(program, { password, config });
  onTestFinished(() => one.remove());
  return one;
}

export function side(name: string, { endpoint }: Reachable, isSuccessor = false): Side {
  const { host, port, password } = endpoint;
  return new Side({
    name,
    isSuccessor,
    sentinels: [],
    masterName: '',
    server: { host, port },
    login: () => ({ password }),
  });
}

/** Runs until the test is over. */
export function begin(old: Reachable, heir: Reachable | Side): Mover {
  const successor = heir instanceof Side ? heir : side('the topology', heir, true);
  const mover = new Mover(side('the origin', old), successor, () => {});
  onTestFinished(() => mover.stop());
  void mover.run();
  return mover;
}

/** Until it is in one of these phases. */
export async function until(mover: Mover, ...phases: MoverStatus['phase'][]): Promise<void> {
  const limit = performance.now() + 30_000;
  while (!phases.includes(mover.state.phase)) {
    if (performance.now() > limit) throw new Error(`not ${phases.join(' or ')} but ${JSON.stringify(mover.state)}`);
    await sleep(10);
  }
}

export function takesWrites(one: PlainServer): Promise<boolean> {
  return one.ask('DEL', 'never written').then(
    () => true,
    () => false,
  );
}
