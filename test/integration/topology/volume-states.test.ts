// @module-tag long
// Starts real servers from volumes in random states, and follows the advice of `status` and `recover`. VOLUME_SEEDS and
// REVERSED_SEEDS select the cases for the real and the reversed ranking, such as `1-150` or `7,12`.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Random } from '../../../simulator/model/random.js';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { withTimeout } from '../../../src/programs/runtime/task.js';
import { patchedAgent, withFile } from '../../support/patched-agent.js';
import { timesLogged } from './support/agent.js';
import { commandFor } from './support/command.js';
import { keysOnServers } from './support/data.js';
import { keysInKept } from './support/kept-keys.js';
import { KEYS, KINDS, type PreparedState, PreparedVolumes, type TopologyKind } from './support/prepared-volumes.js';
import { objectsOf } from './support/rehearsed.js';
import { evaluated } from './support/status.js';
import { appendOnlyFile, keptFolders, onVolume } from './support/volume.js';

const PROFILES = { default: Profile.DEFAULT, strict: Profile.STRICT, durable: Profile.DURABLE };
/** The states that have the topology's data, best first. */
const OWN: readonly PreparedState[] = ['current', 'torn', 'damaged', 'stale'];
/** The last delay is long enough for the other two pods to elect a master. */
const START_DELAYS_MS = [0, 0, 1000, 6000];
/** How long the operator waits for an election after the last pod has started. */
const ELECTION_WAIT_MS = 5000;
const CASE_TIMEOUT_MS = 90_000;
const CONCURRENT_CASES = availableParallelism() + 1;

/** Makes every election choose the worst server, and consider that choice proven. */
const REVERSED_RANKING = {
  source: 'election/decide/selection.ts',
  from: '  const [best] = ranked;\n',
  to: `const [best] = ranked;
    if (ranked.length > 1) return { choice: choiceOf(ranked.at(-1)), isCertain: true };\n`,
};

/** At most one volume is foreign or discarded. Two would be the majority, and so define the topology's data. */
function drawCase(seed: number, isReversed: boolean) {
  const random = new Random(seed, 'volumes');
  const states = [random.pick(OWN)];
  for (const rare of ['discarded', 'foreign'] as const) {
    const state = random.pick<PreparedState>([...OWN, 'empty', 'empty', rare, rare, rare]);
    states.splice(random.below(states.length + 1), 0, state);
  }
  const kind = ['active', 'standby', 'target', 'active'][seed % 4] as TopologyKind;
  const profile = Object.keys(PROFILES)[Math.floor(seed / 4) % 3] as keyof typeof PROFILES;
  const delays = states.map(() => random.pick(START_DELAYS_MS));
  const foreignKind = random.pick<TopologyKind>([kind, 'active']);
  return {
    name: `${isReversed ? 'reversed' : 'seed'}-${seed}`,
    isReversed,
    kind,
    profile,
    states,
    delays,
    foreignKind,
  };
}

type VolumeCase = ReturnType<typeof drawCase>;

function seedsIn(ranges: string): number[] {
  return (ranges.match(/[\d-]+/g) ?? []).flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
}

/** Starts the pods, and waits for an election. Returns the key count of each master that was seen meanwhile. */
async function start(rehearsal: Rehearsal, { delays }: VolumeCase): Promise<unknown[]> {
  const { servers, view } = rehearsal;
  const seen: unknown[] = [];
  const startPod = async (pod: string, at: number) => {
    await sleep(Number(delays[at]) - Math.min(...delays));
    const master = await view.master();
    if (master) seen.push(await view.redis(master, 'DBSIZE').catch(() => undefined));
    rehearsal.start([pod]);
  };
  await Promise.all(servers.map(startPod));
  await rehearsal.until(async () => !!(await evaluated(rehearsal)), 'an agent does not reply', { everyMs: 500 });
  const hasJoined = (pod: string) =>
    ['elected epoch', 'follow newMaster'].some((one) => timesLogged(rehearsal, pod, one));
  for (let waitedMs = 0; waitedMs < ELECTION_WAIT_MS && !servers.every(hasJoined); waitedMs += 500) await sleep(500);
  return seen;
}

/** Runs `recover` until there is a master, as its output advises. Returns the announced number of keys, if any. */
async function recover(rehearsal: Rehearsal, { kind, states, isReversed }: VolumeCase, output: string[]) {
  let override: string[] = [];
  while (!(await rehearsal.view.master())) {
    expect(output.length, 'the runs of recover').toBeLessThan(4);
    const options = [...override, ...(kind === 'active' ? [] : ['--writable'])];
    const { status, stdout, stderr } = await commandFor(rehearsal).run(['recover', 'cache', '--yes', ...options]);
    output.push(stdout + stderr);
    if (status === 0) return Number(/elected with (\d+) keys, as announced/.exec(stdout)?.[1]) || undefined;
    if (!isReversed) expect(stderr).toMatch(/Nothing was done|run the command again|run 'cdkrs recover'/i);
    // Only the operator can tell which of two topologies is the right one.
    const [, state] = /different topologies.*--state (\w+)/.exec(stderr) ?? [];
    override = state ? ['--use', `cache-${states.findIndex((one) => OWN.includes(one))}`, '--state', state] : [];
  }
  return undefined;
}

/**
 * Returns the number of keys in each kept copy, and checks that `status` reports the copy.
 * @param damaged the name and the content of each pod's damaged file
 */
