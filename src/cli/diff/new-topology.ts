import type { Container } from 'kubernetes-types/core/v1.js';
import { SELECTOR_VARIABLE } from '../../contract/backup.js';
import { Names } from '../../contract/names.js';
import type { Workload } from '../shared/kubernetes.js';
import { RESTORE_IN_PLACE } from './data-sources.js';
import { type DiffRule, ifBoth } from './finding.js';
import { listed } from './phrases.js';
import type { TopologyManifest } from './topology-manifest.js';

/** The `diff` rules for changes that Kubernetes accepts, but that work as intended only on a new topology. */
export const NEW_TOPOLOGY_ONLY: readonly DiffRule[] = [
  {
    area: 'topology',
    field: `Job FOLDER, ${SELECTOR_VARIABLE}`,
    read(topology) {
      const [job] = jobsWith(topology, SELECTOR_VARIABLE);
      return job && `${variableOf(job, 'FOLDER')} ${variableOf(job, SELECTOR_VARIABLE)}`;
    },
    describe: ifBoth(() => ({
      kind: 'danger',
      message:
        '`restore` selects another backup. If the earlier restore has already finished, this backup is not loaded',
      advice: RESTORE_IN_PLACE,
    })),
  },
  {
    area: 'topology',
    field: 'Job PASSWORD_LENGTH',
    read: (topology) => variableOf(passwordJobOf(topology), 'PASSWORD_LENGTH'),
    describe: ifBoth((to) => ({
      kind: 'danger',
      message: `The password is generated only once, so the new length of ${to} characters has no effect`,
      advice: 'To change the password, see "Rotate passwords" in docs/day-2.md',
    })),
  },
  {
    area: 'topology',
    field: 'Job SECRET_KEY',
    read: (topology) => userKeysOf(topology).join(' '),
    describe(_, __, { before, after }) {
      const { secret } = new Names(after.name);
      const existed = volumesOf(before).some((volume) => volume.secret?.secretName === secret);
      const added = userKeysOf(after).filter((key) => !userKeysOf(before).includes(key));
      if (!passwordJobOf(after) || !existed || added.length === 0) return;
      return {
        kind: 'danger',
        message: `The Secret ${secret} is generated only once, so it gets no password for ${listed(added)}`,
        advice: 'Add each missing key before you apply',
        commands: added.map(
          (key) => `kubectl patch secret ${secret} -p '{"stringData":{"${key}":"'"$(openssl rand -hex 32)"'"}}'`,
        ),
      };
    },
  },
  {
    area: 'volumes',
    field: 'StatefulSet spec.template.spec.securityContext.runAsUser',
    read: (topology) => securityContextOf(topology)?.runAsUser?.toString(),
    describe(to, from, { before, after }) {
      const hasVolumes = after.setting('PERSISTENT') !== 'no';
      // The kubelet updates the group permissions of existing files only if `fsGroup` changes.
      const keepsGroup = securityContextOf(before)?.fsGroup === securityContextOf(after)?.fsGroup;
      if (!to || !from || !hasVolumes || !keepsGroup) return;
      return {
        kind: 'danger',
        outcome: 'stalled',
        message: `The servers run as user ${to}, but only user ${from} can read the files on their volumes`,
        advice: 'Change `pod.securityContext.fsGroup` too, so that Kubernetes updates the permissions',
      };
    },
  },
  {
    area: 'topology',
    field: 'redis.conf loadmodule',
    read: (topology) => modulesOf(topology).join(' '),
    describe(_, __, { before, after }) {
      const removed = modulesOf(before).filter((module) => !modulesOf(after).includes(module));
      if (removed.length === 0) return;
      return {
        kind: 'danger',
        message: `Servers no longer load ${listed(removed)}. A server cannot load data that still contains a removed module's data types`,
        advice: "First delete the module's keys and indexes, and run `BGREWRITEAOF` on every server",
      };
    },
  },
];

/** Returns the Job containers that set the environment variable `variable`. Init containers are left out. */
function jobsWith({ objects }: TopologyManifest, variable: string): Container[] {
  return (objects.filter(({ kind }) => kind === 'Job') as Workload[])
    .flatMap(({ spec }) => spec.template?.spec?.containers ?? [])
    .filter((container) => variableOf(container, variable) !== undefined);
}

function variableOf(container: Container | undefined, name: string): string | undefined {
  return container?.env?.find((variable) => variable.name === name)?.value;
}

function passwordJobOf(topology: TopologyManifest): Container | undefined {
  const { secret } = new Names(topology.name);
  return jobsWith(topology, 'SECRET_NAME').find((job) => variableOf(job, 'SECRET_NAME') === secret);
}

/** Returns the keys of the topology's own Secret that hold the passwords of ACL users. */
function userKeysOf(topology: TopologyManifest): string[] {
  return volumesOf(topology)
    .flatMap(({ projected }) => projected?.sources ?? [])
    .flatMap(({ secret }) => (secret?.name === new Names(topology.name).secret ? (secret?.items ?? []) : []))
    .map(({ key }) => key);
}

function volumesOf(topology: TopologyManifest) {
  return topology.workload('server')?.spec.template.spec.volumes ?? [];
}

function securityContextOf(topology: TopologyManifest) {
  return topology.workload('server')?.spec.template.spec.securityContext;
}

function modulesOf(topology: TopologyManifest): string[] {
  return topology.configuration('redis.conf').flatMap((line) => /^loadmodule (\S+)/.exec(line)?.[1] ?? []);
}
