import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';

export const status: Command = {
  name: 'status',
  summary: 'Shows the state of a running topology, its problems, and how to fix them',
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT] [--watch]',
  notes: [
    'Asks the agents of all pods at the same time, through your own kubectl (KUBECTL names another) with your own rights: get pods and statefulsets, and create pods/exec; for backups also list cronjobs, jobs and deployments. It changes nothing.',
    'Exit status: 0 healthy, 1 unhealthy or degraded (backups are failing), 2 unknown. A topology that is receiving data is read-only, and healthy unless its load has failed.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    {
      name: '--watch',
      short: '-w',
      meaning: 'refresh every 2 s until Ctrl-C; in a pipe, print only changes',
    },
  ],
  examples: [
    { command: 'status production', meaning: 'a topology by its name' },
    { command: 'status charts/production.yaml --watch', meaning: 'while something is rolled' },
    { command: 'status production -n caches --json', meaning: 'for a tool' },
  ],
  failure: EXIT.unknown,
  async run({ operands: [given = ''], json, value, has }) {
    const { targetOf } = await import('../shared/target.js');
    const { showStatus, watchStatus } = await import('./show.js');
    const { interruptible } = await import('../shared/interrupt.js');
    const target = targetOf(given, value('--namespace'), value('--context'));
    return interruptible((signal) =>
      has('--watch') ? watchStatus(target, { json, signal }) : showStatus(target, { json, signal }),
    );
  },
};
