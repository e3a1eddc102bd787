// @module-tag long
// Starts real servers from volumes in random states, and follows the advice of `status` and `recover`. One pod may return
// only after the recovery. VOLUME_SEEDS and SLOW_SEEDS select the cases for the real agent, with a fast and a slow disk.
// REVERSED_SEEDS and COVERED_SEEDS select those for two broken agents. Their values are like `1-150` or `7,12`.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Random } from '../../../simulator/model/random.js';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { VolumeSummary } from '../../../src/contract/recovery.js';
import { withTimeout } from '../../../src/programs/runtime/task.js';
import { patchedAgent, withFile } from '../../support/patched-agent.js';
import { timesLogged } from './support/agent.js';
import { startAgentFirst } from './support/all-stopped.js';
import { commandFor } from './support/command.js';
import { inAgent } from './support/in-agent.js';
import {
  DAMAGED_WRITES,
  KINDS,
  type PreparedState,
  PreparedVolumes,
  type TopologyKind,
  writesIn,
} from './support/prepared-volumes.js';
import { objectsOf } from './support/rehearsed.js';
import { evaluated } from './support/status.js';
import { countLacking, type Values, valuesInKept, valuesOf, valuesOn, writeTo } from './support/values.js';
import { appendOnlyFile, onVolume, untilCompared } from './support/volume.js';

const PROFILES = { async: Profile.ASYNC, durable: Profile.DURABLE };
/** The states that have the topology's data, best first. */
const OWN: readonly PreparedState[] = ['current', 'torn', 'damaged', 'stale'];
/** The last delay is long enough for the other two pods to elect a master. */
const START_DELAYS_MS = [0, 0, 1000, 6000];
/** The time between the start of an agent and that of its server. */
const SERVER_DELAYS_MS = [0, 2000];
/** How long the operator waits for an election after the last pod has started. */
const ELECTION_WAIT_MS = 5000;
const CASE_TIMEOUT_MS = 120_000;
const CONCURRENT_CASES = Number(process.env.VOLUME_WORKERS ?? availableParallelism() + 1);
const AFTER_RECOVERY = valuesOf('recovered', 1, 10, 'first');

const BROKEN_AGENTS = {
  /** Makes every election choose the worst server, and consider that choice proven. */
  reversed: {
    source: 'election/decide/selection.ts',
    from: '  const [best] = ranked;\n',
    to: `const [best] = ranked;
      if (ranked.length > 1) return { choice: choiceOf(ranked.at(-1)), isCertain: true };\n`,
  },
  /** Makes every comparison of a copy with the master's data answer that the copy is covered. */
  covered: [
    { source: 'protocol/ancestry.ts', from: '  const isOtherLineage =', to: 'return true; const isOtherLineage =' },
    { source: 'storage/data-guard.ts', from: 'const covered =', to: 'const covered = true ||' },
  ],
};
/** Delays every change to a read-only phase, during which the pod still has its old phase. */
const SLOW_DISK = {
  source: 'receiving/incarnation.ts',
  from: 'writeIncarnation(this.context.settings.dataDir, record).then(',
  to: `new Promise((resolve) => setTimeout(resolve, record.phase === 'receiving' ? 2500 : 0))
    .then(() => writeIncarnation(this.context.settings.dataDir, record)).then(`,
};
type AgentKind = 'real' | 'slow' | keyof typeof BROKEN_AGENTS;

