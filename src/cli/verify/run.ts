import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job, JobSpec } from 'kubernetes-types/batch/v1.js';
import type { NamedProps } from '../../constructs/topology/props.js';
import { checkVersion, parseLogLine } from '../../contract/log.js';
import {
  COMPONENT,
  type Labels,
  objectNames,
  REVISION_ANNOTATION,
  RUN_LABEL,
  VERIFIES_ANNOTATION,
} from '../../contract/names.js';
import {
  type CheckReport,
  checkLine,
  type VerificationEvent,
  type VerificationReport,
} from '../../contract/verification.js';
import {
  DEFAULT_READY_TIMEOUT_SECONDS,
  DRILL_ALLOWANCE_MS,
  DRILL_LIMIT_SECONDS,
  readyTimeoutCount,
} from '../../contract/verification-limits.js';
import type { verifyCommand } from '../commands/operations.js';
import { EXIT, interruptible, type OptionsOf } from '../shared/command.js';
import type { Kubectl } from '../shared/kubectl.js';
import { type KubeObject, kubectlName, newestFirst, type Pod, type Workload } from '../shared/kubernetes.js';
import { topologyManifest } from '../shared/manifests.js';
import { counted } from '../shared/phrases.js';
import { describePodProblem, podProblem } from '../shared/pod-problem.js';
import { type Target, targetOf } from '../shared/target.js';
import { colored, print, printJson, withProgress } from '../shared/terminal.js';
import { NO_MASTER, rootCauses, withTarget } from '../status/evaluation.js';
import { leftoversIn, objectFindings, observeObjects } from '../status/objects.js';
import { membersOf } from '../status/observe.js';
import { podFindings } from '../status/pod-findings.js';
import { observeRefusals, refusalFindings } from '../status/refused-pods.js';
import { deploymentFindings, serviceFindings } from '../status/routing-findings.js';
import { VERDICT_COLORS } from '../status/table.js';
import { withRollout } from '../status/update-findings.js';

export interface VerifyOptions {
  readonly signal: AbortSignal;
  /** Whether to keep the Job after it has finished. */
  readonly keep: boolean;
  /** Receives each line of progress output. */
  readonly line: (text: string) => void;
  /** How long to wait for the objects, and then for readiness, in ms. @default - the Job's `readyTimeout` */
  readonly timeout?: number;
  /** The failover drill to run after the checks. @default - none, even if the topology's Job has a drill */
  readonly drill?: keyof typeof DRILL_LIMIT_SECONDS;
}

export interface VerifyResult {
  /** The name of the verification Job. Undefined if no Job was created because the topology's objects are broken. */
  readonly job?: string;
  /** The verification's report. @default - the Job ended without a report */
  readonly report?: VerificationReport;
  /** The reason why there is no report. */
  readonly why?: string;
}

export async function run(operand: string, options: OptionsOf<typeof verifyCommand>): Promise<number> {
  const { json, keep = false, timeout, drill } = options;
  const target = targetOf(operand, options);
  const { report, why, job } = await interruptible((signal) =>
    withProgress(json, (line) => verifyInCluster(target, { signal, keep, line, timeout, drill })),
  );
  const exitCode = report?.exitCode ?? EXIT.unknown;
  if (json) {
    printJson(report ?? { verdict: 'unknown', exitCode, job, error: { message: why } });
  } else if (report) {
    const { topology, verdict, checks, milliseconds } = report;
    const seconds = (milliseconds / 1000).toFixed(1);
    print(
      `${topology}: ${colored(VERDICT_COLORS[verdict], verdict)}, ${counted(checks.length, 'check')} in ${seconds} s`,
    );
  } else {
    print(`${target.name}: health unknown: ${why}`);
  }
  return exitCode;
}

/**
 * Checks the topology's objects, then creates the verification Job and follows its log. The Job is deleted afterwards,
 * even after Ctrl-C.
 * @throws Error if the Job could not be created
 */
