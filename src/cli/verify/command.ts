import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';
import { print, printJson } from '../shared/print.js';
import { parseTimeout } from '../shared/timeout.js';

export const verify: Command = {
  name: 'verify',
  summary: 'Runs the verification Job in the cluster, and shows the result',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT] [--keep] [--timeout TIME]',
  notes: [
    "First checks that every object of the topology exists. With FILE, it then runs the verification Job that synth would write. With NAME, it runs a copy of the topology's newest verification Job. The Job is deleted when it finishes, or on Ctrl-C. Uses your kubectl (or KUBECTL).",
    'Exit status: 0 healthy, 1 unhealthy, 2 unknown.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    { name: '--keep', meaning: 'keep the Job and its log' },
    {
      name: '--timeout',
      value: 'TIME',
      example: '30s',
      meaning:
        'the timeout for each of two waits: until the objects exist, and until they are ready; default: verification.readyTimeout',
    },
  ],
  examples: [
    { command: 'verify charts/production.yaml', meaning: 'after kubectl apply' },
    { command: 'verify production -n caches --json', meaning: 'print only the report' },
  ],
  failure: EXIT.unknown,
  async run({ operands: [operand = ''], json, value, has }) {
    const { targetOf } = await import('../shared/target.js');
    const { verifyInCluster } = await import('./run.js');
    const { interruptible } = await import('../shared/interrupt.js');
    const { colored } = await import('../shared/terminal.js');
    const { Progress } = await import('../shared/progress.js');
    const timeout = parseTimeout(value('--timeout'));
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const progress = new Progress({ live: json ? false : undefined });
    const line = json ? () => {} : progress.print;
    const { exitCode, report, why, job } = await interruptible((signal) =>
      verifyInCluster(target, { signal, keep: has('--keep'), line, timeout }),
    ).finally(() => progress.end());
    if (json) {
      printJson(report ?? { verdict: 'unknown', exitCode, job, error: { message: why } });
    } else if (report) {
      const color = { healthy: 'green', unhealthy: 'red', unknown: 'yellow' } as const;
      const { topology, verdict, checks, milliseconds } = report;
      const seconds = (milliseconds / 1000).toFixed(1);
      print(
        `${topology}: ${colored(color[verdict], verdict)}, ${checks.length} check${checks.length === 1 ? '' : 's'} in ${seconds} s`,
      );
    } else {
      print(`${target.name}: health unknown: ${why}`);
    }
    return exitCode;
  },
};
