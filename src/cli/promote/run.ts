import { describeReplacement } from '../../contract/replacement.js';
import type { promoteCommand } from '../commands/recovery.js';
import { BridgePod, progressTo } from '../shared/bridge-pod.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { confirm, requireConfirmable } from '../shared/confirm.js';
import { Kubectl } from '../shared/kubectl.js';
import { withSteps } from '../shared/progress.js';
import { targetOf } from '../shared/target.js';
import { describeLoss, summarizeSite } from './plan.js';
import { switchSites } from './switch.js';

export async function run(operand: string, options: OptionsOf<typeof promoteCommand>): Promise<void> {
  const { fromContext, fromNamespace, fromName, force = false } = options;
  const isPlanned = (fromContext ?? fromNamespace ?? fromName) !== undefined;
  if (isPlanned === force) {
    throw new UsageError('Give either --from-context for a planned switch, or --force if the other site is gone.');
  }
  requireConfirmable(options);
  const { name, kubectl } = targetOf(operand, options);
  const bridge = new BridgePod(new Kubectl(kubectl), name);
  await withSteps(options.json, async (report) => {
    const announce = async (change: string) => {
      report(change);
      if (!options.yes) await confirm();
    };
    if (force) return promoteByForce(bridge, report, announce);
    const place = { context: fromContext ?? kubectl.context, namespace: fromNamespace ?? kubectl.namespace };
    const source = new BridgePod(new Kubectl(place), fromName ?? name);
    const [to, from] = await Promise.all([bridge.describe(), source.describe()]);
    await switchSites(bridge, source, { report, confirm: () => announce(`This demotes ${from}, and promotes ${to}.`) });
  });
}

async function promoteByForce(
  bridge: BridgePod,
  report: (line: string) => void,
  announce: (change: string) => Promise<void>,
): Promise<void> {
  const site = await bridge.describe();
  const status = await bridge.status();
  const [kept, destroyed] = [summarizeSite(site, status.site), summarizeSite('the other site', status.peer)];
  if (status.site?.record.role === 'active')
    report(`${site} is already active, so its term (promotion counter) is not raised.`);
  else await announce(`${describeReplacement({ kept, destroyed })}\n${describeLoss(status)}`);
  await bridge.send({ command: 'force-promote' }, progressTo(report));
}
