import type { KubectlProps } from '../shared/kubectl.js';
import { withTargetFlags } from '../shared/suggested.js';
import type { Finding, PasswordRow } from './evaluation.js';
import type { ObservedPod } from './observation.js';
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

/** Warns about pods that are in a password rotation, because they still accept the old password. */
export function rotationFindings(topology: string, target: KubectlProps, pods: readonly ObservedPod[]): Finding[] {
  const rotating = pods.filter(({ agent }) =>
    Object.values(agent?.passwords ?? {}).some(({ state }) => state === 'rotating'),
  );
  if (rotating.length === 0) return [];
  const revoke = withTargetFlags(target, `cdk8s-redis-sentinel revoke ${topology} --password-file OLD`);
  return [
    {
      kind: 'warning',
      message: `A password rotation is not finished on ${rotating.map(({ name }) => name).join(', ')}, so the old password still works.`,
      fix: `When all applications use the new password, run ${revoke}`,
    },
  ];
}
