import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { print, printError, printJson } from '../shared/print.js';
import { SOURCE_FORMAT_IDS } from './ids.js';

export const convert: Command = {
  name: 'convert',
  summary: "Converts Helm values or an operator's resources to a topology file",
  usage: 'FILE|- [-o FILE] [--from CHART]',
  notes: [
    "Reads the values of Bitnami's Redis and Valkey charts, the official Valkey chart and redis-ha. The values may be nested under a parent chart's key, or in a HelmRelease or Application. Also reads the custom resources of the Spotahome and Opstree operators.",
    'A report on standard error lists the keys that were not converted, with the reason and what to do. It also lists the changes that applications need. Plain-text passwords are never copied.',
  ],
  operands: { kind: 'file', min: 1, max: 1 },
  options: [
    {
      name: '--output',
      short: '-o',
      value: 'FILE',
      example: 'charts/shop.yaml',
      meaning: 'the file to write, or a topology name; default: standard output',
    },
    {
      name: '--from',
      value: 'CHART',
      choices: SOURCE_FORMAT_IDS,
      meaning: 'the chart or operator that the file is for, if it cannot be detected',
    },
    { name: '--force', meaning: 'overwrite the file if it exists' },
  ],
  examples: [
    { command: 'convert values.yaml -o charts/shop.yaml', meaning: "a topology called 'shop'" },
    { command: 'convert - < values.yaml', meaning: 'print the result without writing a file' },
  ],
  async run({ operands: [file = ''], json, value, has }) {
    const { convertFile, report } = await import('./run.js');
    const { PACKAGE_DIR } = await import('../shared/package-dir.js');
    const output = value('--output');
    const conversion = convertFile({ file, output, from: value('--from'), force: has('--force'), home: PACKAGE_DIR });
    if (json) printJson(conversion);
    else {
      if (output === undefined) print(conversion.text.trimEnd());
      printError(report(conversion));
    }
    return EXIT.ok;
  },
};
