import { type Command, UsageError } from '../shared/command.js';
import { printJson } from '../shared/print.js';

const DEVELOPMENT = 'charts/development.yaml';

export const rehearse: Command = {
  name: 'rehearse',
  summary: 'Runs a topology on this machine, without Kubernetes, and verifies it',
  usage: '[FILE] [--keep]',
  notes: [
    `FILE is ${DEVELOPMENT} by default. You can also pass the name of a topology in charts/. The command runs the containers as local processes, verifies the topology, kills the master, deletes its pod, and counts lost writes. Needs Linux and redis-server or valkey-server.`,
  ],
  operands: { kind: 'file', min: 0, max: 1 },
  options: [{ name: '--keep', meaning: 'inject no faults; print the addresses, and run until Ctrl-C' }],
  examples: [{ command: 'rehearse charts/production.yaml', meaning: 'measure the failover time and the lost writes' }],
  async run({ operands: [file = DEVELOPMENT], json, has }) {
    if (json && has('--keep'))
      throw new UsageError('--keep cannot be combined with --json, which prints only at the end');
    const { localObjects } = await import('./local-objects.js');
    // The rehearsal is a separate bundle, which is loaded only for this command.
    const { rehearse } = await import('./rehearse.js');
    const objects = localObjects(file);
    // On Ctrl-C, the rehearsal's exit handler stops its processes.
    if (has('--keep')) return rehearse(objects, { keepUntil: () => new Promise(() => {}) });
    if (!json) {
      const { Progress } = await import('../shared/progress.js');
      const progress = new Progress();
      return rehearse(objects, { print: progress.print }).finally(() => progress.end());
    }
    const events: object[] = [];
    const lines: string[] = [];
    const status = await rehearse(objects, { print: (line) => lines.push(line), event: (event) => events.push(event) });
    printJson({ healthy: status === 0, events, lines });
    return status;
  },
};
