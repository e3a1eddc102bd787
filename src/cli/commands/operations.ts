// The syntax and help of the commands that inspect and maintain a running topology.

import { Option } from '@commander-js/extra-typings';
import { EXIT } from '../shared/command.js';
import { clusterCommand, parseDuration, requestTimeout, topologyCommand, YES } from './subcommand.js';

export const verifyCommand = topologyCommand('verify', {
  summary: 'Runs the verification Job in the cluster, and shows the result',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT] [--drill KIND] [--keep] [--timeout TIME]',
  notes: [
    "First checks that every object of the topology exists. With FILE, it then runs the verification Job that synth would write. With NAME, it runs a copy of the topology's newest verification Job. The Job is deleted when it finishes, or on Ctrl-C. Uses your kubectl (or KUBECTL).",
  ],
  examples: [
    { command: 'verify charts/production.yaml', meaning: 'after kubectl apply' },
    { command: 'verify production -n caches --json', meaning: 'print only the report' },
    { command: 'verify production --drill switchover', meaning: 'also move the master' },
  ],
  failure: EXIT.unknown,
})
  .addOption(
    new Option('--drill <KIND>', 'after the checks, run a failover drill: switchover or observe').choices([
      'switchover',
      'observe',
    ] as const),
  )
  .option('--keep', 'keep the Job and its log')
  .option(
    '--timeout <TIME>',
    'the timeout for each of two waits: until the objects exist, and until they are ready; default: verification.readyTimeout',
    parseDuration,
  );

export const statusCommand = clusterCommand('status', {
  summary: 'Shows the state of a running topology, its problems, and how to fix them',
  usage: 'FILE|NAME|-A [-n NAMESPACE] [--context CONTEXT] [--watch] [--timeout TIME]',
  notes: [
    'Checks every object of the topology, asks each agent for its state, and opens new connections through the Services. The root cause of a problem is listed first. Changes nothing. Uses your kubectl (or KUBECTL).',
    'A topology is degraded, and the command exits with 1, if its backups or its standby are failing. While a restore or a migration loads data, the topology is read-only but counts as healthy, unless the load has failed.',
  ],
  examples: [
    { command: 'status production', meaning: 'a topology by its name' },
    { command: 'status charts/production.yaml --watch', meaning: 'follow a rolling update' },
    { command: 'status -A', meaning: 'all topologies' },
    { command: 'status production -n caches --json', meaning: 'for scripts' },
  ],
  failure: EXIT.unknown,
})
  .argument('[topology]')
  .option('-A, --all-namespaces', 'print one line for each topology in the cluster')
  .option('--timeout <TIME>', 'the timeout of each request; default: 4 s, or more on a slow cluster', parseDuration)
  .option('-w, --watch', 'refresh every 2 s until Ctrl-C; in a pipe, print only changes');

export const diagnoseCommand = topologyCommand('diagnose', {
  summary: 'Finds out why a running topology is slow or failing, and what fills its memory',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT] [--scan TIME] [--bundle FILE]',
  notes: [
    'Runs the checks of status, measures every server for 3 s, and scans the keys of one replica. Lists the most likely cause first, with its evidence and a fix. Changes nothing, and never scans the master.',
    'Exits with 1 if it finds a problem. Uses your kubectl (or KUBECTL), and needs the permissions of status, and permission to create pods/exec.',
  ],
  examples: [
    { command: 'diagnose production', meaning: 'find the cause of an incident' },
    { command: 'diagnose production --scan 5m', meaning: 'measure millions of keys' },
    { command: 'diagnose production --bundle support.json', meaning: 'for a bug report' },
  ],
  failure: EXIT.unknown,
})
  .option('--scan <TIME>', 'the longest time to scan keys; default: 5 s', parseDuration)
  .option(
    '--bundle <FILE>',
    'also write a support bundle to this new file; it has no key names, passwords or stored values',
  )
  .addOption(requestTimeout());