/** At most one volume is foreign or discarded. Two would be the majority, and so define the topology's data. */
function drawCase(seed: number, agent: AgentKind) {
  const random = new Random(seed, 'volumes');
  const hasLatePod = agent === 'covered' || random.below(3) > 0;
  // A late pod often has the only current copy, beside a stale and an empty volume. The kept files exist for that case.
  const hasOnlyCopy = hasLatePod && random.below(2) === 0;
  const states: PreparedState[] = [hasOnlyCopy ? 'stale' : random.pick(OWN)];
  const add = (...choices: PreparedState[]) => {
    const ordinal = random.below(states.length + 1);
    states.splice(ordinal, 0, random.pick(choices));
    return ordinal;
  };
  add(...(hasOnlyCopy ? [] : OWN), 'empty', 'empty', 'empty', 'discarded');
  const last = hasLatePod ? add(...OWN, 'current', 'current', 'foreign') : add(...OWN, 'empty', 'foreign', 'foreign');
  const kind = ['active', 'standby', 'target', 'active'][seed % 4] as TopologyKind;
  return {
    name: `${agent}-${seed}`,
    agent,
    kind,
    profile: Object.keys(PROFILES)[Math.floor(seed / 4) % 3] as keyof typeof PROFILES,
    states,
    /** The pod that returns after the recovery. */
    late: hasLatePod ? `cache-${last}` : undefined,
    delays: states.map(() => random.pick(START_DELAYS_MS)),
    serverDelays: states.map(() => random.pick(SERVER_DELAYS_MS)),
    foreignKind: random.pick<TopologyKind>([kind, 'active']),
  };
}

type VolumeCase = ReturnType<typeof drawCase>;

function seedsIn(ranges: string): number[] {
  return (ranges.match(/[\d-]+/g) ?? []).flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
}

/** Starts all pods but the late one, and waits for an election. Returns the data of each master that was seen meanwhile. */
async function start(rehearsal: Rehearsal, { delays, serverDelays, late }: VolumeCase): Promise<Values[]> {
  const { servers, view } = rehearsal;
  const pods = servers.filter((pod) => pod !== late);
  const delayOf = (pod: string) => Number(delays[servers.indexOf(pod)]);
  const seen: Values[] = [];
  const startPod = async (pod: string) => {
    await sleep(delayOf(pod) - Math.min(...pods.map(delayOf)));
    const master = await view.master();
    if (master) seen.push(await valuesOn(rehearsal, master));
    await startAgentFirst(rehearsal, pod, serverDelays[servers.indexOf(pod)]);
  };
  await Promise.all(pods.map(startPod));
  const hasJoined = (pod: string) =>
    ['elected epoch', 'follow newMaster'].some((one) => timesLogged(rehearsal, pod, one));
  for (let waitedMs = 0; waitedMs < ELECTION_WAIT_MS && !pods.every(hasJoined); waitedMs += 500) await sleep(500);
  return seen;
}

/**
 * Runs `recover` until there is a master, as its output advises. Returns whether `recover` has chosen that master, or
 * undefined if it advises starting the late pod.
 */
async function recover(rehearsal: Rehearsal, { kind, states, agent, late }: VolumeCase, output: string[]) {
  const run = async (...options: string[]) => {
    const result = await commandFor(rehearsal).run(['recover', 'cache', '--yes', ...options]);
    output.push(result.stdout + result.stderr);
    return result;
  };
  const pods = rehearsal.servers.filter((pod) => pod !== late);
  for (const pod of late ? pods : [])
    if (timesLogged(rehearsal, pod, 'needs a report from') && !timesLogged(rehearsal, pod, 'record-created'))
      await run('--admit', pod);
  let override: string[] = [];
  for (let runs = 0; !(await rehearsal.view.master()); runs++) {
    expect(runs, 'the runs of recover').toBeLessThan(5);
    const { status, stdout, stderr } = await run(...override, ...(kind === 'active' ? [] : ['--writable']));
    if (status === 0) return /elected with \d+ keys, as announced/.test(stdout);
    if (late && stderr.includes('Start the other pods')) return undefined;
    if (!(agent in BROKEN_AGENTS))
      expect(stderr).toMatch(/Nothing was done|run the command again|run 'cdkrs recover'/i);
    const [, advised, state] = /(?:different topologies|lost for good).*--use (\S+) --state (\w+)/.exec(stderr) ?? [];
    // Only the operator can tell which of two topologies is the right one.
    const own = pods.find((pod) => OWN.includes(states[rehearsal.servers.indexOf(pod)] ?? 'empty'));
    override = state ? ['--use', `${advised === 'POD' ? own : advised}`, '--state', state] : [];
  }
  return false;
}

