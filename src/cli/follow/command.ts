import { requireConfirmation } from '../promote/command.js';
import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER, YES } from '../shared/in-cluster.js';

export const follow: Command = {
  name: 'follow',
  summary: "Replaces a site's data with that of the active site, and makes it the standby",
  usage: 'FILE|NAME [--context CONTEXT] [--skip-dump] [--yes]',
  notes: [
    "For topologies with 'standbyOf'. After a forced promotion, for example, the old active site may have writes that the new one lacks. They are kept until you discard them with this command. The command first dumps the data to a server's volume, and prints the path.",
    'Uses your kubectl (or KUBECTL). You need permission to get Deployments, to list pods, and to create pods/exec.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [...IN_CLUSTER, { name: '--skip-dump', meaning: 'do not keep a dump of the data that is replaced' }, YES],
  examples: [
    { command: 'follow cache --context east', meaning: 'make east the standby after a forced promotion of west' },
  ],
  async run(call) {
    const { runOnSite } = await import('../promote/run.js');
    await runOnSite(requireConfirmation(call), { do: 'follow', skipDump: call.has('--skip-dump') });
    return EXIT.ok;
  },
};