export const cliCommand = topologyCommand('cli', {
  summary: 'Opens redis-cli on the master of a running topology, or runs one command',
  usage: 'FILE|NAME [--pod POD] [--sentinel] [--user USER] [-n NAMESPACE] [-- COMMAND…]',
  notes: [
    "Runs redis-cli or valkey-cli inside the pod, with the pod's TLS certificate, if any. The password stays in the pod and appears on no command line. Everything after -- is passed to redis-cli. Without COMMAND, the session is interactive or reads commands from standard input.",
    'Uses your kubectl (or KUBECTL) and needs permission to list pods and statefulsets, and to create pods/exec. The exit status is 1 if COMMAND returns an error. To change the master, use switchover.',
  ],
  examples: [
    { command: 'cli production', meaning: 'an interactive session on the master' },
    { command: 'cli production --pod 1 -- INFO replication', meaning: 'one command on one server' },
    { command: 'cli production --sentinel -- SENTINEL MASTERS', meaning: "a Sentinel's view" },
  ],
})
  .argument('[command...]')
  .option('--pod <POD>', "a pod's name or ordinal; default: the master")
  .option('--sentinel', 'connect to a Sentinel instead of a server')
  .option(
    '--user <USER>',
    "an application's user, such as 'default', or the read-only 'diagnostics'; default: the administrator",
  )
  .addOption(requestTimeout());

export const switchoverCommand = topologyCommand('switchover', {
  summary: 'Makes a replica the master, without losing a write or restarting a pod',
  usage: 'FILE|NAME [--to POD] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    'The master pauses writes until the replica has caught up, and then closes its client connections so that clients reconnect. If the replica is down or lagging, the command fails before writes are paused. If POD is already the master, the command succeeds without a change.',
    'Uses your kubectl (or KUBECTL) and needs permission to list pods and statefulsets, and to create pods/exec. If you press Ctrl-C, a switchover that has started still completes.',
  ],
  examples: [
    { command: 'switchover production', meaning: "before maintenance on the master's node" },
    { command: 'switchover production --to production-2', meaning: 'to a specific pod; safe to repeat' },
  ],
}).option('--to <POD>', "the new master's name or ordinal; default: a replica that is in sync");

export const resizeCommand = topologyCommand('resize', {
  summary: 'Resizes the volumes of a running topology to match its file',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT] [--new-volumes] [--dry-run] [--yes]',
  notes: [
    'Kubernetes cannot change the volume size of an existing StatefulSet. This command expands the PVCs, then recreates the StatefulSet and leaves its pods running. It changes nothing else, so apply the manifests afterwards.',
    'FILE is a topology file, or the folder of its manifests. NAME is a topology in charts/. Uses your kubectl (or KUBECTL) and needs permission to get, list and patch persistentvolumeclaims, and to get, list, delete and create statefulsets.',
    'With --new-volumes, each pod instead restarts with an empty volume, and copies the data from the master. A volume is deleted only while the topology is healthy. This also needs the permissions of status, and permission to delete persistentvolumeclaims and to create pods/eviction.',
    'The command prints the context, the namespace and the planned changes, and asks for confirmation.',
    'PVC changes are checked first with a dry run. If the command is interrupted, you can safely run it again to resume.',
  ],
  examples: [
    { command: 'resize charts/production.yaml --dry-run', meaning: 'preview the changes' },
    { command: 'resize production -n caches', meaning: 'then: kubectl apply -f dist/production' },
  ],
})
  .option(
    '--new-volumes',
    'replace the volumes one at a time: for another storage class, a smaller size, or a class without expansion',
  )
  .option('--timeout <DURATION>', 'with --new-volumes, how long to wait for each server; default: 30m', parseDuration)
  .option('--dry-run', 'print the planned changes, and check that the API server accepts the PVC changes')
  .addOption(YES);

