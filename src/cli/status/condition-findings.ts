import type { Condition } from '../../contract/agent-status.js';
import { CONDITION_LIST, type ConditionDefinition } from '../../contract/conditions.js';
import type { Finding } from './evaluation.js';
import type { ObservedPod } from './observation.js';

/** Stands in for a condition that only a newer agent has. */
const UNKNOWN_CONDITION: Pick<ConditionDefinition, 'finding' | 'fix' | 'causes'> = {
  finding: 'error',
  fix: 'Run the version of this command that created the manifests.',
};

/** Reports the conditions that the agents publish. Pods with the same condition and reason are listed together. */
export function conditionFindings(topology: string, pods: readonly ObservedPod[]): Finding[] {
  const groups = new Map<string, { readonly condition: Condition; readonly names: string[] }>();
  for (const { name, agent } of pods) {
    for (const condition of agent?.conditions ?? []) {
      const key = `${condition.type} ${condition.reason}`;
      groups.set(key, groups.get(key) ?? { condition, names: [] });
      groups.get(key)?.names.push(name);
    }
  }
  const rank = ({ type }: Condition) => CONDITION_LIST.findIndex(([other]) => other === type);
  return [...groups.values()]
    .sort((a, b) => rank(a.condition) - rank(b.condition))
    .map(({ condition, names: [pod = '', ...others] }) => {
      const { type, message } = condition;
      const { finding, fix, causes = [] } = CONDITION_LIST[rank(condition)]?.[1] ?? UNKNOWN_CONDITION;
      return {
        kind: finding,
        condition: type,
        message: `${pod}${others.length > 0 ? ` (like ${others.join(', ')})` : ''}: ${message}`,
        fix: fix.replace(/\bPOD\b/, pod).replace(/\bcdkrs \w+/, `$& ${topology}`),
        runbook: `docs/runbooks.md#redissentinel${type.toLowerCase()}`,
        about: [`condition:${type}`],
        explains: causes.map((symptom) => `condition:${symptom}`),
      };
    });
}
