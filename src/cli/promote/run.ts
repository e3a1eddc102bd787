import { setTimeout as sleep } from 'node:timers/promises';
import { type DataSummary, describeReplacement } from '../../contract/replacement.js';
import {
  type BridgeEvent,
  type BridgeStatus,
  dataOfSite,
  lastSecond,
  type SiteStatus,
  whyNotPromotable,
} from '../../contract/site.js';
import { movedTo } from '../../contract/writer.js';
import type { promoteCommand } from '../commands/recovery.js';
import { announceBest, elect } from '../recover/election.js';
import { surveyVolumes } from '../recover/survey.js';
import { BridgePod, type SiteBridge } from '../shared/bridge-pod.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { confirm, requireConfirmable } from '../shared/confirm.js';
import { progressTo } from '../shared/feeder-pod.js';
import { Kubectl } from '../shared/kubectl.js';
import { type Target, targetOf } from '../shared/target.js';
import { withSteps } from '../shared/terminal.js';

export async function run(operand: string, options: OptionsOf<typeof promoteCommand>): Promise<void> {
  const { fromContext, fromNamespace, fromName, force = false } = options;
  const isPlanned = (fromContext ?? fromNamespace ?? fromName) !== undefined;
  if (isPlanned === force) {
    throw new UsageError('Give either --from-context for a planned switch, or --force if the other site is gone.');
  }
  requireConfirmable(options);
  const { name, kubectl } = targetOf(operand, options);
  const bridge = new BridgePod(kubectl, name);
  await withSteps(options.json, async (report) => {
    const announce = async (change: string) => {
      report(change);
      if (!options.yes) await confirm();
    };
    if (force) return promoteByForce({ name, kubectl }, bridge, report, announce);
    const place = { context: fromContext ?? kubectl.context, namespace: fromNamespace ?? kubectl.namespace };
    const source = new BridgePod(new Kubectl(place), fromName ?? name);
    const [to, from] = await Promise.all([bridge.describe(), source.describe()]);
    await switchSites(bridge, source, { report, confirm: () => announce(`This demotes ${from}, and promotes ${to}.`) });
  });
}

async function promoteByForce(
  target: Pick<Target, 'name' | 'kubectl'>,
  bridge: BridgePod,
  report: (line: string) => void,
  announce: (change: string) => Promise<void>,
): Promise<void> {
  const site = await bridge.describe();
  const [status, survey] = await Promise.all([bridge.status(), surveyVolumes(target)]);
  const promote = () => bridge.send({ command: 'force-promote' }, progressTo(report));
  if (status.site?.record.role === 'active') {
    report(`${site} is already active, so its writer term is not raised.`);
    return promote();
  }
  const best = announceBest(survey, report);
  const kept = { ...summarizeSite(site, status.site), ...(best && { keys: best.announced.keys }) };
  const destroyed = summarizeSite('the other site', status.peer);
  await announce(`${describeReplacement({ kept, destroyed })}\n${describeLoss(status)}`);
  return best ? report(await elect(survey, best, promote)) : promote();
}

export interface SwitchOptions {
  readonly report: (line: string) => void;
  /** Asks the user for confirmation, and throws to cancel. Called once, before the first change. */
  confirm(): Promise<void>;
  /** How long to wait for both sites to become ready for the next step. @default 60 s */
  readonly timeoutMs?: number;
}

const SITE_POLL_MS = 500;
/**
 * The maximum number of attempts for each step of `promote`. `switch` promotes the standby, and `reactivate` makes the
 * demoted site active again. `reactivate` gets one extra attempt, so that the original site ends up active if every
 * `switch` fails.
 */
const MAX_STEPS = { switch: 2, reactivate: 3 };

/**
 * Promotes the standby `target` and demotes the active site `source`, without losing a write. Throws unless `target`
 * has a master afterwards.
 */
export async function switchSites(target: SiteBridge, source: SiteBridge, options: SwitchOptions): Promise<void> {
  const { report } = options;
  const taken = { switch: 0, reactivate: 0 };
  let isConfirmed = false;
  for (;;) {
    const step = await nextStep(target, source, options);
    if (step === 'finish') return report('The switch is complete.');
    const isSwitch = step === 'switch';
    if (taken[step] >= MAX_STEPS[step]) {
      throw new Error("The switch failed, but no write was lost. Run 'cdkrs status' on both sites.");
    }
    if (!isConfirmed) {
      await options.confirm();
      isConfirmed = true;
      // The user can take minutes to confirm, so plan the step again from the current state.
      continue;
    }
    taken[step]++;
    if (!isSwitch)
      report('The standby lacks the last writes. Making the demoted site active again, so that it can send them.');
    const [to, from] = isSwitch ? [target, source] : [source, target];
    await switchRoles(to, from, report).catch((error: Error) => report(`Warning: ${error.message}`));
  }
}

async function nextStep(target: SiteBridge, source: SiteBridge, options: SwitchOptions) {
  const { report, timeoutMs = 60_000 } = options;
  const deadline = performance.now() + timeoutMs;
  for (let hasReported = false; ; hasReported = true) {
    const step = await Promise.all([target.status(), source.status()]).then(
      (statuses) => planSwitch(...statuses),
      ({ message }: Error): SiteSwitchStep => ({ do: 'wait', reason: message }),
    );
    if (step.do === 'refuse') throw new Error(step.reason);
    if (step.do !== 'wait') return step.do;
    if (performance.now() > deadline) throw new Error(`${step.reason} Repeat this command when that is fixed.`);
    if (!hasReported) report(`Waiting: ${step.reason}`);
    await sleep(SITE_POLL_MS);
  }
}

