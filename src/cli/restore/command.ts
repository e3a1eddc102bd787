import type { Command } from '../shared/command.js';
import { IN_CLUSTER, MANIFESTS_NOTE } from '../shared/in-cluster.js';
import { REQUEST_TIMEOUT } from '../shared/timeout.js';

export const restore: Command = {
  name: 'restore',
  summary: 'Restores a backup in place, or into a second topology',
  usage: 'FILE|NAME|MANIFESTS [--time TIME | --before-flush TIME] [--replace ID]',
  notes: [
    'Without --replace, the command previews the restore, prints the command to run next, and exits with 1. With --replace, it tests the restore on a disposable server, backs up the current data, makes the topology read-only, keeps a dump of the data, and loads the backup. It needs a majority of the servers, and never replaces data with an empty backup. No Kubernetes object of the topology changes. If it is interrupted, run it again.',
    "With --output, the command writes a file for a second topology, which starts from the backup and keeps working if you uninstall the original. Nothing happens in the cluster until you apply it. If the original topology has no file, as in a cdk8s app, the command prints the 'restore' prop to use instead.",
    MANIFESTS_NOTE,
    "Uses your kubectl (or KUBECTL). Needs the same permissions as 'backups'.",
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    REQUEST_TIMEOUT,
    {
      name: '--incarnation',
      value: 'ID',
      example: '3f9a1c2e',
      meaning: "the ID of the data set to restore from, as listed by 'backups'; only needed if the choice is ambiguous",
    },
    {
      name: '--backup',
      value: 'NAME',
      example: '2026-12-22T03-00-00Z',
      meaning: 'restore this backup; default: the newest one and all writes archived after it',
    },
    {
      name: '--time',
      value: 'TIME',
      example: '2026-12-22T14:03:07Z',
      meaning: 'restore up to and including this second (UTC)',
    },
    {
      name: '--before-flush',
      value: 'TIME',
      example: '2026-12-22T14:03:07Z',
      meaning: 'stop just before the FLUSHALL or FLUSHDB that ran at this time (UTC)',
    },
    {
      name: '--replace',
      value: 'ID',
      example: '7be04d11c95a20f6',
      meaning: 'confirm that the running data set, which has this ID, may be discarded',
    },
    { name: '--skip-test', meaning: 'do not test the restore first, for example if no node has enough free memory' },
    { name: '--skip-backup', meaning: 'do not back up the current data to the bucket first' },
    { name: '--skip-dump', meaning: "do not keep a dump of the replaced data on a server's volume" },
    { name: '--allow-functions', meaning: 'allow FUNCTION LOAD and FUNCTION RESTORE among the archived writes' },
    {
      name: '--output',
      short: '-o',
      value: 'FILE',
      example: 'shop-restored',
      meaning: 'write the file of a second topology to restore into; takes a name or a path',
    },
    { name: '--force', meaning: 'overwrite that file if it exists' },
  ],
  examples: [
    { command: 'restore shop --before-flush 2026-12-22T14:03:07Z', meaning: 'show how to undo a FLUSHALL' },
    { command: 'restore shop -o shop-restored --time 2026-12-22T14:03:07Z', meaning: 'inspect old data next to shop' },
  ],
  async run(call) {
    const { runRestore } = await import('./run.js');
    const { interruptible } = await import('../shared/interrupt.js');
    return interruptible((signal) => runRestore(call, signal));
  },
};
