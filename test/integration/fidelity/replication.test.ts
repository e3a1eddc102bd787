// @module-tag long
import { describe, expect, it } from 'vitest';
import { expectWithin, type Measure, playModels } from './support/compare.js';
import { playModel } from './support/model.js';
import { playReal } from './support/real.js';
import type { Scenario, Seen, Stage } from './support/stage.js';

const alone = { sentinels: 0 };

/** Returns steps that write every 100 ms. */
function writes(from: number, to: number, server = 0): Scenario['steps'] {
  const steps: { at: number; act: (stage: Stage) => void }[] = [];
  for (let at = from; at < to; at += 100) steps.push({ at, act: (stage) => stage.write(server) });
  return steps;
}

function inOrder(...steps: Scenario['steps'][]): Scenario['steps'] {
  return steps.flat().sort((one, other) => one.at - other.at);
}

const firstOf =
  (what: string, after = 0): Measure =>
  (seen: readonly Seen[]) =>
    seen.find((event) => event.what === what && event.at >= after)?.at;

/** Returns the numbers of full syncs and partial resyncs that a server has served. */
async function syncs(scenario: Scenario, server: number): Promise<{ real: number[]; model: number[] }> {
  const real: number[] = [];
  await playReal(scenario, async (engines) => {
    const info = await engines.info(server);
    real.push(Number(info.get('sync_full')), Number(info.get('sync_partial_ok')));
  });
  const feed = playModel(1, scenario).world.servers[server]?.feed;
  return { real, model: [feed?.fullSyncs ?? -1, feed?.continued ?? -1] };
}

describe('real and simulated servers', () => {
  it('stop confirming when the only replica hangs, reject writes after max-lag, and recover when it resumes', async () => {
    const scenario: Scenario = {
      ...alone,
      servers: 2,
      lasts: 9000,
      steps: inOrder(writes(0, 8500), [
        { at: 1000, act: (stage) => stage.stop(1) },
        { at: 6000, act: (stage) => stage.resume(1) },
      ]),
    };
    const real = await playReal(scenario);
    const models = playModels(scenario);
    expectWithin('the first write that nobody confirms', firstOf('OK 0'), real, models);
    expectWithin('the first write that is refused', firstOf('NOREPLICAS'), real, models);
    expectWithin('the first write that is confirmed again', firstOf('OK 1', 5000), real, models);
  });

  it('block writes during a pause and execute them afterwards', async () => {
    const scenario: Scenario = {
      ...alone,
      servers: 2,
      lasts: 4000,
      steps: inOrder(writes(1000, 1200), [{ at: 800, act: (stage) => stage.pause(0, 2000) }]),
    };
    const real = await playReal(scenario);
    const models = playModels(scenario);
    expectWithin('the first answer', firstOf('OK 1'), real, models);
  });

  it('give the other replicas a partial resync after a promotion', async () => {
    const scenario: Scenario = {
      ...alone,
      servers: 3,
      lasts: 3500,
      steps: inOrder(writes(0, 500), [
        { at: 1500, act: (stage) => stage.follow(1) },
        { at: 1700, act: (stage) => stage.follow(2, 1) },
      ]),
    };
    const { real, model } = await syncs(scenario, 1);
    expect(real).toEqual([0, 1]);
    expect(model).toEqual(real);
  });

  it('give a partial resync to a former master that has not diverged', async () => {
    const scenario: Scenario = {
      ...alone,
      servers: 2,
      lasts: 3500,
      steps: inOrder(writes(0, 500), [
        { at: 1500, act: (stage) => stage.follow(1) },
        { at: 1700, act: (stage) => stage.follow(0, 1) },
      ]),
    };
    const { real, model } = await syncs(scenario, 1);
    expect(real).toEqual([0, 1]);
    expect(model).toEqual(real);
  });

  it('give a full sync to a former master that has diverged', async () => {
    const scenario: Scenario = {
      ...alone,
      servers: 3,
      lasts: 4500,
      steps: inOrder(writes(0, 500), writes(1600, 1900), [
        { at: 1500, act: (stage) => stage.follow(1) },
        { at: 2200, act: (stage) => stage.follow(0, 1) },
      ]),
    };
    const { real, model } = await syncs(scenario, 1);
    expect(real).toEqual([1, 0]);
    expect(model).toEqual(real);
  });
});