const FORCE_REVOCATION = 'revoke the old password even if a running application may still need it';
const PASSWORD_TIMEOUT = 'how long to wait for the pods at each step; default: 10m';

export const rotateCommand = topologyCommand('rotate', {
  summary: 'Rotates a password, and restarts its applications',
  usage: 'FILE|NAME [--user USER] [--yes] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    'The command waits until every server and Sentinel accepts the new password. It then updates the Secret and its copies, and restarts the Deployments, StatefulSets and DaemonSets that read them. It revokes the old password once no pod has it. No server restarts.',
    'Both passwords work until the last step. If the command is interrupted, run it again, and it continues.',
    'Uses your kubectl (or KUBECTL). You need permission to create pods/exec, to list pods and Secrets in all namespaces, and to update the Secrets and workloads of the applications.',
  ],
  examples: [{ command: 'rotate production --user data -n redis', meaning: "rotate one team's password" }],
})
  .option('--user <USER>', 'the ACL user; required if there are several')
  .option('--force', FORCE_REVOCATION)
  .option('--timeout <DURATION>', PASSWORD_TIMEOUT, parseDuration)
  .addOption(YES);

export const revokeCommand = topologyCommand('revoke', {
  summary: 'Revokes a replaced password, and checks that it is refused',
  usage: 'FILE|NAME --password-file FILE [--restart] [--yes] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    'Change the Secret first. The command waits until every pod has the new password. It fails if an application still mounts the old password, or started with it. Otherwise, it closes the connections with the old password, and succeeds once every server and Sentinel refuses it.',
    'Only for the internal password, it evicts the pods, one at a time and the master last. No manifest changes, so Argo CD and Flux have nothing to undo. If the command is interrupted, run it again.',
    'Uses your kubectl (or KUBECTL). You need permission to create pods/exec and pods/eviction, and to list pods and Secrets in every namespace that the NetworkPolicy admits.',
  ],
  examples: [{ command: 'revoke production --password-file old-password', meaning: 'the last step of a rotation' }],
})
  .requiredOption('--password-file <FILE>', 'the file with the old password, or /dev/stdin')
  .option('--restart', 'first update the copies of the Secret, and restart the workloads that have the old password')
  .option('--force', FORCE_REVOCATION)
  .option('--timeout <DURATION>', PASSWORD_TIMEOUT, parseDuration)
  .addOption(YES);

export const pruneCommand = clusterCommand('prune', {
  summary: 'Deletes the ConfigMaps and Jobs of earlier revisions',
  usage: 'FILE|NAME|-A [--dry-run] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    'Deletes the immutable ConfigMaps and finished Jobs that the applied manifests no longer contain. It keeps a ConfigMap that a pod or a workload in the namespace still refers to, and fails during a rolling update. It never deletes volumes, Secrets or Services, and never creates an object.',
    'Uses your kubectl (or KUBECTL). You need permission to list pods, StatefulSets, Deployments and CronJobs, and to list and delete ConfigMaps and Jobs.',
  ],
  examples: [
    { command: 'prune production -n redis', meaning: 'after a rolling update' },
    { command: 'prune -A', meaning: 'after an upgrade of the library' },
  ],
})
  .argument('[topology]')
  .option('-A, --all-namespaces', 'prune every topology in the cluster; exit with 1 if any could not be pruned')
  .option('--dry-run', 'only list the objects');

export const verifyProgramsCommand = topologyCommand('verify-programs', {
  summary: 'Checks that a running topology has the programs of this release',
  usage: 'TOPOLOGY',
  notes: [
    'Compares the SHA-256 of each program and script with this release. Checks the files in the mounted ConfigMaps, and inside the running Node.js containers (with kubectl exec). Exits with 1 if a file differs or cannot be read.',
    'To check container images and commands, use diff --cluster instead.',
  ],
  examples: [{ command: 'verify-programs production -n caches', meaning: 'for an audit' }],
});
