import { setTimeout as sleep } from 'node:timers/promises';
import type { Job } from 'kubernetes-types/batch/v1.js';
import { RUN_LABEL } from '../../contract/labels.js';
import { checkVersion, parseLogLine } from '../../contract/log.js';
import { checkLine, type VerificationEvent, type VerificationReport } from '../../contract/verification.js';
import type { Kubectl } from '../shared/kubectl.js';
import type { Pod } from '../shared/kubernetes.js';
import { describePodProblem, podProblem } from '../status/pod-problem.js';

const JOB_POLL_MS = 1000;

type JobState =
  | { readonly phase: 'waiting' | 'ended'; readonly pod?: string; readonly why: string }
  | { readonly phase: 'running'; readonly pod: string };

/** Prints the log of a verification Job. If its pod is evicted, continues with the pod that replaces it. */
export class JobLogFollower {
  private report?: VerificationReport;
  private readonly printedLines = new Map<string, number>();
  private waitingFor?: string;

  constructor(
    private readonly kubectl: Kubectl,
    private readonly job: string,
    private readonly options: { readonly signal: AbortSignal; readonly line: (text: string) => void },
  ) {}

  /** Prints the Job's log until the Job ends. Returns its report, or the reason why there is no report. */
  async follow(): Promise<{ readonly report?: VerificationReport; readonly why?: string }> {
    const { signal, line } = this.options;
    for (;;) {
      const state = await this.readState();
      signal.throwIfAborted();
      if (state.phase === 'waiting') {
        if (this.waitingFor !== state.why) line(checkLine('wait', 'pod', state.why));
        this.waitingFor = state.why;
      } else {
        const report = state.pod === undefined ? undefined : await this.readReport(state.pod);
        if (report) return { report: checkVersion(report, 1) };
        if (state.phase === 'ended') return { why: state.why };
      }
      await sleep(JOB_POLL_MS, undefined, { signal });
    }
  }

  /**
   * Prints a pod's log and returns the verification report in it, if any. Discards a report with the verdict `unknown`
   * if the Job is retrying in another pod, as it does after an eviction.
   */
  private async readReport(pod: string): Promise<VerificationReport | undefined> {
    await this.readLog(pod);
    this.options.signal.throwIfAborted();
    const { report } = this;
    this.report = undefined;
    if (report?.verdict !== 'unknown') return report;
    const state = await this.readState();
    return state.phase === 'ended' || state.pod === pod ? report : undefined;
  }

  /** Prints a pod's log until it ends. If called again for the same pod, skips the lines that were already printed. */
  private async readLog(pod: string): Promise<void> {
    let count = 0;
    await this.kubectl.attempt(['logs', '--follow', `pod/${pod}`], {
      signal: this.options.signal,
      timeout: Number.POSITIVE_INFINITY,
      onLine: (text) => {
        const event = parseLogLine<VerificationEvent>(text);
        if (event?.event === 'report') this.report = event.report;
        else if (++count > (this.printedLines.get(pod) ?? 0)) {
          this.printedLines.set(pod, count);
          this.options.line(event?.message ?? text);
        }
      },
    });
  }

  private async readState(): Promise<JobState> {
    const items = await this.kubectl.list('jobs,pods', { [RUN_LABEL]: this.job }, { signal: this.options.signal });
    const job = items.find(({ kind }) => kind === 'Job') as Job | undefined;
    const found = (items.filter(({ kind }) => kind === 'Pod') as Pod[]).find((one) => !isDisrupted(one));
    const pod = found?.metadata.name;
    const phase = found?.status?.phase;
    const failed = job?.status?.conditions?.find(({ type, status }) => type === 'Failed' && status === 'True');
    if (pod !== undefined && phase === 'Running') return { phase: 'running', pod };
    if (failed || phase === 'Failed' || phase === 'Succeeded') {
      return { phase: 'ended', pod, why: failed?.message ?? 'The Job finished without a report.' };
    }
    if (!job) return { phase: 'ended', why: 'The Job was deleted.' };
    if (!found) return { phase: 'waiting', why: 'The Job has no pod yet.' };
    const problem = podProblem(found, true);
    return {
      phase: 'waiting',
      why: `The pod ${problem ? describePodProblem(found.metadata.name, problem).message : 'is starting'}.`,
    };
  }
}

function isDisrupted({ status }: Pod): boolean {
  return status?.conditions?.some(({ type, status }) => type === 'DisruptionTarget' && status === 'True') ?? false;
}
