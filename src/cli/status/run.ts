import type { statusCommand } from '../commands/operations.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { interruptible } from '../shared/interrupt.js';
import { targetOf } from '../shared/target.js';
import { showAll } from './all.js';
import { showStatus, watchStatus } from './show.js';

export function run(operand: string | undefined, options: OptionsOf<typeof statusCommand>): Promise<number> {
  const { json = false, timeout, watch, namespace, context } = options;
  if (options.allNamespaces) {
    if (operand !== undefined || watch || namespace !== undefined) {
      throw new UsageError(
        '-A cannot be used with a name, --namespace or --watch. It prints a single list of all topologies.',
      );
    }
    return interruptible((signal) => showAll(context, { json, signal, timeout }));
  }
  if (operand === undefined) throw new UsageError("status needs a topology's file or name, or -A for all topologies.");
  const show = watch ? watchStatus : showStatus;
  return interruptible((signal) => show(targetOf(operand, options), { json, signal, timeout }));
}
