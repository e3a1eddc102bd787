import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import type { Reply } from '../../../../src/redis/outcome.js';
import { startServer, temporary } from '../../../support/agent/engine.js';
import { crashAll } from './all-stopped.js';
import { commandFor } from './command.js';
import { rewrite } from './data.js';
import { healthyRehearsal } from './rehearsed.js';
import { onVolume } from './volume.js';

const DAMAGES = {
  truncated: (bytes: Buffer) => bytes.subarray(0, Math.floor(0.8 * bytes.length)),
  'zero-filled at its end': (bytes: Buffer) => bytes.fill(0, Math.floor(0.8 * contentLength(bytes))),
  'corrupted in the middle': (bytes: Buffer) => {
    const middle = Math.floor(contentLength(bytes) / 2);
    return bytes.fill(0xee, middle, Math.min(middle + 32, bytes.length));
  },
};

function contentLength(bytes: Buffer): number {
  return bytes.findLastIndex((byte) => byte !== 0) + 1;
}

/** The keys in the base file, those in every incremental file, and those that the last replica has missed. */
const [OLD, RECENT, LAST] = [keysNamed('old', 300), keysNamed('recent', 200), keysNamed('last', 10)];
const KEYS = [...OLD, ...RECENT, ...LAST];
const ALL_KEYS = KEYS.length;
const RECOVERY_TIMEOUT_MS = 60_000;
/** A wait that names a runbook but no missing server, which only an operator can end. */
const NEEDS_OPERATOR = /waiting (?![^\n]*aiting for)[^\n]*See the runbook/;

