import { shellQuote } from '../shared/suggested.js';
import type { Target } from '../shared/target.js';
import type { Finding } from './evaluation.js';

/**
 * Returns the key for a whole component, such as `component:proxy`. Findings use such keys in `about` and `explains` to
 * link symptoms to their cause. The key for a single pod or Service is its name.
 */
export function componentSubject(component: string | undefined): string {
  return `component:${component}`;
}

/**
 * The key that links a missing StatefulSet or Deployment to its symptoms (see `rootCauses`). All components share this
 * key, because a deleted object has no labels to identify its component.
 */
export const MISSING_WORKLOAD = 'workload:missing';

export const NO_MASTER = 'master:missing';

/** The key that links damaged data files to the findings that advise a manual promotion, which cannot help then. */
export const DAMAGED_DATA = 'data:damaged';

/**
 * The key that links the finding "the servers are scaled to zero" to its symptoms, such as server pods that are still
 * stopping. `rootCauses` hides those symptoms.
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
 * Marks the findings as possible symptoms of the problem `subject`. If an earlier finding reports that problem (in its
 * `explains` list), `rootCauses` hides them.
 */
export function asSymptomsOf(subject: string, findings: Iterable<Finding>): Finding[] {
  return [...findings].map((finding) => ({ ...finding, about: [...(finding.about ?? []), subject] }));
}

/**
 * Adds the context, the namespace and the folder of the manifests to the kubectl commands in the findings, so that
 * users can paste the commands.
 */
export function withTarget(findings: readonly Finding[], target: Target): Finding[] {
  const { name, outputFolder = `dist/${name}` } = target;
  const { context, namespace } = target.kubectl;
  const options = `${context ? `--context ${shellQuote(context)} ` : ''}${namespace ? `-n ${namespace} ` : ''}`;
  return findings.map((finding) => ({
    ...finding,
    fix: finding.fix
      .replace(/\bkubectl /g, () => `kubectl ${options}`)
      .replace(new RegExp(`\\bcdkrs (diagnose|resize) ${name}\\b`), (command) => `${command} ${options}`.trim())
      .replace(`-f dist/${name}/`, () => `-f ${shellQuote(`${outputFolder}/`)}`),
  }));
}
