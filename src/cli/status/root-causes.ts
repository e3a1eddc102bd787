import type { KubectlProps } from '../shared/kubectl.js';
import { shellQuote } from '../shared/suggested.js';
import type { Finding } from './evaluation.js';

/** The subject that stands for all pods of a component. Pods and Services are subjects under their own names. */
export function componentSubject(component: string | undefined): string {
  return `component:${component}`;
}

/** The subject of a deleted workload, whose component is not known. */
export const MISSING_WORKLOAD = 'workload:missing';

export const NO_MASTER = 'master:missing';

/** Removes each finding that is a symptom of an earlier one. */
export function rootCauses(findings: readonly Finding[]): Finding[] {
  const explained = new Set<string>();
  return findings.flatMap(({ about = [], explains = [], ...finding }) => {
    const isSymptom = about.some((subject) => explained.has(subject));
    for (const subject of explains) explained.add(subject);
    return isSymptom ? [] : [finding];
  });
}

/** Adds the context and the namespace to the kubectl commands of the findings, so that they can be pasted. */
export function withTarget(findings: readonly Finding[], { context, namespace }: KubectlProps = {}): Finding[] {
  const options = `${context ? `--context ${shellQuote(context)} ` : ''}${namespace ? `-n ${namespace} ` : ''}`;
  return findings.map((finding) => ({
    ...finding,
    fix: finding.fix.replace(/\bkubectl /g, () => `kubectl ${options}`),
  }));
}
