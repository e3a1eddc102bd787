// @module-tag long
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../../src/cli/rehearse/view.js';
import { Profile } from '../../../src/index.js';
import { ByteClient, bufferOf } from '../../../src/programs/mover/byte-client.js';
import { MasterWatch } from '../../../src/redis/master-watch.js';
import { ReconnectingConnection } from '../../../src/redis/reconnecting-connection.js';
import { temporary } from '../../support/agent/engine.js';
import { PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { inAgent } from '../topology/support/in-agent.js';
import { acknowledged, epochOf } from '../topology/support/master-terms.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { bareServer, engineOf, SOON } from './support.js';
import { type Dumps, everyWrite, OMITTED_WRITES } from './write-commands.js';

const MIXED_MS = 10_000;

/** Installs a server program that runs the older version in each pod until `upgrade()` is called for that pod. */
function installBoth(older: Program, newer: Program) {
  const searchPath = temporary();
  // A bare name would find this script, which comes first on the rehearsal's PATH.
  const pathOf = ({ path }: Program) =>
    execFileSync('sh', ['-c', 'command -v "$0"', path], { encoding: 'utf8' }).trim();
  const script = `#!/bin/sh
    program='${pathOf(older)}'
    for pod in $(ls '${searchPath}/upgraded'); do case $RUN_DIR in */$pod/*) program='${pathOf(newer)}' ;; esac; done
    case $1 in */redis.conf) set -- "$@" --enable-debug-command yes ;; esac
    exec "$program" "$@"`;
  mkdirSync(join(searchPath, 'upgraded'));
  writeFileSync(join(searchPath, `${engineOf(newer).kind}-server`), script, { mode: 0o755 });
  return { searchPath, upgrade: (pod: string) => writeFileSync(join(searchPath, 'upgraded', pod), '') };
}

/** Returns the write commands that an engine has, and dumps in its format. */
async function inspect(program: Program) {
  const client = new ByteClient((await bareServer(program)).endpoint);
  onTestFinished(() => client.close());
  await client.ask('SET', 'key', 'value');
  const value = bufferOf(await client.ask<string>('DUMP', 'key'));
  const functions = bufferOf(await client.ask<string>('FUNCTION', 'DUMP'));
  const names = await client.ask<string[]>('COMMAND', 'LIST', 'FILTERBY', 'ACLCAT', 'write');
  return { dumps: { value, functions }, names: names.filter((name) => !OMITTED_WRITES.includes(name)) };
}

function nameOf([first, second]: readonly unknown[]): string {
  return (first === 'XGROUP' || first === 'FUNCTION' ? `${first}|${second}` : `${first}`).toLowerCase();
}

/** Sends the named commands to the master again and again, and records which of them were acknowledged. */
function startApplication({ endpoints }: Rehearsal, names: readonly string[], dumps: Dumps) {
  const discovery = discoveryOf(endpoints, 1000);
  const watch = new MasterWatch(discovery);
  const client = ReconnectingConnection.toMaster(discovery, watch);
  const [succeeded, incremented] = [new Set<string>(), new Set<string>()];
  let isStopped = false;
  async function sendRound(prefix: string) {
    const connection = await client.connected();
    if (!connection) return;
    const commands = everyWrite(prefix, dumps).filter((one) => ['select', ...names].includes(nameOf(one)));
    const outcomes = await Promise.all(commands.map((command) => connection.send(command, 5000)));
    const done = commands.filter((_, index) => outcomes[index]?.kind === 'reply').map(nameOf);
    for (const name of done) succeeded.add(name);
    if (done.includes('hincrbyfloat')) incremented.add(`${prefix}:h`);
    if (done.length < commands.length) client.disconnect('a command failed', connection);
  }
  const running = (async () => {
    for (let round = 0; !isStopped; round++) await Promise.all([sendRound(`round${round}`), sleep(200)]);
  })();
  onTestFinished(() => {
    isStopped = true;
    client.close();
    watch.close();
  });
  const stop = () => {
    isStopped = true;
    return running;
  };
  return { succeeded, incremented, stop };
}

it.for([
  ['redis 7.2', 'redis 8.8', Profile.ASYNC],
  ['redis 7.4', 'redis 8.8', Profile.DURABLE],
  ['valkey 8', 'valkey 9.1', Profile.DURABLE],
] as const)(
  'a rolling upgrade from %s to %s loses no write',
  { timeout: 240_000 },
  async ([from, to, profile], { skip }) => {
    const [older, newer] = [from, to].map((line) => PROGRAMS.find(({ name }) => name.startsWith(`${line}.`)));
    if (!older || !newer) return skip(`ENGINES must list ${from} and ${to}`);
    const { searchPath, upgrade } = installBoth(older, newer);
    const { names, dumps } = await inspect(older);
    const props = {
      engine: engineOf(newer),
      profile,
      allowHashFieldTtls: true,
      allowUnsafeCommands: ['xdel'],
    } as const;
    const { rehearsal, master: first } = await healthyRehearsal(props, { searchPath });
    const { view, servers } = rehearsal;
    const writer = rehearsal.writer({ perSecond: 10 });
    const application = startApplication(rehearsal, names, dumps);
    const replace = async (pod: string) => {
      await rehearsal.deletePod(pod);
      upgrade(pod);
      rehearsal.start([pod]);
      await rehearsal.healthy();
      expect(await view.redis(pod, 'INFO', 'server')).toContain(`_version:${engineOf(newer).version}`);
    };

    for (const pod of servers.filter((one) => one !== first).reverse()) await replace(pod);
    expect(await view.redis(first, 'INFO', 'server')).toContain(`_version:${engineOf(older).version}`);
    // The older server may never be in sync again, because it exits on a command that it does not know.
    await inAgent(rehearsal, first, 'switchover', `${await epochOf(rehearsal, first)}`, '1');
    const second = await rehearsal.masterOtherThan(first);
    application.succeeded.clear();
    await sleep(MIXED_MS);
    expect(names.filter((name) => !application.succeeded.has(name))).toEqual([]);
    // The next restart may cause a full sync, which would hide the writes that the older replica has skipped.
    await expect.poll(() => view.info(first, 'stats'), SOON).toMatchObject({ unexpected_error_replies: '0' });
    await replace(first);
    await replace(second);
    await acknowledged(rehearsal, writer, 20);

    await application.stop();
    expect(await writer.report()).toMatchObject({ lost: 0 });
    const digests = async () =>
      new Set(await Promise.all(servers.map((pod) => view.redis(pod, 'DEBUG', 'DIGEST')))).size;
    await expect.poll(digests, { ...SOON, timeout: 10_000, interval: 500 }).toBe(1);
    for (const key of application.incremented) expect(await view.redis(first, 'HGET', key, 'float'), key).toBe('0.5');
  },
);
