import { existsSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type RehearsalEvent, rehearse } from '../../../src/cli/rehearse/rehearse.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { ask } from '../../../src/redis/connection.js';
import { RECEIVING } from '../../support/feeder-client.js';
import { healthyRehearsal, objectsOf } from '../topology/support/rehearsed.js';

test('reports a crash and a switchover, verifies each, and exits with 0', async () => {
  const lines: string[] = [];
  const events: RehearsalEvent[] = [];
  const options = { print: (line: string) => lines.push(line), event: (event: RehearsalEvent) => events.push(event) };
  // No mover runs in a rehearsal, so a topology with `migrateFrom` must start empty instead of waiting for it.
  expect(await rehearse(objectsOf(RECEIVING), options), lines.join('\n')).toBe(0);
  const told = lines.flatMap((line) => /^ {2}\+ *[\d.]+ s {2}(\S+(?: \S+)*)/.exec(line)?.[1] ?? []);
  expect(told).toEqual([
    ...['started', 'healthy', 'verified', 'get-missing', 'set-get', 'del-get'],
    ...['killed', 'promoted', 'writing again', 'healthy', 'writes', 'verified'],
    ...['deleting', 'promoted', 'writing again', 'replaced', 'healthy', 'writes', 'verified'],
  ]);
  expect(events.map(({ what }) => what)).toEqual(told);
  expect(events.findLast(({ what }) => what === 'writes')).toMatchObject({ acknowledged: expect.any(Number), lost: 0 });
  expect(events.find(({ what }) => what === 'writing again')?.outageMs).toBeGreaterThan(0);
  expect(events.map(({ at }) => at)).toEqual(events.map(({ at }) => at).sort((a, b) => a - b));
});

test('exits with 1 if the verification fails, prints the failure, and keeps the logs', async () => {
  const lines: string[] = [];
  const objects = objectsOf().map((object) =>
    object.kind === 'Job' && object.metadata.name.includes('verify')
      ? expecting(object, 'EXPECTED_QUORUM', '3')
      : object,
  );
  expect(await rehearse(objects, { print: (line) => lines.push(line) })).toBe(1);
  const text = lines.join('\n');
  expect(text).toMatch(/FAILED: the verification exited with code 1:\n(.*\n)*FAIL .*quorum/);
  const folder = /are in (\S+)$/.exec(text)?.[1] ?? '';
  expect(existsSync(folder)).toBe(true);
  rmSync(folder, { recursive: true });
});

test.for([
  ['DURABLE', 1],
  ['ASYNC', 0],
] as const)('with %s, exits with %i if writes are missing after the crash', async ([name, code]) => {
  const lines: string[] = [];
  let hasFlushed = false;
  const event = ({ what }: RehearsalEvent) => {
    if (what !== 'writing again' || hasFlushed) return;
    hasFlushed = true;
    const hosts = /^ {2}addresses (.*)$/m.exec(lines.join('\n'))?.[1]?.split(' ') ?? [];
    for (const host of hosts) void ask({ host, port: 6379 }, ['FLUSHALL'], 5000);
  };
  const objects = objectsOf({ profile: Profile[name], auth: Auth.none(), allowInsecureAuth: true });
  expect(await rehearse(objects, { print: (line) => lines.push(line), event }), lines.join('\n')).toBe(code);
  const text = lines.join('\n');
  expect(text).toMatch(/ acknowledged, [1-9]\d* lost/);
  expect(/FAILED: the crash lost \d+ acknowledged writes/.test(text)).toBe(code === 1);
  const folder = /are in (\S+)$/.exec(text)?.[1];
  if (folder) rmSync(folder, { recursive: true });
});

test.each(['ASYNC', 'DURABLE'] as const)(
  'keeps a topology running on request, and prints the ports for clients, with %s',
  async (name) => {
    const lines: string[] = [];
    const detail = (name: string) => new RegExp(`^ {2}${name} {2,}(\\S+)$`, 'm').exec(lines.join('\n'))?.[1] ?? '';
    let outcome: unknown;
    const keepUntil = async () => {
      const [host = '', port] = detail('master').split(':');
      outcome = await ask({ host, port: Number(port), password: detail('password') }, ['SET', 'mine', '1'], 5000);
    };
    expect(
      await rehearse(objectsOf({ profile: Profile[name] }), { print: (line) => lines.push(line), keepUntil }),
      lines.join('\n'),
    ).toBe(0);
    expect(outcome).toMatchObject({ kind: 'reply', reply: 'OK' });
    expect(detail('master')).toMatch(/:6379$/);
    expect(detail('Sentinels')).toMatch(/:26379$/);
    expect(lines.join('\n')).not.toContain('killed');
  },
);

test('a write that is acknowledged and then gone is counted as lost', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const writer = rehearsal.writer({ confirm: true });
  await rehearsal.until(() => writer.acks.length >= 20, 'fewer than 20 writes acknowledged');
  const key = writer.acks[10]?.key ?? '';
  await rehearsal.view.redis(master, 'DEL', key);
  const { acknowledged, confirmed, lost, lostConfirmed, lostWrites } = await writer.report();
  expect({ confirmed, lost, lostConfirmed }).toEqual({ confirmed: acknowledged, lost: 1, lostConfirmed: 1 });
  expect(lostWrites.map((ack) => ack.key)).toEqual([key]);
});

test('killServer kills the real server or Sentinel process', async () => {
  const { rehearsal, master } = await healthyRehearsal();
  rehearsal.killServer(master);
  expect(await rehearsal.masterOtherThan(master)).not.toBe(master);
  rehearsal.killServer('cache-0', 'SIGKILL', 'sentinel');
  await rehearsal.until(() => rehearsal.container('cache-0', 'sentinel').restarts === 1, 'the Sentinel did not end');
  await rehearsal.healthy();
});

test.each(['system', 'busybox'] as const)(
  'killing an agent does not affect its server or Sentinel (shell: %s)',
  { tags: 'long' },
  async (shell) => {
    const { rehearsal, master } = await healthyRehearsal({}, { shell });
    const lives = async () => [
      (await rehearsal.view.info(master, 'server')).run_id,
      ...['redis', 'sentinel'].map((name) => rehearsal.container(master, name).restarts),
    ];
    const before = await lives();
    rehearsal.signalAgent(master, 'SIGKILL');
    await rehearsal.until(() => rehearsal.container(master, 'agent').restarts === 1, 'the agent did not end');
    expect(await rehearsal.healthy()).toBe(master);
    expect(await lives()).toEqual(before);
  },
);

function expecting(job: KubeObject, name: string, value: string): KubeObject {
  const copy = structuredClone(job) as KubeObject & {
    spec: { template: { spec: { containers: { env: { name: string; value?: string }[] }[] } } };
  };
  const variable = copy.spec.template.spec.containers[0]?.env.find((entry) => entry.name === name);
  if (variable) variable.value = value;
  return copy;
}
