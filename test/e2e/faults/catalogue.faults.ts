import { afterAll, describe, expect, it } from 'vitest';
import { withDiagnostics } from '../cluster/support/diagnostics.js';
import type { CatalogueFault } from './fault.js';
import type { Outcome } from './outcome.js';
import { keep } from './results.js';
import { count, engines, faultsFor, possible, profiles, randomOrder, seed, times } from './selection.js';
import { Stage } from './stage.js';
import { factsOf, topologyOf } from './topologies.js';
import { tryFault } from './trial.js';

const topologies = profiles.flatMap((profile) => engines.map((engine) => ({ profile, engine })));

describe.each(topologies)('the topology $profile on $engine', ({ profile, engine }) => {
  const faults = faultsFor(factsOf(topologyOf(profile, engine), profile));
  /** The healthy topology that the previous fault left behind. */
  let shared: Stage | undefined;

  afterAll(() => shared?.delete());

  const keepsItsPromises = async (fault: CatalogueFault, order?: Outcome['order']) => {
    const stage = (fault.shape ? undefined : shared) ?? (await Stage.build(profile, engine, fault.shape));
    if (!fault.shape) shared = undefined;
    try {
      await withDiagnostics([stage.deployment], async () => {
        const outcome = await tryFault(stage, fault, order);
        keep(outcome);
        // Reuse only a healthy topology. A broken one would fail all later tests.
        if (outcome.healthyAfter && !fault.shape) shared = stage;
        expect(outcome.broken).toEqual([]);
      });
    } finally {
      if (shared !== stage) await stage.delete();
    }
  };

  describe.skipIf(times === 0)('meets its guarantees for each fault separately', () => {
    for (const fault of faults) {
      for (let time = 1; time <= times; time++) {
        const name = times > 1 ? `${fault.name}, ${time} of ${times}` : fault.name;
        it.skipIf(!possible(fault))(name, () => keepsItsPromises(fault));
      }
    }
  });

  describe.skipIf(count === 0)(`meets its guarantees for faults in random order ${seed}`, () => {
    for (const [turn, fault] of randomOrder(faults.filter(possible), count, seed).entries()) {
      it(`${turn + 1}: ${fault.name}`, () => keepsItsPromises(fault, { seed, turn }));
    }
  });
});
