import { setTimeout as sleep } from 'node:timers/promises';
import { COMPONENT, RUN_LABEL } from '../../contract/labels.js';
import { type CheckReport, checkLine, type VerificationReport } from '../../contract/verification.js';
import type { verifyCommand } from '../commands/operations.js';
import { EXIT, type OptionsOf } from '../shared/command.js';
import { interruptible } from '../shared/interrupt.js';
import type { Kubectl } from '../shared/kubectl.js';
import { type KubeObject, kubectlName, newestFirst } from '../shared/kubernetes.js';
import { counted } from '../shared/phrases.js';
import { type Target, targetOf } from '../shared/target.js';
import { colored, print, printJson, withProgress } from '../shared/terminal.js';
import { NO_MASTER, rootCauses, withTarget } from '../status/evaluation.js';
import { leftoversIn, objectFindings, observeObjects } from '../status/objects.js';
import { membersOf } from '../status/observe.js';
import { podFindings } from '../status/pod-findings.js';
import { deploymentFindings, serviceFindings } from '../status/routing-findings.js';
import { VERDICT_COLORS } from '../status/table.js';
import {
  anotherRun,
  JobLogFollower,
  readyTimeoutOf,
  type Verification,
  verificationOf,
  withReadyTimeout,
} from './job.js';

export interface VerifyOptions {
  readonly signal: AbortSignal;
  /** Whether to keep the Job after it has finished. */
  readonly keep: boolean;
  /** Receives each line of progress output. */
  readonly line: (text: string) => void;
  /** How long to wait for the objects, and then for readiness, in ms. @default - the Job's `readyTimeout` */
  readonly timeout?: number;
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
  const { json, keep = false, timeout } = options;
  const target = targetOf(operand, options);
  const { report, why, job } = await interruptible((signal) =>
    withProgress(json, (line) => verifyInCluster(target, { signal, keep, line, timeout })),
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
  const failed = await checkObjects(target, [job, ...needs], { ...options, timeout });
  for (const { found, fix } of failed) options.line(checkLine('FAIL', 'objects', `${found}\n      to fix: ${fix}`));
  if (failed.length > 0) return { report: reportOf(target.name, startedAt, failed) };
  const run = anotherRun(options.timeout === undefined ? job : withReadyTimeout(job, timeout), target.name);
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
      "Pass the topology's file instead, or choose another namespace with --namespace.",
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
 * @returns a failed check for each root cause
 */
async function checkObjects(
  target: Target,
  planned: readonly KubeObject[],
  { signal, timeout, line }: Required<VerifyOptions>,
): Promise<CheckReport[]> {
  const began = Date.now();
  let waitingFor: string | undefined;
  for (;;) {
    const findings = await findProblems(target, planned, signal);
    const problems = findings.filter(({ kind }) => kind !== 'warning');
    const milliseconds = Date.now() - began;
    if (problems.length === 0 || milliseconds >= timeout || problems.some(({ isTransient }) => !isTransient)) {
      for (const { kind, message } of findings) if (kind === 'warning') line(checkLine('warn', 'objects', message));
      return withTarget(problems, target).map(({ kind, message, fix }) => {
        const verdict = kind === 'unknown' ? 'unknown' : 'unhealthy';
        return { name: 'objects', verdict, milliseconds, found: message, fix };
      });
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
  return rootCauses([
    ...objectFindings(topology, objects),
    ...podFindings(pods, sets),
    // Skip the findings that may be due to a missing master, because the Job checks the master itself.
    ...[...deploymentFindings(objects)].filter(({ about }) => !about?.includes(NO_MASTER)),
    ...serviceFindings(topology, objects),
  ]);
}
