import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';
import { print, printJson } from '../shared/print.js';

const FORMATS = ['text', 'markdown'] as const;

export const diff: Command = {
  name: 'diff',
  summary: 'Shows what a change will do, before it is applied',
  usage: '[[OLD] NEW] [--cluster [-n NAMESPACE] [--context CONTEXT]] [--format text|markdown]',
  notes: [
    'Gives one forecast for the whole change: which pods are replaced, in which order, and whether writes are safe. It then lists the effects on clients, volumes, guarantees and cost. If Kubernetes would reject a change, it shows what to do instead.',
    'OLD and NEW are topology files, names of topologies in charts/, or manifests. Pass manifests as a file, a folder, or - for standard input. Without OLD, NEW is compared with the last output of synth in dist/, or with the running topology (--cluster). Without arguments, all topologies in charts/ are compared.',
    'NEW may be a subfolder of charts/, such as charts/staging. A change that four or more topologies share is shown once; --json lists every topology.',
    'Exit status: 0 no change, 1 changed, 2 could not compare, 3 dangerous or refused by Kubernetes.',
  ],
  operands: { kind: 'file', min: 0, max: 2 },
  options: [
    {
      name: '--cluster',
      meaning: 'compare with the running topology, using your kubectl (or KUBECTL); nothing is changed',
    },
    ...IN_CLUSTER,
    {
      name: '--format',
      value: 'FORMAT',
      choices: FORMATS,
      meaning: 'text, or markdown for a pull request comment; default: text',
    },
  ],
  examples: [
    { command: 'diff charts/production.yaml', meaning: 'review an edit before you run synth' },
    { command: 'diff dist/ --cluster', meaning: 'compare the output of a cdk8s app with the cluster' },
    { command: 'diff production --cluster -n caches', meaning: 'compare one topology with the cluster' },
    {
      command: 'diff - charts/production.yaml --format markdown < before.yaml',
      meaning: 'compare with the version on the main branch, saved with git show',
    },
  ],
  failure: EXIT.unknown,
  async run(call) {
    const { comparisons, exitStatusOf } = await import('./run.js');
    const { comparisonMarkdown, comparisonText } = await import('./text.js');
    const { grouped } = await import('./groups.js');
    const { interruptible } = await import('../shared/interrupt.js');
    const found = await interruptible((signal) => comparisons(call, signal));
    const text = call.value('--format') === 'markdown' ? comparisonMarkdown : comparisonText;
    if (call.json) printJson({ topologies: found });
    else print(grouped(found).map(text).join('\n\n'));
    return exitStatusOf(found);
  },
};
