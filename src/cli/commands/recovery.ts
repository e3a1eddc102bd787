// The syntax and help of the commands for migrations, disaster recovery and backups.

import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { MIGRATION_SIDES } from '../../contract/mover.js';
import { collect, MANIFESTS_NOTE, requestTimeout, topologyCommand, YES } from './subcommand.js';

export const cutoverCommand = topologyCommand('cutover', {
  summary: "Moves the writes from a migration's source to its target, or back",
  usage: 'FILE|NAME [--check] [--back] [--switch-service SERVICE…] [--yes] [-n NAMESPACE]',
  notes: [
    "The topology must have 'migrateFrom' or 'migrateTo'. The command runs the preflight checks, prints the context and namespace, and asks for confirmation. It then pauses writes until the target has caught up, makes the source read-only, and lets the target accept writes. An interrupted cutover is undone or completed, depending on how far it got. You can repeat the command.",
    "After the cutover, the mover (the migration's pod) copies new writes to the source, so that --back can roll back.",
    'Uses your kubectl (or KUBECTL). You need permission to get Deployments, to list pods, StatefulSets and NetworkPolicies, and to create pods/exec. With --switch-service you also need to patch Services.',
  ],
  examples: [
    { command: 'cutover cache --check', meaning: 'run the preflight checks' },
    {
      command: 'cutover cache --switch-service redis-master',
      meaning: 'cut over, and keep the address that applications use',
    },
    { command: 'cutover cache --back --switch-service redis-master', meaning: 'roll back' },
  ],
})
  .option('--check', 'run the preflight checks only')
  .option('--back', 'roll back: move the writes from the target to the source')
  .option(
    '--switch-service <SERVICE>',
    'repoint this Service from the source to the topology; with --back, restore its selector',
    collect,
  )
  .option('--sync-suspended', 'switch a Service that Argo CD or Flux manages; suspend that tool first')
  .option(
    '--compare <KEYS>',
    "the number of random keys to compare by type, value and TTL, or 'all'; default: all for a managed service, otherwise 200",
    parseKeyCount,
  )
  .option(
    '--writers-stopped',
    'instead of pausing writes, check that none arrive; stop all writers first (experimental, for managed services)',
  )
  .option('--ignore-clients', "continue even if the topology's NetworkPolicy would block a connected client")
  .addOption(
    new Option(
      '--force',
      'continue even if the writable side is unreachable, or the two sides differ; this can lose writes',
    ).conflicts('check'),
  )
  .addOption(
    new Option(
      '--discard <SIDE>',
      'instead of a cutover, keep a dump of SIDE, and replace its data with a copy of the other side',
    )
      .choices(MIGRATION_SIDES)
      .conflicts(['check', 'back', 'force', 'switchService']),
  )
  .option('--skip-dump', 'with --discard, do not keep a dump of the data that is replaced')
  .addOption(YES);

export const promoteCommand = topologyCommand('promote', {
  summary: 'Experimental: makes a standby the active site, by a planned switch or by force',
  usage: 'FILE|NAME [--context CONTEXT] --from-context CONTEXT|--force [--yes]',
  notes: [
    "For topologies with 'standbyOf'. --context and --namespace name the site to promote.",
    'A planned switch demotes the active site, promotes the standby once it has every write, and makes the demoted site the standby. If it is interrupted, repeat the command.',
    'Use --force if the active site is gone. The command prints how many seconds of writes may be missing. If the old active site comes back, it stops accepting writes as soon as it can connect to the promoted site.',
    'Uses your kubectl (or KUBECTL). You need permission to get Deployments, to list pods and StatefulSets, and to create pods/exec.',
  ],
  examples: [
    { command: 'promote cache --context west --from-context east', meaning: 'a planned switch from east to west' },
    { command: 'promote cache --context west --force', meaning: 'east is gone' },
  ],
})
  .option('--from-context <CONTEXT>', 'the context of the site to demote')
  .option('--from-namespace <NAMESPACE>', 'the namespace of the site to demote; default: that of the site to promote')
  .option('--from-name <NAME>', "the topology to demote; default: the promoted topology's name")
  .option('--force', 'promote without the other site; this can lose writes')
  .addOption(YES);

export const followCommand = topologyCommand('follow', {
  summary: "Experimental: replaces a site's data with the active site's, as its standby",
  usage: 'FILE|NAME [--context CONTEXT] [--skip-dump] [--yes]',
  notes: [
    "For topologies with 'standbyOf'. After a forced promotion, for example, the old active site may have writes that the new one lacks. They are kept until you discard them with this command. The command first dumps the data to a server's volume, and prints the path.",
    'Uses your kubectl (or KUBECTL). You need permission to get Deployments, to list pods, and to create pods/exec.',
  ],
  examples: [
    { command: 'follow cache --context east', meaning: 'make east the standby after a forced promotion of west' },
  ],
})
  .option('--skip-dump', 'do not keep a dump of the data that is replaced')
  .addOption(YES);

