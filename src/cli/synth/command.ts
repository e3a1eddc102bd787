import { dirname, join, resolve } from 'node:path';
import { type Command, UsageError } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import type { ManifestFile } from '../shared/manifests.js';
import { print, printBytes, printJson } from '../shared/print.js';
import { colored } from '../shared/terminal.js';
import { FORMATS, type Format } from './forms/formats.js';

/** The package version, injected by the build. */
declare const VERSION: string;

/** The warning that is printed when the manifests of a topology with volumes are removed. */
function removalWarning(name: string, path: string): string {
  return `${colored('red', 'warning:', 2)} '${name}' is no longer in charts/, so ${path} was removed. A GitOps tool that prunes (Argo CD, Flux) will delete the servers of '${name}', which have persistent data.
  To keep them, restore the file and run synth again.`;
}

const CHANGE_COLORS = { new: 'green', changed: 'yellow', unchanged: 'dim', removed: 'red' } as const;

export const synth: Command = {
  name: 'synth',
  summary: 'Writes the Kubernetes manifests of topologies',
  usage: '[FILE…|-] [-o FOLDER | --stdout] [--format plain|kustomize|helm] [--split]',
  notes: [
    'Writes the folder FOLDER/NAME for each topology FILE, or nothing at all if there is an error. FILE may also be a folder, the name of a topology in charts/, or - for standard input. A topology on standard input must set name.',
    'Subfolders of charts/ are kept: charts/prod/shop.yaml is written to FOLDER/prod/shop. Files and folders that start with _ are skipped; use them for settings shared through extends.',
    'Each folder has two files. NAME.k8s.yaml is the file to review, and NAME.programs.k8s.yaml contains the programs that run in the pods. Apply both: kubectl apply -f FOLDER/NAME. Outdated files from earlier runs are removed.',
    'Without FILE, all topologies in charts/ are written, and the folders of deleted topologies are removed. The command fails if a topology with volumes disappears while a new one appears. That usually means that a file was renamed, which would replace its topology with an empty one.',
    'Warnings go to standard error. They cover images that have known vulnerabilities or are no longer maintained, and changes that are dangerous or that Kubernetes will reject.',
  ],
  operands: { kind: 'file', min: 0, max: Number.POSITIVE_INFINITY },
  options: [
    {
      name: '--output',
      short: '-o',
      value: 'FOLDER',
      example: 'dist',
      meaning: 'the folder for the manifests; default: dist',
    },
    {
      name: '--format',
      value: 'FORMAT',
      choices: FORMATS,
      meaning: 'plain, kustomize (a base) or helm (a chart); default: plain',
    },
    { name: '--split', meaning: 'write one file per object' },
    { name: '--stdout', meaning: 'print a YAML stream instead of writing files; with --json, a Kubernetes List' },
  ],
  examples: [
    { command: 'synth', meaning: 'all of charts/ to dist/' },
    { command: 'synth cache.yaml -o manifests', meaning: 'one topology to a folder' },
    { command: 'synth cache.yaml --format helm -o helm-charts', meaning: 'a chart in helm-charts/cache' },
    { command: 'synth - --stdout < cache.yaml | kubectl apply -f -', meaning: 'straight to the cluster' },
  ],
  async run({ operands: files, json, value, has }) {
    const toStdout = has('--stdout');
    const output = value('--output');
    const format = (value('--format') ?? 'plain') as Format;
    const split = has('--split');
    if (toStdout && output !== undefined) {
      throw new UsageError('--stdout cannot be combined with --output. Use one of them.');
    }
    if (toStdout && (format !== 'plain' || split)) {
      const what = split ? '--split' : `--format ${format}`;
      throw new UsageError(
        `${what} writes several files, so it cannot be combined with --stdout. Use --output FOLDER instead.`,
      );
    }
    const { manifests } = await import('./run.js');
    const built = manifests(files);
    if (toStdout) {
      const { encode } = await import('../shared/yaml.js');
      const items = built.flatMap(({ objects }) => objects);
      if (json) printJson({ apiVersion: 'v1', kind: 'List', items });
      else printBytes(encode(items));
    } else {
      const { CHARTS } = await import('../shared/charts.js');
      const prune = files.every((file) => resolve(file) === resolve(CHARTS));
      await writeManifests(built, { prune, output, format, split, json });
    }
    await printWarningsOf(built);
    return EXIT.ok;
  },
};

/** Prints the warnings about the topologies' settings and images on standard error. */
export async function printWarningsOf(built: readonly ManifestFile[]): Promise<void> {
  const { imageWarnings, today } = await import('../shared/image-warnings.js');
  const { printWarnings } = await import('../shared/manifests.js');
  printWarnings(built);
  for (const warning of imageWarnings(built, today())) process.stderr.write(`${warning}\n`);
}

interface WriteRequest {
  /** Whether to remove the output of all other topologies. */
  readonly prune: boolean;
  /** @default - the folder that `cdk8s synth` asks for, or else dist/ */
  readonly output?: string;
  readonly format?: Format;
  readonly split?: boolean;
  readonly json?: boolean;
}

/** Writes the manifests, reports which folders changed, and warns about dangerous changes. */
export async function writeManifests(built: readonly ManifestFile[], request: WriteRequest): Promise<void> {
  const { DIST } = await import('../shared/charts.js');
  const { prune, output = process.env.CDK8S_OUTDIR || DIST, format = 'plain', split = false, json } = request;
  const { isCdk8sStream, writeFolders, writeStream } = await import('./write.js');
  if (isCdk8sStream(output)) return writeStream(output, built);
  const { outputFormatOf } = await import('./forms/index.js');
  const outputFormat = outputFormatOf(format, split, VERSION);
  const { readManifestTexts } = await import('../diff/reviewed.js');
  const before = built.map(({ id }) => readManifestTexts(join(output, id)));
  const folders = built.map((manifest) => ({
    name: manifest.id,
    source: manifest.source,
    files: outputFormat(manifest).map(({ path, bytes }) => ({ path: join(dirname(manifest.id), path), bytes })),
  }));
  const written = writeFolders(folders, { output, prune });
  if (json) printJson({ files: written });
  else print(written.map(({ path, change }) => `${path} ${colored(CHANGE_COLORS[change], change)}`).join('\n'));
  for (const { name, path, hadVolumes } of written) if (hadVolumes) console.error(removalWarning(name, path));
  for (const [index, manifest] of built.entries()) {
    const folder = written[index];
    if (folder?.change !== 'changed') continue;
    // Load the rules of `diff` only now, because most runs change nothing and do not need them.
    const { warnings } = await import('../diff/warnings.js');
    const found = warnings(before[index] ?? [], manifest);
    if (found.length === 0) continue;
    const note = `These warnings compare with the previous ${folder.path}. Ignore them if the topology is not deployed yet.`;
    process.stderr.write(`${[...found, note].join('\n')}\n`);
  }
}