/**
 * Promotes the site `to` and demotes the site `from`.
 *
 * The promote command is sent first, and waits in the pod until the demotion is done. This keeps kubectl's startup time
 * out of the write pause, which begins with the demotion.
 */
async function switchRoles(to: SiteBridge, from: SiteBridge, report: (line: string) => void): Promise<void> {
  const show = progressTo(report);
  let demotion: Promise<void> | undefined;
  const onEvent = (event: BridgeEvent) => {
    if (event.event === 'accepted') {
      demotion = from.send({ command: 'demote' }, show).catch((error: Error) => report(`Warning: ${error.message}`));
    }
    show(event);
  };
  await to.send({ command: 'promote' }, onEvent).finally(() => demotion);
}

/**
 * The next step of the `promote` command.
 * - `switch` demotes the active site and promotes the standby.
 * - `reactivate` undoes the demotion after an incomplete `switch`, so that the standby can catch up.
 */
export type SiteSwitchStep =
  | { readonly do: 'finish' | 'switch' | 'reactivate' }
  | { readonly do: 'wait'; readonly reason: string }
  | { readonly do: 'refuse'; readonly reason: string };

/**
 * A planned promotion starts only if the standby lags by at most this many seconds. The limit is small, because the
 * promotion pauses writes until the standby has caught up.
 */
const MAX_LAG_SECONDS = 3;

const SAME_SITE =
  'Both sites have the same ID. Either --context and --from-context select the same site, or the volumes of one site were copied from the other.';

/**
 * Returns the next step to promote the site `target` and demote the site `source`. The step depends only on the current
 * state of both sites, so repeating `promote` resumes an interrupted run.
 *
 * The first matching rule applies:
 * 1. If `target` and `source` are the same site, refuse.
 * 2. If the sites are not connected to each other, wait.
 * 3. If both sites are active, or if the standby is blocked from replicating the active site, refuse.
 * 4. If only the target is active, finish as soon as it has a master.
 * 5. If only the source is active, switch as soon as the target is in sync and all servers are ready.
 * 6. If neither site is active and the target has all of the source's writes, switch.
 * 7. If the source was demoted but the target lacks some of its writes, reactivate the source. The target can catch up
 *   only from an active site.
 * 8. Otherwise, wait.
 */
export function planSwitch(target: BridgeStatus, source: BridgeStatus): SiteSwitchStep {
  const [to, from] = [target.site, source.site];
  if (to && to.id === from?.id) return { do: 'refuse', reason: SAME_SITE };
  if (!to || !target.peer) return wait(`The site to promote is not ready. ${target.text}`);
  if (!from || !source.peer) return wait(`The site to demote is not ready. ${source.text}`);
  if (target.peer.id !== from.id || source.peer.id !== to.id) {
    return wait("The two sites do not name each other in 'standbyOf'. Check the contexts and the namespaces.");
  }
  if (to.record.role === 'active') {
    if (from.record.role === 'active') return { do: 'refuse', reason: target.text };
    if (source.state === 'blocked') {
      return {
        do: 'refuse',
        reason: `The site to promote is already active, but the other site cannot follow it as a standby. ${source.text}`,
      };
    }
    return to.hasMaster ? { do: 'finish' } : wait('The promoted site has no master yet.');
  }
  if (from.record.role === 'active') return fromActive(target, to, from);
  const problem = whyNotPromotable(to, from);
  if (problem === undefined) return { do: 'switch' };
  return from.record.role === 'demoted' && !whyNotPromotable(from, to) ? { do: 'reactivate' } : wait(problem);
}

function fromActive({ state, text, lagSeconds }: BridgeStatus, to: SiteStatus, from: SiteStatus): SiteSwitchStep {
  if (state === 'blocked') return { do: 'refuse', reason: text };
  if (state !== 'following' || lagSeconds === undefined) return wait(`The standby is not in sync. ${text}`);
  if (lagSeconds > MAX_LAG_SECONDS) return wait(`The standby is ${lagSeconds} s behind.`);
  if ([to, from].every(({ isSettled, isLinked }) => isSettled && isLinked)) return { do: 'switch' };
  return wait("A planned switch needs all pods of both sites. Run 'cdkrs status' on each.");
}

function wait(reason: string): SiteSwitchStep {
  return { do: 'wait', reason };
}

/** Describes the writes that could be lost if this standby is promoted with `--force`. */
export function describeLoss({ state, site, peer, lagSeconds }: BridgeStatus): string {
  const sentences: string[] = [];
  if (lagSeconds === undefined)
    sentences.push("Its replication lag is unknown, so it may lack some or all of the other site's data.");
  else {
    sentences.push(
      `The writes of the last ${lagSeconds} s may be missing, as well as any writes that the other site still accepts.`,
    );
    // A server may load older data from its files when it restarts.
    if (!site?.position)
      sentences.push('Servers have stopped or restarted since the lag was measured, so more writes may be missing.');
  }
  const external = movedTo(site?.record) ?? movedTo(peer?.record);
  if (external) {
    sentences.push(`A cutover has moved the writes to ${external}, which stays writable. Stop all writes there first.`);
  }
  if (peer?.record.role === 'active') {
    sentences.push('The other site is still active.');
    if (state === 'following') sentences.push('A planned switch (--from-context) would lose nothing.');
  }
  return sentences.join(' ');
}

/** Summarizes a site's data. The last write of a read-only site is the last heartbeat that it has received. */
export function summarizeSite(name: string, site: SiteStatus | undefined): DataSummary {
  if (!site) return { name };
  const second = lastSecond(site.heartbeats);
  const data = dataOfSite(name, site);
  return data.lastWrite || second === 0 ? data : { ...data, lastWrite: new Date(second * 1000).toISOString() };
}