async function verifyInCluster(target: Target, options: VerifyOptions): Promise<VerifyResult> {
  const { kubectl } = target;
  const { job, needs } = target.props ? verificationOf(target.props) : await lastVerification(target.name, kubectl);
  const timeout = options.timeout ?? readyTimeoutOf(job);
  const startedAt = new Date();
  const { failed, sets } = await checkObjects(target, [job, ...needs], { ...options, timeout });
  for (const { found, fix } of failed)
    options.line(checkLine('FAIL', 'objects', `${found}\nto fix: ${fix}`.replaceAll('\n', '\n      ')));
  if (failed.length > 0) return { report: reportOf(target.name, startedAt, failed) };
  const timed = options.timeout === undefined ? job : withReadyTimeout(job, timeout);
  const run = withRevisions(anotherRun(withDrill(timed, options.drill), target.name), sets);
  const missing = await missingOf(needs, kubectl, options.signal);
  const created = [run, ...missing];
  const name = run.metadata.name;
  try {
    options.signal.throwIfAborted();
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...missing, run] });
    // Ctrl-C must not interrupt this call, because the cleanup needs to know whether the objects were created.
    await kubectl.run(['create', '-f', '-'], { stdin: list, uninterruptible: true });
    options.line(`created job/${name}`);
    const { report, why } = await new JobLogFollower(kubectl, name, options).follow();
    if (options.keep) created.length = 0;
    return { job: name, report, why };
  } finally {
    const remove = ['delete', ...created.map(kubectlName), '--ignore-not-found', '--wait=false'];
    if (created.length > 0) await kubectl.run(remove, { uninterruptible: true });
  }
}

function reportOf(topology: string, startedAt: Date, checks: readonly CheckReport[]): VerificationReport {
  const isUnhealthy = checks.some(({ verdict }) => verdict === 'unhealthy');
  return {
    report: 'redis-sentinel-verification',
    version: 1,
    topology,
    mode: 'verify',
    verdict: isUnhealthy ? 'unhealthy' : 'unknown',
    exitCode: isUnhealthy ? EXIT.failed : EXIT.unknown,
    startedAt: startedAt.toISOString(),
    milliseconds: Date.now() - startedAt.getTime(),
    master: null,
    checks,
  };
}

async function lastVerification(topology: string, kubectl: Kubectl): Promise<Verification> {
  const objects = await kubectl.listTopology('jobs,statefulsets', topology);
  // After a revert, the newest Job is not the current one. A copy that `--keep` has left may be outdated too.
  const leftovers = leftoversIn(topology, objects);
  const items = objects
    .filter(({ metadata: { labels = {} } }) => labels[COMPONENT] === 'verification' && !(RUN_LABEL in labels))
    .filter((job) => !leftovers.includes(job));
  const [job] = newestFirst(items);
  if (job) return { job, needs: [] };
  throw new Error(
    `There is no verification Job of '${topology}' in this namespace to run again. ` +
      "Set 'verification: true' in the topology and apply it, or choose another namespace with --namespace. " +
      'A topology in YAML also works without that, if you pass its file.',
  );
}

