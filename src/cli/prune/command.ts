import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';

export const prune: Command = {
  name: 'prune',
  summary: 'Deletes the ConfigMaps and Jobs of earlier revisions',
  usage: 'FILE|NAME [--dry-run] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    'Deletes the immutable ConfigMaps and finished Jobs that the applied manifests no longer contain. It keeps a ConfigMap that a pod or a workload in the namespace still refers to, and fails during a rolling update. It never deletes volumes, Secrets or Services, and never creates an object.',
    'Uses your kubectl (or KUBECTL). You need permission to list pods, StatefulSets, Deployments and CronJobs, and to list and delete ConfigMaps and Jobs.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [{ name: '--dry-run', meaning: 'only list the objects' }, ...IN_CLUSTER],
  examples: [{ command: 'prune production -n redis', meaning: 'after a rolling update' }],
  async run({ operands: [operand = ''], json, value, has }) {
    const { targetOf } = await import('../shared/target.js');
    const { print, printJson } = await import('../shared/print.js');
    const { pruneInCluster } = await import('./run.js');
    const dryRun = has('--dry-run');
    const { deleted, inUse } = await pruneInCluster(
      targetOf(operand, value('--namespace'), value('--context')),
      dryRun,
    );
    const lines = [
      ...deleted.map((name) => `${name} ${dryRun ? 'would be deleted' : 'deleted'}`),
      ...inUse.map((name) => `${name} kept, because it is still in use`),
    ];
    if (json) printJson({ dryRun, deleted, inUse });
    else print(lines.join('\n') || 'There are no old ConfigMaps or Jobs.');
    return EXIT.ok;
  },
};
