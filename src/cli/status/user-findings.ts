import type { UsersStatus } from '../../contract/agent-status.js';
import { objectNames } from '../../contract/names.js';
import { USERS_REVISION_ANNOTATION } from '../../contract/users.js';
import { groupBy } from '../shared/collections.js';
import { findObject } from '../shared/kubernetes.js';
import type { Finding } from './evaluation.js';
import type { Observation } from './observation.js';

/** Reports the pods that lack the latest change of the ACL users, and the rules that a server has rejected. */
export function* userFindings({ topology, objects, pods }: Observation): Generator<Finding> {
  const reports = pods.flatMap(({ name, agent }) => (agent?.users ? { pod: name, ...agent.users } : []));
  const podsWith = (test: (users: UsersStatus) => unknown) =>
    reports
      .filter(test)
      .map(({ pod }) => pod)
      .join(', ');
  const rejections = reports.flatMap(({ pod, rejected }) => rejected.map((one) => ({ pod, ...one })));
  for (const group of groupBy(rejections, ({ user, error }) => `${user} ${error}`)) {
    const [{ user, error }] = group;
    yield {
      kind: 'error',
      message: `The server of ${group.map(({ pod }) => pod).join(', ')} rejects the rules of the user '${user}': ${error}.`,
      fix: "Correct the user's `commands`, and apply the topology. Until then, the user keeps its last accepted rules, if it has any.",
    };
  }
  const list = findObject(objects?.found ?? [], { kind: 'ConfigMap', name: objectNames(topology).users });
  const latest = list?.metadata.annotations?.[USERS_REVISION_ANNOTATION];
  const lagging = podsWith(({ revision, isFenced }) => latest !== undefined && revision !== latest && !isFenced);
  if (lagging) {
    yield {
      kind: 'warning',
      message: `The latest change of the ACL users has not reached ${lagging}.`,
      fix: 'Wait up to two minutes for the kubelets. If a pod still lags, check its node, or delete the pod.',
    };
  }
  const fenced = podsWith(({ isFenced }) => isFenced);
  if (fenced) {
    yield {
      kind: 'warning',
      message: `A migration keeps ${fenced} read-only, so changes of the users' rules do not apply there.`,
      fix: 'They apply after a rollback. Passwords and removed users take effect now.',
    };
  }
  if (podsWith(({ isDraining }) => isDraining)) {
    yield {
      kind: 'warning',
      message: "The user 'default' is still enabled, until two minutes after its last connection.",
      fix: "Move the remaining applications to their own users. To disable it now, set `defaultUser: 'closed'`.",
    };
  }
}
