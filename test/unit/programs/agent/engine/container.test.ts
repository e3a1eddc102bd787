import { execFileSync, spawn } from 'node:child_process';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type ContainerRun, EngineContainer } from '../../../../../src/programs/agent/engine/container.js';
import { temporary } from '../../../../support/agent/engine.js';

/** Creates a `EngineContainer` whose run directory the test writes, instead of the start script. */
function container() {
  const runDir = temporary();
  const prepared: ContainerRun[] = [];
  let finish: () => void = () => {};
  const redis = new EngineContainer(
    runDir,
    'redis',
    0,
    (life) => {
      prepared.push(life);
      return new Promise((resolve) => {
        finish = resolve;
      });
    },
    () => {},
  );
  const write = (name: string, text: string) => {
    writeFileSync(join(runDir, 'redis.new'), text);
    renameSync(join(runDir, 'redis.new'), join(runDir, name));
  };
  return { redis, runDir, prepared, write, finish: () => finish() };
}

const settled = () => new Promise((resolve) => setImmediate(resolve));

it('goes from absent to waiting to running, and starts over after a container restart', async () => {
  const { redis, runDir, prepared, write, finish } = container();
  redis.poll(10);
  expect(redis.process).toEqual({ state: 'absent', since: 0 });
  write('redis.waiting', 'first\nRedis server v=7.0.15\n');
  redis.poll(20);
  expect(prepared).toEqual([{ token: 'first', version: 'Redis server v=7.0.15' }]);
  expect([redis.process.state, redis.waitingRun]).toEqual(['absent', undefined]);
  finish();
  await settled();
  redis.poll(30);
  expect(redis.process).toEqual({ state: 'waiting', since: 30 });
  expect(redis.waitingRun?.token).toBe('first');
  renameSync(join(runDir, 'redis.waiting'), join(runDir, 'redis.running'));
  redis.poll(40);
  expect(redis.process).toEqual({ state: 'running', since: 40, run: expect.any(String) });
  expect([redis.waitingRun, redis.runningToken]).toEqual([undefined, 'first']);
  redis.poll(50);
  expect(redis.process.since).toBe(40);
  write('redis.ended', 'first 137\n');
  rmSync(join(runDir, 'redis.running'));
  write('redis.waiting', 'second\nRedis server v=7.0.15\n');
  redis.poll(60);
  expect(redis.process).toEqual({ state: 'absent', since: 60 });
  expect(redis.lastExit()).toEqual({ token: 'first', status: 137 });
  expect(prepared.at(-1)?.token).toBe('second');
});

it('prepares each container start only once, however often it is polled', () => {
  const { redis, write, prepared } = container();
  write('redis.waiting', 'first\nv\n');
  for (let now = 0; now < 5; now++) redis.poll(now);
  expect(prepared).toHaveLength(1);
});

it('writes commands to the named pipe, and does not block if there is no reader', async () => {
  const { redis, runDir } = container();
  execFileSync('mkfifo', [join(runDir, 'redis.orders')]);
  redis.order('start', 'lost');
  const reader = spawn('sh', [
    '-c',
    'exec 3<>"$0"; echo ready; read -r line <&3; echo "$line"',
    join(runDir, 'redis.orders'),
  ]);
  onTestFinished(() => void reader.kill());
  let read = '';
  reader.stdout.on('data', (data) => {
    read += data;
    if (read === 'ready\n') redis.order('kill', 'token');
  });
  // Wait for 'close', because output can still arrive after 'exit'.
  await new Promise((resolve) => reader.once('close', resolve));
  expect(read).toBe('ready\nkill token\n');
});
