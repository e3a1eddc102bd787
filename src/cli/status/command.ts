import { type Command, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';
import { parseTimeout } from '../shared/timeout.js';

export const status: Command = {
  name: 'status',
  summary: 'Shows the state of a running topology, its problems, and how to fix them',
  usage: 'FILE|NAME|-A [-n NAMESPACE] [--context CONTEXT] [--watch] [--timeout TIME]',
  notes: [
    'Checks every object of the topology, asks each agent for its state, and opens new connections through the Services. The root cause of a problem is listed first. Changes nothing. Uses your kubectl (or KUBECTL).',
    'Exit status: 0 healthy, 1 unhealthy or degraded, 2 unknown. Degraded means that backups or the standby are failing. While a restore or a migration loads data, the topology is read-only but counts as healthy, unless the load has failed.',
  ],
  operands: { kind: 'topology', min: 0, max: 1 },
  options: [
    ...IN_CLUSTER,
    { name: '--all-namespaces', short: '-A', meaning: 'print one line for each topology in the cluster' },
    {
      name: '--timeout',
      value: 'TIME',
      example: '30s',
      meaning: 'the timeout of each request; default: 4 s, or more on a slow cluster',
    },
    {
      name: '--watch',
      short: '-w',
      meaning: 'refresh every 2 s until Ctrl-C; in a pipe, print only changes',
    },
  ],
  examples: [
    { command: 'status production', meaning: 'a topology by its name' },
    { command: 'status charts/production.yaml --watch', meaning: 'follow a rolling update' },
    { command: 'status -A', meaning: 'all topologies' },
    { command: 'status production -n caches --json', meaning: 'for scripts' },
  ],
  failure: EXIT.unknown,
  async run({ operands: [operand], json, value, has }) {
    const { interruptible } = await import('../shared/interrupt.js');
    const timeout = parseTimeout(value('--timeout'));
    if (has('--all-namespaces')) {
      if (operand !== undefined || has('--watch') || value('--namespace') !== undefined) {
        throw new UsageError(
          '-A cannot be used with a name, --namespace or --watch. It prints a single list of all topologies.',
        );
      }
      const { showAll } = await import('./all.js');
      return interruptible((signal) => showAll(value('--context'), { json, signal, timeout }));
    }
    if (operand === undefined)
      throw new UsageError("status needs a topology's file or name, or -A for all topologies.");
    const { targetOf } = await import('../shared/target.js');
    const { showStatus, watchStatus } = await import('./show.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const show = has('--watch') ? watchStatus : showStatus;
    return interruptible((signal) => show(target, { json, signal, timeout }));
  },
};
