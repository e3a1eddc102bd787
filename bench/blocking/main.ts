// node bench/run.ts bench/blocking
//   Measures how long slow commands block each engine on the PATH, per million elements, and prints the size at which a
//   command blocks for longer than the default `downAfter`. It needs 3 GiB of memory and no cluster.
import { createConnection } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Duration, Size } from 'cdk8s';
import { claimAddresses } from '../../src/cli/rehearse/addresses.js';
import { Profile } from '../../src/constructs/server/profile.js';
import { RedisConfig } from '../../src/constructs/server/redis-config.js';
import { Connection } from '../../src/redis/connection.js';
import { encode } from '../../src/redis/encode.js';
import { parseInfo } from '../../src/redis/info.js';
import type { Reply } from '../../src/redis/outcome.js';
import { INSTALLED, withServer } from '../../test/support/configured-server.js';

const MILLION = 1_000_000;
const ELEMENTS = 2 * MILLION;
const PORT = 6379;
const LIMIT_MS = Profile.DURABLE.values.downAfter.toMilliseconds();

type Ask = (...command: string[]) => Promise<Reply>;
/** Sends a command and discards the reply without parsing it. */
type Send = (...command: readonly string[]) => void;

interface Case {
  readonly title: string;
  /** A Lua statement that adds element number `i`. */
  readonly fill: string;
  readonly command: readonly string[];
}

const SET = "redis.call('SET', 'key:' .. i, i)";
const HASH = "redis.call('HSET', 'k', 'field:' .. i, i)";
const LIST = "redis.call('RPUSH', 'k', i)";
const MEMBERS = "redis.call('SADD', 'k', 'member:' .. i)";
const SORTED = "redis.call('ZADD', 'k', i, 'member:' .. i)";

const CASES: readonly Case[] = [
  { title: '`KEYS *`', fill: SET, command: ['KEYS', 'nothing*'] },
  { title: '`HGETALL`, `HKEYS`', fill: HASH, command: ['HGETALL', 'k'] },
  { title: '`SMEMBERS`', fill: MEMBERS, command: ['SMEMBERS', 'k'] },
  { title: '`SORT` of a list', fill: LIST, command: ['SORT', 'k', 'DESC', 'LIMIT', '0', '1'] },
  { title: '`SUNIONSTORE`, `SINTERSTORE`', fill: MEMBERS, command: ['SUNIONSTORE', 'other', 'k'] },
  { title: '`ZUNIONSTORE`, `ZRANGESTORE`', fill: SORTED, command: ['ZUNIONSTORE', 'other', '1', 'k'] },
  { title: '`ZREMRANGEBYRANK`', fill: SORTED, command: ['ZREMRANGEBYRANK', 'k', '0', '-2'] },
  { title: '`LREM`, `LPOS`, `LINSERT`', fill: LIST, command: ['LPOS', 'k', 'nothing'] },
  { title: '`COPY`', fill: HASH, command: ['COPY', 'k', 'other'] },
  { title: '`DEL`, expiry', fill: SORTED, command: ['DEL', 'k'] },
  { title: '`FLUSHALL`', fill: SET, command: ['FLUSHALL'] },
];

export async function main(): Promise<number> {
  for (const engine of INSTALLED) {
    const configuration = new RedisConfig({
      engine,
      memory: Size.gibibytes(4),
      maxmemoryPolicy: 'noeviction',
      fsync: 'none',
      minReplicasToWrite: 0,
      maxLag: Duration.seconds(0),
    }).render();
    console.log(
      `\n${engine.kind} ${engine.version}\n| command | ms for a million elements | ${LIMIT_MS / 1000} s from |\n|---|---|---|`,
    );
    const block = await claimAddresses([1], [PORT]);
    await withServer(engine, configuration, async (server) => {
      server.ask('CONFIG', 'SET', 'bind', block.address(1), 'port', String(PORT));
      const connection = Connection.open({ host: block.address(1), port: PORT });
      const ask: Ask = async (...command) => {
        const outcome = await connection.send(command);
        if (outcome.kind !== 'reply') throw new Error(`${command[0]}: ${JSON.stringify(outcome)}`);
        return outcome.reply;
      };
      const reader = createConnection(PORT, block.address(1)).resume();
      const send: Send = (...command) => reader.write(encode(command));
      for (const each of CASES) console.log(await row(ask, send, each));
      reader.destroy();
      console.log(await growth(ask));
      connection.close();
    });
    block.release();
  }
  return 0;
}

async function row(ask: Ask, send: Send, { title, fill, command }: Case): Promise<string> {
  await build(ask, fill);
  await ask('CONFIG', 'RESETSTAT');
  const before = await cpuMs(ask);
  send(...command);
  await sleep(DELIVERY_MS);
  // The server replies to INFO only after the measured command has finished.
  const name = (command[0] ?? '').toLowerCase();
  const stats = String(await ask('INFO', 'commandstats'));
  const lasted = Number(new RegExp(`^cmdstat_${name}:calls=1,usec=(\\d+)`, 'm').exec(stats)?.[1]) / 1000;
  // The elapsed time includes waiting for a CPU. The CPU time includes sending the reply, which happens in pieces and
  // does not block. The smaller value is more accurate.
  const ms = Math.min(lasted, (await cpuMs(ask)) - before);
  await ask('FLUSHALL');
  const perMillion = (ms / ELEMENTS) * MILLION;
  const from = perMillion < 1 ? 'never' : `${(LIMIT_MS / perMillion).toPrecision(2)} million`;
  return `| ${title} | ${Number(perMillion.toPrecision(2))} | ${from} |`;
}

/** Returns the CPU time that the server's main thread has used, in milliseconds. */
async function cpuMs(ask: Ask): Promise<number> {
  const info = parseInfo(String(await ask('INFO', 'cpu')));
  const of = (mode: string) => Number(info.get(`used_cpu_${mode}_main_thread`));
  return (of('user') + of('sys')) * 1000;
}

/** Returns the table row for the longest pause while a sorted set grows and its hash table is resized. */
async function growth(ask: Ask): Promise<string> {
  let longest = 0;
  await build(ask, SORTED, (ms) => {
    longest = Math.max(longest, ms);
  });
  return `| the longest of ${ELEMENTS / STEP} scripts with ${STEP} \`ZADD\` each | ${longest.toPrecision(2)} ms in all | |`;
}

/** The time allowed for a command to reach the server, in milliseconds. */
const DELIVERY_MS = 100;
const STEP = 1000;

async function build(ask: Ask, fill: string, took?: (ms: number) => void): Promise<void> {
  const script = `for i = tonumber(ARGV[1]), ARGV[1] + ${STEP - 1} do ${fill} end`;
  for (let from = 0; from < ELEMENTS; from += STEP) {
    const ms = await timeOf(() => ask('EVAL', script, '0', String(from)));
    took?.(ms);
  }
}

async function timeOf(act: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await act();
  return performance.now() - began;
}
