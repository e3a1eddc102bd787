import type { Finding, PasswordRow } from './evaluation.js';
import type { ObservedPod } from './observe.js';
import { componentSubject } from './root-causes.js';

/** Groups the pods by the state that they report for each password. */
export function passwordRows(pods: readonly ObservedPod[]): PasswordRow[] {
  const rows = new Map<string, Map<string, PasswordRow['states'][number]>>();
  for (const { name, agent } of pods) {
    for (const [owner, status] of Object.entries(agent?.passwords ?? {})) {
      const states = rows.get(owner) ?? new Map();
      rows.set(owner, states.set(status.text, { ...status, pods: [...(states.get(status.text)?.pods ?? []), name] }));
    }
  }
  return [...rows].map(([owner, states]) => ({ owner, states: [...states.values()] }));
}

/** Returns the passwords that at least one pod reports as not `stable`, for example during a rotation. */
export function unstablePasswords(rows: readonly PasswordRow[]): PasswordRow[] {
  return rows.filter(({ states }) => states.some(({ state }) => state !== 'stable'));
}

export function* passwordFindings(rows: readonly PasswordRow[]): Generator<Finding> {
  for (const { owner, states } of rows) {
    const { pods = [] } = states.find(({ state }) => state === 'missing') ?? {};
    if (pods.length === 0) continue;
    yield {
      kind: 'error',
      message: `The user '${owner}' has no password on ${pods.join(', ')}, so it cannot log in.`,
      fix: `Correct the user's Secret. For the reason, run kubectl logs ${pods[0]} -c agent | grep user-password`,
      about: [componentSubject('server')],
    };
  }
}
