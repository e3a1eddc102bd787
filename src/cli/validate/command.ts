import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { clusterOf, FROM_CLUSTER } from '../shared/in-cluster.js';
import { print, printError, printJson } from '../shared/print.js';

export const validate: Command = {
  name: 'validate',
  summary: 'Checks topologies as synth does, and writes nothing',
  usage: '[FILE…|FOLDER|-] [--cluster]',
  notes: [
    'Reports all errors at once, each with its position, the reason and the fix. FILE may also be the name of a topology in charts/. Without FILE, all topologies in charts/ are checked.',
    'FILE and FOLDER may also contain manifests, such as the output of a cdk8s app. Manifests are checked only for missing objects, failover settings that this release rejects, and images with known vulnerabilities. Their props were already validated at synth.',
    'With --cluster, it checks the failover settings and images of the named running topologies. Use status to check their health.',
  ],
  operands: { kind: 'file', min: 0, max: Number.POSITIVE_INFINITY },
  options: FROM_CLUSTER,
  examples: [
    { command: 'validate charts', meaning: 'before a commit' },
    { command: 'validate dist/', meaning: 'after cdk8s synth' },
    { command: 'validate --json cache.yaml', meaning: 'for scripts: { "valid": …, "problems": […] }' },
  ],
  async run(call) {
    const { operands, json } = call;
    const { validated } = await import('./run.js');
    const { TopologyFileError } = await import('../../topology-file/problem.js');
    const { imageWarnings, today } = await import('../shared/image-warnings.js');
    const { printWarnings } = await import('../shared/manifests.js');
    try {
      const built = await validated(operands, clusterOf(call));
      printWarnings(built);
      for (const warning of imageWarnings(built, today())) printError(warning);
      const topologies = built.map(({ name, source }) => ({ name, file: source }));
      if (json) printJson({ valid: true, topologies, problems: [] });
      else print(topologies.map(({ name, file }) => `${file}: '${name}' is valid`).join('\n'));
      return EXIT.ok;
    } catch (error) {
      if (!json || !(error instanceof TopologyFileError)) throw error;
      printJson({ valid: false, topologies: [], problems: error.problems });
      return EXIT.failed;
    }
  },
};
