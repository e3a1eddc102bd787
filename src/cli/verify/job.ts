import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job, JobSpec } from 'kubernetes-types/batch/v1.js';
import type { NamedProps } from '../../constructs/topology/props.js';
import { COMPONENT, type Labels, RUN_LABEL } from '../../contract/labels.js';
import { checkVersion, parseLogLine } from '../../contract/log.js';
import { objectNames } from '../../contract/names.js';
import { checkLine, type VerificationEvent, type VerificationReport } from '../../contract/verification.js';
import { DEFAULT_READY_TIMEOUT_SECONDS } from '../../contract/verification-limits.js';
import type { Kubectl } from '../shared/kubectl.js';
import type { KubeObject, Pod } from '../shared/kubernetes.js';
import { topologyManifest } from '../shared/manifests.js';
import { describePodProblem, podProblem } from '../status/pod-problem.js';

/** A verification Job and the objects that it depends on. */
export interface Verification {
  readonly job: KubeObject;
  /** The Job's ConfigMap and NetworkPolicy. `verify` creates them if they are missing from the cluster. */
  readonly needs: readonly KubeObject[];
}

/** Synthesizes a topology's verification Job, even if its file does not enable `verification`. */
export function verificationOf(props: NamedProps): Verification {
  const verification = props.verification || true;
  if (props.auth?.users && !props.verification) {
    throw new Error(
      `The topology '${props.name}' sets 'auth.users' but not 'verification', so there is no ACL user for the verification Job. Set 'verification: true', and apply the manifests.`,
    );
  }
  const { objects } = topologyManifest({ name: props.name, file: '', props: { ...props, verification } });
  const isVerification = ({ metadata }: KubeObject) => metadata.labels?.[COMPONENT] === 'verification';
  const job = objects.find((object) => object.kind === 'Job' && isVerification(object));
  if (!job) throw new Error(`the topology '${props.name}' has no verification`);
  const { verification: policy } = objectNames(props.name);
  const needs = objects.filter(
    (object) =>
      (object.kind === 'ConfigMap' && isVerification(object)) ||
      (object.kind === 'NetworkPolicy' && object.metadata.name === policy),
  );
  return { job, needs };
}

function readyTimeoutVariable({ spec }: KubeObject) {
  return (spec as JobSpec).template.spec?.containers[0]?.env?.find(({ name }) => name === 'READY_TIMEOUT');
}

/** Returns how long the Job waits for the topology to become ready, in ms. */
export function readyTimeoutOf(job: KubeObject): number {
  return 1000 * Number(readyTimeoutVariable(job)?.value ?? DEFAULT_READY_TIMEOUT_SECONDS);
}

/** Returns a copy of the verification Job that waits `ms` for readiness. The Job's deadline shifts accordingly. */
export function withReadyTimeout(job: KubeObject, ms: number): KubeObject {
  const copy = structuredClone(job);
  const spec = copy.spec as JobSpec;
  if (spec.activeDeadlineSeconds) spec.activeDeadlineSeconds += (ms - readyTimeoutOf(job)) / 1000;
  Object.assign(readyTimeoutVariable(copy) ?? {}, { value: String(ms / 1000) });
  return copy;
}

/** Matches the labels that Kubernetes adds to a Job, which must not be copied to a new Job. */
const CONTROLLER_LABEL = /^(batch\.kubernetes\.io\/)?(controller-uid|job-name)$/;

/**
 * Copies a verification Job under a new name, because a finished Job cannot run again. Annotations are dropped, so that
 * no GitOps tool tries to manage the copy. The copy runs at once, and only once.
 */
export function anotherRun(job: KubeObject, topology: string, id = randomBytes(4).toString('hex')): KubeObject {
  const { apiVersion, kind, metadata } = job;
  const { selector: _, manualSelector: __, ...spec } = job.spec as JobSpec;
  const name = `${objectNames(topology).verification}-${id}`;
  const runLabel = { [RUN_LABEL]: name };
  const kept = withoutController(spec.template.metadata?.labels);
  return {
    apiVersion,
    kind,
    metadata: {
      name,
      namespace: metadata.namespace,
      labels: { ...withoutController(metadata.labels), ...runLabel },
    },
    spec: {
      ...spec,
      backoffLimit: 0,
      suspend: undefined,
      template: { ...spec.template, metadata: { labels: { ...kept, ...runLabel } } },
    },
  };
}

function withoutController(labels: Labels = {}): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([key]) => !CONTROLLER_LABEL.test(key)));
}

const JOB_POLL_MS = 1000;

type JobState =
  | { readonly phase: 'waiting' | 'ended'; readonly pod?: string; readonly why: string }
  | { readonly phase: 'running'; readonly pod: string };

/** Prints the log of a verification Job. If its pod is evicted, continues with the pod that replaces it. */
export class JobLogFollower {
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
    const report = await this.readLog(pod);
    this.options.signal.throwIfAborted();
    if (report?.verdict !== 'unknown') return report;
    const state = await this.readState();
    return state.phase === 'ended' || state.pod === pod ? report : undefined;
  }

  /** Prints a pod's log until it ends. If called again for the same pod, skips the lines that were already printed. */
  private async readLog(pod: string): Promise<VerificationReport | undefined> {
    let report: VerificationReport | undefined;
    let count = 0;
    await this.kubectl.attempt(['logs', '--follow', `pod/${pod}`], {
      signal: this.options.signal,
      timeout: Number.POSITIVE_INFINITY,
      onLine: (text) => {
        const event = parseLogLine<VerificationEvent>(text);
        if (event?.event === 'report') report = event.report;
        else if (++count > (this.printedLines.get(pod) ?? 0)) {
          this.printedLines.set(pod, count);
          this.options.line(event?.message ?? text);
        }
      },
    });
    return report;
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