export const recoverCommand = topologyCommand('recover', {
  summary: 'Compares all volumes, and promotes the best copy if there is no master',
  usage: 'FILE|NAME [--check | --use POD --state ID | --restore POD/NAME] [--yes]',
  notes: [
    "The command prints each server's keys, last write and damage, and the copies that the agents have kept. If there is no master, it recommends the server that lacks the fewest bytes of writes, asks for confirmation, salvages damaged files, and promotes that server. It fails if the server then has another number of keys than announced.",
    'To count the keys of a stopped server, the command needs space on its volume for a temporary copy of the data files.',
    'Uses your kubectl (or KUBECTL). You need permission to list StatefulSets and pods, and to create pods/exec.',
  ],
  examples: [
    { command: 'recover production --check', meaning: 'compare the volumes, and list the kept copies' },
    { command: 'recover production', meaning: 'promote the recommended server' },
  ],
})
  .addOption(new Option('--check', 'print the table and the recommendation only').conflicts(['use', 'delete', 'admit']))
  .option('--use <POD>', 'promote this server, even if another one is better or a pod is missing')
  .option('--state <ID>', 'with --use, the state that the command has printed; a later change cancels the promotion')
  .option('--stop-at-damage', 'drop the writes after the first damage, so that the data is as it was at one moment')
  .option('--writable', 'make a read-only topology writable without its bridge, mover or restore Job')
  .option('--incomplete', 'with --writable, accept the data of an unfinished import')
  .addOption(new Option('--restore <POD/NAME>', "replace the topology's data with a kept copy").conflicts('use'))
  .addOption(new Option('--delete <POD/NAME>', 'delete a kept copy').conflicts(['use', 'restore', 'writable']))
  .addOption(
    new Option('--admit <POD>', 'let a pod with a new volume join although another pod is missing').conflicts([
      'use',
      'restore',
      'delete',
      'writable',
    ]),
  )
  .addOption(YES);

export const backupCommand = topologyCommand('backup', {
  summary: 'Takes a backup now and waits for it',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    "The topology must have 'backup'. The backup is like a scheduled one, and counts towards 'keep'. If you press Ctrl-C, the Job continues in the cluster.",
    'Uses your kubectl (or KUBECTL) and needs permission to get cronjobs, pods and pods/log, and to create and list jobs.',
  ],
  examples: [{ command: 'backup production -n caches', meaning: 'before a risky change' }],
});

export const backupsCommand = topologyCommand('backups', {
  summary: 'Lists backups, recovery windows, and FLUSHALL and FLUSHDB times',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    "The topology must have 'backup'. A temporary Job reads the bucket, because the credentials are in the cluster. The list includes earlier data sets (from before a restore or a reinstallation), and topologies of the same name that share the bucket.",
    'Uses your kubectl (or KUBECTL) and needs permission to get cronjobs, statefulsets, pods and pods/log, to create pods/exec, and to create, list and delete jobs.',
  ],
  examples: [{ command: 'backups production -n caches', meaning: 'find a backup or a point in time to restore' }],
});

export const restoreCommand = topologyCommand('restore', {
  summary: 'Restores a backup in place, or into a second topology',
  usage: 'FILE|NAME|MANIFESTS [--time TIME | --before-flush TIME] [--replace ID]',
  notes: [
    'Without --replace, the command previews the restore, prints the command to run next, and exits with 1. With --replace, it tests the restore on a disposable server, backs up the current data, makes the topology read-only, keeps a dump of the data, and loads the backup. It needs a majority of the servers, and never replaces data with an empty backup. No Kubernetes object of the topology changes. If it is interrupted, run it again.',
    "With --output, the command writes a file for a second topology, which starts from the backup and keeps working if you uninstall the original. Nothing happens in the cluster until you apply it. If the original topology has no file, as in a cdk8s app, the command prints the 'restore' prop to use instead.",
    MANIFESTS_NOTE,
    "Uses your kubectl (or KUBECTL). Needs the same permissions as 'backups'.",
  ],
  examples: [
    { command: 'restore shop --before-flush 2026-12-22T14:03:07Z', meaning: 'show how to undo a FLUSHALL' },
    { command: 'restore shop -o shop-restored --time 2026-12-22T14:03:07Z', meaning: 'inspect old data next to shop' },
  ],
})
  .addOption(requestTimeout())
  .option(
    '--incarnation <ID>',
    "the ID of the data set to restore from, as listed by 'backups'; only needed if the choice is ambiguous",
  )
  .option('--backup <NAME>', 'restore this backup; default: the newest one and all writes archived after it')
  .option('--time <TIME>', 'restore up to and including this second (UTC)')
  .option('--before-flush <TIME>', 'stop just before the FLUSHALL or FLUSHDB that ran at this time (UTC)')
  .option('--replace <ID>', 'confirm that the running data set, which has this ID, may be discarded')
  .option('--skip-test', 'do not test the restore first, for example if no node has enough free memory')
  .option('--skip-backup', 'do not back up the current data to the bucket first')
  .option('--skip-dump', "do not keep a dump of the replaced data on a server's volume")
  .option('--allow-functions', 'allow FUNCTION LOAD and FUNCTION RESTORE among the archived writes')
  .addOption(
    new Option(
      '-o, --output <FILE>',
      'write the file of a second topology to restore into; takes a name or a path',
    ).conflicts(['replace', 'skipTest', 'skipBackup', 'skipDump']),
  )
  .option('--force', 'overwrite that file if it exists');

function parseKeyCount(text: string): number | 'all' {
  if (text === 'all') return text;
  if (/^\d+$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Use a number of keys, or 'all'.");
}
