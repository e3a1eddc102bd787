import { SELECTOR_VARIABLE } from '../../contract/backup.js';
import { AGENT_PORT, FEED_PORT } from '../../contract/ports.js';
import { POD_IP_VARIABLE, variables } from '../kube/container.js';
import type { PodTemplate } from '../kube/objects.js';
import { podTemplate } from '../kube/pod-template.js';
import { prefixed, topologyVariables, topologyVolumes } from '../mover/topology-side.js';
import { type BackupPodProps, backupContainer, backupPod } from './container.js';
import { sharesRemote } from './rclone.js';
import type { BackupLocation, ResolvedRestore } from './resolved.js';

/**
 * Returns the template of the pod that loads a backup into a topology that is waiting for its data. The head replicates
 * the backup from this pod.
 *
 * Unlike the other backup pods, this pod needs the topology's password, to sign its requests to the agent.
 * @param own the location of the topology's own backups, which the pod checks for newer data
 */
export function restoreTemplate(props: BackupPodProps, restore: ResolvedRestore, own?: BackupLocation): PodTemplate {
  const side = { ...props, user: props.hasUsers ? ('mover' as const) : undefined };
  const settings = variables({
    AGENT_PORT,
    FEED_PORT,
    ...(restore.allowFunctions && { ALLOW_FUNCTIONS: 'yes' }),
    [SELECTOR_VARIABLE]: JSON.stringify(restore.selector),
    ...(own && sharesRemote(own, restore, props) && { OWN_FOLDER: own.folder }),
    ...prefixed('TOPOLOGY_', topologyVariables(side)),
  });
  const env = [POD_IP_VARIABLE, ...settings];
  const volumes = topologyVolumes(side);
  return podTemplate({
    ...backupPod(props, restore, volumes),
    component: 'backup',
    restartPolicy: 'Never',
    containers: [backupContainer(props, restore, 'restore', { env, volumes })],
  });
}