async function reportedCopies(rehearsal: Rehearsal, damaged: Map<string, [string, Buffer]>): Promise<number[]> {
  const { findings } = await evaluated(rehearsal);
  const text = findings.flatMap(({ condition, message }) => (condition === 'OldDataKept' ? message : [])).join();
  const counts: number[] = [];
  for (const [pod, [name, content]] of damaged) {
    const file = onVolume(rehearsal, pod, 'redis/appendonlydir.damaged', name);
    if (existsSync(file) && readFileSync(file).equals(content) && text.includes(pod)) counts.push(KEYS.damaged);
  }
  for (const folder of keptFolders(rehearsal)) {
    expect(text).toContain(/cache-\d/.exec(folder.slice(rehearsal.folder.length))?.[0]);
    counts.push(await keysInKept(folder));
  }
  return counts;
}

/** Checks one case, and returns its outcome. */
async function check(rehearsal: Rehearsal, volumes: PreparedVolumes, one: VolumeCase, output: string[]) {
  const { kind, foreignKind, states, isReversed } = one;
  const damaged = new Map<string, [string, Buffer]>();
  for (const [ordinal, state] of states.entries()) {
    const pod = `cache-${ordinal}`;
    volumes.copyTo(rehearsal, pod, state === 'foreign' ? foreignKind : kind, state);
    const file = state === 'damaged' && appendOnlyFile(rehearsal, pod, 'incr');
    if (file) damaged.set(pod, [basename(file), readFileSync(file)]);
  }
  const seen = await start(rehearsal, one);
  const announced = await recover(rehearsal, one, output);
  const isInSync = async () => {
    const infos = await Promise.all(rehearsal.servers.map((pod) => rehearsal.view.info(pod)));
    const synced = infos.filter((info) => info.master_link_status === 'up' && info.aof_rewrite_in_progress === '0');
    return synced.length === 2 && (await evaluated(rehearsal)).findings.every((found) => found.kind !== 'error');
  };
  await rehearsal.until(isInSync, 'the servers are not in sync', { everyMs: 500, timeoutMs: 30_000 });
  const counts = await keysOnServers(rehearsal);
  const served = announced ?? Number(counts[0]);
  const kept = await reportedCopies(rehearsal, damaged);
  const best = Math.max(...states.map((state) => (OWN.includes(state) ? KEYS[state] : 0)));
  const isBest = (keys: number) => keys >= best && keys <= KEYS.current;
  const outcome = `${served} keys${announced ? ' as announced' : ''}, kept [${kept}]`;
  expect(counts, outcome).toEqual([served, served, served]);
  expect([served, ...kept].some(isBest), `the best copy exists: ${outcome}`).toBe(true);
  if (states.includes('foreign')) expect([served, ...kept], outcome).toContain(KEYS.foreign);
  for (const wrong of isReversed ? [] : [KEYS.discarded, KEYS.foreign, KEYS.empty])
    expect([...seen, served], 'the key counts of the masters').not.toContain(wrong);
  return `best copy ${isBest(served) ? 'served' : 'kept'}: ${outcome}`;
}

const { VOLUME_SEEDS = '1-6', REVERSED_SEEDS = '1-3', FAILED_LOGS } = process.env;
const CASES = [
  ...seedsIn(VOLUME_SEEDS).map((seed) => drawCase(seed, false)),
  ...seedsIn(REVERSED_SEEDS).map((seed) => drawCase(seed, true)),
];

it('serves the best copy, or keeps and reports it', { timeout: 120_000 + CASES.length * 30_000 }, async () => {
  const reversedAgent = REVERSED_SEEDS && (await patchedAgent(REVERSED_RANKING));
  const volumes = await PreparedVolumes.create(CASES.flatMap(({ kind, foreignKind }) => [kind, foreignKind]));
  const manifests = new Map<string, ReturnType<typeof objectsOf>>();
  const failures: string[] = [];
  const run = async (one: VolumeCase) => {
    const objects =
      manifests.get(one.kind + one.profile) ?? objectsOf({ ...KINDS[one.kind], profile: PROFILES[one.profile] });
    manifests.set(one.kind + one.profile, objects);
    const rehearsal = await Rehearsal.create(one.isReversed ? withFile(objects, 'agent.cjs', reversedAgent) : objects);
    const output: string[] = [];
    const startedAt = Date.now();
    const outcome = await withTimeout(check(rehearsal, volumes, one, output), CASE_TIMEOUT_MS, 'timed out').catch(
      ({ message }: Error) => {
        const [summary] = message.split('\n');
        const logs = [JSON.stringify(one), summary, ...output, rehearsal.tails(60)].join('\n');
        if (FAILED_LOGS && existsSync(FAILED_LOGS)) writeFileSync(join(FAILED_LOGS, `${one.name}.log`), logs);
        else console.error(logs);
        failures.push(one.name);
        return `FAILED: ${summary}`;
      },
    );
    console.log(`${one.name} (${one.kind}, ${one.profile}, ${one.states}, ${Date.now() - startedAt} ms): ${outcome}`);
    await rehearsal.close();
  };
  const queue = CASES.values();
  const work = async () => {
    for (const one of queue) await run(one);
  };
  await Promise.all(Array.from({ length: CONCURRENT_CASES }, work));
  expect(failures).toEqual([]);
});