/** Waits until there is a master with this number of replicas, whose files are complete. Returns that master. */
async function untilInSync(rehearsal: Rehearsal, replicas: number): Promise<string> {
  const { servers, view } = rehearsal;
  const isSynced = async (pod: string) => {
    const info = await view.info(pod).catch(() => undefined);
    return info?.slave_priority === '100' && info.master_link_status === 'up' && info.aof_rewrite_in_progress === '0';
  };
  let master: string | undefined;
  const isInSync = async () => {
    master = await view.master();
    return master !== undefined && (await Promise.all(servers.map(isSynced))).filter(Boolean).length === replicas;
  };
  await rehearsal.until(isInSync, 'the servers are not in sync', { everyMs: 500, timeoutMs: 30_000 });
  return `${master}`;
}

/** A kept copy that `recover` lists. */
interface ListedCopy {
  readonly path: string;
  readonly values: Values;
  /** Whether `status` reports the copy. */
  readonly isReported: boolean;
}

/** @param damaged the name and the content of each pod's damaged file */
async function listedCopies(rehearsal: Rehearsal, damaged: Map<string, [string, Buffer]>): Promise<ListedCopy[]> {
  const copies: Omit<ListedCopy, 'isReported'>[] = [];
  for (const pod of rehearsal.servers) {
    for (const { name } of (await inAgent<VolumeSummary>(rehearsal, pod, 'recover', 'describe')).kept) {
      const [path, folder] = [`${pod}/${name}`, onVolume(rehearsal, pod, 'redis', name)];
      const [file = '', content] = damaged.get(pod) ?? [];
      if (name.endsWith('.damaged') && content?.equals(readFileSync(join(folder, file))))
        copies.push({ path, values: writesIn('damaged') });
      else if (!name.includes('.')) copies.push({ path, values: await valuesInKept(folder) });
    }
  }
  const { findings } = await evaluated(rehearsal);
  const reports = findings.flatMap(({ condition, message }) => (condition === 'OldDataKept' ? message : []));
  // `status` merges the findings of several pods, and then shows the folders of only one.
  const isReported = (path: string) =>
    !path.includes('/covered-') && reports.some((text) => text.includes(dirname(path)));
  return copies.map((copy) => ({ ...copy, isReported: isReported(copy.path) }));
}

/** Whether `data` has the writes of a volume in this state, or the later writes that have replaced them. */
function hasWritesOf(data: Values, state: PreparedState): boolean {
  if (state === 'stale' && hasWritesOf(data, 'damaged')) return true;
  return countLacking(data, writesIn(state)) <= (state === 'damaged' ? DAMAGED_WRITES : 0);
}

