import { join } from 'node:path';
import { conditionsOf } from '../../../contract/conditions.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { keptCopies } from '../storage/disk-usage.js';
import { deleteCopy } from '../storage/kept-copies.js';
import { removeKeyCount } from '../storage/key-count.js';
import { newerFormat } from '../storage/volume-format.js';
import { describeVolume, observeAtOffset, prepareCount, readableParts } from './describe-volume.js';
import { admit, awaitMaster, choose, endImport, restoreCopy, withdraw } from './promote.js';

/** The `recover` subcommand, which performs one step of `cdkrs recover` in this pod. Users do not run it themselves. */
export async function recover(settings: AgentSettings, words: readonly string[]): Promise<unknown> {
  const [step = '', operand] = words.filter((word) => !word.startsWith('--'));
  const options = { stopsAtDamage: words.includes('--stop-at-damage') };
  const steps: Record<string, () => Promise<unknown>> = {
    describe: async () => describeVolume(settings, await observeAtOffset(settings, Number(operand ?? 0)), options),
    'count-writes': async () => (await readableParts(settings, options)).writesAfter(JSON.parse(`${operand}`)),
    'prepare-count': () => prepareCount(settings, { ...options, copy: operand }),
    'end-count': () => removeKeyCount(settings.dataDir),
    choose: () => choose(settings, `${operand}`, options),
    restore: () => restoreCopy(settings, { ...options, copy: `${operand}` }),
    withdraw: () => withdraw(settings),
    result: () => awaitMaster(settings, Number(operand), words.includes('--chosen')),
    'end-import': () => endImport(settings, words.includes('--incomplete')),
    admit: () => admit(settings),
    delete: () => deleteKept(settings, `${operand}`),
  };
  if (!Object.hasOwn(steps, step)) throw new Error(`recover has no step '${step}'. Run 'cdkrs recover' instead.`);
  const [refusal] = conditionsOf({ unmet: { newerFormat: await newerFormat(settings.dataDir) } });
  if (refusal) throw new Error(`${refusal.message} Apply the newer release first.`);
  return (await steps[step]?.()) ?? {};
}

async function deleteKept({ dataDir }: AgentSettings, name: string): Promise<void> {
  const copies = await keptCopies(join(dataDir, 'redis'));
  if (!copies.some((copy) => copy.name === name)) throw new Error(`There is no kept copy named '${name}'.`);
  await deleteCopy(dataDir, name);
}
