import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';

export const backups: Command = {
  name: 'backups',
  summary: 'Lists backups, recovery windows, and FLUSHALL and FLUSHDB times',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    "The topology must have 'backup'. A temporary Job reads the bucket, because the credentials are in the cluster. The list includes earlier data sets (from before a restore or a reinstallation), and topologies of the same name that share the bucket.",
    'Uses your kubectl (or KUBECTL) and needs permission to get cronjobs, statefulsets, pods and pods/log, to create pods/exec, and to create, list and delete jobs.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [...IN_CLUSTER],
  examples: [{ command: 'backups production -n caches', meaning: 'find a backup or a point in time to restore' }],
  async run({ operands: [operand = ''], json, value }) {
    const { targetOf } = await import('../shared/target.js');
    const { Kubectl } = await import('../shared/kubectl.js');
    const { BackupJobs } = await import('../shared/backup-jobs.js');
    const { interruptible } = await import('../shared/interrupt.js');
    const { observeMembers } = await import('../status/observe.js');
    const { runningId } = await import('./incarnation.js');
    const { catalogText } = await import('./text.js');
    const { print, printJson } = await import('../shared/print.js');
    const { withProgress } = await import('../shared/progress.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const kubectl = new Kubectl(target.kubectl);
    const [catalog, running] = await interruptible(async (signal) => {
      const listed = await withProgress(json, (report) =>
        new BackupJobs(target.name, kubectl, signal, report).catalog(),
      );
      return [listed, runningId((await observeMembers(target.name, kubectl, signal)).pods)] as const;
    });
    if (json) printJson({ ...catalog, running });
    else print(catalogText(catalog, running, Date.now()));
    return EXIT.ok;
  },
};
