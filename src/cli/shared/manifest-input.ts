import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { MANAGED_BY, topologyOf } from '../../contract/names.js';
import { readTopologyText } from '../../topology-file/load.js';
import { belowCharts, findFile, isFolder, isGenerated, isName, namesIn } from './charts.js';
import { UsageError } from './command.js';
import { isServerSet, type KubeObject } from './kubernetes.js';

/**
 * The size limit for a manifest file. A topology takes about 0.5 MiB, including its embedded programs, and one file
 * from a cdk8s app may contain many topologies.
 */
export const MAX_MANIFEST_BYTES = 64 * 2 ** 20;

const YAML_FILE = /\.ya?ml$/;

/**
 * Reads the Kubernetes objects from a file, a folder or standard input (`-`). Returns undefined if `path` is something
 * other than generated manifests, such as a topology file or a topology's name.
 */
export function manifestsAt(path: string): KubeObject[] | undefined {
  if (isName(path) && (!existsSync(path) || findFile(path))) return undefined;
  const objects = isFolder(path) ? objectsOfFolder(path) : objectsOfFile(path);
  return objects.length > 0 ? objects : undefined;
}

function objectsOfFolder(folder: string): KubeObject[] {
  if (belowCharts(folder) !== undefined) return [];
  const files = yamlFilesIn(folder);
  const holdsTopologyFiles = files.length > 0 && !files.some((file) => isGenerated(readFileSync(file)));
  return holdsTopologyFiles ? [] : objectsBelow(folder);
}

function objectsOfFile(path: string): KubeObject[] {
  try {
    const text = readTopologyText(path, MAX_MANIFEST_BYTES);
    return text.includes(MANAGED_BY) ? objectsIn(text) : [];
  } catch {
    // The caller then loads the operand as a topology file, which reports the problem.
    return [];
  }
}

/**
 * Reads generated manifests and returns the StatefulSet of one topology's servers. Returns undefined if the path does
 * not contain generated manifests.
 * @param operand `PATH`, `PATH:NAME` or `PATH:NAMESPACE/NAME`
 * @throws UsageError unless exactly one topology matches
 */
export function serverSetAt(operand: string): KubeObject | undefined {
  const [, path = operand, wanted] = (!existsSync(operand) && /^(.+):([a-z0-9/-]+)$/.exec(operand)) || [];
  const sets = manifestsAt(path)?.filter(isServerSet);
  if (!sets) return undefined;
  const matches = sets.filter((set) => wanted === undefined || [set.metadata.name, qualified(set)].includes(wanted));
  if (matches.length === 1) return matches[0];
  if (sets.length === 0) throw noTopologyIn(path);
  if (matches.length > 1 && new Set(matches.map(qualified)).size === 1) throw severalEnvironments(path);
  const problem = matches.length === 0 ? `has no topology '${wanted}'` : 'holds several topologies';
  const choices = new Set(sets.map((set) => `${path}:${qualified(set)}`));
  throw new UsageError(`${path} ${problem}. Use one of: ${[...choices].join(', ')}.`);
}

export function severalEnvironments(path: string): UsageError {
  return new UsageError(`${path} holds the same topology several times. Pass the file or folder of one environment.`);
}

export function noTopologyIn(path: string): UsageError {
  return new UsageError(`The manifests in ${path} contain no topology. Pass the whole output folder, such as dist/.`);
}

function qualified({ metadata: { name, namespace } }: KubeObject): string {
  return namespace === undefined ? name : `${namespace}/${name}`;
}

/** Returns the objects of all manifests in a folder and its subfolders. @throws UsageError if it finds a Helm chart */
export function objectsBelow(folder: string): KubeObject[] {
  const entries = namesIn(folder);
  if (entries.includes('Chart.yaml')) {
    const renderCommand = `helm template ${folder} > before.yaml`;
    throw new UsageError(`${folder} is a Helm chart. Render it first, and pass the result: ${renderCommand}`);
  }
  const folders = entries.map((name) => join(folder, name)).filter(isFolder);
  const texts = yamlFilesIn(folder).map((file) => readFileSync(file, 'utf8'));
  return [...objectsTogether(texts), ...folders.flatMap(objectsBelow)];
}

