import { MIGRATION_SIDES, type MigrationSide } from '../../contract/mover.js';
import { type Call, type Command, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER, YES } from '../shared/in-cluster.js';

const DEFAULT_COMPARED_KEYS = 200;

export const cutover: Command = {
  name: 'cutover',
  summary: "Moves the writes from a migration's source to its target, or back",
  usage: 'FILE|NAME [--check] [--back] [--switch-service SERVICE…] [--yes] [-n NAMESPACE]',
  notes: [
    "The topology must have 'migrateFrom' or 'migrateTo'. The command runs the preflight checks, prints the context and namespace, and asks for confirmation. It then pauses writes until the target has caught up, makes the source read-only, and lets the target accept writes. An interrupted cutover is undone or completed, depending on how far it got. You can repeat the command.",
    "After the cutover, the mover (the migration's pod) copies new writes to the source, so that --back can roll back.",
    'Uses your kubectl (or KUBECTL). You need permission to get Deployments, to list pods and NetworkPolicies, and to create pods/exec. With --switch-service you also need to patch Services.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    { name: '--check', meaning: 'run the preflight checks only' },
    { name: '--back', meaning: 'roll back: move the writes from the target to the source' },
    {
      name: '--switch-service',
      value: 'SERVICE',
      repeatable: true,
      example: 'redis-master',
      meaning: 'repoint this Service from the source to the topology; with --back, restore its selector',
    },
    { name: '--sync-suspended', meaning: 'switch a Service that Argo CD or Flux manages; suspend that tool first' },
    {
      name: '--compare',
      value: 'KEYS',
      example: 'all',
      meaning: `the number of random keys to compare by type, value and TTL, or 'all'; default: ${DEFAULT_COMPARED_KEYS}`,
    },
    {
      name: '--writers-stopped',
      meaning: 'instead of pausing writes, check that none arrive; stop all writers first (for managed services)',
    },
    {
      name: '--ignore-clients',
      meaning: "continue even if the topology's NetworkPolicy would block a connected client",
    },
    {
      name: '--force',
      meaning: 'continue even if the writable side is unreachable, or the two sides differ; this can lose writes',
    },
    {
      name: '--discard',
      value: 'SIDE',
      choices: MIGRATION_SIDES,
      meaning: 'instead of a cutover, keep a dump of SIDE, and replace its data with a copy of the other side',
    },
    { name: '--skip-dump', meaning: 'with --discard, do not keep a dump of the data that is replaced' },
    YES,
  ],
  examples: [
    { command: 'cutover cache --check', meaning: 'run the preflight checks' },
    {
      command: 'cutover cache --switch-service redis-master',
      meaning: 'cut over, and keep the address that applications use',
    },
    { command: 'cutover cache --back --switch-service redis-master', meaning: 'roll back' },
  ],
  async run(call) {
    const { operands, json, value, values, has } = call;
    refuseCombinations(call);
    const compare = value('--compare') ?? String(DEFAULT_COMPARED_KEYS);
    if (!/^(all|\d+)$/.test(compare))
      throw new UsageError(`--compare must be a number of keys or 'all', got '${compare}'`);
    const { targetOf } = await import('../shared/target.js');
    const { cutOverInCluster } = await import('./run.js');
    const { printJson } = await import('../shared/print.js');
    const { withProgress } = await import('../shared/progress.js');
    const steps: string[] = [];
    const side = value('--discard') as MigrationSide | undefined;
    const target = targetOf(operands[0] ?? '', value('--namespace'), value('--context'));
    await withProgress(json, (report) =>
      cutOverInCluster(target, {
        request: {
          to: has('--back') ? 'source' : 'target',
          writersStopped: has('--writers-stopped'),
          force: has('--force'),
        },
        isCheck: has('--check'),
        discard: side && { side, skipDump: has('--skip-dump') },
        compare: compare === 'all' ? compare : Number(compare),
        ignoreClients: has('--ignore-clients'),
        services: values('--switch-service'),
        isSyncSuspended: has('--sync-suspended'),
        isConfirmed: has('--yes'),
        report: json ? (step) => steps.push(step) : report,
      }),
    );
    if (json) printJson({ done: true, steps });
    return EXIT.ok;
  },
};

function refuseCombinations({ has, json }: Call): void {
  const conflicts = [
    ['--discard', '--check'],
    ['--discard', '--back'],
    ['--discard', '--force'],
    ['--discard', '--switch-service'],
    ['--force', '--check'],
  ] as const;
  const conflict = conflicts.find(([one, other]) => has(one) && has(other));
  if (conflict) throw new UsageError(`${conflict[0]} cannot be combined with ${conflict[1]}`);
  if (has('--skip-dump') && !has('--discard')) throw new UsageError('--skip-dump needs --discard');
  if (has('--check') || has('--yes') || (process.stdin.isTTY && !json)) return;
  throw new UsageError('cutover asks for confirmation on a terminal. In a script, or with --json, add --yes.');
}
