import { setTimeout as sleep } from 'node:timers/promises';
import type { BridgeEvent } from '../../contract/site.js';
import { progressTo, type SiteBridge } from '../shared/bridge-pod.js';
import { planSwitch, type SiteSwitchStep } from './plan.js';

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