function yamlFilesIn(folder: string): string[] {
  const paths = namesIn(folder).map((name) => join(folder, name));
  return paths.filter((path) => YAML_FILE.test(path) && !isFolder(path));
}

/**
 * One side of a comparison, old or new: the Kubernetes objects of each topology, keyed by the topology's name. If
 * several topologies have the same name, their keys start with a folder or a namespace, as in `prod/shop`.
 */
export type DiffSide = ReadonlyMap<string, readonly KubeObject[]>;

/**
 * Groups objects by the topology that they belong to, using their labels and namespace. An object whose labels match no
 * topology is added to the first group.
 */
export function topologiesIn(objects: readonly KubeObject[]): DiffSide {
  const sets = objects.filter(isServerSet).map(({ metadata }) => metadata);
  const setsNamed = (name: string | undefined) => sets.filter((set) => set.name === name);
  const ownerOf = ({ metadata }: KubeObject) => {
    const sameName = setsNamed(topologyOf(metadata.labels));
    return sameName.find(({ namespace }) => namespace === metadata.namespace) ?? sameName[0] ?? sets[0];
  };
  const side = new Map(sets.map((set) => [set, [] as KubeObject[]]));
  for (const object of objects) side.get(ownerOf(object) as KubeObject['metadata'])?.push(object);
  const keyOf = ({ name, namespace = 'default' }: KubeObject['metadata']) =>
    setsNamed(name).length > 1 ? `${namespace}/${name}` : name;
  return new Map([...side].filter(([, own]) => own.length > 0).map(([set, own]) => [keyOf(set), own]));
}

/**
 * Parses the Kubernetes objects in YAML or JSON text, including the items of a `List`. Returns an empty array for other
 * text, such as a topology file.
 */
export function objectsIn(text: string): KubeObject[] {
  if (!/^(apiVersion:|\{)/m.test(text)) return [];
  return parseAllDocuments(text, { version: '1.1' }).flatMap((document) => {
    const value = 'toJS' in document ? (document.toJS() as Partial<KubeObject> | null) : null;
    if (value?.kind === 'List') return (value.items ?? []) as KubeObject[];
    return value?.apiVersion && value.kind && value.metadata?.name ? [value as KubeObject] : [];
  });
}

/**
 * Parses the Kubernetes objects in all files of one folder. If one file is a Kustomization that sets a namespace, all
 * objects get that namespace.
 * @param texts the contents of the files
 */
export function objectsTogether(texts: readonly string[]): KubeObject[] {
  const kustomization = texts.find((text) => /^kind: Kustomization$/m.test(text)) ?? '';
  const [, namespace] = /^namespace: (\S+)$/m.exec(kustomization) ?? [];
  const objects = texts.flatMap(objectsIn);
  if (namespace === undefined) return objects;
  return objects.map((object) => ({ ...object, metadata: { ...object.metadata, namespace } }));
}

/** Returns an object without its namespace. A live object always has a namespace, but a manifest may omit it. */
export function withoutNamespace(object: KubeObject): KubeObject {
  return { ...object, metadata: { ...object.metadata, namespace: undefined } };
}

/**
 * Returns the texts of the manifest files in an output folder, except the files with the bundled programs. Returns an
 * empty array for a Helm chart, whose templates cannot be compared.
 *
 * The caller parses the texts only if needed, because parsing is slow and most files are unchanged.
 */
export function readManifestTexts(folder: string): string[] {
  const names = namesIn(folder).filter((name) => name.endsWith('.yaml') && !name.includes('.programs.'));
  return names.includes('Chart.yaml') ? [] : names.map((name) => readFileSync(join(folder, name), 'utf8'));
}
