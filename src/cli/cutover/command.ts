import { type Command, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';

export const cutover: Command = {
  name: 'cutover',
  summary: "Moves writes from a topology's origin to the topology, or back, without losing any",
  usage: 'FILE|NAME [--check] [--back] [--switch-service SERVICE…] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    "For a topology with 'migrateFrom', once it follows. First compares both sides, and says what speaks against it; then writes wait, usually for less than 0.1 s, until the last of them has come over, the old side refuses writes, and the new side takes them. A cut that fails is undone or completed, and the command can be repeated.",
    'From then on the old side follows the topology, so that --back moves writes there again, as long as origin stands in its file.',
    'Through your own kubectl (KUBECTL names another), with the right to create pods/exec; with --switch-service to patch services too.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    { name: '--check', meaning: 'only say how things stand, and what speaks against it' },
    { name: '--back', meaning: 'from the topology to its origin' },
    {
      name: '--switch-service',
      value: 'SERVICE',
      repeatable: true,
      example: 'redis-master',
      meaning:
        'a Service of the old side that leads to the topology afterwards, so that applications change nothing; with --back to where it led before',
    },
    {
      name: '--compare',
      value: 'KEYS',
      example: 'all',
      meaning: "how many keys are compared first, by type, value and time to live: a number or 'all'; 200 by default",
    },
    {
      name: '--writers-stopped',
      meaning:
        'where the old side cannot be closed, as a managed service: you have stopped all that writes, which is verified',
    },
    {
      name: '--without-source',
      meaning: 'where the origin is gone for good: the topology takes writes with what it has',
    },
  ],
  examples: [
    { command: 'cutover cache --check', meaning: 'how far it is' },
    { command: 'cutover cache --switch-service redis-master', meaning: 'with the name that applications know' },
    { command: 'cutover cache --back --switch-service redis-master', meaning: 'and back' },
  ],
  async run({ operands: [given = ''], json, value, values, has }) {
    const isLost = has('--without-source');
    for (const other of ['--check', '--back'] as const) {
      if (isLost && has(other)) throw new UsageError(`${other} needs an origin; leave out --without-source`);
    }
    const compare = value('--compare');
    if (compare !== undefined && !/^(all|\d+)$/.test(compare)) {
      throw new UsageError(`--compare must be a number of keys or 'all', got '${compare}'`);
    }
    const { targetOf } = await import('../shared/target.js');
    const { cutOverInCluster } = await import('./run.js');
    const { print, printJson } = await import('../shared/print.js');
    const steps: string[] = [];
    const status = await cutOverInCluster(targetOf(given, value('--namespace'), value('--context')), {
      isCheck: has('--check'),
      isBack: has('--back'),
      isLost,
      compare,
      areWritersStopped: has('--writers-stopped'),
      services: values('--switch-service'),
      tell: json ? (step) => steps.push(step) : print,
    });
    if (json) printJson({ done: status === EXIT.ok, steps });
    return status;
  },
};
