import type { backupsCommand } from '../commands/recovery.js';
import { BackupJobs } from '../shared/backup-jobs.js';
import type { OptionsOf } from '../shared/command.js';
import { interruptible } from '../shared/interrupt.js';
import { Kubectl } from '../shared/kubectl.js';
import { printResult } from '../shared/print.js';
import { withProgress } from '../shared/progress.js';
import { targetOf } from '../shared/target.js';
import { observeMembers } from '../status/observe.js';
import { runningId } from './incarnation.js';
import { catalogText } from './text.js';

export async function run(operand: string, options: OptionsOf<typeof backupsCommand>): Promise<void> {
  const { json } = options;
  const target = targetOf(operand, options);
  const kubectl = new Kubectl(target.kubectl);
  await interruptible(async (signal) => {
    const catalog = await withProgress(json, (report) =>
      new BackupJobs(target.name, kubectl, signal, report).catalog(),
    );
    const running = runningId((await observeMembers(target.name, kubectl, signal)).pods);
    signal.throwIfAborted();
    printResult(json, { ...catalog, running }, catalogText(catalog, running, Date.now()));
  });
}