async function missingOf(needs: readonly KubeObject[], kubectl: Kubectl, signal: AbortSignal): Promise<KubeObject[]> {
  if (needs.length === 0) return [];
  const found = await kubectl.run(['get', ...needs.map(kubectlName), '--ignore-not-found', '-o', 'name'], { signal });
  // Strip the API group, as in `networkpolicy.networking.k8s.io/NAME`.
  const existing = found.split('\n').map((line) => line.replace(/^([^./]+)[^/]*\//, '$1/'));
  return needs.filter((object) => !existing.includes(kubectlName(object)));
}

const OBJECT_POLL_MS = 2000;

/**
 * Checks the topology's Kubernetes objects from the CLI, because the verification Job has no access to the API server.
 * @param planned the Job and the objects that will be created with it
 * @returns a failed check for each root cause, and the StatefulSets
 */
async function checkObjects(
  target: Target,
  planned: readonly KubeObject[],
  { signal, timeout, line }: VerifyOptions & { readonly timeout: number },
): Promise<{ readonly failed: readonly CheckReport[]; readonly sets: readonly Workload[] }> {
  const began = Date.now();
  let waitingFor: string | undefined;
  for (;;) {
    const { findings, sets } = await findProblems(target, planned, signal);
    const problems = findings.filter(({ kind }) => kind !== 'warning');
    const milliseconds = Date.now() - began;
    if (problems.length === 0 || milliseconds >= timeout || problems.some(({ isTransient }) => !isTransient)) {
      for (const { kind, message } of findings) if (kind === 'warning') line(checkLine('warn', 'objects', message));
      const failed = withTarget(problems, target).map(({ kind, message, fix }): CheckReport => {
        const verdict = kind === 'unknown' ? 'unknown' : 'unhealthy';
        return { name: 'objects', verdict, milliseconds, found: message, fix };
      });
      return { failed, sets };
    }
    if (waitingFor !== problems[0]?.message) line(checkLine('wait', 'objects', `${problems[0]?.message}`));
    waitingFor = problems[0]?.message;
    await sleep(OBJECT_POLL_MS, undefined, { signal });
  }
}

async function findProblems({ name: topology, kubectl }: Target, planned: readonly KubeObject[], signal: AbortSignal) {
  const listed = await kubectl.listTopology('pods,statefulsets', topology, { signal });
  const objects = await observeObjects(topology, listed, kubectl, { signal }, planned);
  const { pods, sets } = membersOf(listed);
  const findings = rootCauses([
    ...refusalFindings(await observeRefusals(topology, objects, kubectl, { signal })),
    ...objectFindings(topology, objects),
    ...podFindings(pods, sets),
    // Skip the findings that may be due to a missing master, because the Job checks the master itself.
    ...[...deploymentFindings(objects)].filter(({ about }) => !about?.includes(NO_MASTER)),
    ...serviceFindings(topology, objects),
  ]);
  const statefulSets = listed.filter(({ kind }) => kind === 'StatefulSet') as Workload[];
  return { findings: withRollout(topology, findings, objects), sets: statefulSets };
}

/** A verification Job and the objects that it depends on. */
export interface Verification {
  readonly job: KubeObject;
  /** The Job's ConfigMap and NetworkPolicy. `verify` creates them if they are missing from the cluster. */
  readonly needs: readonly KubeObject[];
}

/** Synthesizes a topology's verification Job, even if its file does not enable `verification`. */
export function verificationOf(props: NamedProps): Verification {
  const verification = props.verification || true;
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

function variableIn({ spec }: KubeObject, variable: string) {
  return (spec as JobSpec).template.spec?.containers[0]?.env?.find(({ name }) => name === variable);
}

/** Returns a copy of the verification Job that waits for the rollouts of these StatefulSets. A file may not be applied yet. */
function withRevisions(job: KubeObject, sets: readonly Workload[]): KubeObject {
  const copy = structuredClone(job);
  const { template } = copy.spec as JobSpec;
  const revisions = sets.flatMap(({ spec }) => spec.template.metadata?.annotations?.[REVISION_ANNOTATION] ?? []);
  template.metadata = { ...template.metadata, annotations: { [VERIFIES_ANNOTATION]: revisions.join(' ') } };
  return copy;
}

/** Returns how long the Job waits for the topology to become ready, in ms. */
function readyTimeoutOf(job: KubeObject): number {
  return 1000 * Number(variableIn(job, 'READY_TIMEOUT')?.value ?? DEFAULT_READY_TIMEOUT_SECONDS);
}

/** Returns a copy of the verification Job that waits `ms` for readiness. The Job's deadline shifts accordingly. */
function withReadyTimeout(job: KubeObject, ms: number): KubeObject {
  const copy = structuredClone(job);
  const spec = copy.spec as JobSpec;
  const pods = variableIn(job, 'REVISIONS') ? (variableIn(job, 'MEMBER_AGENTS')?.value?.split(',').length ?? 0) : 0;
  if (spec.activeDeadlineSeconds)
    spec.activeDeadlineSeconds += (readyTimeoutCount(pods) * (ms - readyTimeoutOf(job))) / 1000;
  Object.assign(variableIn(copy, 'READY_TIMEOUT') ?? {}, { value: String(ms / 1000) });
  return copy;
}

/** Returns a copy of the verification Job that runs this drill, or none. The Job's own drill keeps its `limit`. */
function withDrill(job: KubeObject, drill: VerifyOptions['drill']): KubeObject {
  const copy = structuredClone(job);
  const spec = copy.spec as JobSpec;
  const [container] = spec.template.spec?.containers ?? [];
  const mode = container?.env?.find(({ name }) => name === 'MODE');
  if (!container || !mode || mode.value === drill) return copy;
  mode.value = drill ?? 'verify';
  container.env = container.env?.filter(({ name }) => name !== 'DRILL_LIMIT');
  if (drill && spec.activeDeadlineSeconds)
    spec.activeDeadlineSeconds += DRILL_LIMIT_SECONDS[drill] + DRILL_ALLOWANCE_MS / 1000;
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
