import { basename, extname } from 'node:path';
import { alignColumns } from '../../contract/table.js';
import { schemaLine } from '../../topology-file/json-schema.js';
import { MAX_FOREIGN_BYTES, parseTopology, readTopologyText, STDIN } from '../../topology-file/load.js';
import type { convertCommand } from '../commands/local.js';
import { newFileOf, schemaPath, writeNew } from '../init/run.js';
import { type OptionsOf, packageDir } from '../shared/command.js';
import { asInvoked } from '../shared/kubectl.js';
import { escapeControls, print, printError, printJson, wrapped } from '../shared/terminal.js';
import { type Conversion, convert } from './convert.js';

/** The topology's name if `--output` is not given. With `--output`, the topology is named after that file. */
const DEFAULT_NAME = 'cache';

/**
 * Converts an input file, and writes the topology file if `output` is set.
 * @throws if the source cannot be read or converted, or the output file exists and `force` is false
 */
export function run(
  file: string,
  { output: outputArgument, from, section, force, json }: OptionsOf<typeof convertCommand>,
): void {
  const output = outputArgument === undefined ? undefined : newFileOf(outputArgument);
  const name = output === undefined ? DEFAULT_NAME : basename(output, extname(output));
  // Reject an invalid topology name before converting.
  if (output !== undefined) parseTopology(output, 'profile: durable\n');
  const conversion = converted(file, name, from, section);
  const text = `${schemaLine(schemaPath(output ?? STDIN, packageDir()))}\n${conversion.text}`;
  // Validate the result so that an invalid file is never written.
  parseTopology(output ?? `${DEFAULT_NAME}.yaml`, text);
  if (output !== undefined) writeNew(output, text, force);
  if (json) printJson({ ...conversion, text, file: output });
  else {
    if (output === undefined) print(text.trimEnd());
    for (const warning of conversion.warnings) printError(escapeControls(`warning: ${file}: ${warning}`));
    printError(report(conversion, output));
  }
}

function converted(file: string, name: string, from?: string, section?: string): Conversion {
  try {
    return convert(readTopologyText(file, MAX_FOREIGN_BYTES), name, from, section);
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`);
  }
}

const WIDTH = 110;

function report(conversion: Conversion, output?: string): string {
  const { from, topology, notTaken, secret, addresses, clientLabel, migrateFrom } = conversion;
  return [
    `${output ?? 'The topology above'} was converted from ${from}, with the profile ${topology.profile}.`,
    ...(notTaken.length > 0 ? ['', 'Keys that were not converted:'] : []),
    ...notTaken.flatMap(({ keys, reason }) => [
      ...wrapped(keys.join(', '), WIDTH, '').map((line) => `  ${line}`),
      ...wrapped(reason, WIDTH, '').map((line) => `      ${line}`),
    ]),
    ...(secret.length > 0 ? ['', 'Copy the password from the old Secret to a new Secret:'] : []),
    ...secret.map((line) => `  ${line}`),
    '',
    `What applications must change${output === undefined ? `, if the topology is called '${DEFAULT_NAME}'` : ''}:`,
    ...alignColumns(addresses.map(({ old, now, hint }) => ['', old, `${now ?? hint}`])),
    `  their pods need the label ${clientLabel}`,
    '',
    'To migrate the data without downtime (docs/migration.md), add this line to the topology:',
    `  ${migrateFrom}`,
    ...(output === undefined ? [] : ['', `Next: ${asInvoked(`cdk8s-redis-sentinel synth ${output}`)}`]),
  ]
    .map(escapeControls)
    .join('\n');
}
