import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';

export const switchover: Command = {
  name: 'switchover',
  summary: 'Makes a replica the master, without losing a write or restarting a pod',
  usage: 'FILE|NAME [--to POD] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    'The master pauses writes until the replica has caught up, and then closes its client connections so that clients reconnect. If the replica is down or lagging, the command fails before writes are paused. If POD is already the master, the command succeeds without a change.',
    'Uses your kubectl (or KUBECTL) and needs permission to list pods and statefulsets, and to create pods/exec. If you press Ctrl-C, a switchover that has started still completes.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    {
      name: '--to',
      value: 'POD',
      example: 'production-2',
      meaning: "the new master's name or ordinal; default: a replica that is in sync",
    },
    ...IN_CLUSTER,
  ],
  examples: [
    { command: 'switchover production', meaning: "before maintenance on the master's node" },
    { command: 'switchover production --to production-2', meaning: 'to a specific pod; safe to repeat' },
  ],
  async run({ operands: [operand = ''], json, value }) {
    const { targetOf } = await import('../shared/target.js');
    const { print, printJson } = await import('../shared/print.js');
    const { runSwitchover } = await import('./run.js');
    const { withProgress } = await import('../shared/progress.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const result = await withProgress(json, () => runSwitchover(target, value('--to')));
    const { from, master, writesPausedMs } = result;
    if (json) printJson(result);
    else if (from === master) print(`${master} is already the master.`);
    else print(`${master} is now the master, instead of ${from}. Writes were paused for ${writesPausedMs} ms.`);
    return EXIT.ok;
  },
};
