import { COMPONENT } from '../../../contract/names.js';
import { proxyEgress } from '../../access/proxies.js';
import { mirrored } from '../../kube/images.js';
import type { ManagedObject } from '../../kube/managed-object.js';
import { VerificationJob } from '../../verification/verification-job.js';
import type { VerificationOptions } from '../../verification/verification-options.js';
import { mayReceive, sentinelPods, serverPods } from '../members.js';
import { connectionProps, type Mounts, type TopologyContext } from './context.js';
import { addPolicy } from './network-policies.js';

/** Adds the verification Job and its NetworkPolicy. */
export function addVerification(
  context: TopologyContext,
  mounts: Mounts,
  options: VerificationOptions,
): VerificationJob {
  const { scope, settings, names, proxyRoles } = context;
  const receiving = mayReceive(settings)
    ? { awaitsCutover: (settings.migrateFrom ?? settings.migrateTo) !== undefined }
    : undefined;
  addPolicy(context, 'VerificationPolicy', {
    name: names.verification,
    components: ['verification'],
    reaches: [
      { membersAs: 'clients' },
      // The agents are reachable even without a drill, so that `cdkrs verify` can run one without a redeployment.
      { membersAs: 'verification' },
      ...proxyEgress(settings.name, proxyRoles),
      'dns',
    ],
  });
  return new VerificationJob(scope, 'Verification', {
    ...connectionProps(context, mounts),
    ...options,
    image: mirrored(settings.registry, options.image) ?? settings.images.node,
    resources: settings.resources.jobs,
    serviceAccount: settings.pod.serviceAccountName,
    servers: settings.servers,
    sentinels: settings.sentinels,
    pods: [...new Set([...serverPods(settings), ...sentinelPods(settings)])],
    quorum: settings.quorum,
    externalHost: settings.access.external?.host,
    receiving,
    revisions: context.objects.filter(servesClients).flatMap(({ revision }) => revision ?? []),
    stopped: settings.stopped,
    proxyRoles,
    minReplicasToWrite: settings.minReplicasToWrite,
    maxLagSeconds: settings.maxLag.toSeconds(),
    isDurable: settings.profile.values.isDurable,
  });
}

function servesClients({ kind, metadata }: ManagedObject): boolean {
  return kind === 'StatefulSet' || (kind === 'Deployment' && metadata.getLabel(COMPONENT) === 'proxy');
}
