import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';

export const backups: Command = {
  name: 'backups',
  summary: "Lists a topology's backups, the newest first",
  usage: 'FILE|NAME [-n NAMESPACE] [--context CONTEXT]',
  notes: [
    "For a topology with 'backup'. A Job in the cluster looks, since the store's credentials are there; it is deleted afterwards. Only backups are listed that have all of their parts.",
    'Through your own kubectl (KUBECTL names another), with the right to get cronjobs, and to create, watch and delete jobs.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [...IN_CLUSTER],
  examples: [
    {
      command: 'backups production -n caches',
      meaning: 'with their age, size, number of keys, and whether a restore was tested',
    },
  ],
  async run({ operands: [given = ''], json, value }) {
    const { targetOf } = await import('../shared/target.js');
    const { backupsOf, backupsText } = await import('./run.js');
    const { print, printJson } = await import('../shared/print.js');
    const found = await backupsOf(targetOf(given, value('--namespace'), value('--context')));
    if (json) printJson(found);
    else print(backupsText(found, new Date()));
    return EXIT.ok;
  },
};
