import { type Command, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER, YES } from '../shared/in-cluster.js';
import { parseTimeout } from '../shared/timeout.js';

/** A kubelet needs up to two minutes to update a mounted Secret, and a large server needs minutes to load its data. */
const DEFAULT_TIMEOUT_MS = 600_000;

export const revoke: Command = {
  name: 'revoke',
  summary: 'Finishes a password rotation, and checks that the old password is refused',
  usage: 'FILE|NAME --password-file FILE [--yes] [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    'Change the Secret first. The command waits until every pod has the new password. It then evicts the pods that accept the old password, one at a time and the master last, which also closes their connections. It succeeds only if every server and Sentinel then refuses the old password for every user.',
    'No manifest changes, so Argo CD and Flux have nothing to undo. If the command is interrupted, run it again.',
    'Uses your kubectl (or KUBECTL). You need permission to list pods and StatefulSets, and to create pods/exec and pods/eviction.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    {
      name: '--password-file',
      value: 'FILE',
      example: 'old-password',
      meaning: 'the file with the old password, or /dev/stdin',
    },
    {
      name: '--timeout',
      value: 'DURATION',
      example: '20m',
      meaning: 'how long to wait for the new password, and for each pod; default: 10m',
    },
    ...IN_CLUSTER,
    YES,
  ],
  examples: [{ command: 'revoke production --password-file old-password', meaning: 'the last step of a rotation' }],
  async run({ operands: [operand = ''], json, value, has }) {
    const file = value('--password-file');
    if (file === undefined) throw new UsageError('revoke needs the old password. Pass it with --password-file FILE.');
    if (!has('--yes') && (!process.stdin.isTTY || json))
      throw new UsageError('revoke asks for confirmation on a terminal. In a script, or with --json, add --yes.');
    const timeout = parseTimeout(value('--timeout')) ?? DEFAULT_TIMEOUT_MS;
    const { targetOf } = await import('../shared/target.js');
    const { print, printJson } = await import('../shared/print.js');
    const { withProgress } = await import('../shared/progress.js');
    const { readPassword, revokeInCluster } = await import('./run.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const options = { password: await readPassword(file), timeout, isConfirmed: has('--yes') };
    const result = await withProgress(json, (report) => revokeInCluster(target, { ...options, report }));
    const note = result.replaced.length === 0 ? ' No pod accepted it, so none was replaced.' : '';
    if (json) printJson(result);
    else print(`Every server and Sentinel refuses the password: ${result.refusedBy.join(', ')}.${note}`);
    return EXIT.ok;
  },
};
