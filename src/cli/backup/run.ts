import type { backupCommand } from '../commands/recovery.js';
import { BackupJobs } from '../shared/backup-jobs.js';
import { interruptible, type OptionsOf } from '../shared/command.js';
import { targetOf } from '../shared/target.js';
import { printResult, withProgress } from '../shared/terminal.js';

export async function run(operand: string, options: OptionsOf<typeof backupCommand>): Promise<void> {
  const { name, kubectl } = targetOf(operand, options);
  const result = await interruptible((signal) =>
    withProgress(options.json, (report) => new BackupJobs(name, kubectl, signal, report).backUp()),
  );
  printResult(options.json, result, result.message);
}
