import { join } from 'node:path';
import type { Container, EnvVar } from 'kubernetes-types/core/v1.js';
import { containersOf, type KubeObject, type Workload } from '../../src/cli/shared/kubernetes.js';
import { ADMIN_USER, derivedPassword } from '../../src/redis/internal-users.js';

const SCRIPT = ['/bin/sh', join(import.meta.dirname, 'plain.sh')];
/** The agent's variables that the script reads too. */
const VARIABLES = [
  'ENGINE',
  'NAMESPACE',
  'SERVERS',
  'QUORUM',
  'SENTINEL_DEBUG',
  'PASSWORD_FILE',
  'DATA_DIR',
  'RUN_DIR',
];
/** The user with which a rehearsal observes the servers. Plain Sentinel has no internal password. */
const OBSERVER = `user ${ADMIN_USER} on >${derivedPassword('', ADMIN_USER)} ~* &* +@all`;
/** The directives for persistence, replication, memory and timeouts, which both sides of the comparison share. */
const SHARED_DIRECTIVES = {
  'redis.conf':
    /^(save|append|min-replicas|repl-(backlog|diskless|timeout)|maxmemory|client-output|lazyfree|shutdown|loadmodule)/,
  'sentinel.conf': /^sentinel (down-after-milliseconds|failover-timeout|parallel-syncs) /,
};

/** Converts a topology's manifest to plain Sentinel: the same pods, limits and settings, with plain.sh and no agent. */
export function withoutAgent(objects: readonly KubeObject[]): KubeObject[] {
  const converted = structuredClone([...objects]);
  const pod = (converted.find(({ kind }) => kind === 'StatefulSet') as Workload).spec.template.spec;
  const agent = containersOf(pod).find(({ name }) => name === 'agent');
  const env: EnvVar[] = [
    ...(agent?.env ?? []).filter(({ name }) => VARIABLES.includes(name)),
    { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    { name: 'REDIS_SETTINGS', value: `${OBSERVER}\n${sharedDirectives(objects, 'redis.conf')}` },
    { name: 'SENTINEL_SETTINGS', value: `${OBSERVER}\n${sharedDirectives(objects, 'sentinel.conf')}` },
  ];
  const container = (name: string): Container => ({
    name,
    command: [...SCRIPT, name],
    env,
    volumeMounts: agent?.volumeMounts,
    resources: containersOf(pod).find((original) => original.name === name)?.resources,
  });
  pod.initContainers = [{ ...container('sentinel'), restartPolicy: 'Always' }];
  pod.containers = [{ ...container('redis'), lifecycle: { preStop: { exec: { command: [...SCRIPT, 'pre-stop'] } } } }];
  return converted;
}

function sharedDirectives(objects: readonly KubeObject[], file: keyof typeof SHARED_DIRECTIVES): string {
  return objects
    .flatMap(({ data }) => (data as Record<string, string> | undefined)?.[file]?.split('\n') ?? [])
    .filter((line) => SHARED_DIRECTIVES[file].test(line))
    .join('\n');
}
