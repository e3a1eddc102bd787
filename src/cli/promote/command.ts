import { type Call, type Command, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER, YES } from '../shared/in-cluster.js';

export const promote: Command = {
  name: 'promote',
  summary: 'Makes a standby the active site, by a planned switch or by force',
  usage: 'FILE|NAME [--context CONTEXT] --from-context CONTEXT|--force [--yes]',
  notes: [
    "For topologies with 'standbyOf'. --context and --namespace name the site to promote.",
    'A planned switch demotes the active site, promotes the standby once it has every write, and makes the demoted site the standby. If it is interrupted, repeat the command.',
    'Use --force if the active site is gone. The command prints how many seconds of writes may be missing. If the old active site comes back, it stops accepting writes as soon as it can connect to the promoted site.',
    'Uses your kubectl (or KUBECTL). You need permission to get Deployments, to list pods, and to create pods/exec.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    ...IN_CLUSTER,
    { name: '--from-context', value: 'CONTEXT', example: 'east', meaning: 'the context of the site to demote' },
    {
      name: '--from-namespace',
      value: 'NAMESPACE',
      example: 'caches',
      meaning: 'the namespace of the site to demote; default: that of the site to promote',
    },
    {
      name: '--from-name',
      value: 'NAME',
      example: 'cache-east',
      meaning: "the topology to demote; default: the promoted topology's name",
    },
    { name: '--force', meaning: 'promote without the other site; this can lose writes' },
    YES,
  ],
  examples: [
    { command: 'promote cache --context west --from-context east', meaning: 'a planned switch from east to west' },
    { command: 'promote cache --context west --force', meaning: 'east is gone' },
  ],
  async run(call) {
    const { value, has } = call;
    const isPlanned = has('--from-context') || has('--from-namespace') || has('--from-name');
    if (isPlanned === has('--force')) {
      throw new UsageError('Give either --from-context for a planned switch, or --force if the other site is gone.');
    }
    const { runOnSite } = await import('./run.js');
    const from = { context: value('--from-context'), namespace: value('--from-namespace'), name: value('--from-name') };
    await runOnSite(requireConfirmation(call), isPlanned ? { do: 'switch', from } : { do: 'force' });
    return EXIT.ok;
  },
};

/**
 * Checks that the user can confirm the command, on a terminal or with `--yes`. Returns `call` unchanged.
 * @throws UsageError if confirmation is not possible
 */
export function requireConfirmation(call: Call): Call {
  if (call.has('--yes') || (process.stdin.isTTY && !call.json)) return call;
  throw new UsageError('This command asks for confirmation on a terminal. In a script, or with --json, add --yes.');
}
