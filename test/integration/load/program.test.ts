// @module-tag long
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { loadProgram } from '../../e2e/cluster/support/client-pod.js';
import { evaluateFault } from '../../support/load/evaluate.js';
import { type FaultEntry, parseHistory } from '../../support/load/history.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';

const execute = promisify(execFile);

/**
 * Starts load clients, some of them pinned to the current master. Returns a function that stops them and evaluates
 * their history.
 */
async function loadOf(rehearsal: Rehearsal, master: string) {
  const { endpoints } = rehearsal;
  const folder = mkdtempSync(join(tmpdir(), 'load-'));
  const program = join(folder, 'load.cjs');
  writeFileSync(program, await loadProgram());
  writeFileSync(join(folder, 'password'), endpoints.password ?? '');
  const addressList = (pods: readonly string[], port: number) =>
    pods.map((pod) => `${endpoints.addressOf(pod)}:${port}`).join(',');
  const access = [
    ...['--sentinels', addressList(endpoints.sentinels, endpoints.sentinelPort)],
    ...['--servers', addressList(endpoints.servers, endpoints.redisPort)],
    ...['--password-file', join(folder, 'password'), '--master-name', endpoints.masterName],
    ...['--run', 'test', '--watched', '2'],
  ];
  const kinds = {
    clients: ['--writers', '2', '--readers', '1'],
    pinned: [
      ...['--writers', '1', '--readers', '1', '--first', '100', '--wait', '0'],
      ...['--pinned', addressList([master], endpoints.redisPort)],
    ],
  };
  const history = (kind: string) => join(folder, `${kind}.jsonl`);
  const all = (verb: string) =>
    Promise.all(
      Object.entries(kinds).map(([kind, args]) =>
        execute(process.execPath, [program, verb, '--history', history(kind), ...args, ...access]),
      ),
    );
  await all('start');
  return async (window: { from: number; to: number }) => {
    await all('stop');
    const text = Object.keys(kinds).map((kind) => readFileSync(history(kind), 'utf8'));
    const servers = Object.fromEntries(endpoints.servers.map((pod) => [endpoints.addressOf(pod), pod]));
    const entry: FaultEntry = {
      kind: 'fault',
      name: 'fault',
      ...window,
      healed: window.to,
      healthy: true,
      pinned: [100],
      servers,
    };
    return evaluateFault([...parseHistory(text.join('')), entry]);
  };
}

it('the load program records a failover without split brain', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const finish = await loadOf(rehearsal, master);
  const from = Date.now();
  rehearsal.killServer(master);
  const heir = await rehearsal.masterOtherThan(master);
  await rehearsal.healthy();
  const found = await finish({ from, to: Date.now() });
  expect(found.lost).toEqual([]);
  // The outage must be longer than the normal interval between two writes.
  expect(found.writeOutage.ms).toBeGreaterThan(15);
  expect(found.writeOutage.ms).toBeLessThan(4500);
  expect(found.readOutage.ms).toBeGreaterThan(15);
  expect(found.twoMasters).toEqual({ ms: 0, writes: 0 });
  expect(found.staleReads).toEqual([]);
  expect(found.reigns.map(({ server }) => server)).toEqual([master, heir]);
});

/**
 * Stops the master until another server is promoted, and then resumes it. Unless `demoted` is set, its agent is stopped
 * too.
 */
async function hang(rehearsal: Rehearsal, master: string, demoted: boolean) {
  const finish = await loadOf(rehearsal, master);
  const from = Date.now();
  if (!demoted) rehearsal.signalAgent(master, 'SIGSTOP');
  rehearsal.killServer(master, 'SIGSTOP');
  await rehearsal.masterOtherThan(master);
  await sleep(2000);
  rehearsal.killServer(master, 'SIGCONT');
  await sleep(1000);
  rehearsal.signalAgent(master, 'SIGCONT');
  await rehearsal.healthy();
  return finish({ from, to: Date.now() });
}

it('the load program detects split brain when a hung master resumes and accepts writes', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.CACHE });
  // A running agent would demote the master immediately, and the result would depend on a race.
  const found = await hang(rehearsal, master, false);
  expect(found.twoMasters.writes).toBeGreaterThan(0);
  expect(found.staleReads).toEqual([]);
});

it('the load program shows that a hung master acknowledges no write after its successor', async () => {
  const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
  const found = await hang(rehearsal, master, true);
  expect(found.twoMasters).toMatchObject({ ms: 0, writes: 0 });
  expect(found.lost).toEqual([]);
});

describe('the load program prints the state of every server', () => {
  const folder = mkdtempSync(join(tmpdir(), 'load-'));
  const password = join(folder, 'password');
  writeFileSync(password, 'x');
  const access = ['--servers', 'localhost:1', '--sentinels', 'localhost:1', '--password-file', password];
  const silent = [{ host: 'localhost', error: expect.any(String) }];
  const unreachable = { servers: silent, sentinels: silent };
  const answersOf = (program: string, input: string, verb: string) => {
    const child = execute(process.execPath, [program, verb, ...access]);
    child.child.stdin?.end(input);
    return child.then(({ stdout }) =>
      stdout
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    );
  };

  it('once with `observe`, even if the program itself is read from stdin', async () => {
    expect(await answersOf('-', await loadProgram(), 'observe')).toEqual([unreachable]);
  });

  it('once per input line with `watch`', async () => {
    const program = join(folder, 'load.cjs');
    writeFileSync(program, await loadProgram());
    expect(await answersOf(program, '\n\n', 'watch')).toEqual([unreachable, unreachable]);
  });
});
