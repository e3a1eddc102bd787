import { describeReplacement } from '../../contract/replacement.js';
import type { followCommand } from '../commands/recovery.js';
import { summarizeSite } from '../promote/run.js';
import { BridgePod } from '../shared/bridge-pod.js';
import type { OptionsOf } from '../shared/command.js';
import { confirm, requireConfirmable } from '../shared/confirm.js';
import { progressTo } from '../shared/feeder-pod.js';
import { targetOf } from '../shared/target.js';
import { withSteps } from '../shared/terminal.js';

export async function run(operand: string, options: OptionsOf<typeof followCommand>): Promise<void> {
  const { json, yes, skipDump = false } = options;
  requireConfirmable(options);
  const { name, kubectl } = targetOf(operand, options);
  const bridge = new BridgePod(kubectl, name);
  const description = await bridge.describe();
  const { site, peer } = await bridge.status();
  const replacement = { kept: summarizeSite('the other site', peer), destroyed: summarizeSite(description, site) };
  await withSteps(json, async (report) => {
    report(describeReplacement(replacement));
    if (!yes) await confirm();
    // No timeout, because the duration of a dump depends on the amount of data.
    await bridge.send({ command: 'follow', skipDump }, progressTo(report), { timeout: Number.POSITIVE_INFINITY });
  });
}
