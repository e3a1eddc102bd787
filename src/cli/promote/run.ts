import { describeReplacement } from '../../contract/replacement.js';
import { BridgePod, progressTo } from '../shared/bridge-pod.js';
import type { Call } from '../shared/command.js';
import { confirm } from '../shared/confirm.js';
import { Kubectl, type KubectlProps } from '../shared/kubectl.js';
import { print, printJson } from '../shared/print.js';
import { targetOf } from '../shared/target.js';
import { describeLoss, summarizeSite } from './plan.js';
import { switchSites } from './switch.js';

type SiteOperation =
  | { readonly do: 'switch'; readonly from: KubectlProps & { readonly name?: string } }
  | { readonly do: 'force' }
  | { readonly do: 'follow'; readonly skipDump: boolean };

/** Runs `promote` or `follow` on the disaster recovery site that the command line selects. Throws if it fails. */
export async function runOnSite({ operands, json, value, has }: Call, operation: SiteOperation): Promise<void> {
  const target = targetOf(operands[0] ?? '', value('--namespace'), value('--context'));
  const bridge = new BridgePod(new Kubectl(target.kubectl), target.name);
  const steps: string[] = [];
  const report = json ? (step: string) => void steps.push(step) : print;
  const announce = async (change: string) => {
    report(change);
    if (!has('--yes')) await confirm();
  };
  if (operation.do === 'switch') {
    const {
      context = target.kubectl.context,
      namespace = target.kubectl.namespace,
      name = target.name,
    } = operation.from;
    const source = new BridgePod(new Kubectl({ context, namespace }), name);
    const [to, from] = await Promise.all([bridge.describe(), source.describe()]);
    await switchSites(bridge, source, { report, confirm: () => announce(`This demotes ${from}, and promotes ${to}.`) });
  } else {
    const site = await bridge.describe();
    const status = await bridge.status();
    const [own, other] = [summarizeSite(site, status.site), summarizeSite('the other site', status.peer)];
    if (operation.do === 'follow') {
      await announce(describeReplacement({ kept: other, destroyed: own }));
      // No timeout, because the duration of a dump depends on the amount of data.
      const options = { timeout: Number.POSITIVE_INFINITY };
      await bridge.send({ command: 'follow', skipDump: operation.skipDump }, progressTo(report), options);
    } else {
      if (status.site?.record.role === 'active')
        report(`${site} is already active, so its term (promotion counter) is not raised.`);
      else await announce(`${describeReplacement({ kept: own, destroyed: other })}\n${describeLoss(status)}`);
      await bridge.send({ command: 'force-promote' }, progressTo(report));
    }
  }
  if (json) printJson({ done: true, steps });
}
