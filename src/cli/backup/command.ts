import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';

export const backup: Command = {
  name: 'backup',
  summary: 'Takes a backup now and waits for it',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    "The topology must have 'backup'. The backup is like a scheduled one, and counts towards 'keep'. If you press Ctrl-C, the Job continues in the cluster.",
    'Uses your kubectl (or KUBECTL) and needs permission to get cronjobs, pods and pods/log, and to create and list jobs.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [...IN_CLUSTER],
  examples: [{ command: 'backup production -n caches', meaning: 'before a risky change' }],
  async run({ operands: [operand = ''], json, value }) {
    const { targetOf } = await import('../shared/target.js');
    const { Kubectl } = await import('../shared/kubectl.js');
    const { BackupJobs } = await import('../shared/backup-jobs.js');
    const { interruptible } = await import('../shared/interrupt.js');
    const { print, printJson } = await import('../shared/print.js');
    const { withProgress } = await import('../shared/progress.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const result = await interruptible((signal) =>
      withProgress(json, (report) => new BackupJobs(target.name, new Kubectl(target.kubectl), signal, report).backUp()),
    );
    if (json) printJson(result);
    else print(result.message);
    return EXIT.ok;
  },
};
