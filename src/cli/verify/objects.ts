import { setTimeout as sleep } from 'node:timers/promises';
import { type CheckReport, checkLine } from '../../contract/verification.js';
import type { Kubectl } from '../shared/kubectl.js';
import type { KubeObject } from '../shared/kubernetes.js';
import type { Target } from '../shared/target.js';
import type { Finding } from '../status/evaluation.js';
import { objectFindings } from '../status/object-findings.js';
import { observeObjects } from '../status/objects.js';
import { membersOf } from '../status/observe.js';
import { podFindings } from '../status/pod-findings.js';
import { NO_MASTER, rootCauses, withTarget } from '../status/root-causes.js';
import { deploymentFindings, serviceFindings } from '../status/routing-findings.js';

const OBJECT_POLL_MS = 2000;

export interface ObjectCheckOptions {
  readonly signal: AbortSignal;
  /** How long to wait for pods and Secrets that may still appear, in ms. */
  readonly timeout: number;
  /** The Job and the objects that will be created with it. */
  readonly planned: readonly KubeObject[];
  readonly line: (text: string) => void;
}

/**
 * Checks the topology's Kubernetes objects from the CLI, because the verification Job has no access to the API server.
 * @returns a failed check for each root cause
 */
export async function checkObjects(
  target: Target,
  kubectl: Kubectl,
  { signal, timeout, planned, line }: ObjectCheckOptions,
): Promise<CheckReport[]> {
  const began = Date.now();
  let waitingFor: string | undefined;
  for (;;) {
    const findings = await findProblems(target.name, planned, kubectl, signal);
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

async function findProblems(
  topology: string,
  planned: readonly KubeObject[],
  kubectl: Kubectl,
  signal: AbortSignal,
): Promise<Finding[]> {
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
