// @module-tag long
// Starts real servers from volumes in random states, and follows the advice of `recover`. VOLUME_CASES sets the number of
// cases for each profile and ranking.

import { basename, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Random } from '../../../simulator/model/random.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { startServer } from '../../support/agent/engine.js';
import { patchedAgent } from '../../support/patched-agent.js';
import { commandFor } from './support/command.js';
import { keysOnServers } from './support/data.js';
import { evaluated } from './support/status.js';
import { keptFolders } from './support/volume.js';
import { KEYS_IN, type VolumeState, VolumeStates } from './support/volume-states.js';

const CASES = Number(process.env.VOLUME_CASES ?? 0);
const TIMEOUT = { timeout: (CASES + 3) * 90_000 };
const NEEDS_OPERATOR = /waiting [^\n]*See the runbook/;

/** Makes every election choose the worst server, and consider that choice proven. */
const REVERSED_RANKING = {
  source: 'election/decide/selection.ts',
  from: '  const [best] = ranked;\n',
  to: `const [best] = ranked;
    if (lastTerm.epoch > 0 && ranked.length > 1) return { choice: choiceOf(ranked.at(-1)), isCertain: true };\n`,
};

/** At most one volume is foreign. Two would be the majority, and so define the topology. */
function drawStates(random: Random): VolumeState[] {
  const own: VolumeState[] = ['current', 'stale', 'torn', 'damaged'];
  const states = [random.pick(own), random.pick<VolumeState>([...own, 'empty'])];
  const third = random.pick<VolumeState>([...own, 'empty', states.includes('empty') ? 'empty' : 'foreign']);
  return states.toSpliced(random.below(3), 0, third);
}

/** Starts the pods in a random order, and runs `recover` whenever the agents wait. Returns the announced number of keys. */
async function startAndRecover(rehearsal: Rehearsal, random: Random): Promise<number | undefined> {
  const { servers, view } = rehearsal;
  const logged = servers.map((pod) => rehearsal.log(pod, 'agent').length);
  const newLogs = () => servers.map((pod, index) => rehearsal.log(pod, 'agent').slice(logged[index])).join('');
  await Promise.all(servers.map((pod) => sleep(random.below(3) * 1000).then(() => rehearsal.start([pod]))));
  let output = '';
  const hasMaster = async () => {
    if (await view.master()) return true;
    if (!NEEDS_OPERATOR.test(newLogs())) return false;
    const { stdout, stderr } = await commandFor(rehearsal).run(['recover', 'cache', '--yes']);
    output += stdout + stderr;
    return output.includes('was elected');
  };
  await rehearsal.until(hasMaster, () => `no master\n${output}`, { everyMs: 1000, timeoutMs: 60_000 });
  expect(output).not.toContain('were announced');
  return Number(/elected with (\d+) keys/.exec(output)?.[1]) || undefined;
}

/** Returns the number of keys in each kept copy that `status` reports. */
async function reportedCopies(rehearsal: Rehearsal, states: readonly VolumeState[]): Promise<number[]> {
  const { findings } = await evaluated(rehearsal);
  const text = findings.flatMap(({ condition, message }) => (condition === 'OldDataKept' ? message : [])).join();
  const counts = states.flatMap((state, at) =>
    state === 'damaged' && text.includes(`cache-${at}`) ? KEYS_IN.damaged : [],
  );
  for (const folder of keptFolders(rehearsal)) {
    expect(text).toContain(/cache-\d/.exec(folder.slice(rehearsal.folder.length))?.[0]);
    const server = await startServer(
      { dir: dirname(folder) },
      '--appendonly',
      'yes',
      '--appenddirname',
      basename(folder),
    );
    counts.push(Number(await server.redis('DBSIZE')));
    await server.kill();
  }
  return counts;
}

/** Checks one case, and returns whether the best copy is served. */
async function checkCase(volumes: VolumeStates, states: readonly VolumeState[], random: Random): Promise<boolean> {
  const { rehearsal } = volumes;
  await volumes.set(states);
  const announced = await startAndRecover(rehearsal, random);
  await rehearsal.healthy();
  const counts = await keysOnServers(rehearsal);
  const served = announced ?? Number(counts[0]);
  const kept = await reportedCopies(rehearsal, states);
  const story = `${states}: ${served} keys served${announced ? ' after recover' : ''}, kept: ${kept}`;
  console.log(story);
  const best = Math.max(...states.map((state) => KEYS_IN[state]));
  expect.soft(counts, story).toEqual([served, served, served]);
  expect.soft(Math.max(served, ...kept), story).toBeGreaterThanOrEqual(best);
  if (states.includes('foreign')) expect.soft([served, ...kept], story).toContain(300);
  return served >= best;
}

it('keeps the best copy and a foreign one if the election chooses the worst server', TIMEOUT, async () => {
  const volumes = await VolumeStates.create({}, { agent: await patchedAgent(REVERSED_RANKING), hasForeign: true });
  expect(await checkCase(volumes, ['current', 'stale', 'foreign'], new Random(1, 'starts'))).toBe(false);
});

const PROFILES = { default: Profile.DEFAULT, strict: Profile.STRICT, durable: Profile.DURABLE };

for (const [name, profile] of Object.entries(PROFILES)) {
  it.runIf(CASES > 0).each(['real', 'reversed'])(
    `${name} serves or reports the best copy with the %s ranking`,
    TIMEOUT,
    async (ranking) => {
      const agent = ranking === 'reversed' ? await patchedAgent(REVERSED_RANKING) : undefined;
      const volumes = await VolumeStates.create({ profile }, { agent, hasForeign: true });
      for (let seed = 1; seed <= CASES; seed++) {
        const random = new Random(seed, name);
        await checkCase(volumes, drawStates(random), random);
      }
    },
  );
}
