import { CERTIFICATE_IN_USE } from '../../contract/agent-status.js';
import { isRolledOut, isServerSet, type Workload } from '../shared/kubernetes.js';
import { nextCommit, STAGED_FEATURES, type StagedFeature, TLS_STAGES } from '../shared/stages.js';
import type { Finding } from './evaluation.js';
import type { Observation } from './observation.js';

/** Reports the stage of turning ACL users or TLS on or off, whether that stage is complete, and the next commit. */
export function* stageFindings({ objects, pods }: Pick<Observation, 'objects' | 'pods'>): Generator<Finding> {
  const workloads = (objects?.found ?? []).filter(({ kind }) => /^(StatefulSet|Deployment)$/.test(kind)) as Workload[];
  const servers = workloads.find(isServerSet);
  if (!servers) return;
  for (const feature of STAGED_FEATURES) {
    const stage = feature.stageOf(servers);
    const last = feature.stages.length - 1;
    if (stage === 0 || stage === last) continue;
    const title = `${feature.name}: stage ${stage} of ${last} (${feature.stages[stage]})`;
    const blocker = rolloutBlocker(workloads) ?? agentBlocker(feature, pods);
    const [on, off] = [nextCommit(feature, stage, 1), nextCommit(feature, stage, -1)];
    yield blocker === undefined
      ? {
          kind: 'warning',
          message: `${title} is complete. Clients can still connect without ${feature.name}.`,
          fix: `To continue, ${on}. To go back, ${off}. See ${feature.guide}`,
        }
      : {
          kind: 'warning',
          message: `${title} is in progress: ${blocker}.`,
          fix: `Wait before you commit another stage. See ${feature.guide}`,
        };
  }
}

function rolloutBlocker(workloads: readonly Workload[]): string | undefined {
  const rolling = workloads.find((workload) => !isRolledOut(workload, 'ready'));
  return rolling && `not all pods of ${rolling.metadata.name} are updated and ready`;
}

/** After the rollout, a Sentinel can still announce IP addresses, which a TLS client cannot verify. */
function agentBlocker(feature: StagedFeature, pods: Observation['pods']): string | undefined {
  if (feature !== TLS_STAGES) return undefined;
  const pending = pods.find(({ agent }) => agent?.certificate?.why !== CERTIFICATE_IN_USE);
  return pending && `in ${pending.name}, ${pending.agent?.certificate?.why ?? 'the agent does not reply'}`;
}