/** Checks one case, and returns its outcome. */
async function check(rehearsal: Rehearsal, volumes: PreparedVolumes, one: VolumeCase, output: string[]) {
  const { kind, foreignKind, states, agent } = one;
  let { late } = one;
  const { servers } = rehearsal;
  const damaged = new Map<string, [string, Buffer]>();
  for (const [ordinal, state] of states.entries()) {
    const pod = `cache-${ordinal}`;
    await volumes.copyTo(rehearsal, pod, state === 'foreign' ? foreignKind : kind, state);
    const file = state === 'damaged' && appendOnlyFile(rehearsal, pod, 'incr');
    if (file) damaged.set(pod, [basename(file), readFileSync(file)]);
  }
  const seen = await start(rehearsal, one);
  let isRecovered = await recover(rehearsal, one, output);
  if (late && isRecovered === undefined) {
    // A new volume of a read-only topology waits for every other agent, so the other two are no majority.
    await startAgentFirst(rehearsal, late);
    late = undefined;
    await sleep(ELECTION_WAIT_MS);
    isRecovered = await recover(rehearsal, { ...one, late }, output);
  }
  await writeTo(rehearsal, await untilInSync(rehearsal, late ? 1 : 2), AFTER_RECOVERY);
  if (late) await startAgentFirst(rehearsal, late, one.serverDelays[servers.indexOf(late)]);
  await untilInSync(rehearsal, 2);
  const hasNoError = async () => (await evaluated(rehearsal)).findings.every((found) => found.kind !== 'error');
  await rehearsal.until(hasNoError, 'status reports an error', { everyMs: 500, timeoutMs: 30_000 });
  await untilCompared(rehearsal);

  const [served = {}, ...others] = await Promise.all(servers.map((pod) => valuesOn(rehearsal, pod)));
  for (const other of others) expect(countLacking(other, served) + countLacking(served, other), 'differences').toBe(0);
  const unserved = [...new Set(states)].filter((state) => state !== 'discarded' && !hasWritesOf(served, state));
  const needsCopies = unserved.length > 0 || countLacking(served, AFTER_RECOVERY) > 0;
  const copies = needsCopies ? await listedCopies(rehearsal, damaged) : [];
  // Two outdated volumes are a majority that has forgotten its promises, so a late pod can outrank their master.
  const isFinal = isRecovered || !late || states.includes('empty');
  const sinceRecovery = [served, ...(isFinal && agent !== 'reversed' ? [] : copies.map(({ values }) => values))];
  expect(Math.min(...sinceRecovery.map((data) => countLacking(data, AFTER_RECOVERY))), 'lost since the recovery').toBe(
    0,
  );
  const outcomes = unserved.map((state) => {
    const holders = copies.filter(({ values }) => hasWritesOf(values, state));
    expect(holders.length, `the copies with the ${state} data`).toBeGreaterThan(0);
    const isReported = holders.some((copy) => copy.isReported);
    if (agent !== 'covered') expect(isReported, `whether status reports the ${state} data`).toBe(true);
    return `${state} data in ${holders.map(({ path }) => path)}`;
  });
  if (agent !== 'reversed') {
    for (const data of [...seen, served])
      expect(hasWritesOf(data, 'stale'), 'whether a master has own data').toBe(true);
    const best = OWN.find((state) => states.some((found, ordinal) => found === state && servers[ordinal] !== late));
    if (isRecovered && best)
      expect(hasWritesOf(served, best), `whether recover has chosen the ${best} data`).toBe(true);
  }
  return `${isRecovered ? 'recovered' : 'elected'}, ${outcomes.join(', ') || 'all writes served'}`;
}

const { VOLUME_SEEDS = '1-6', SLOW_SEEDS = '1', REVERSED_SEEDS = '1-2', COVERED_SEEDS = '3-4' } = process.env;
const { FAILED_LOGS } = process.env;
const CASES = [
  ...seedsIn(VOLUME_SEEDS).map((seed) => drawCase(seed, 'real')),
  ...seedsIn(SLOW_SEEDS).map((seed) => drawCase(seed, 'slow')),
  ...seedsIn(REVERSED_SEEDS).map((seed) => drawCase(seed, 'reversed')),
  ...seedsIn(COVERED_SEEDS).map((seed) => drawCase(seed, 'covered')),
];

it('serves each write, or keeps and reports a copy with it', { timeout: 120_000 + CASES.length * 30_000 }, async () => {
  const agents = {
    real: '',
    slow: SLOW_SEEDS && (await patchedAgent(SLOW_DISK)),
    reversed: REVERSED_SEEDS && (await patchedAgent(BROKEN_AGENTS.reversed)),
    covered: COVERED_SEEDS && (await patchedAgent(...BROKEN_AGENTS.covered)),
  };
  const volumes = await PreparedVolumes.create(CASES.flatMap(({ kind, foreignKind }) => [kind, foreignKind]));
  const manifests = new Map<string, ReturnType<typeof objectsOf>>();
  const failures: string[] = [];
  const run = async (one: VolumeCase) => {
    const objects =
      manifests.get(one.kind + one.profile) ?? objectsOf({ ...KINDS[one.kind], profile: PROFILES[one.profile] });
    manifests.set(one.kind + one.profile, objects);
    const agent = agents[one.agent];
    const rehearsal = await Rehearsal.create(agent ? withFile(objects, 'agent.cjs', agent) : objects);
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
    const setup = [one.kind, one.profile, one.states, `late: ${one.late ?? 'none'}`, `${Date.now() - startedAt} ms`];
    console.log(`${one.name} (${setup.join(', ')}): ${outcome}`);
    await rehearsal.close();
  };
  const queue = CASES.values();
  const work = async () => {
    for (const one of queue) await run(one);
  };
  await Promise.all(Array.from({ length: CONCURRENT_CASES }, work));
  expect(failures).toEqual([]);
});
