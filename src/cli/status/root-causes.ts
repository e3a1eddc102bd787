import type { KubectlProps } from '../shared/kubectl.js';
import { shellQuote } from '../shared/suggested.js';
import type { Finding } from './evaluation.js';

/**
 * Returns the entry for a whole component, such as `component:proxy`, in a finding's `about` and `explains` lists. The
 * entry for a single pod or Service is just its name.
 */
export function componentSubject(component: string | undefined): string {
  return `component:${component}`;
}

/**
 * The entry for "a StatefulSet or Deployment is missing" in a finding's `about` and `explains` lists. It does not name
 * the component, because the labels of a deleted object cannot be read.
 */
export const MISSING_WORKLOAD = 'workload:missing';

export const NO_MASTER = 'master:missing';

/**
 * The entry for "the servers are scaled to zero" in a finding's `about` and `explains` lists. It hides the findings
 * about server pods that are still stopping.
 */
export const NO_SERVERS = 'servers:none';

/**
 * Removes the findings that are only symptoms. A finding is a symptom if an entry of its `about` list is also in an
 * earlier finding's `explains` list.
 */
export function rootCauses(findings: readonly Finding[]): Finding[] {
  const explained = new Set<string>();
  return findings.flatMap(({ about = [], explains = [], ...finding }) => {
    const isSymptom = about.some((subject) => explained.has(subject));
    for (const subject of explains) explained.add(subject);
    return isSymptom ? [] : [finding];
  });
}

/**
 * Marks the findings as possible symptoms of `subject`, by adding it to their `about` lists. They are then hidden if an
 * earlier finding lists `subject` in `explains`.
 */
export function asSymptomsOf(subject: string, findings: Iterable<Finding>): Finding[] {
  return [...findings].map((finding) => ({ ...finding, about: [...(finding.about ?? []), subject] }));
}

/** Adds the context and the namespace to the kubectl commands in the findings, so that users can paste the commands. */
export function withTarget(findings: readonly Finding[], { context, namespace }: KubectlProps = {}): Finding[] {
  const options = `${context ? `--context ${shellQuote(context)} ` : ''}${namespace ? `-n ${namespace} ` : ''}`;
  return findings.map((finding) => ({
    ...finding,
    fix: finding.fix.replace(/\bkubectl /g, () => `kubectl ${options}`),
  }));
}
