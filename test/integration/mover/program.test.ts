import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import program from 'program:programs/mover/main.ts';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { parseLog } from '../../../src/contract/log.js';
import type { MoverEvent, MoverStatus } from '../../../src/contract/mover.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import { Application } from './support/application.js';
import { takesWrites } from './support/moving.js';
import { PlainServer, PROGRAMS } from './support/plain-server.js';

const folder = mkdtempSync(join(tmpdir(), 'mover-'));
const file = join(folder, 'mover.cjs');
const started: PlainServer[] = [];
const running = new Set<ChildProcess>();

beforeAll(() => {
  writeFileSync(file, program);
  for (const name of ['old', 'new']) writeFileSync(join(folder, name), `${name}\n`);
});

afterEach(async () => {
  for (const child of running) child.kill('SIGKILL');
  running.clear();
  for (const server of started.splice(0)) await server.remove();
});

afterAll(() => rmSync(folder, { recursive: true }));

/** A master with a replica. */
async function pair(password: string): Promise<PlainServer> {
  const [program] = PROGRAMS;
  if (!program) throw new Error('there is no redis-server');
  const [master, replica] = [
    await PlainServer.start(program, { password }),
    await PlainServer.start(program, { password }),
  ];
  started.push(master, replica);
  await replica.ask('REPLICAOF', '127.0.0.1', `${master.port}`);
  while (!String(await master.ask('INFO', 'replication')).includes('state=online')) await sleep(20);
  return master;
}

/** What runs in the pod, and its orders. */
class Pod {
  private child?: ChildProcess;

  constructor(private readonly env: Readonly<Record<string, string>>) {
    this.start();
  }

  get port(): string {
    return this.env.PORT ?? '';
  }

  start(): void {
    this.child = this.run();
  }

  /** @param signal SIGKILL: at once, as when its container is out of memory */
  kill(signal: NodeJS.Signals = 'SIGKILL'): void {
    this.child?.kill(signal);
  }

  async order(word: string): Promise<{ status: number | null; said: string }> {
    const child = this.run(word);
    let said = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', (text) => {
        said += text;
      });
    }
    const status = await new Promise<number | null>((resolve) => child.once('close', resolve));
    return { status, said };
  }

  async until(...phases: MoverStatus['phase'][]): Promise<void> {
    const limit = performance.now() + 30_000;
    for (let last = 'nothing'; ; await sleep(20)) {
      const page = await fetch(`http://127.0.0.1:${this.env.PORT}/status`).catch(() => undefined);
      if (page) last = await page.text();
      if (phases.some((phase) => last.includes(`"phase":"${phase}"`))) return;
      if (performance.now() > limit) throw new Error(`not ${phases.join(' or ')}: ${last}`);
    }
  }

  private run(...words: string[]): ChildProcess {
    const child = own(spawn(process.execPath, [file, ...words], { env: this.env, stdio: ['ignore', 'pipe', 'pipe'] }));
    running.add(child);
    return child;
  }
}

async function podBetween(old: PlainServer, heir: PlainServer): Promise<Pod> {
  return new Pod({
    PORT: `${await freePort()}`,
    SUCCESSOR_SERVER: `127.0.0.1:${heir.port}`,
    SUCCESSOR_PASSWORD_FILE: join(folder, 'new'),
    ORIGIN_SERVER: `127.0.0.1:${old.port}`,
    ORIGIN_PASSWORD_FILE: join(folder, 'old'),
  });
}

test('an order is carried out by whoever runs in the pod, and tells how it went', async () => {
  const [old, heir] = await Promise.all([pair('old'), pair('new')]);
  await old.ask('SET', 'key', 'value');
  const pod = await podBetween(old, heir);
  await pod.until('following');
  expect(await pod.order('back')).toMatchObject({
    status: 1,
    said: expect.stringContaining('is the one that follows'),
  });
  const { status, said } = await pod.order('cutover');
  expect({ status, said }).toMatchObject({
    status: 0,
    said: expect.stringMatching(/takes writes: nobody could write for \d+ ms/),
  });
  expect(await heir.ask('GET', 'key')).toBe('value');
  expect(await pod.order('sideways')).toMatchObject({ status: 2, said: expect.stringContaining('must be one of') });
});

test('a pod that is deleted brings its cut to an end first', async () => {
  const [old, heir] = await Promise.all([pair('old'), pair('new')]);
  const pod = await podBetween(old, heir);
  await pod.until('following');
  await heir.ask('CLIENT', 'PAUSE', '1000', 'WRITE');
  // The answer begins when writes wait.
  const answer = await fetch(`http://127.0.0.1:${pod.port}/cutover`, { method: 'POST' });
  pod.kill('SIGTERM');
  const events = parseLog<MoverEvent>(await answer.text());
  expect(events).toContainEqual(expect.objectContaining({ event: 'writes-moved', pausedMs: expect.any(Number) }));
  expect(events.at(-1)?.event).toBe('done');
});

test('ended in the midst of a cut, at any moment: nothing is lost, and one side takes writes again', async () => {
  const [old, heir] = await Promise.all([pair('old'), pair('new')]);
  const pod = await podBetween(old, heir);
  await pod.until('following');
  const application = new Application([old, heir]);
  const said: string[] = [];
  for (let time = 0; time < 12; time++) {
    const word = (await takesWrites(old)) ? 'cutover' : 'back';
    const cut = fetch(`http://127.0.0.1:${pod.port}/${word}`, { method: 'POST' })
      .then((answer) => answer.text())
      .catch(() => 'broken off');
    // A cut takes some 20 ms.
    await sleep(2 * time);
    pod.kill();
    said.push(await cut);
    pod.start();
    await pod.until('following', 'moved');
  }
  await application.end();
  expect(said).toContain('broken off');
  const winner = (await takesWrites(old)) ? old : heir;
  const written = ((await winner.ask('LRANGE', 'written', '0', '-1')) as string[]).map(Number);
  const there = new Set(written);
  const missing = Array.from({ length: application.acknowledged }, (_, index) => index).filter(
    (one) => !there.has(one),
  );
  expect(missing).toEqual([]);
  // By itself, and soon even where the processors are others'.
  expect(application.longestGapMs).toBeLessThan(30_000);
});