function keysNamed(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}:${index}`);
}

interface Recovery {
  /** The lowest number of correct keys on any server, once the topology is healthy. */
  readonly keys: number;
  /** The highest number of correct keys that the engine and `redis-check-aof --fix` recover from one volume. */
  readonly keysByEngine: number;
  /** The output of `recover`. Undefined if the topology recovered without an operator. */
  readonly report?: string;
}

/** A stopped topology that restarts again and again from a copy of its volumes, each time with other damage. */
class DamagedTopology {
  private readonly copy = temporary();

  /** @param servers the master, the replica that has every write, and the replica that lacks the last ones */
  private constructor(
    private readonly rehearsal: Rehearsal,
    private readonly servers: readonly string[],
  ) {
    for (const pod of servers) cpSync(onVolume(rehearsal, pod), join(this.copy, pod), { recursive: true });
  }

  static async create(props: RedisSentinelProps, hasSnapshots: boolean): Promise<DamagedTopology> {
    const { rehearsal, master } = await healthyRehearsal(props);
    const { view } = rehearsal;
    // The lower ordinal wins a tie, so it goes to the replica that must not win.
    const [behind, ahead] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
    const write = async (keys: readonly string[], replicas: readonly string[]) => {
      for (const key of keys) await view.redis(master, 'SET', key, key);
      for (const pod of replicas)
        await rehearsal.until(async () => (await view.redis(pod, 'EXISTS', ...keys)) === keys.length, `${pod} lags`);
    };
    await write(OLD, [ahead, behind]);
    for (const pod of hasSnapshots ? [] : rehearsal.servers) await rewrite(rehearsal, pod);
    await write(RECENT, [ahead, behind]);
    // Wait for a stamp.
    await sleep(2500);
    if (hasSnapshots) await view.redis(behind, 'SAVE');
    rehearsal.killServer(behind, 'SIGSTOP');
    await write(LAST, [ahead]);
    for (const pod of hasSnapshots ? [master, ahead] : []) await view.redis(pod, 'SAVE');
    // Wait until the checksums cover the last write.
    await sleep(500);
    await crashAll(rehearsal);
    return new DamagedTopology(rehearsal, [master, ahead, behind]);
  }

  /** The paths of the files on the volumes that have content, with `N` for a sequence number. */
  get files(): string[] {
    return [...new Set(this.servers.flatMap((pod) => [...filesIn(join(this.copy, pod)).keys()]))].sort();
  }

  /** Damages `file` on the `count` most up-to-date servers, starts all pods, and follows the runbook if the agents wait. */
  async recoverFrom(file: string, damage: (bytes: Buffer) => Buffer, count: number): Promise<Recovery> {
    const { rehearsal, servers } = this;
    for (const [index, pod] of servers.entries()) {
      const volume = onVolume(rehearsal, pod);
      rmSync(volume, { recursive: true });
      cpSync(join(this.copy, pod), volume, { recursive: true });
      const path = filesIn(volume).get(file);
      if (path && index < count) writeFileSync(path, damage(readFileSync(path)));
    }
    const keysByEngine = Math.max(...(await Promise.all(servers.map((pod) => this.keysByEngine(pod)))));
    const logged = servers.map((pod) => rehearsal.log(pod, 'agent').length);
    const newLogs = () => servers.map((pod, index) => rehearsal.log(pod, 'agent').slice(logged[index])).join('');
    rehearsal.start();
    try {
      const hasMaster = async () => (await rehearsal.view.master()) !== undefined;
      const isDecided = async () => NEEDS_OPERATOR.test(newLogs()) || (await hasMaster());
      await rehearsal.until(isDecided, 'no master, and no advice', { timeoutMs: RECOVERY_TIMEOUT_MS, everyMs: 100 });
      const report = (await hasMaster()) ? undefined : await this.followRunbook();
      await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
      const values = await Promise.all(servers.map((pod) => rehearsal.view.redis(pod, 'MGET', ...KEYS)));
      return { keys: Math.min(...values.map(countCorrect)), keysByEngine, report };
    } finally {
      await crashAll(rehearsal);
    }
  }

  private async followRunbook(): Promise<string> {
    const recover = (...options: string[]) => commandFor(this.rehearsal).run(['recover', 'cache', '--yes', ...options]);
    const first = await recover();
    // If no file has a stamp left, the operator chooses. This test only adds keys, so their number decides.
    const [, state] = /No server is recommended.*--state (\w+)/.exec(first.stderr) ?? [];
    const [fullest] = [...first.stdout.matchAll(/^(cache-\d) +stopped +(\d+)/gm)].sort(
      (a, b) => Number(b[2]) - Number(a[2]),
    );
    const { stdout, stderr } = state ? await recover('--use', `${fullest?.[1]}`, '--state', state) : first;
    expect(stdout, stderr).toContain('as announced');
    return stdout;
  }

  private async keysByEngine(pod: string): Promise<number> {
    const dir = temporary();
    cpSync(onVolume(this.rehearsal, pod, 'redis'), dir, { recursive: true });
    const manifest = join(dir, 'appendonlydir/appendonly.aof.manifest');
    const hasAof = existsSync(dirname(manifest));
    const check = hasAof
      ? spawnSync('redis-check-aof', ['--fix', manifest], { input: 'y\n' })
      : spawnSync('redis-check-rdb', [join(dir, 'dump.rdb')]);
    if (check.status !== 0) return 0;
    const server = await startServer({ dir }, '--appendonly', hasAof ? 'yes' : 'no');
    const keys = countCorrect(await server.redis('MGET', ...KEYS));
    await server.kill();
    return keys;
  }
}

function countCorrect(values: Reply): number {
  return Array.isArray(values) ? values.filter((value, index) => value === KEYS[index]).length : 0;
}

function filesIn(volume: string): Map<string, string> {
  // The disk probe is never read, and volume-owner.test.ts damages the owner's name.
  // Held files are hard links to the data files, and a crash can leave their draft behind.
  const names = readdirSync(volume, { recursive: true, encoding: 'utf8' }).filter(
    (name) => !/disk-probe|owner|held|temp-[\da-f-]+\.aof\//.test(name),
  );
  const paths = names.map((name) => join(volume, name));
  const files = paths.filter((path) => statSync(path).isFile() && statSync(path).size > 0);
  return new Map(files.map((path) => [relative(volume, path).replace(/\.\d+\./, '.N.'), path]));
}

const SNAPSHOT = 'redis/dump.rdb';
const AOF_PARTS = ['N.base.rdb', 'N.incr.aof', 'manifest'].map((end) => `redis/appendonlydir/appendonly.aof.${end}`);
const STATE_FILES = [
  'epoch',
  'incarnation.json',
  'incarnation.json.copy',
  'sentinel/addresses',
  'sentinel/sentinel.conf',
];
/** The files on a volume with an AOF, and on one with only snapshots. */
export const FILES_WITH_AOF = [...AOF_PARTS, 'redis/appendonlydir/checksums.json', SNAPSHOT, ...STATE_FILES];
export const FILES_WITH_SNAPSHOTS = [SNAPSHOT, ...STATE_FILES];

/** Applies each kind of damage to `file` on one, two and three servers. */
export async function checkDamagesOf(file: string, props: RedisSentinelProps, hasSnapshots = false): Promise<void> {
  const topology = await DamagedTopology.create(props, hasSnapshots);
  expect(topology.files).toEqual((hasSnapshots ? FILES_WITH_SNAPSHOTS : FILES_WITH_AOF).toSorted());
  const holdsData = hasSnapshots ? file === SNAPSHOT : AOF_PARTS.includes(file);
  for (const [name, damage] of Object.entries(DAMAGES)) {
    for (const count of [1, 2, 3]) {
      const { keys, keysByEngine, report } = await topology.recoverFrom(file, damage, count);
      const recovery = `${file} ${name} on ${count}: ${keys} keys ${report ? 'by the runbook' : 'automatically'}, ${keysByEngine} by the engine`;
      console.log(recovery);
      const hasIntactCopy = count === 1 || !holdsData;
      if (hasIntactCopy) expect.soft({ keys, report }, recovery).toEqual({ keys: ALL_KEYS, report: undefined });
      expect.soft(keys, recovery).toBeGreaterThanOrEqual(keysByEngine);
      // Only a lost end removes writes from a file for good. Any other loss needs an operator's consent.
      const hasLostEnd = file.endsWith('.incr.aof') && name !== 'corrupted in the middle';
      if (keys < ALL_KEYS && !hasLostEnd) expect.soft(report, recovery).toBeDefined();
      // A salvage resumes at the first stamp after an overwritten part, so it adds at least the last keys. The lagging
      // replica wins instead if an earlier stamp follows its damage, and saves even more.
      if (file.endsWith('.incr.aof') && !hasLostEnd && count === 3)
        expect.soft(keys, recovery).toBeGreaterThanOrEqual(keysByEngine + LAST.length);
      if (keys < ALL_KEYS - LAST.length && report) expect.soft(report, recovery).toMatch(/MISSING|ALTERED/);
    }
  }
}
