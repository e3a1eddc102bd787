import { type Command, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER, YES } from '../shared/in-cluster.js';
import { print, printJson } from '../shared/print.js';
import { asInvoked, withTargetFlags } from '../shared/suggested.js';

function replacementText(status: string, commands: readonly string[]): string {
  return `
Run the following commands yourself, one at a time. Each deletes the volume of a server, which then copies the data from the master.
Before each one, wait until the topology is healthy: ${status}
  ${commands.join('\n  ')}
Then apply the new manifests.`;
}

export const resize: Command = {
  name: 'resize',
  summary: 'Resizes the volumes of a running topology to match its file',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT] [--new-volumes] [--dry-run] [--yes]',
  notes: [
    'Kubernetes cannot change the volume size of an existing StatefulSet. This command expands the PVCs, then recreates the StatefulSet and leaves its pods running. It changes nothing else, so apply the manifests afterwards.',
    'FILE is a topology file, or the folder of its manifests. NAME is a topology in charts/. Uses your kubectl (or KUBECTL) and needs permission to get, list and patch persistentvolumeclaims, and to get, list, delete and create statefulsets.',
    'The command prints the context, the namespace and the planned changes, and asks for confirmation.',
    'PVC changes are checked first with a dry run. If the command is interrupted, you can safely run it again to resume.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    {
      name: '--new-volumes',
      meaning:
        'for volumes that cannot be expanded: print the commands that replace the PVCs, instead of changing them',
    },
    { name: '--dry-run', meaning: 'print the planned changes, and check that the API server accepts the PVC changes' },
    YES,
  ],
  examples: [
    { command: 'resize charts/production.yaml --dry-run', meaning: 'preview the changes' },
    { command: 'resize production -n caches', meaning: 'then: kubectl apply -f dist/production' },
  ],
  async run({ operands: [operand = ''], json, value, has }) {
    if (!has('--dry-run') && !has('--yes') && (!process.stdin.isTTY || json))
      throw new UsageError('resize asks for confirmation on a terminal. In a script, or with --json, add --yes.');
    const { resize } = await import('./run.js');
    const { interruptible } = await import('../shared/interrupt.js');
    const { withProgress } = await import('../shared/progress.js');
    const place = { namespace: value('--namespace'), context: value('--context') };
    const done = await interruptible((signal) =>
      withProgress(json, (line) =>
        resize({
          operand,
          ...place,
          newVolumes: has('--new-volumes'),
          isDryRun: has('--dry-run'),
          isConfirmed: has('--yes'),
          signal,
          line,
        }),
      ),
    );
    if (json) printJson({ topologies: done });
    const status = asInvoked(withTargetFlags(place, `cdk8s-redis-sentinel status ${operand} --watch`));
    for (const { byHand } of json ? [] : done) if (byHand.length > 0) print(replacementText(status, byHand));
    return EXIT.ok;
  },
};
