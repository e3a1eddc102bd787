import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';
import { parseTimeout, REQUEST_TIMEOUT } from '../shared/timeout.js';

export const diagnose: Command = {
  name: 'diagnose',
  summary: 'Finds out why a running topology is slow or failing, and what fills its memory',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT] [--scan TIME] [--bundle FILE]',
  notes: [
    'Runs the checks of status, measures every server for 3 s, and scans the keys of one replica. Lists the most likely cause first, with its evidence and a fix. Changes nothing, and never scans the master.',
    'Exit status: 0 no problem, 1 a problem was found, 2 unknown. Uses your kubectl (or KUBECTL), and needs the same permissions as status.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    { name: '--scan', value: 'TIME', example: '2m', meaning: 'the longest time to scan keys; default: 5 s' },
    {
      name: '--bundle',
      value: 'FILE',
      example: 'support.json',
      meaning: 'also write a support bundle to this new file; it has key names, but no passwords or stored values',
    },
    REQUEST_TIMEOUT,
  ],
  examples: [
    { command: 'diagnose production', meaning: 'find the cause of an incident' },
    { command: 'diagnose production --scan 5m', meaning: 'measure millions of keys' },
    { command: 'diagnose production --bundle support.json', meaning: 'for a bug report' },
  ],
  failure: EXIT.unknown,
  async run({ operands: [operand = ''], json, value }) {
    const [timeout, scanMs] = [parseTimeout(value('--timeout')), parseTimeout(value('--scan'), '--scan')];
    const { interruptible } = await import('../shared/interrupt.js');
    const { targetOf } = await import('../shared/target.js');
    const { runDiagnose } = await import('./run.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    return interruptible((signal) => runDiagnose(target, { json, signal, timeout, scanMs, bundle: value('--bundle') }));
  },
};
