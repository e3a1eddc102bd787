import { writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import VERSION from 'package:version';
import { objectNames } from '../../contract/names.js';
import type { synthCommand } from '../commands/local.js';
import type { Format } from '../commands/output-formats.js';
import { CHARTS, DIST, warnAboutTypeScript } from '../shared/charts.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { findObject } from '../shared/kubernetes.js';
import { objectsTogether, readManifestTexts } from '../shared/manifest-input.js';
import { type ManifestFile, manifests, printWarnings } from '../shared/manifests.js';
import { colored, printResult } from '../shared/terminal.js';
import { encode, printObjects } from '../shared/yaml.js';
import { type OutputFormat, objectFiles } from './forms/form.js';
import { helmFiles } from './forms/helm/chart.js';
import { kustomizeFiles } from './forms/kustomize.js';
import { isCdk8sStream, writeFolders } from './output.js';

/** The warning that is printed when the manifests of a topology with volumes are removed. */
function removalWarning(name: string, path: string): string {
  return `${colored('red', 'warning:', 2)} '${name}' is no longer in charts/, so ${path} was removed. A GitOps tool that prunes (Argo CD, Flux) will delete the servers of '${name}', which have persistent data.
  To keep them, restore the file and run synth again.`;
}

const CHANGE_COLORS = { new: 'green', changed: 'yellow', unchanged: 'dim', removed: 'red' } as const;

export async function run(files: readonly string[], options: OptionsOf<typeof synthCommand>): Promise<void> {
  const { stdout: toStdout, format = 'plain', split, json } = options;
  if (toStdout && (format !== 'plain' || split)) {
    const what = split ? '--split' : `--format ${format}`;
    throw new UsageError(
      `${what} writes several files, so it cannot be combined with --stdout. Use --output FOLDER instead.`,
    );
  }
  warnAboutTypeScript(files);
  const built = manifests(files);
  const objects = built.flatMap((manifest) => manifest.objects);
  if (!toStdout) for (const manifest of built) await rejectReplacedPassword(manifest, outputOf(options));
  if (toStdout) printObjects(json, objects);
  else await writeManifests(built, { ...options, prune: files.every((file) => resolve(file) === resolve(CHARTS)) });
  printWarnings(built);
}

const outputOf = ({ output }: OptionsOf<typeof synthCommand>): string => output ?? (process.env.CDK8S_OUTDIR || DIST);

interface WriteRequest extends OptionsOf<typeof synthCommand> {
  /** Whether to remove the output of all other topologies. */
  readonly prune: boolean;
}

/** Writes the manifests, reports which folders changed, and warns about dangerous changes. */
export async function writeManifests(built: readonly ManifestFile[], request: WriteRequest): Promise<void> {
  const { prune, format = 'plain', split = false, json } = request;
  const output = outputOf(request);
  // `cdk8s synth --stdout` prints several files concurrently and without separators, which gives invalid YAML.
  if (isCdk8sStream(output))
    return writeFileSync(join(output, 'all.k8s.yaml'), encode(built.flatMap(({ objects }) => objects)));
  const outputFormat = outputFormatOf(format, split, VERSION);
  const before = built.map(({ id }) => readManifestTexts(join(output, id)));
  const folders = built.map((manifest) => ({
    name: manifest.id,
    source: manifest.source,
    files: outputFormat(manifest).map(({ path, bytes }) => ({ path: join(dirname(manifest.id), path), bytes })),
  }));
  const written = writeFolders(folders, output, prune);
  printResult(
    json,
    { files: written },
    written.map(({ path, change }) => `${path} ${colored(CHANGE_COLORS[change], change)}`).join('\n'),
  );
  for (const { name, path, hadVolumes } of written) if (hadVolumes) console.error(removalWarning(name, path));
  for (const [index, manifest] of built.entries()) {
    const folder = written[index];
    if (folder?.change !== 'changed') continue;
    // Load the rules of `diff` only now, because most runs change nothing and do not need them.
    const { warnings } = await import('../diff/compare.js');
    const found = warnings(before[index] ?? [], manifest);
    if (found.length === 0) continue;
    const note = `These warnings compare with the previous ${folder.path}. Ignore them if the topology is not deployed yet.`;
    process.stderr.write(`${[...found, note].join('\n')}\n`);
  }
}

/** Refuses to replace manifests that read the password from the user's Secret with manifests that generate that Secret. */
async function rejectReplacedPassword({ name, id, source, objects }: ManifestFile, output: string): Promise<void> {
  const before = readManifestTexts(join(output, id));
  const { secret } = objectNames(name);
  // Parsing the old manifests is slow, and needless if they have the Job.
  const hasNoJob = before.length > 0 && !before.some((text) => text.includes(`value: ${secret}\n`));
  if (!hasNoJob || !findObject(objects, { kind: 'Role', name: secret })) return;
  const [{ foreignSecrets }, { TopologyManifest }] = await Promise.all([
    import('../diff/secrets.js'),
    import('../diff/topology-manifest.js'),
  ]);
  const [old, now] = [new TopologyManifest(name, objectsTogether(before)), new TopologyManifest(name, objects)];
  for (const { message, advice } of foreignSecrets({ before: old, after: now, existing: [] })) {
    const otherwise = `If the topology is not deployed yet, delete ${join(output, id)}.`;
    throw new Error(`${source}: ${message}. ${advice}. ${otherwise}`.replaceAll('`', ''));
  }
}

export function outputFormatOf(format: Format, split: boolean, version: string): OutputFormat {
  if (format === 'kustomize') return (manifest) => kustomizeFiles(manifest, split);
  if (format === 'helm') return (manifest) => helmFiles(manifest, split, version);
  return (manifest) => objectFiles(manifest, manifest.name, split);
}
