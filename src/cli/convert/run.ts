import { basename, extname } from 'node:path';
import { schemaLine } from '../../topology-file/json-schema.js';
import { parseTopology } from '../../topology-file/load.js';
import { MAX_FOREIGN_BYTES, readTopologyText, STDIN } from '../../topology-file/read.js';
import { newFileOf, schemaPath, writeNew } from '../init/run.js';
import { alignColumns, wrapped } from '../shared/print.js';
import { asInvoked } from '../shared/suggested.js';
import { escapeControls } from '../shared/terminal.js';
import { type Conversion, convert } from './convert.js';

export interface ConvertOptions {
  /** Of another chart or operator; `-` is standard input. */
  readonly file: string;
  /** @default - nothing is written */
  readonly output?: string;
  /** @default - it is recognised */
  readonly from?: string;
  /** Write over a file that is there. */
  readonly force: boolean;
  /** Folder of this package, which has the schema. */
  readonly home: string;
}

/** What came of it. */
export interface Written extends Conversion {
  /** Absent: nothing was written. */
  readonly file?: string;
}

/** What the topology is called where no file gives it a name. */
const NAME = 'cache';

/** @throws Error where it cannot be told what the file is, or the topology's file is there already */
export function convertFile({ file, output: given, from, force, home }: ConvertOptions): Written {
  const output = given === undefined ? undefined : newFileOf(given);
  const name = output === undefined ? NAME : basename(output, extname(output));
  // Its name is the topology's.
  if (output !== undefined) parseTopology(output, 'profile: default\n');
  const conversion = converted(file, name, from);
  const text = `${schemaLine(schemaPath(output ?? STDIN, home))}\n${conversion.text}`;
  // What is written is what `synth` takes.
  parseTopology(output ?? `${NAME}.yaml`, text);
  if (output !== undefined) writeNew(output, text, force);
  return { ...conversion, text, file: output };
}

function converted(file: string, name: string, from?: string): Conversion {
  try {
    return convert(readTopologyText(file, MAX_FOREIGN_BYTES), name, from);
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`);
  }
}

const WIDTH = 110;

/** For whoever reads it on a terminal. */
export function report({ from, notTaken, secret, addresses, clientLabel, migrateFrom, file: output }: Written): string {
  return [
    `${output ?? 'The topology above'} is made from ${from}.`,
    ...(notTaken.length > 0 ? ['', 'Not taken, why, and what to do:'] : []),
    ...notTaken.flatMap(({ keys, reason }) => [
      ...wrapped(keys.join(', '), WIDTH, '').map((line) => `  ${line}`),
      ...wrapped(reason, WIDTH, '').map((line) => `      ${line}`),
    ]),
    ...(secret.length > 0 ? ['', 'The password goes from the old Secret into one of its own:'] : []),
    ...secret.map((line) => `  ${line}`),
    '',
    `What applications must change${output === undefined ? `, where the topology is called '${NAME}'` : ''}:`,
    ...alignColumns(addresses.map(({ old, now, hint }) => ['', old, `${now ?? hint}`])),
    `  their pods need the label ${clientLabel}`,
    '',
    'To migrate the data without downtime (docs/migration.md), add:',
    `  ${migrateFrom}`,
    ...(output === undefined ? [] : ['', `Next: ${asInvoked(`cdk8s-redis-sentinel synth ${output}`)}`]),
  ]
    .map(escapeControls)
    .join('\n');
}
